//! The geometry of the dial that sets a node's clock. Converts between angles and the clock's
//! offset and rate. Defines the range of rates, the snapping to 100%, the smallest offset step and
//! the time per revolution. `page/src/stage/menu/clock_dial.rs` draws the dial.
//!
//! The dial's outer ring sets the clock's rate, from 10% to 1000% with 100% at the top. The dial
//! has two hands. The main hand shows the clock's reading, and turning that hand changes the
//! offset. A thin hand shows true time. One revolution stands for at least the duration of the run.
//! All angles are in radians.

use super::Axis;
use super::x_axis::{axis_length, nice_ceil};
use crate::shapes::Point;
use lesson::run::trace::Trace;
use sim::time::{LocalTime, Span, TRUE_RATE_PPM};
use std::f64::consts::{PI, TAU};

/// The angle from the top to either end of the rate ring.
const RING_HALF_ANGLE: f64 = 0.75 * PI;
/// The minimum and maximum clock rate, in parts per million.
const RATES: (u32, u32) = (TRUE_RATE_PPM / 10, TRUE_RATE_PPM * 10);
/// Within this angle of the top, the rate snaps to 100%.
const SNAP_ANGLE: f64 = 0.06;
/// One percent, the step in which rates are set, in parts per million.
const PERCENT: u32 = TRUE_RATE_PPM / 100;

/// A dial for the clocks of a run.
#[derive(Copy, Clone, Debug, PartialEq)]
pub struct ClockDial {
    turn_us: i64,
}

impl ClockDial {
    /// Returns a dial on which one revolution is the run's duration, rounded up to 1, 2 or 5 times
    /// a power of ten microseconds, and at least 100 µs.
    pub fn of(trace: &Trace) -> ClockDial {
        ClockDial { turn_us: nice_ceil(axis_length(trace, Axis::Time)).max(100.0) as i64 }
    }

    /// Returns the duration of one revolution.
    pub fn revolution(&self) -> Span {
        Span(self.turn_us.unsigned_abs())
    }

    /// Returns the smallest step of the hand, in microseconds.
    pub fn step_us(&self) -> i64 {
        self.turn_us / 100
    }

    /// Returns the hand's angle for a clock reading, clockwise from the top.
    pub fn angle(&self, reading: LocalTime) -> f64 {
        TAU * reading.0.rem_euclid(self.turn_us) as f64 / self.turn_us as f64
    }

    /// Returns the clock's new offset after the hand is turned clockwise by the angle `by`. The
    /// result is in microseconds, rounded to a whole step.
    pub fn offset_after_turn(&self, offset_us: i64, by: f64) -> i64 {
        let steps = (offset_us as f64 + by / TAU * self.turn_us as f64) / self.step_us() as f64;
        steps.round() as i64 * self.step_us()
    }
}

/// Returns the angle of a rate (in parts per million) on the ring, clockwise from the top. Double
/// speed is as far to the right as half speed is to the left.
pub fn rate_angle(rate_ppm: u32) -> f64 {
    let factor = f64::from(rate_ppm) / f64::from(TRUE_RATE_PPM);
    let fraction = if factor < 1.0 { factor - 1.0 } else { 1.0 - 1.0 / factor };
    (fraction / 0.9).clamp(-1.0, 1.0) * RING_HALF_ANGLE
}

/// Returns the rate at an angle of the ring, in parts per million, rounded to a whole percent.
pub fn rate_at(angle: f64) -> u32 {
    if angle.abs() < SNAP_ANGLE {
        return TRUE_RATE_PPM;
    }
    let fraction = (angle / RING_HALF_ANGLE).clamp(-1.0, 1.0) * 0.9;
    let factor = if fraction < 0.0 { 1.0 + fraction } else { 1.0 / (1.0 - fraction) };
    ppm_from_percent((factor * 100.0).round() as i64)
}

/// Converts a percentage to parts per million, clamped to the allowed rates.
pub fn ppm_from_percent(percent: i64) -> u32 {
    let ppm = percent.clamp(0, 10_000) as u32 * PERCENT;
    ppm.clamp(RATES.0, RATES.1)
}

/// Returns the angle of a point relative to the dial's center, clockwise from the top, from −π to
/// π.
pub fn angle_of(at: Point) -> f64 {
    libm::atan2(at.x, -at.y)
}

/// Returns the shortest signed rotation from one angle to another. Positive is clockwise.
pub fn rotation(from: f64, to: f64) -> f64 {
    let delta = (to - from).rem_euclid(TAU);
    if delta > PI { delta - TAU } else { delta }
}

/// Returns the point at radius `r` and at an angle clockwise from the top.
pub fn point_at(angle: f64, r: f64) -> Point {
    Point::new(r * libm::sin(angle), -r * libm::cos(angle))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rates_round_trip_through_angles() {
        for percent in [10, 25, 50, 60, 99, 100, 104, 120, 150, 170, 200, 400, 1_000] {
            let ppm = ppm_from_percent(percent);
            let expected = if (98..=102).contains(&percent) { TRUE_RATE_PPM } else { ppm };
            assert_eq!(rate_at(rate_angle(ppm)), expected, "{percent}");
        }
        assert!((rate_angle(2_000_000) + rate_angle(500_000)).abs() < 1e-9);
        assert_eq!((rate_at(-9.0), rate_at(9.0)), RATES);
        assert_eq!((ppm_from_percent(-3), ppm_from_percent(12_000)), RATES);
    }

    #[test]
    fn the_hand_turns_in_steps_and_past_a_full_revolution() {
        let dial = ClockDial { turn_us: 20_000_000 };
        assert_eq!(dial.step_us(), 200_000);
        assert_eq!(dial.offset_after_turn(0, TAU / 4.0), 5_000_000);
        assert_eq!(dial.offset_after_turn(5_000_000, -TAU), -15_000_000);
        assert_eq!(dial.offset_after_turn(5_000, TAU / 400.0), 0, "to whole steps");
        assert_eq!(dial.angle(LocalTime(-5_000_000)), dial.angle(LocalTime(15_000_000)));
        assert!((dial.angle(LocalTime(5_000_000)) - PI / 2.0).abs() < 1e-9);
    }

    #[test]
    fn angles_are_from_the_top_and_clockwise() {
        for (at, angle) in [((0.0, -1.0), 0.0), ((1.0, 0.0), PI / 2.0), ((-1.0, 0.0), -PI / 2.0)] {
            let at = Point::new(at.0, at.1);
            assert!((angle_of(at) - angle).abs() < 1e-9);
            assert!(point_at(angle, 1.0).distance(at) < 1e-9);
        }
        assert!(
            (rotation(3.0, -3.0) - (TAU - 6.0)).abs() < 1e-9
                && (rotation(0.1, 0.0) + 0.1).abs() < 1e-9
        );
    }
}
