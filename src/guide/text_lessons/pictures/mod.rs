//! The two pictures of a side: a plain scene, and a strip with each person's reads and writes as
//! bars in time. Runs of three clinics, or of a leader with one follower, have them.
//!
//! `clinics/` and `shoppers/` each read one pattern's run into the operations of `history.rs`, and
//! draw its scene. They are not in the patterns, so that a story does not download them. The scene
//! of the clinics has narration rows of its own, in `clinics/words.rs`.

mod axis;
mod bar;
mod clinics;
mod history;
mod layout;
mod network;
mod people;
mod shoppers;
mod strip;
mod value;

use super::Part;
use history::History;
pub use layout::Layout;
use lesson::draw::{Rect, Scene};
use lesson::run::Trace;
use session::trade_offs::{CustomPicture, DemonstrationRun};
use std::rc::Rc;
use view::narration::PictureRows;

/// The area of a scene.
pub const SCENE: Rect = Rect::new(0.0, 0.0, 360.0, 236.0);

/// The row for a partition. The crack shows its sides, of which a scene leaves out some nodes.
const PARTITION_ROW: &str = "key | fault=split | The network splits.";
/// The shoppers have the names and the details of their pattern's scene, and so its other rows.
const SHOPPER_ROWS: PictureRows = PictureRows { texts: &[PARTITION_ROW], placeholders: &[] };

/// The pictures of one run, up to its stop.
pub struct Pictures {
    trace: Rc<Trace>,
    part: &'static Part,
    history: History,
    rows: PictureRows,
}

impl Pictures {
    /// Returns `None` if only the pattern's own scene can show the run.
    pub fn of(side: &DemonstrationRun, part: &'static Part) -> Option<Pictures> {
        let trace = side.trace.clone();
        let stop = side.outcome.event;
        let (mut history, rows) = match trace.with_shot(stop, clinics::history) {
            Some(history) => (history?, clinics::rows(part)),
            None => (trace.with_shot(stop, shoppers::history)??, SHOPPER_ROWS),
        };
        if part.shows("durations") {
            history.note_durations(&trace);
        }
        history.scale = part.scale();
        Some(Pictures { trace, part, history, rows })
    }

    /// Divides a box of this size, in CSS pixels, between the pictures.
    pub fn layout(&self, size: (f64, f64)) -> Layout {
        Layout::new(size, self.history.people().len())
    }

    /// Draws the scene after `event`.
    pub fn scene(&self, event: u32) -> Scene {
        let Pictures { trace, part, history, .. } = self;
        let clinics = trace.with_shot(event, |_, shot| clinics::scene(shot, history));
        let shoppers =
            || trace.with_shot(event, |lesson, shot| shoppers::scene(lesson, shot, history, part));
        let mut scene = clinics.or_else(shoppers).expect("the pattern that gave the history");
        scene.place_capsules();
        scene
    }

    /// Returns the scene as playback moves it.
    pub fn played(self) -> CustomPicture {
        CustomPicture { rows: self.rows, painter: Rc::new(move |event| Some(self.scene(event))) }
    }

    /// Draws the operations that have begun by `event`.
    pub fn strip(&self, event: u32, layout: &Layout) -> Scene {
        strip::draw(&self.trace, &self.history, event, layout)
    }
}
