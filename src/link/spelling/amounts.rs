//! Numbers and lengths of time as people write them: `0,5s`, `12 MS`, `1,500`, `100` without a
//! unit. Each becomes the exact texts that it may stand for, the likeliest first.

use super::plain;
use crate::sim::time::parse_us;

/// An exact text that something typed may stand for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Guess {
    /// The text.
    pub text: String,
    /// Whether it could be wrong, so that it has to be told.
    pub told: bool,
}

impl Guess {
    /// What is plainly meant.
    pub fn sure(text: impl Into<String>) -> Guess {
        Guess { text: text.into(), told: false }
    }

    /// What is probably meant.
    pub fn unsure(text: impl Into<String>) -> Guess {
        Guess { text: text.into(), told: true }
    }
}

/// `text` as a number with this unit, or without one.
pub fn numbers(text: &str, unit: &str) -> Vec<Guess> {
    let text = plain(text);
    let (number, rest) = split(text.trim_start_matches('$'));
    let told = match rest.trim() {
        "" | "$" => false,
        rest if rest.eq_ignore_ascii_case(unit) => false,
        "percent" | "pct" if unit == "%" => false,
        // The sentence goes on: "17 shows it".
        _ if rest.starts_with(' ') => true,
        _ => return seconds(&text, unit),
    };
    readings(number).into_iter().map(|text| Guess { text, told }).collect()
}

/// A length of time where a number of seconds is wanted.
fn seconds(text: &str, unit: &str) -> Vec<Guess> {
    let (sign, size) = text.strip_prefix('-').map_or(("", text), |size| ("-", size));
    let times = if unit == "s" { times(size) } else { Vec::new() };
    let text = |guess: Guess| {
        let us = parse_us(&guess.text)?;
        let text = format!("{sign}{}.{:06}", us / 1_000_000, us % 1_000_000);
        Some(Guess { text, told: guess.told })
    };
    times.into_iter().filter_map(text).collect()
}

/// `text` as a length of time: with the unit that it says, or with the two that people leave out.
pub fn times(text: &str) -> Vec<Guess> {
    let text = plain(text);
    let (number, rest) = split(&text);
    let (units, told): (&[&str], bool) = match unit(rest) {
        Some(unit) => (&[unit], false),
        None if rest.is_empty() => (&["ms", "s"], true),
        None if rest.eq_ignore_ascii_case("m") => (&["min", "ms"], true),
        None => return Vec::new(),
    };
    let with = |unit: &&str| {
        let texts = readings(number).into_iter().map(|number| format!("{number}{unit}"));
        texts.map(|text| Guess { text, told }).collect::<Vec<_>>()
    };
    units.iter().flat_map(with).collect()
}

/// The exact unit of time that is called so.
pub fn unit(text: &str) -> Option<&'static str> {
    Some(match text.trim().to_ascii_lowercase().as_str() {
        "us" | "µs" | "μs" | "usec" | "microsecond" | "microseconds" => "us",
        "ms" | "msec" | "msecs" | "millis" | "millisecond" | "milliseconds" => "ms",
        "s" | "sec" | "secs" | "second" | "seconds" => "s",
        "min" | "mins" | "minute" | "minutes" => "min",
        "h" | "hr" | "hrs" | "hour" | "hours" => "h",
        _ => return None,
    })
}

/// A number, and what follows it.
pub fn split(text: &str) -> (&str, &str) {
    let part = |c: char| c.is_ascii_digit() || matches!(c, '.' | ',' | '\'' | '_' | ' ');
    let sign = usize::from(text.starts_with(['-', '+']));
    let end = text[sign..].find(|c| !part(c)).map_or(text.len(), |end| sign + end);
    let number = text[..end].trim_end_matches(|c: char| !c.is_ascii_digit());
    (number, &text[number.len()..])
}

/// What a number may mean: a comma or a point stands before decimals or between thousands.
fn readings(number: &str) -> Vec<String> {
    let (sign, digits) = match number.strip_prefix('-') {
        Some(digits) => ("-", digits),
        None => ("", number.trim_start_matches('+')),
    };
    let whole = |text: &str| {
        let mut groups = text.split([',', '.', '\'', '_', ' ']);
        let first = groups.next().unwrap_or_default();
        let grouped = groups.clone().all(|group| group.len() == 3);
        let short = groups.next().is_none() || (1..=3).contains(&first.len());
        let digits: String = text.chars().filter(char::is_ascii_digit).collect();
        (grouped && short && !first.is_empty()).then_some(digits)
    };
    let mut all = Vec::new();
    let signs = digits.matches([',', '.']).count();
    if (signs > 0 && !digits.starts_with('0') && digits.contains(',')) || signs != 1 {
        all.extend(whole(digits));
    }
    if let Some((before, after)) = digits.rsplit_once([',', '.'])
        && after.bytes().all(|byte| byte.is_ascii_digit())
    {
        let before = if before.is_empty() { Some("0".to_string()) } else { whole(before) };
        // Between two groups of three the same sign does not stand before decimals.
        let again = signs > 1 && digits.matches(',').count() % signs == 0;
        all.extend(before.filter(|_| !again).map(|before| format!("{before}.{after}")));
    }
    all.into_iter().map(|text| format!("{sign}{text}")).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_as_people_write_them() {
        for (text, unit, are) in [
            ("5", "", &["5"][..]),
            ("5.", "", &["5"]),
            ("５", "", &["5"]),
            ("−40 %", "%", &["-40"]),
            ("5 percent", "%", &["5"]),
            ("0,5", "%", &["0.5"]),
            (".5", "%", &["0.5"]),
            ("1,500", "", &["1500", "1.500"]),
            ("1,500.25", "", &["1500.25"]),
            ("1.500,25", "", &["1500.25"]),
            ("1,000,000", "", &["1000000"]),
            ("1 000 000", "", &["1000000"]),
            ("$1'000", "", &["1000"]),
            ("500ms", "s", &["0.500000"]),
            ("-0,5s", "s", &["-0.5"]),
            ("12 34", "", &[]),
            ("1e9", "", &[]),
            ("0x10", "", &[]),
            ("abc", "", &[]),
            ("", "", &[]),
        ] {
            let found: Vec<String> = numbers(text, unit).into_iter().map(|it| it.text).collect();
            assert_eq!(found, are, "{text}");
        }
    }

    #[test]
    fn times_as_people_write_them() {
        for (text, are, told) in [
            ("0,5s", &["0.5s"][..], false),
            ("12 MS", &["12ms"], false),
            ("12\u{a0}ms.", &["12ms"], false),
            ("2 Seconds", &["2s"], false),
            ("100", &["100ms", "100s"], true),
            ("1,500ms", &["1500ms", "1.500ms"], false),
            ("soon", &[], false),
            ("-1ms", &["-1ms"], false),
        ] {
            let found = times(text);
            let texts: Vec<&str> = found.iter().map(|it| it.text.as_str()).collect();
            assert_eq!(texts, are, "{text}");
            assert!(found.iter().all(|it| it.told == told), "{text}");
        }
    }
}
