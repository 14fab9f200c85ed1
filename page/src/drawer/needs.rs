//! Opens the tab that a run needs, such as Diagram for a link with a cut.

use super::{Change, Drawer, Tab};
use patternscope::session::Session;
use patternscope::view::Target;
use yew::prelude::*;

/// Opens a tab when the session begins to need it.
#[hook]
pub fn use_needed_tab(session: &Session, drawer: &Drawer) {
    let drawer = drawer.dispatcher();
    use_effect_with(needed_tab(session), move |tab| drawer.dispatch(Change::Need(*tab)));
}

fn needed_tab(session: &Session) -> Option<Tab> {
    let has_event = matches!(session.selected, Some(Target::Event(_)));
    (has_event || session.cut.is_some() || session.clocks()).then_some(Tab::Diagram)
}
