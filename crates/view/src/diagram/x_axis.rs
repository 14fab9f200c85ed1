//! The x-axis of the space-time diagram. It maps times or event numbers to x-coordinates, and
//! chooses the spacing and the labels of the ticks, which `axis_labels.rs` draws.
//!
//! The window is the visible part of the axis. It is given in fractions of the whole run, so
//! `(0.5, 1.0)` is the second half.

use super::Axis;
use crate::labels::{FONT_SIZE_MIN, Face, text_width};
use lesson::run::trace::Trace;
use sim::time::Time;

/// Padding on both sides of the window, so that the first and last events are not on the edge.
const PAD: f64 = 12.0;
/// The narrowest window, as a fraction of the axis. In a run of one hour, this is about 4 µs.
pub const WINDOW_WIDTH_MIN: f64 = 1e-9;
/// Minimum distance between ticks.
const TICK_GAP: f64 = 64.0;
const TICK_SIZE: f64 = FONT_SIZE_MIN;

/// The horizontal axis of a diagram.
#[derive(Clone, Debug)]
pub struct Scale {
    axis: Axis,
    /// The x-coordinate of the plot area's left edge.
    pub left: f64,
    /// The x-coordinate of the plot area's right edge.
    pub right: f64,
    /// The axis value (µs or event number) at `left`.
    from: f64,
    /// The axis value at `right`.
    to: f64,
}

impl Scale {
    /// Maps the `window` of `trace`, given as fractions of the axis, to `left..right`, leaving a
    /// small margin at both ends. Events just outside the window are still visible in that margin.
    pub fn new(trace: &Trace, axis: Axis, window: (f64, f64), left: f64, right: f64) -> Scale {
        let whole = axis_length(trace, axis);
        let (from, to) = normalize_window(window);
        let right = right.max(left + 4.0 * PAD);
        let padding = (to - from) * PAD / (right - left - 2.0 * PAD);
        Scale { axis, left, right, from: whole * (from - padding), to: whole * (to + padding) }
    }

    /// Returns the coordinates of both ends of the window, without the padding.
    pub fn window(&self) -> (f64, f64) {
        (self.left + PAD, self.right - PAD)
    }

    /// Returns the coordinate of an axis value. It is outside `left..right` if the value is not
    /// visible.
    pub fn x(&self, value: f64) -> f64 {
        let fraction = (value - self.from) / (self.to - self.from);
        // The exact position of a far-off value does not matter, so keep the coordinates small.
        let fraction = fraction.clamp(-100.0, 100.0);
        self.left + (self.right - self.left) * fraction
    }

    /// Returns the axis value at coordinate `x`.
    pub fn value(&self, x: f64) -> f64 {
        let fraction = (x - self.left) / (self.right - self.left);
        self.from + (self.to - self.from) * fraction
    }

    /// Returns the coordinate of event `at`.
    pub fn x_event(&self, trace: &Trace, at: u32) -> f64 {
        self.x(value_of(trace, self.axis, at))
    }

    /// Returns the coordinate of a time. On the event axis, it is interpolated between two events.
    pub fn x_time(&self, trace: &Trace, time: Time) -> f64 {
        self.x_time_after_event(trace, trace.event_at(time), time)
    }

    /// Returns the coordinate of a time that lies between event `before` and the next event.
    pub fn x_time_after_event(&self, trace: &Trace, before: u32, time: Time) -> f64 {
        match self.axis {
            Axis::Time => self.x(time.0 as f64),
            Axis::Steps => {
                let start = trace.record(before).time;
                let fraction = if before == trace.last() {
                    f64::from(u8::from(time > start))
                } else {
                    let whole = trace.record(before + 1).time.since(start).0.max(1);
                    time.since(start).0 as f64 / whole as f64
                };
                self.x(f64::from(before) + fraction)
            }
        }
    }

    /// Whether `x` is within the plot area, `left..=right`.
    pub fn contains(&self, x: f64) -> bool {
        (self.left..=self.right).contains(&x)
    }

    /// Returns the range of visible events.
    pub fn visible_events(&self, trace: &Trace) -> std::ops::Range<u32> {
        let first = match self.axis {
            Axis::Time => trace.records.partition_point(|r| (r.time.0 as f64) < self.from) as u32,
            Axis::Steps => (self.from.ceil().max(0.0) as u32).min(trace.last() + 1),
        };
        first..self.count_events_until(trace, self.to).max(first)
    }

    /// Counts the events at or before an axis value. The count is also the next event's index.
    pub fn count_events_until(&self, trace: &Trace, value: f64) -> u32 {
        match self.axis {
            Axis::Time => trace.records.partition_point(|r| r.time.0 as f64 <= value) as u32,
            Axis::Steps => ((value.floor() + 1.0).max(0.0) as u32).min(trace.last() + 1),
        }
    }

    fn text(&self, value: f64) -> String {
        match self.axis {
            Axis::Time => Time(value as u64).exact().to_string(),
            Axis::Steps => (value as u64).to_string(),
        }
    }

