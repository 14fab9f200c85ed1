//! The ids of Measure's charts, which are sections of the drawer and parts of shared links, and the
//! ways to open a chart from elsewhere. Only this file of Measure is in the first download.

use crate::drawer::{Change, Drawer, Place, Tab};
use crate::lazy::trade_off;
use crate::panel::Panel;
use crate::trade_offs::Part;
use session::{Action, Move, Play, Show};
use yew::prelude::*;

/// The start of the id of **With each value of a setting**. The setting's name follows.
pub const EACH: &str = "each-";

/// Returns the id of **All values** of the setting with this name.
pub fn values_id(name: &str) -> String {
    format!("values-{name}")
}

/// Returns the id of the sweep with this name.
pub fn sweep_id(name: &str) -> String {
    format!("sweep-{name}")
}

/// Returns the place of the chart with this id.
pub fn of(id: String) -> Place {
    Place { tab: Tab::Measure, section: Some(id.into()) }
}

/// Hands the chart that `Show::AllValues` asks for over to the drawer. It stays with the
/// session during a presentation, and until a demonstration ends.
#[hook]
pub fn use_requested_values(panel: &Panel, drawer: &Drawer) {
    let Panel { session, send } = panel;
    let has_drawer =
        !session.transport.is_presented() && session.settings().demonstration_spec().is_none();
    let (drawer, send) = (drawer.dispatcher(), send.clone());
    use_effect_with(session.changes.setting_in_all_values().filter(|_| has_drawer), move |name| {
        if let Some(name) = name {
            drawer.dispatch(Change::Show(of(values_id(name))));
            send.emit(Action::Show(Show::AllValues(None)));
        }
    });
}

/// Covers the scene of a presentation with **All values**, while that is open.
pub fn values_cover(panel: &Panel) -> Html {
    let is_open = panel.session.changes.setting_in_all_values().is_some();
    html! { if is_open { { trade_off(Part::AllValues, panel) } } }
}

/// Returns the panel's `send`, which also uncovers the scene when the story moves to another part.
pub fn uncovering(Panel { session, send }: &Panel) -> Callback<Action> {
    let send = send.clone();
    if session.changes.setting_in_all_values().is_none()
        || session.settings().demonstration_spec().is_some()
    {
        return send;
    }
    Callback::from(move |action| {
        if matches!(action, Action::Play(Play::NextPart) | Action::Move(Move::Part(_))) {
            send.emit(Action::Show(Show::AllValues(None)));
        }
        send.emit(action);
    })
}
