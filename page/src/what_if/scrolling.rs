//! Scrolls the story's column to the rows that a part reveals.

use crate::browser::{is_narrow, is_phone};
use crate::by_address::ByAddress;
use crate::widgets::scroll::scroll_into_view;
use gloo_timers::callback::Timeout;
use patternscope::session::Session;
use patternscope::session::what_if::WhatIf;
use yew::prelude::*;

/// Room for the buttons, which stick to the column's lower edge, in pixels.
const PINNED_HEIGHT: f64 = 50.0;

/// Scrolls to the row with this index among the shown ones, and to its cause.
pub fn show_row(index: usize) {
    show(&format!(".fault-card tbody:nth-of-type({})", index + 1));
}

fn show(selector: &str) {
    let below = if is_narrow() { 0.0 } else { PINNED_HEIGHT };
    scroll_into_view(selector, (0.0, below));
}

fn show_text() {
    scroll_into_view(".column .telling > h2", (4.0, 0.0));
}

/// Shows the news of an open `card`. Of the things that do not fit together, an open question
/// stays in view, or else the row of the current part, or else the first new row. On a phone, the
/// part's text outranks the rows.
#[hook]
pub fn use_news_in_view(session: &Session, card: Option<&WhatIf>) {
    let card = card.filter(|_| !session.is_presented() && !session.embedded());
    let rows = card.map(|card| card.shown_rows(session)).unwrap_or_default();
    let mut news = Vec::from_iter((0..rows.len()).rev().filter(|at| rows[*at].is_news(session)));
    if rows.iter().any(|row| row.is_being_told(session)) {
        news.retain(|at| rows[*at].is_being_told(session));
    }
    let remarks = card.map_or(0, |card| card.revealed_remarks(session).len());
    let moment = (ByAddress(session.trace.clone()), session.page().number, session.narrator());
    use_effect_with((news, remarks, moment), |(news, remarks, _)| {
        let news = news.clone();
        // The column first scrolls to its new part.
        let delay = (!news.is_empty() || *remarks > 0).then(|| {
            Timeout::new(0, move || {
                show(".fault-broken");
                show(".fault-fate");
                show_text();
                news.into_iter().for_each(show_row);
                if is_phone() {
                    show_text();
                }
                scroll_into_view(".column .predict", (0.0, 4.0));
            })
        });
        move || drop(delay)
    });
}
