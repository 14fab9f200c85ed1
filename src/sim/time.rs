//! Simulated time in whole microseconds, and node clocks with offset and drift.

use serde::Serialize;
use std::fmt;

/// Identifies a node by its index in [`Protocol::cast`](super::Protocol::cast).
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct NodeId(pub u16);

impl NodeId {
    /// Returns the id as a `usize` index.
    pub fn index(self) -> usize {
        usize::from(self.0)
    }
}

/// True time: microseconds since the start of the run.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Time(pub u64);

/// A duration in microseconds.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Span(pub u64);

/// A reading of a node's own clock, in microseconds. A negative offset can make it negative.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct LocalTime(pub i64);

impl Time {
    /// The latest representable time. Nothing is scheduled at it.
    pub const MAX: Time = Time(u64::MAX);

    /// Returns the time elapsed since `earlier`, saturating at zero.
    pub fn since(self, earlier: Time) -> Span {
        Span(self.0.saturating_sub(earlier.0))
    }

    /// Returns this time plus `span`.
    pub fn after(self, span: Span) -> Time {
        Time(self.0.saturating_add(span.0))
    }
}

impl Span {
    /// Creates a duration from whole milliseconds.
    pub const fn ms(ms: u64) -> Span {
        Span(ms * 1_000)
    }

    /// Creates a duration from whole seconds.
    pub const fn seconds(s: u64) -> Span {
        Span(s * 1_000_000)
    }

    /// Returns this duration multiplied by `times`.
    pub fn times(self, times: u64) -> Span {
        Span(self.0.saturating_mul(times))
    }

    /// Returns the duration in milliseconds, for statistics and axes.
    pub fn as_ms(self) -> f64 {
        self.0 as f64 / 1_000.0
    }
}

impl LocalTime {
    /// Returns the time elapsed since `earlier` on the same clock, saturating at zero.
    pub fn since(self, earlier: LocalTime) -> Span {
        Span(u64::try_from(self.0.saturating_sub(earlier.0)).unwrap_or(0))
    }
}

/// Displays microseconds without rounding: `12ms`, `20.6ms`, `1.599933s`, `0`. Links use this
/// format, and [`parse_us`] parses it.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct Exact(pub u64);

impl Time {
    /// Returns a wrapper that displays this time without rounding, as in links.
    pub fn exact(self) -> Exact {
        Exact(self.0)
    }
}

impl Span {
    /// Returns a wrapper that displays this duration without rounding, as in links.
    pub fn exact(self) -> Exact {
        Exact(self.0)
    }
}

impl fmt::Display for Exact {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let us = self.0;
        let (scale, digits, unit) = match us {
            0 => return f.pad("0"),
            1..1_000 => (1, 0, "us"),
            1_000..1_000_000 => (1_000, 3, "ms"),
            _ => (1_000_000, 6, "s"),
        };
        let (whole, rest) = (us / scale, us % scale);
        let text = if rest == 0 {
            format!("{whole}{unit}")
        } else {
            let fraction = format!("{rest:0digits$}");
            format!("{whole}.{}{unit}", fraction.trim_end_matches('0'))
        };
        f.pad(&text)
    }
}

/// Formats a time for people: `12 ms`, `20.6 ms`, `350 µs`, `1.2 s`. A rounded value keeps its
/// trailing zeros: `1.60 s` means about 1.6 seconds, and `1.6 s` means exactly 1.6.
fn write_us(f: &mut fmt::Formatter<'_>, us: u64) -> fmt::Result {
    let (scale, digits, unit) = match us {
        0 => return f.pad("0"),
        1..1_000 => return f.pad(&format!("{us}\u{a0}µs")),
        1_000..9_995 => (1_000, 2, "ms"),
        9_995..99_950 => (1_000, 1, "ms"),
        99_950..999_500 => (1_000, 0, "ms"),
        _ => (1_000_000, 2, "s"),
    };
    let last = scale / 10_u64.pow(digits);
    let rounded = us.saturating_add(last / 2) / last;
    let (whole, rest) = (rounded * last / scale, rounded * last % scale / last);
    let mut text = match digits {
        0 => whole.to_string(),
        _ => format!("{whole}.{rest:0width$}", width = digits as usize),
    };
    if us.is_multiple_of(last) && digits > 0 {
        let short = text.trim_end_matches('0').trim_end_matches('.').len();
        text.truncate(short);
    }
    f.pad(&format!("{text}\u{a0}{unit}"))
}

impl fmt::Display for Time {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write_us(f, self.0)
    }
}

