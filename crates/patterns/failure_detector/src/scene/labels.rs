//! Builds the small labels and captions that are used in both the monitor's scene and the SWIM
//! scene. Also formats the durations in those texts.

use lesson::draw::text::MIN_FONT_SIZE;
use lesson::draw::{Color, Point, Shape};
use sim::Span;

/// Returns small bold text that is centered on `center`.
pub(super) fn label(center: Point, text: impl Into<String>, color: Color) -> Shape {
    Shape::centered_label(center, text, MIN_FONT_SIZE).fill(color)
}

/// Returns small, muted, left-aligned text that is vertically centered on `at`.
pub(super) fn caption(at: Point, text: impl Into<String>) -> Shape {
    Shape::text(at.offset(0.0, 0.36 * MIN_FONT_SIZE), text, MIN_FONT_SIZE).fill(Color::MutedText)
}

/// Formats a duration with at most three digits, so that the width of the text is bounded. Long
/// durations switch from seconds to larger units.
pub(crate) fn seconds(span: Span) -> String {
    let rounded = |unit: u64| span.0.saturating_add(unit / 2) / unit;
    match (rounded(10_000), rounded(100_000), rounded(1_000_000)) {
        (hundredths @ ..1_000, ..) => {
            format!("{}.{:02}\u{a0}s", hundredths / 100, hundredths % 100)
        }
        (_, tenths @ ..1_000, _) => format!("{}.{}\u{a0}s", tenths / 10, tenths % 10),
        (.., whole @ ..1_000) => format!("{whole}\u{a0}s"),
        (.., ..5_970) => format!("{}\u{a0}min", rounded(60_000_000)),
        (.., ..3_500_000) => format!("{}\u{a0}h", rounded(3_600_000_000)),
        _ => "weeks".to_string(),
    }
}
