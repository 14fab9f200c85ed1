//! Times and durations as text: their units and number of digits, and the units that a link may
//! use. Values are rounded for display ("20.6 ms"), but are exact in links.

use super::{LocalTime, Span, Time};
use std::fmt;

/// Displays microseconds without rounding: `12ms`, `20.6ms`, `1.599933s`, `0`. Links use this
/// format, and [`parse_us`] parses it.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct ExactDuration(pub u64);

impl Time {
    /// Returns a wrapper that displays this time without rounding, as in links.
    pub fn exact(self) -> ExactDuration {
        ExactDuration(self.0)
    }
}

impl Span {
    /// Returns a wrapper that displays this duration without rounding, as in links.
    pub fn exact(self) -> ExactDuration {
        ExactDuration(self.0)
    }
}

impl fmt::Display for ExactDuration {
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

/// Displays parts per million, such as a clock's rate, as an exact percentage: `120%`, `99.95%`.
/// Formatting a float instead would add 9 KB to the page's first download.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct Percent(pub u32);

impl fmt::Display for Percent {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let digits = format!("{}.{:04}", self.0 / 10_000, self.0 % 10_000);
        write!(f, "{}%", digits.trim_end_matches('0').trim_end_matches('.'))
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
    let resolution = scale / 10_u64.pow(digits);
    let rounded = us.saturating_add(resolution / 2) / resolution;
    let (whole, rest) = (rounded * resolution / scale, rounded * resolution % scale / resolution);
    let mut text = match digits {
        0 => whole.to_string(),
        _ => format!("{whole}.{rest:0width$}", width = digits as usize),
    };
    if us.is_multiple_of(resolution) && digits > 0 {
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_percentage_has_the_digits_of_the_quotient() {
        let edges = [0, 1, 10, 9_999, 10_000, 100_000, 1_000_000, 1_200_000, u32::MAX];
        for ppm in edges.into_iter().chain((0..10_000_000).step_by(1_237)) {
            assert_eq!(Percent(ppm).to_string(), format!("{}%", f64::from(ppm) / 10_000.0));
        }
    }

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
}
