//! Parses loosely written numbers and durations in links, such as `0,5s`, `12 MS` or `1,500`. It
//! accepts many spellings of each time unit, and guesses the unit if there is none.
//!
//! An input may have several meanings: `1,500` can be 1500 or 1.5. The functions return each
//! meaning in standard link syntax, most likely first.

use super::normalize_text;
use sim::time::parse_us;

/// One possible meaning of a loosely written value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AmountGuess {
    /// The value in standard link syntax, such as `0.5s` for the input `0,5s`.
    pub text: String,
    /// Whether the guess may be wrong, so that the user must be warned.
    pub needs_warning: bool,
}

impl AmountGuess {
    /// Creates a guess that needs no warning.
    pub fn sure(text: impl Into<String>) -> AmountGuess {
        AmountGuess { text: text.into(), needs_warning: false }
    }

    /// Creates a guess that needs a warning.
    pub fn unsure(text: impl Into<String>) -> AmountGuess {
        AmountGuess { text: text.into(), needs_warning: true }
    }
}

/// Interprets `text` as a number, optionally followed by `unit`.
pub fn guess_numbers(text: &str, unit: &str) -> Vec<AmountGuess> {
    let text = normalize_text(text);
    let (number, rest) = split_number(text.trim_start_matches('$'));
    let needs_warning = match rest.trim() {
        "" | "$" => false,
        rest if rest.eq_ignore_ascii_case(unit) => false,
        "percent" | "pct" if unit == "%" => false,
        // Prose follows the number, as in "17 shows it". Accept the number, but warn the user.
        _ if rest.starts_with(' ') => true,
        _ => return guess_seconds(&text, unit),
    };
    interpretations(number).into_iter().map(|text| AmountGuess { text, needs_warning }).collect()
}

/// Interprets `text` as a duration such as `500ms`, and converts it to a number of seconds. Returns
/// no guess unless the parameter's `unit` is "s".
fn guess_seconds(text: &str, unit: &str) -> Vec<AmountGuess> {
    let (sign, size) = text.strip_prefix('-').map_or(("", text), |size| ("-", size));
    let times = if unit == "s" { guess_durations(size) } else { Vec::new() };
    let text = |guess: AmountGuess| {
        let us = parse_us(&guess.text)?;
        let text = format!("{sign}{}.{:06}", us / 1_000_000, us % 1_000_000);
        Some(AmountGuess { text, needs_warning: guess.needs_warning })
    };
    times.into_iter().filter_map(text).collect()
}

/// Interprets `text` as a duration. Without a unit, guesses milliseconds and then seconds.
pub fn guess_durations(text: &str) -> Vec<AmountGuess> {
    let text = normalize_text(text);
    let (number, rest) = split_number(&text);
    let (units, needs_warning): (&[&str], bool) = match canonical_time_unit(rest) {
        Some(unit) => (&[unit], false),
        None if rest.is_empty() => (&["ms", "s"], true),
        None if rest.eq_ignore_ascii_case("m") => (&["min", "ms"], true),
        None => return Vec::new(),
    };
    let with_unit = |unit: &&str| {
        let texts = interpretations(number).into_iter().map(|number| format!("{number}{unit}"));
        texts.map(|text| AmountGuess { text, needs_warning }).collect::<Vec<_>>()
    };
    units.iter().flat_map(with_unit).collect()
}

/// Returns the canonical form of a time unit.
pub fn canonical_time_unit(text: &str) -> Option<&'static str> {
    Some(match text.trim().to_ascii_lowercase().as_str() {
        "us" | "µs" | "μs" | "usec" | "microsecond" | "microseconds" => "us",
        "ms" | "msec" | "msecs" | "millis" | "millisecond" | "milliseconds" => "ms",
        "s" | "sec" | "secs" | "second" | "seconds" => "s",
        "min" | "mins" | "minute" | "minutes" => "min",
        "h" | "hr" | "hrs" | "hour" | "hours" => "h",
        _ => return None,
    })
}

/// Splits `text` into a leading number and the rest.
pub fn split_number(text: &str) -> (&str, &str) {
    let is_number_char = |c: char| c.is_ascii_digit() || matches!(c, '.' | ',' | '\'' | '_' | ' ');
    let sign = usize::from(text.starts_with(['-', '+']));
    let end = text[sign..].find(|c| !is_number_char(c)).map_or(text.len(), |end| sign + end);
    let number = text[..end].trim_end_matches(|c: char| !c.is_ascii_digit());
    (number, &text[number.len()..])
}

/// Returns the canonical numbers that `number` may stand for, most likely first. There can be two,
/// because a comma or a period may be either a decimal separator or a thousands separator.
fn interpretations(number: &str) -> Vec<String> {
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
    let separators = digits.matches([',', '.']).count();
    // Try the input as a whole number. A lone period (`1.500`), or a lone comma in a number that
    // starts with zero (`0,500`), can only be a decimal separator.
    if (separators > 0 && !digits.starts_with('0') && digits.contains(',')) || separators != 1 {
        all.extend(whole(digits));
    }
    if let Some((before, after)) = digits.rsplit_once([',', '.'])
        && after.bytes().all(|byte| byte.is_ascii_digit())
    {
        let before = if before.is_empty() { Some("0".to_string()) } else { whole(before) };
        // If there are several separators and all are the same, as in `1,000,000`, they group
        // thousands. The last one is then not a decimal separator.
        let is_repeated = separators > 1 && digits.matches(',').count() % separators == 0;
        all.extend(before.filter(|_| !is_repeated).map(|before| format!("{before}.{after}")));
    }
    all.into_iter().map(|text| format!("{sign}{text}")).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hand_typed_numbers_are_interpreted() {
        for (text, unit, expected) in [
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
            let found: Vec<String> =
                guess_numbers(text, unit).into_iter().map(|it| it.text).collect();
            assert_eq!(found, expected, "{text}");
        }
    }

    #[test]
    fn hand_typed_durations_are_interpreted() {
        for (text, expected, needs_warning) in [
            ("0,5s", &["0.5s"][..], false),
            ("12 MS", &["12ms"], false),
            ("12\u{a0}ms.", &["12ms"], false),
            ("2 Seconds", &["2s"], false),
            ("100", &["100ms", "100s"], true),
            ("1,500ms", &["1500ms", "1.500ms"], false),
            ("soon", &[], false),
            ("-1ms", &["-1ms"], false),
        ] {
            let found = guess_durations(text);
            let texts: Vec<&str> = found.iter().map(|it| it.text.as_str()).collect();
            assert_eq!(texts, expected, "{text}");
            assert!(found.iter().all(|it| it.needs_warning == needs_warning), "{text}");
        }
    }
}
