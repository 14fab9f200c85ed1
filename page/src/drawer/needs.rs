//! Opens the tab that a link, a key, an exercise or an experiment needs, such as Diagram for a link
//! with a cut. On a phone the drawer hides the text, so only a link or a key opens it there.

use super::{Change, Drawer, LinkedPlace, Place, Tab, use_drawer};
use crate::browser::{is_phone, is_present};
use crate::diagram::shortcuts::Shortcut;
use crate::diagram::{asks_for_delay, is_studied};
use crate::shortcuts::use_keys;
use patternscope::patterns::evidence_tab;
use session::Session;
use view::Target;
use yew::prelude::*;

/// Opens a tab when the session begins to need it.
#[hook]
pub fn use_needed_tab(session: &Session, drawer: &Drawer) {
    // This context changes with every link that is followed.
    let visit = use_context::<LinkedPlace>();
    let previous_visit = use_mut_ref(|| visit.clone());
    let dispatcher = drawer.dispatcher();
    // An example with a rule off is about the setting that opened it.
    let is_example =
        drawer.tab() == Some(Tab::Settings) && session.story().detour_origin().is_some();
    use_effect_with((needed_place(session), visit.clone()), move |(place, visit)| {
        let is_link = previous_visit.replace(visit.clone()) != *visit;
        if is_example && *place == Some(Tab::Algorithm.into()) {
            return;
        }
        if is_link || !place.as_ref().is_some_and(would_interrupt) {
            dispatcher.dispatch(Change::Need(place.clone()));
        }
    });
    // A click selects too, but it opens a menu and no tab.
    let (tab, dispatcher) = (session.selected().map(tab_of), drawer.dispatcher());
    let tab = tab.filter(|_| !needs_diagram(session));
    use_effect_with(visit, move |_| {
        if let Some(tab) = tab {
            dispatcher.dispatch(Change::Need(Some(tab.into())));
        }
    });
}

/// Opens Diagram for its keys, while no diagram is there to take them.
#[hook]
pub fn use_diagram_keys() {
    let dispatcher = use_drawer().map(|drawer| drawer.dispatcher());
    let on_key = use_callback(dispatcher, |key: String, dispatcher| {
        let shortcut = Shortcut::of(&key).filter(|_| !has_diagram());
        let Some((shortcut, dispatcher)) = shortcut.zip(dispatcher.as_ref()) else { return false };
        shortcut.postpone();
        dispatcher.dispatch(Change::Show(Tab::Diagram.into()));
        true
    });
    use_keys(on_key);
}

fn has_diagram() -> bool {
    is_present(".drawer .diagram")
}

/// Whether going to `place` would take away a tab that serves the user as well.
fn would_interrupt(place: &Place) -> bool {
    if place.tab == Tab::Diagram { has_diagram() } else { is_present(".drawer:focus-within") }
}

/// Returns the tab that shows a selection.
fn tab_of(target: Target) -> Tab {
    match target {
        Target::Node(_) => Tab::State,
        Target::Message(_) | Target::Event(_) => Tab::Diagram,
    }
}

fn needs_diagram(session: &Session) -> bool {
    is_studied(session) || session.inspector().shows_clocks()
}

fn needed_place(session: &Session) -> Option<Place> {
    if needs_diagram(session) {
        return Some(Tab::Diagram.into());
    }
    if is_phone() || session.live().is_some() {
        return None;
    }
    if session.exercise().is_some() {
        return asks_for_delay(session).then(|| Tab::Diagram.into());
    }
    // The text of a chapter or a counterexample is about the scene alone.
    if session.chapter().is_some() || session.story().follows_found_run_story() {
        return None;
    }
    if session.inspector().has_rule_off() {
        return Some(Tab::Algorithm.into());
    }
    Place::parse(evidence_tab(session.trace.pattern, session.story().experiment()?.purpose)?)
}
