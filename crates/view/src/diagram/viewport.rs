//! Computes the visible range of the space-time diagram after a zoom or pan. Also computes the
//! useful zoom limit, which the caller must apply. `page/src/diagram/viewport.rs` sets the default
//! zoom, and makes the view follow the playhead.
//!
//! The visible part of the x-axis is called the window. A window is a pair `(from, to)`. Each value
//! is a fraction of the whole axis, from 0 to 1.

use super::Axis;
use super::x_axis::{WINDOW_WIDTH_MIN, axis_length};
use lesson::run::trace::Trace;

pub use super::pointer::{axis_fraction_at, last_node_event_at, time_at, time_at_scale};

/// Approximate number of events in the narrowest useful window.
const EVENTS_MIN: usize = 8;
/// Minimum useful width of the window, in microseconds.
const TIME_MIN_US: u64 = 40;

/// Scales the window's width by `factor`. A factor below 1 zooms in. The point at `around` stays in
/// place on screen, unless the window hits an end of the axis.
///
/// This function allows windows that are too narrow to be useful. To prevent that, pass
/// `factor.max(min_window_width(…) / (to − from))` as the factor.
pub fn zoomed((from, to): (f64, f64), factor: f64, around: f64) -> (f64, f64) {
    let old = (to - from).clamp(WINDOW_WIDTH_MIN, 1.0);
    let factor = if factor.is_finite() { factor.max(0.0) } else { 1.0 };
    let width = (old * factor).clamp(WINDOW_WIDTH_MIN, 1.0);
    // If `around` is not finite, zoom around the center.
    let fraction = match (around - from) / old {
        fraction if fraction.is_finite() => fraction.clamp(0.0, 1.0),
        _ => 0.5,
    };
    let around = if around.is_finite() { around.clamp(from, to) } else { (from + to) / 2.0 };
    fitted(around - width * fraction, width)
}

/// Moves the window right by the axis fraction `by`, stopping at the ends of the axis.
pub fn panned((from, to): (f64, f64), by: f64) -> (f64, f64) {
    let by = if by.is_finite() { by } else { 0.0 };
    fitted(from + by, (to - from).clamp(WINDOW_WIDTH_MIN, 1.0))
}

fn fitted(from: f64, width: f64) -> (f64, f64) {
    let from = if from.is_finite() { from.clamp(0.0, 1.0 - width) } else { 0.0 };
    (from, from + width)
}

/// Returns the width of the narrowest useful window, as a fraction of the axis. On the step axis,
/// that is eight steps. On the time axis, it is the shortest span that holds eight consecutive
/// events, but at least 40 µs.
pub fn min_window_width(trace: &Trace, axis: Axis) -> f64 {
    let length = axis_length(trace, axis);
    let least = match axis {
        Axis::Steps => EVENTS_MIN as f64,
        Axis::Time => {
            let records = trace.records.windows(EVENTS_MIN);
            let spans = records.map(|some| some[EVENTS_MIN - 1].time.since(some[0].time).0);
            spans.min().unwrap_or(TIME_MIN_US).max(TIME_MIN_US) as f64
        }
    };
    (least / length).clamp(WINDOW_WIDTH_MIN, 1.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(window: (f64, f64), expected: (f64, f64)) {
        let near = |a: f64, b: f64| (a - b).abs() < 1e-9;
        assert!(near(window.0, expected.0) && near(window.1, expected.1), "{window:?}");
    }

    #[test]
    fn zooming_keeps_its_anchor_in_place() {
        check(zoomed((0.0, 1.0), 0.5, 0.5), (0.25, 0.75));
        check(zoomed((0.0, 1.0), 0.5, 0.2), (0.1, 0.6));
        check(zoomed((0.2, 0.6), 0.5, 0.2), (0.2, 0.4));
        check(zoomed((0.25, 0.75), 2.0, 0.5), (0.0, 1.0));
        // The window stops at the ends of the axis.
        check(zoomed((0.0, 0.2), 2.0, 0.15), (0.0, 0.4));
        check(zoomed((0.5, 1.0), 9.0, 0.5), (0.0, 1.0));
    }

    #[test]
    fn panning_stops_at_the_ends_of_the_axis() {
        check(panned((0.2, 0.4), 0.1), (0.3, 0.5));
        check(panned((0.2, 0.4), -0.9), (0.0, 0.2));
        check(panned((0.2, 0.4), 7.0), (0.8, 1.0));
        check(panned((0.0, 1.0), 0.3), (0.0, 1.0));
    }

    #[test]
    fn extreme_inputs_still_give_a_valid_window() {
        let odd = [f64::NAN, -1.0, 0.0, 1e-300, 0.5, 1.0, 7.0, f64::INFINITY];
        for from in [0.0, 0.3, 1.0 - 1e-6] {
            for a in odd {
                for b in odd {
                    for (from, to) in [zoomed((from, 1.0), a, b), panned((from, 1.0), a)] {
                        assert!(0.0 <= from && from < to && to <= 1.0 + 1e-12, "{from} {to}");
                    }
                }
            }
        }
    }
}