impl fmt::Display for Span {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write_us(f, self.0)
    }
}

impl fmt::Display for LocalTime {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.0 < 0 {
            f.write_str("−")?;
        }
        write_us(f, self.0.unsigned_abs())
    }
}

/// Parses `12ms`, `20.6ms`, `350us`, `1.2s`, `2min`, `3h` or `0` as microseconds.
///
/// Returns `None` for any other format, for sub-microsecond precision and on overflow.
pub fn parse_us(text: &str) -> Option<u64> {
    let text = text.trim();
    let split = text.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(text.len());
    let (number, unit) = text.split_at(split);
    let scale: u64 = match unit.trim() {
        "us" | "µs" | "μs" => 1,
        "ms" => 1_000,
        "s" => 1_000_000,
        "min" => 60_000_000,
        "h" => 3_600_000_000,
        "" if number == "0" => 1,
        _ => return None,
    };
    let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
    if whole.is_empty() || fraction.contains('.') || fraction.len() > 9 {
        return None;
    }
    let whole: u64 = whole.parse().ok()?;
    let mut us = whole.checked_mul(scale)?;
    if !fraction.is_empty() {
        let tens = 10_u64.pow(u32::try_from(fraction.len()).ok()?);
        let part = fraction.parse::<u64>().ok()?.checked_mul(scale)?;
        if part % tens != 0 {
            return None;
        }
        us = us.checked_add(part / tens)?;
    }
    Some(us)
}

/// A node's clock, with an offset and a rate. At true time `now` it reads `anchor + (now − since) ·
/// rate`, where `since` is the true time at which it was last set, and `anchor` is its reading at
/// that time.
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
    pub fn reaches(&self, local: LocalTime, now: Time) -> Time {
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
    pub fn reaches_monotonic(&self, monotonic: LocalTime, now: Time) -> Time {
        self.reaches(LocalTime(monotonic.0.saturating_add(self.offset_us)), now)
    }

    /// Returns the true time at which the monotonic clock reaches `monotonic`, which may be in the
    /// past. The result is never earlier than the time at which the clock was last set.
    pub fn when(&self, monotonic: LocalTime) -> Time {
        self.reaches_monotonic(monotonic, self.since)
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
    fn exact_times_round_trip() {
        for (us, text) in [
            (0, "0"),
            (350, "350us"),
            (12_000, "12ms"),
            (20_600, "20.6ms"),
            (1_200_000, "1.2s"),
            (1_000_001, "1.000001s"),
        ] {
            assert_eq!(Time(us).exact().to_string(), text);
            assert_eq!(parse_us(text), Some(us));
        }
        for bad in ["", "ms", "1", "1.2.3ms", ".5ms", "-1ms", "1.2us", "9e9s", "99999999999999h"] {
            assert_eq!(parse_us(bad), None, "{bad}");
        }
    }

    /// Times are rounded to a readable number of digits, all of which are significant.
    #[test]
    fn displayed_times_are_rounded() {
        for (us, text) in [
            (0, "0"),
            (350, "350 µs"),
            (12_000, "12 ms"),
            (3_254, "3.25 ms"),
            (17_460, "17.5 ms"),
            (9_996, "10.0 ms"),
            (99_960, "100 ms"),
            (999_097, "999 ms"),
            (999_600, "1.00 s"),
            (1_200_000, "1.2 s"),
            (1_599_933, "1.60 s"),
            (1_600_000, "1.6 s"),
            (20_000_000, "20 s"),
            (123_456_789, "123.46 s"),
        ] {
            assert_eq!(Time(us).to_string().replace('\u{a0}', " "), text);
        }
        assert_eq!(LocalTime(-20_600).to_string(), "−20.6\u{a0}ms");
    }

    #[test]
    fn rate_changes_are_continuous_and_offset_changes_jump() {
        let mut clock = Clock::default();
        clock.set(Time(100), 0, 1_500_000);
        assert_eq!(clock.local(Time(300)), LocalTime(400));
        assert_eq!(clock.reaches(LocalTime(400), Time(100)), Time(300));
        clock.set(Time(300), -500, TRUE_RATE_PPM);
        assert_eq!(clock.local(Time(310)), LocalTime(-90));
        assert_eq!(clock.reaches(LocalTime(-90), Time(400)), Time(400));
        assert_eq!(clock.monotonic(Time(310)), LocalTime(410), "a jump is not time that passed");
        assert_eq!(clock.reaches_monotonic(LocalTime(500), Time(310)), Time(400));
    }
}
