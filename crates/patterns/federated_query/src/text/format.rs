//! Formats money, durations and sizes for use in sentences and on cards. The scene's compact
//! formats are in `scene/format.rs`. The planner's estimates are formatted in `text/plan.rs`.

use lesson::kit::words::dollars;
use sim::Span;

/// Formats cents as dollars: `$1,234.50`.
pub(crate) fn money(cents: i64) -> String {
    let sign = if cents < 0 { "−" } else { "" };
    let (whole, rest) = (cents.unsigned_abs() / 100, cents.unsigned_abs() % 100);
    let whole = dollars(i64::try_from(whole).unwrap_or(i64::MAX));
    match rest {
        0 => format!("{sign}{whole}"),
        _ => format!("{sign}{whole}.{rest:02}"),
    }
}

/// Formats a duration in seconds with at most one decimal, or in milliseconds if it is below a
/// second.
pub(crate) fn short_duration(span: Span) -> String {
    let ms = (span.0 + 500) / 1_000;
    match ms {
        0..1_000 => format!("{ms}\u{a0}ms"),
        _ => {
            let tenths = (ms + 50) / 100;
            match tenths % 10 {
                0 => format!("{}\u{a0}s", tenths / 10),
                rest => format!("{}.{rest}\u{a0}s", tenths / 10),
            }
        }
    }
}

/// Returns `whole` minus `part`, such that the two parts still add up in whole milliseconds.
pub(crate) fn rounded_rest(whole: Span, part: Span) -> Span {
    let ms = |span: Span| (span.0 + 500) / 1_000;
    Span::ms(ms(whole).saturating_sub(ms(part)))
}

/// Formats a size: `950 bytes`, `12.3 kB`.
pub(crate) fn bytes(count: u64) -> String {
    match count {
        1 => "1\u{a0}byte".to_string(),
        0..10_000 => format!("{count}\u{a0}bytes"),
        _ => format!("{}.{}\u{a0}kB", count / 1_000, count % 1_000 / 100),
    }
}

/// Returns "is" or "are" to agree with the number of `things`.
pub(crate) fn are<T>(things: &[T]) -> &'static str {
    if things.len() == 1 { "is" } else { "are" }
}
