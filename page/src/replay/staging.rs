//! Plans a playback for the pictures that the page has room for.

use super::Shared;
use super::scene::View;
use crate::by_address::ByAddress;
use crate::stage::TEXT_PX;
use crate::stage::scene::rooms;
use crate::widgets::player::reduced_motion;
use crate::widgets::size::use_size;
use lesson::draw::Room;
use session::trade_offs::{DemonstrationRun, DrawingOptions};
use std::rc::Rc;
use yew::prelude::*;

/// The height of a side's heading and outcome, in CSS pixels.
const TEXTS_PX: f64 = 60.0;

/// The box of the sides, and the playback that is planned for it.
#[derive(Clone, PartialEq)]
pub struct Staged {
    pub area: NodeRef,
    pub playback: Shared,
    /// Whether the box has been measured. Until then, the playback has no pictures.
    pub is_measured: bool,
    /// Whether a side needs the whole width, so that only one shows at a time.
    pub is_alone: bool,
    pub view: Option<View>,
}

/// Stages `playback` for its box, and again whenever that needs other rooms.
#[hook]
pub fn use_staged(playback: &Shared, view: &Option<View>) -> Staged {
    let area = use_node_ref();
    let (width, height) = use_size(&area);
    let sides = &playback.0.demonstration.runs;
    let is_alone =
        *use_memo(playback.clone(), |_| sides.len() == 1 || sides.iter().any(needs_width));
    let is_measured = width > 0.0;
    let own_rooms =
        if is_alone { rooms((width, height - TEXTS_PX), TEXT_PX) } else { vec![Room::Narrow] };
    let wanted = is_measured.then_some(own_rooms);
    let staged = use_memo((playback.clone(), wanted), |(playback, wanted)| {
        let Some(rooms) = wanted.clone() else { return playback.clone() };
        let picture = |side: &DemonstrationRun| view.as_ref()?.picture.emit(side.clone());
        let custom_pictures = sides.iter().map(picture).collect();
        let staging = DrawingOptions {
            preferred_rooms: rooms,
            custom_pictures,
            reduces_motion: reduced_motion(),
        };
        ByAddress(Rc::new(playback.0.with_staging(&staging)))
    });
    Staged { area, playback: Shared::clone(&staged), is_measured, is_alone, view: view.clone() }
}

/// Whether a side has a wide scene, but too many nodes for a narrow one.
fn needs_width(side: &DemonstrationRun) -> bool {
    !side.fits(Room::Narrow) && side.fits(Room::Wide)
}
