//! Formats the small pieces of text that the page, its static copy and the session share.

use sim::Time;

/// Ends `text` with a period, unless it has a closing mark.
pub fn with_period(text: &str) -> String {
    if text.ends_with(['.', '?', '!']) { text.to_string() } else { format!("{text}.") }
}

/// Formats a time with a space before its unit: `20.6 ms`.
pub fn time(time: Time) -> String {
    if time.0 == 0 { "0\u{a0}ms".to_string() } else { time.to_string() }
}
