//! Formats simulated times and the readings of node clocks for the page. Also keeps a vector such
//! as `[1, 0]` from breaking across lines.

pub use lesson::text::capitalize;
use lesson::text::split_bracketed_spans;
pub use session::text::{time, with_period};
use sim::{LocalTime, Time};
use yew::prelude::*;

/// Renders text so that no vector, such as `[1, 0]`, breaks across lines.
pub fn prose(text: &str) -> Html {
    let piece = |(piece, is_vector): (&str, bool)| {
        if is_vector {
            html! { <span class="unbroken">{ piece }</span> }
        } else {
            html! { piece }
        }
    };
    split_bracketed_spans(text).into_iter().map(piece).collect()
}

/// Formats a node's local time to the microsecond, so that clocks can be compared.
pub fn local_time(time: LocalTime) -> String {
    let sign = if time.0 < 0 { "−" } else { "" };
    let text = Time(time.0.unsigned_abs()).exact().to_string();
    if text == "0" {
        return "0\u{a0}ms".to_string();
    }
    let unit = text.find(|c: char| c.is_ascii_alphabetic());
    let (number, unit) = text.split_at(unit.unwrap_or(text.len()));
    let unit = if unit == "us" { "µs" } else { unit };
    format!("{sign}{number}\u{a0}{unit}")
}

/// Renders `markup` as HTML without escaping it. Any text in it must already be escaped.
pub fn raw(markup: String) -> Html {
    Html::from_html_unchecked(AttrValue::from(markup))
}
