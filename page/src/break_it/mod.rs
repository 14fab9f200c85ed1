//! The effect of a changed setting, and **Break it**, the search for a run that breaks a guarantee.
//! The views load on demand. This file decides when they are shown.

pub mod found;
pub mod search;

use crate::algorithm::optional_rules::rules_off;
use crate::browser::adopt_styles;
use crate::lazy::{LazyView, lazy, trade_off};
use crate::panel::Panel;
use crate::trade_offs::Part;
use patternscope::session::Session;
use std::cell::RefCell;
use std::sync::Once;
use yew::prelude::*;

/// The card about the settings, if one has just changed, or if they give up a guarantee or switch a
/// rule off.
pub fn settings_card(panel: &Panel) -> Html {
    let session = &panel.session;
    if session.has_changed_setting() {
        return change_card(panel);
    }
    let is_told = session.found_verdict().is_some() || session.hides_story();
    html! { if !is_told && warning(session).is_some() { { trade_off(Part::Card, panel) } } }
}

/// The card about the settings, if one has just changed.
pub fn change_card(panel: &Panel) -> Html {
    let session = &panel.session;
    html! {
        if session.has_changed_setting() && !session.embedded() {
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
    let is_own = session.has_changed_setting();
    if session.exercise.is_some() || session.embedded() || session.chapter().is_some() && !is_own {
        return None;
    }
    if session.lacks_promise() {
        return Some(Warning::LacksPromise);
    }
    let counts = is_own || session.experiment().is_none() || session.link.param("off").is_some();
    (counts && !rules_off(session).is_empty()).then_some(Warning::RuleOff)
}

type Settings = Vec<(String, String)>;

thread_local! {
    /// The settings with which a search last found a failing run.
    static FAILED: RefCell<Option<Settings>> = const { RefCell::new(None) };
    static LISTENER: RefCell<Option<UseForceUpdateHandle>> = const { RefCell::new(None) };
}

/// Records that a search found a failing run with `settings`.
fn report_failure(settings: &Settings) {
    FAILED.set(Some(settings.clone()));
    LISTENER.with_borrow(Option::clone).iter().for_each(UseForceUpdateHandle::force_update);
}

/// Returns whether a search found a failing run with `settings`. Only one component may use this.
#[hook]
pub fn use_has_failed(settings: &Settings) -> bool {
    LISTENER.set(Some(use_force_update()));
    FAILED.with_borrow(|failed| failed.as_ref() == Some(settings))
}

/// The explanation of a run that the search found.
pub fn found_banner(panel: &Panel) -> Html {
    html! { if panel.session.found_verdict().is_some() { { lazy(LazyView::Found, panel) } } }
}

pub fn add_styles() {
    static STYLES: Once = Once::new();
    STYLES.call_once(|| adopt_styles(include_str!("style.css")));
}
