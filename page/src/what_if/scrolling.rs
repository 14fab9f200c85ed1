//! Scrolls the story's column to the card, and to the row that a part tells.

use crate::browser::{find, is_narrow, is_phone, matches_media};
use crate::by_address::ByAddress;
use crate::widgets::scroll::scroll_into_view;
use gloo_timers::callback::Timeout;
use session::Session;
use yew::prelude::*;

/// Room for the buttons, which stick to the column's lower edge, in pixels.
const PINNED_HEIGHT: f64 = 50.0;
const SIDEWAYS: &str = "(min-width: 600px) and (max-width: 959px) and (min-aspect-ratio: 4/3)";
const LAST_CAUSE: &str = ".fault-card .explained:not(:has(~ .explained))";

/// Scrolls to the row with this index among the shown ones, and to its cause.
pub fn show_row(index: usize) {
    show(&format!(".fault-card tbody:nth-of-type({})", index + 1));
}

fn show(selector: &str) {
    let below = if is_narrow() { 0.0 } else { PINNED_HEIGHT };
    // A low column keeps the table's headings at its upper edge (`style.css`).
    let headings = find(".left .fault-card thead").filter(|_| matches_media(SIDEWAYS));
    let above = headings.map_or(0, |it| it.offset_height());
    scroll_into_view(selector, (f64::from(above), below));
}

fn show_text() {
    scroll_into_view(".column .telling > h2", (4.0, 0.0));
}

/// Shows the card and its news, unless the run has no card to open. Of the things that do not fit
/// together, an open question stays in view, or else the row that the current part tells, or else
/// the first change. On a phone, the part's text outranks the rows.
#[hook]
pub fn use_news_in_view(session: &Session, is_open: Option<bool>) {
    let moment = (
        ByAddress(session.trace.clone()),
        session.story().panel_content().stop_number,
        session.story().narration_source(),
    );
    use_effect_with((is_open, moment), |(is_open, _)| {
        // The column first scrolls to its new part.
        let delay = is_open.map(|_| Timeout::new(0, show_news));
        move || drop(delay)
    });
}

fn show_news() {
    for selector in [
        ".fault-head",
        LAST_CAUSE,
        ".fault-broken",
        ".fault-excuse",
        ".fault-fate",
        ".folded .fault-foot",
    ] {
        show(selector);
    }
    show_text();
    show(".slide-cards thead");
    show(".fault-changed");
    show(".fault-news");
    if is_phone() {
        show_text();
    }
    scroll_into_view(".column .predict", (0.0, 4.0));
}