    /// Returns the interval between neighboring ticks in two units: (µs or events, drawing units).
    pub fn tick_interval(&self) -> (i64, f64) {
        let width = self.right - self.left;
        let mut step = nice_ceil((self.to - self.from) * TICK_GAP / width);
        // Late in a long run the labels grow long, so widen the interval until they fit.
        for _ in 0..4 {
            let longest = self.values(step).map(|value| self.text(value).len()).max();
            let digits = "0".repeat(longest.unwrap_or(0));
            let tick_distance = width * step / (self.to - self.from);
            if text_width(&digits, TICK_SIZE, Face::Sans) + 12.0 <= tick_distance {
                break;
            }
            step = nice_ceil(step * 1.5);
        }
        (step as i64, width * step / (self.to - self.from))
    }

    /// Returns the coordinates and labels of the ticks. Their interval is 1, 2 or 5 times a power
    /// of ten.
    pub fn ticks(&self) -> Vec<(f64, String)> {
        let values = self.values(self.tick_interval().0 as f64);
        values.map(|value| (self.x(value), self.text(value))).collect()
    }

    fn values(&self, step: f64) -> impl Iterator<Item = f64> + use<> {
        let first = (self.from / step).ceil().max(0.0);
        let to = self.to;
        (0..64).map(move |k| (first + f64::from(k)) * step).take_while(move |value| *value <= to)
    }
}

/// Returns the position of event `at` as a fraction (0 to 1) of the whole axis, the unit in which
/// windows are given.
pub fn axis_fraction_of(trace: &Trace, axis: Axis, at: u32) -> f64 {
    value_of(trace, axis, at) / axis_length(trace, axis)
}

/// Normalizes a window, so that it is within 0 to 1 and has a positive width.
fn normalize_window((from, to): (f64, f64)) -> (f64, f64) {
    let fraction = |value: f64, otherwise: f64| {
        if value.is_finite() { value.clamp(0.0, 1.0) } else { otherwise }
    };
    let (from, to) = (fraction(from, 0.0), fraction(to, 1.0));
    if to - from >= WINDOW_WIDTH_MIN {
        return (from, to);
    }
    let from = from.min(to).min(1.0 - WINDOW_WIDTH_MIN);
    (from, from + WINDOW_WIDTH_MIN)
}

fn value_of(trace: &Trace, axis: Axis, at: u32) -> f64 {
    let at = at.min(trace.last());
    match axis {
        Axis::Time => trace.record(at).time.0 as f64,
        Axis::Steps => f64::from(at),
    }
}

/// Returns the value at the end of the whole axis, which is never zero.
pub fn axis_length(trace: &Trace, axis: Axis) -> f64 {
    value_of(trace, axis, trace.last()).max(1.0)
}

/// Rounds up to a value in the sequence 1, 2, 5, 10, 20, ….
pub fn nice_ceil(min: f64) -> f64 {
    let mut power = 1.0;
    for _ in 0..18 {
        for step in [1.0, 2.0, 5.0] {
            if step * power >= min {
                return step * power;
            }
        }
        power *= 10.0;
    }
    power
}

#[cfg(test)]
mod tests {
    use super::*;

    fn scale(from: f64, to: f64) -> Scale {
        Scale { axis: Axis::Time, left: 100.0, right: 740.0, from, to }
    }

    #[test]
    fn ticks_are_round_and_apart() {
        for (from, to, expected) in [
            (-800.0, 40_800.0, "0 5ms 10ms 15ms 20ms 25ms 30ms 35ms 40ms"),
            (0.0, 640.0, "0 100us 200us 300us 400us 500us 600us"),
            (0.0, 3.0, "0 1us 2us 3us"),
            (1e6, 1.0003e6, "1s 1.00005s 1.0001s 1.00015s 1.0002s 1.00025s 1.0003s"),
            (1e6, 1.00005e6, "1s 1.00001s 1.00002s 1.00003s 1.00004s 1.00005s"),
        ] {
            let ticks = scale(from, to).ticks();
            let texts: Vec<&str> = ticks.iter().map(|(_, text)| text.as_str()).collect();
            assert_eq!(texts.join(" "), expected);
            assert!(ticks.windows(2).all(|pair| pair[1].0 - pair[0].0 > 60.0));
        }
    }

    #[test]
    fn values_round_trip_through_coordinates() {
        let scale = scale(-10.0, 990.0);
        for value in [0.0, 1.0, 250.5, 990.0] {
            assert!((scale.value(scale.x(value)) - value).abs() < 1e-9);
        }
        assert!(!scale.contains(scale.x(-11.0)) && scale.contains(scale.x(990.0)));
    }

    #[test]
    fn a_window_is_never_empty_or_backwards() {
        let odd = [f64::NAN, -1.0, 0.0, 0.5, 1.0, 7.0, f64::INFINITY];
        for from in odd {
            for to in odd {
                let (from, to) = normalize_window((from, to));
                assert!(0.0 <= from && from < to && to <= 1.0);
            }
        }
    }

    #[test]
    fn nice_steps() {
        for (least, step) in [(0.1, 1.0), (1.5, 2.0), (3.0, 5.0), (5_001.0, 10_000.0)] {
            assert_eq!(nice_ceil(least), step);
        }
    }
}
