//! Spells out the ages of data and the freshness bound, so that a reader can compare them.

use super::Run;
use crate::text::short_duration;
use sim::Span;

const TENTH: Span = Span::ms(100);

/// Formats `span` to the millisecond: `40 ms`, `1 second`, `5.25 seconds`.
pub(super) fn seconds(span: Span) -> String {
    match span.0.div_ceil(1_000) {
        0..1_000 => short_duration(span),
        1_000 => "1 second".to_string(),
        ms => {
            let digits = format!("{}.{:03}", ms / 1_000, ms % 1_000);
            format!("{} seconds", digits.trim_end_matches('0').trim_end_matches('.'))
        }
    }
}

/// Rounds an age to a tenth of a second, unless that could move it across the bound.
pub(super) fn age(run: &Run, age: Span) -> String {
    let is_near = run.settings.freshness.is_some_and(|bound| bound.0.abs_diff(age.0) < TENTH.0);
    if is_near || age < Span::seconds(1) {
        return seconds(age);
    }
    seconds(TENTH.times((age.0 + TENTH.0 / 2) / TENTH.0))
}

/// Returns the freshness bound, if one is set.
pub(super) fn bound(run: &Run) -> Option<String> {
    run.settings.freshness.map(seconds)
}
