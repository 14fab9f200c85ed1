//! **Break it**, the search for a run that breaks a guarantee. Its views and the card about a
//! changed setting load on demand. This file decides when they are shown.

pub mod found;
mod result;
pub mod risk;
pub mod search;

use crate::algorithm::optional_rules::{off_setting, rules_off};
use crate::browser::adopt_styles;
use crate::lazy::{LazyView, lazy, trade_off};
use crate::panel::Panel;
use crate::trade_offs::Part;
use lesson::algorithm::Line;
use lesson::live::{LiveRun, opening_link};
use lesson::run::trace::VerdictStatus;
use session::Session;
use yew::prelude::*;

/// The line that offers **Break it** for settings that give up a guarantee or switch a rule off.
/// After a change, the card offers it.
pub fn risk_line(panel: &Panel) -> Html {
    let session = &panel.session;
    let is_told = session.story().found_verdict().is_some() || session.story().hides_story();
    // An experiment is there to show its own failure. In other runs, only the past counts.
    let is_prepared = session.story().experiment().is_some();
    let until = if is_prepared { session.trace.last() } else { session.cursor() };
    let is_open =
        !is_told && !session.settings().has_changed_setting() && !breaks_by(session, &[], until);
    html! { if is_open && warning(session).is_some() { { trade_off(Part::Card, panel) } } }
}

/// Whether the run breaks one of `guarantees` by the event `until`, or any if none is named.
/// **Break it** has nothing to add then.
pub fn breaks_by(session: &Session, guarantees: &[String], until: u32) -> bool {
    session.trace.verdicts.iter().any(|verdict| {
        let is_meant = guarantees.is_empty() || guarantees.iter().any(|name| name == verdict.name);
        is_meant && matches!(verdict.status, VerdictStatus::Broken(event, _) if event <= until)
    })
}

/// The card about the settings, if one has just changed.
pub fn change_card(panel: &Panel) -> Html {
    let session = &panel.session;
    html! {
        if session.settings().has_changed_setting() && !session.embedded() {
            { trade_off(Part::Card, panel) }
        }
    }
}

/// A reason why settings are not safe.
#[derive(Copy, Clone, PartialEq, Eq)]
pub enum Warning {
    LacksPromise,
    RuleOff,
}

/// Returns why the settings are not safe. The card and all status labels follow this, so that they
/// agree. A chapter explains its own settings, and an experiment those that switch a rule off.
pub fn warning(session: &Session) -> Option<Warning> {
    let is_own = session.settings().has_changed_setting();
    let chapter = session.chapter().map(|(_, chapter)| chapter.link(&session.link.pattern));
    // A chapter explains its own settings, and the What if card explains a fault.
    let has_only_faults = session.story().has_what_if()
        && session.settings().learner_settings().is_empty()
        && chapter.as_ref().is_some_and(|it| it.param("off") == session.link.param("off"));
    let is_explained =
        chapter.is_some() && (!session.story().is_changed() || has_only_faults) && !is_own;
    if session.exercise().is_some() || session.embedded() || is_explained {
        return None;
    }
    if session.settings().lacks_earlier_guarantee() {
        // An experiment is about its own run, which may break nothing.
        let is_harmless = session.story().experiment().is_some()
            && !is_own
            && session.trace.records.iter().all(|record| record.violated_guarantees.is_empty());
        return (!is_harmless).then_some(Warning::LacksPromise);
    }
    let counts =
        is_own || session.story().experiment().is_none() || session.link.param("off").is_some();
    let opening = |run: &LiveRun| opening_link(&session.link.pattern, run.setup.opening_query);
    let prepared = chapter.or_else(|| session.trace.live().map(opening));
    let is_readers = |line: &Line| {
        let name = off_setting(session, line).unwrap_or("off");
        prepared.as_ref().is_none_or(|it| it.param(name) != session.link.param(name))
    };
    (counts && rules_off(session).into_iter().any(is_readers)).then_some(Warning::RuleOff)
}

/// The explanation of a run that the search found.
pub fn found_banner(panel: &Panel) -> Html {
    let is_found = panel.session.story().found_verdict().is_some();
    html! { if is_found { { lazy(LazyView::Found, panel) } } }
}

fn add_styles() {
    adopt_styles(include_str!("style.css"));
}
