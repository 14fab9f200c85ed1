//! The **What if** card, which shows what the people get with and without the reader's faults.
//! `crates/session/src/story/what_if/` computes its content. Only this file is in the first
//! download.

mod announcer;
mod card;
mod heading;
mod table;

use crate::lazy::{LazyView, lazy};
use crate::panel::Panel;
use yew::prelude::*;

pub use card::Card;

/// The card, if the run has one.
pub fn what_if_card(panel: &Panel) -> Html {
    html! { if panel.session.has_what_if() { { lazy(LazyView::WhatIf, panel) } } }
}
