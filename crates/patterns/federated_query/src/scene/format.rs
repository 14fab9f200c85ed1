//! Formats prices, ages and row counts compactly for the scene. The formats that are used in
//! sentences are in `text/format.rs`.

use lesson::kit::words::{dollars, pluralize};
use sim::Span;

/// Formats cents with two decimals, so that prices line up: `$180.00`.
pub(crate) fn price(cents: i64) -> String {
    format!("{}.{:02}", dollars(cents / 100), cents.unsigned_abs() % 100)
}

/// Formats a duration compactly: `20 ms`, `0.4 s`, `12 s`, `3 min`.
pub(super) fn seconds(span: Span) -> String {
    let (ms, tenths) = ((span.0 + 500) / 1_000, (span.0 + 50_000) / 100_000);
    match tenths {
        _ if ms < 100 => format!("{ms}\u{a0}ms"),
        0..100 => format!("{}.{}\u{a0}s", tenths / 10, tenths % 10),
        100..6_000 => format!("{}\u{a0}s", tenths / 10),
        6_000..60_000 => format!("{}\u{a0}min", tenths / 600),
        _ => format!("{}\u{a0}h", tenths / 36_000),
    }
}

/// Returns alternative labels for the age of data, longest first.
pub(super) fn age(span: Span) -> Vec<String> {
    vec![format!("{} old", seconds(span)), seconds(span)]
}

/// Formats a number of rows.
pub(super) fn rows(count: usize) -> String {
    pluralize(count as u64, "row")
}
