//! Fits the diagram's window to a range of events. If long waits would squeeze the events into a
//! few pixels, the window gets the axis on which they are spaced evenly.

use super::Axis;
use super::viewport::min_window_width;
use super::x_axis::{axis_fraction_of, axis_length};
use lesson::run::trace::Trace;

/// A gap between two events is a wait if it takes more than this share of the window.
const WAIT_SHARE: f64 = 1.0 / 16.0;
/// Events are piled if all gaps but the waits take less than this share of the window, and less
/// than `PILED_GAP` on average.
const BUSY_SHARE: f64 = 0.2;
const PILED_GAP: f64 = 24.0;
/// They are also piled if most gaps are smaller than this.
const TOUCHING_GAP: f64 = 2.0;
/// The factor by which the window of a growing run widens.
const GROWTH: f64 = 1.3;

/// The first and the last event of a range.
pub type EventBounds = (u32, u32);

/// Returns the window in which `events` fill most of the width.
pub fn window_around(trace: &Trace, axis: Axis, events: EventBounds) -> (f64, f64) {
    let (from, to) = ends(trace, axis, events);
    let margin = (to - from) * 0.2;
    let (from, to) = ((from - margin).max(0.0), to + margin);
    // Very few events get their surroundings too.
    let is_sparse = events.1 < events.0 + 3 || to <= from;
    let width = (to - from).max(if is_sparse { min_window_width(trace, axis) / 2.0 } else { 0.0 });
    let width = width.min(1.0);
    let from = ((from + to - width) / 2.0).clamp(0.0, 1.0 - width);
    (from, from + width)
}

/// Returns a window that starts with `events`, and stays the same for a while as their range grows.
pub fn growing_window(trace: &Trace, axis: Axis, events: EventBounds) -> (f64, f64) {
    let (from, to) = ends(trace, axis, events);
    // At least 8 events or 1 ms.
    let mut width = if axis == Axis::Steps { 8.0 } else { 1_000.0 } / axis_length(trace, axis);
    while width < (to - from) * 1.05 {
        width *= GROWTH;
    }
    (from, (from + width).min(1.0))
}

/// Returns the positions of the first and the last event. A first event that sends nothing and is
/// followed by a long wait is left out, unless it has a label to show.
fn ends(trace: &Trace, axis: Axis, (first, last): EventBounds) -> (f64, f64) {
    let events = [first, (first + 1).min(last), last];
    let [from, second, to] = events.map(|event| axis_fraction_of(trace, axis, event));
    let record = trace.record(first);
    let is_idle = record.sent.is_empty() && record.notes.is_empty() && second < to;
    (if is_idle && second - from > to - second { second } else { from }, to)
}

/// Returns at most `size` events around `cursor`, of those up to `last`. The range moves by half of
/// its size at a time. A run that is only a little longer is returned whole.
pub fn page_around_cursor(cursor: u32, last: u32, size: u32) -> EventBounds {
    let half = (size / 2).max(1);
    if last <= size + half {
        return (0, last);
    }
    let first = cursor.saturating_sub(half) / half * half;
    (first, last.min(first + 2 * half))
}

/// Returns the events up to `last` that lie in `window`, if there are any.
pub fn events_in(
    trace: &Trace,
    axis: Axis,
    (from, to): (f64, f64),
    last: u32,
) -> Option<EventBounds> {
    let length = axis_length(trace, axis);
    let (from, to) = ((from * length).round() as u64, (to * length).round() as u64);
    let count_below = |value: u64| match axis {
        Axis::Time => trace.records.partition_point(|record| record.time.0 < value) as u32,
        Axis::Steps => value as u32,
    };
    let events = (count_below(from), count_below(to + 1).checked_sub(1)?.min(last));
    (events.0 <= events.1).then_some(events)
}

/// Whether waits squeeze the events up to `last` together, in a `window` of the time axis that is
/// `width` units wide.
pub fn are_events_squeezed(trace: &Trace, window: (f64, f64), last: u32, width: f64) -> bool {
    let Some((first, last)) = events_in(trace, Axis::Time, window, last) else { return false };
    let share = |event| axis_fraction_of(trace, Axis::Time, event) / (window.1 - window.0);
    let gaps = (first..last).map(|event| share(event + 1) - share(event));
    let waits = gaps.clone().filter(|gap| *gap > WAIT_SHARE).count();
    let short = gaps.filter(|gap| *gap > 0.0 && *gap <= WAIT_SHARE);
    let (count, busy) = (short.clone().count(), short.clone().sum::<f64>());
    let touching = short.filter(|gap| gap * width < TOUCHING_GAP).count();
    let is_squeezed = busy < BUSY_SHARE && busy * width < count as f64 * PILED_GAP;
    count >= 2 && (is_squeezed && count >= 2 * waits || 2 * touching > count + waits)
}
