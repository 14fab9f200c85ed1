//! A node's clock, which can have an offset and can drift. Converts between true time and the
//! node's wall-clock and monotonic readings.

use super::{LocalTime, Span, Time};

/// A node's clock, with an offset and a rate. It reads `anchor + (now − since) · rate`. Here,
/// `since` is the true time at which it was last set, and `anchor` is its reading at that time.
///
/// The clock stays continuous when its rate changes, and jumps when its offset changes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Clock {
    since: Time,
    anchor: LocalTime,
    offset_us: i64,
    rate_ppm: u32,
}

/// The rate of a true clock, in parts per million.
pub const TRUE_RATE_PPM: u32 = 1_000_000;

impl Default for Clock {
    fn default() -> Self {
        Clock { since: Time(0), anchor: LocalTime(0), offset_us: 0, rate_ppm: TRUE_RATE_PPM }
    }
}

impl Clock {
    /// Creates a clock that starts with the offset `offset_us` and runs at `rate_ppm`.
    pub fn new(offset_us: i64, rate_ppm: u32) -> Clock {
        let mut clock = Clock::default();
        clock.set(Time(0), offset_us, rate_ppm);
        clock
    }

    /// Returns the wall-clock reading at true time `now`.
    pub fn local(&self, now: Time) -> LocalTime {
        let elapsed = match (now.since(self.since).0, self.rate_ppm) {
            // Fast path: most clocks run at the true rate, and 128-bit division is slow.
            (elapsed, TRUE_RATE_PPM) => u128::from(elapsed),
            (elapsed, rate) => u128::from(elapsed) * u128::from(rate) / u128::from(TRUE_RATE_PPM),
        };
        LocalTime(self.anchor.0.saturating_add(i64::try_from(elapsed).unwrap_or(i64::MAX)))
    }

    /// Returns the true time at which the wall clock reaches `local`, or `now` if it already has.
    pub fn true_time_of_local(&self, local: LocalTime, now: Time) -> Time {
        let wait = match (local.since(self.local(now)).0, self.rate_ppm.max(1)) {
            (wait, TRUE_RATE_PPM) => u128::from(wait),
            (wait, rate) => (u128::from(wait) * u128::from(TRUE_RATE_PPM)).div_ceil(rate.into()),
        };
        now.after(Span(u64::try_from(wait).unwrap_or(u64::MAX)))
    }

    /// Returns the monotonic reading at true time `now`: the wall clock without its offset.
    /// Durations use this reading, so that setting the clock does not distort them.
    pub fn monotonic(&self, now: Time) -> LocalTime {
        LocalTime(self.local(now).0.saturating_sub(self.offset_us))
    }

    /// Returns the true time at which the monotonic clock reaches `monotonic`, or `now` if it
    /// already has.
    pub fn true_time_of_monotonic(&self, monotonic: LocalTime, now: Time) -> Time {
        self.true_time_of_local(LocalTime(monotonic.0.saturating_add(self.offset_us)), now)
    }

    /// Returns the true time at which the monotonic clock reaches `monotonic`, which may be in the
    /// past. The result is never earlier than the time at which the clock was last set.
    pub fn past_or_future_true_time(&self, monotonic: LocalTime) -> Time {
        self.true_time_of_monotonic(monotonic, self.since)
    }

    /// Changes the offset (µs) and the rate (parts per million) from `now` on.
    pub fn set(&mut self, now: Time, offset_us: i64, rate_ppm: u32) {
        let jump = offset_us.saturating_sub(self.offset_us);
        self.anchor = LocalTime(self.local(now).0.saturating_add(jump));
        self.since = now;
        self.offset_us = offset_us;
        self.rate_ppm = rate_ppm.max(1);
    }

    /// Returns the most recently set offset, in microseconds.
    pub fn offset_us(&self) -> i64 {
        self.offset_us
    }

    /// Returns the rate in parts per million; 1,000,000 is the true rate.
    pub fn rate_ppm(&self) -> u32 {
        self.rate_ppm
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rate_changes_are_continuous_and_offset_changes_jump() {
        let mut clock = Clock::default();
        clock.set(Time(100), 0, 1_500_000);
        assert_eq!(clock.local(Time(300)), LocalTime(400));
        assert_eq!(clock.true_time_of_local(LocalTime(400), Time(100)), Time(300));
        clock.set(Time(300), -500, TRUE_RATE_PPM);
        assert_eq!(clock.local(Time(310)), LocalTime(-90));
        assert_eq!(clock.true_time_of_local(LocalTime(-90), Time(400)), Time(400));
        assert_eq!(clock.monotonic(Time(310)), LocalTime(410), "a jump is not time that passed");
        assert_eq!(clock.true_time_of_monotonic(LocalTime(500), Time(310)), Time(400));
    }
}
