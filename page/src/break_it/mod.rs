//! The effect of a changed setting, and **Break it**, the search for a run that breaks a guarantee.
//! The views load on demand. This file decides when they are shown.

pub mod card;
pub mod found;
pub mod search;
mod trade_offs;

use crate::browser::adopt_styles;
use crate::lazy::{LazyView, lazy};
use crate::panel::Panel;
use std::sync::Once;
use yew::prelude::*;

/// The card about the settings, if one has just changed, or if they give up a guarantee or switch a
/// rule off. A chapter explains its own settings.
pub fn settings_card(panel: &Panel) -> Html {
    let session = &panel.session;
    let is_unsafe = session.lacks_promise() || session.link.param("off").is_some();
    let is_unsafe = is_unsafe && session.found_verdict().is_none() && session.chapter().is_none();
    let is_free = session.exercise.is_none() && !session.embedded();
    html! {
        if is_free && (session.has_changed_setting() || is_unsafe) {
            { lazy(LazyView::Change, panel) }
        }
    }
}

/// The explanation of a run that the search found.
pub fn found_banner(panel: &Panel) -> Html {
    html! { if panel.session.found_verdict().is_some() { { lazy(LazyView::Found, panel) } } }
}

fn add_styles() {
    static STYLES: Once = Once::new();
    STYLES.call_once(|| adopt_styles(include_str!("style.css")));
}
