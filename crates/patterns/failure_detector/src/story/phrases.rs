//! The numbers and the names of settings in the chapters' sentences.

use crate::engine::gaps::Gaps;
use crate::{FailureDetector, Model};
use lesson::kit::words::english_list;
use sim::Span;

pub(super) const NO_DETECTOR_CAN_TELL: &str = "No detector can tell slow from dead";

/// Formats a setting in seconds without rounding, as in "0.75 s".
pub(super) fn exact(span: Span) -> String {
    let digits = format!("{}.{:06}", span.0 / 1_000_000, span.0 % 1_000_000);
    format!("{}\u{a0}s", digits.trim_end_matches('0').trim_end_matches('.'))
}

/// Returns the multiple of `unit` that is nearest to `span`.
pub(super) fn rounded(span: Span, unit: Span) -> Span {
    Span((span.0 + unit.0 / 2) / unit.0 * unit.0)
}

/// Formats a value of φ that is given in tenths, as in "8" or "0.5".
pub(super) fn level(tenths: u32) -> String {
    match tenths % 10 {
        0 => (tenths / 10).to_string(),
        rest => format!("{}.{rest}", tenths / 10),
    }
}

/// Returns the opening of a sentence about something that recurs, as in "Every second".
pub(super) fn every(interval: Span) -> String {
    if interval == Span::seconds(1) {
        return "Every second".to_string();
    }
    format!("Every {}", exact(interval))
}

/// Names the settings that decide when a service with these gaps counts as dead.
pub(super) fn failover_settings(settings: &FailureDetector, gaps: &Gaps) -> String {
    match settings.model {
        Model::Timeout => format!("a fixed timeout of {}", exact(settings.timeout)),
        Model::Adaptive => format!("a margin of {}%", settings.margin),
        _ => with_curve(settings, gaps, format!("a threshold of {}", level(settings.phi))),
    }
}

/// Names the settings that decide when a service with these gaps causes an alert.
pub(super) fn alert_settings(settings: &FailureDetector, gaps: &Gaps) -> String {
    with_curve(settings, gaps, format!("alerts at φ\u{a0}=\u{a0}{}", level(settings.alert)))
}

/// Lists `threshold` after the settings that give the curve an unusual shape.
fn with_curve(settings: &FailureDetector, gaps: &Gaps, threshold: String) -> String {
    let mut names = Vec::new();
    if settings.model == Model::Exponential {
        names.push("the exponential model".to_string());
    } else if settings.pause > Span(0) {
        names.push(format!("{} of acceptable pause", exact(settings.pause)));
    } else if is_held_wide(settings, gaps) {
        names.push(format!("Minimum\u{a0}σ at {}", exact(settings.sigma_min)));
    }
    names.push(threshold);
    english_list(&names)
}

/// Returns whether "Minimum spread" keeps the curve of `gaps` as wide as that of the first guesses.
pub(super) fn is_held_wide(settings: &FailureDetector, gaps: &Gaps) -> bool {
    let width = settings.sigma_us(gaps);
    width >= settings.sigma_us(&Gaps::around(settings.heartbeat))
        && width * width > gaps.variance_us2() + 1.0
}
