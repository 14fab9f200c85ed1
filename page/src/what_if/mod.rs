//! The **What if** card, which shows what the people get with and without the reader's faults.
//! `crates/session/src/story/what_if/` computes its content. Only this file is in the first
//! download.

mod announcer;
mod card;
mod earlier;
mod heading;
mod scrolling;
mod table;

use crate::lazy::{LazyView, lazy};
use crate::panel::Panel;
use yew::prelude::*;

pub use card::Card;

/// The card, if the run has one, or the chapter's run before it.
pub fn what_if_card(panel: &Panel) -> Html {
    let has_card =
        panel.session.story().has_what_if() || panel.session.story().has_earlier_what_if();
    html! { if has_card { { lazy(LazyView::WhatIf, panel) } } }
}
