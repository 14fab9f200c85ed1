//! Parses a log's numeric times: Unix times, a spreadsheet's day numbers, and durations such as
//! `12ms`. Guesses the unit if the log does not state it.

use super::Value;
use super::stamp::{DAY, HOUR, SECOND, fraction};
use crate::notes::Notes;
use lesson::with_thousands_separators;

/// The unit suffixes of a duration, each with its length in nanoseconds.
pub(super) const UNITS: [(&str, i64); 8] = [
    ("ns", 1),
    ("us", 1_000),
    ("µs", 1_000),
    ("μs", 1_000),
    ("ms", 1_000_000),
    ("s", SECOND),
    ("min", 60 * SECOND),
    ("h", HOUR),
];

/// Parses a decimal number, which may have an exponent, and returns it multiplied by 10^9.
pub(super) fn number(text: &str) -> Option<i128> {
    let (text, exponent) = match text.split_once(['e', 'E']) {
        Some((text, exponent)) => (text, exponent.parse::<i8>().ok()?),
        None => (text, 0),
    };
    let unsigned = text.strip_prefix(['-', '+']).unwrap_or(text);
    let (whole, rest) = unsigned.split_once(['.', ',']).unwrap_or((unsigned, ""));
    let is_valid = whole.bytes().chain(rest.bytes()).all(|byte| byte.is_ascii_digit());
    if !is_valid || !(1..=20).contains(&whole.len()) || !(-20..=20).contains(&exponent) {
        return None;
    }
    let zeros = "0".repeat(exponent.unsigned_abs().into());
    let (digits, point) = match usize::try_from(exponent) {
        Ok(shift) => ([whole, rest, &zeros].concat(), whole.len() + shift),
        Err(_) => ([&zeros, whole, rest].concat(), whole.len()),
    };
    let whole = i128::from(digits[..point].parse::<i64>().ok()?);
    let value = whole * i128::from(SECOND) + i128::from(fraction(&digits[point..]));
    Some(if text.starts_with('-') { -value } else { value })
}

/// Converts a result of `number()` to nanoseconds. `unit` is the length of its unit in nanoseconds.
/// Returns `None` on overflow.
pub(super) fn scale(number: i128, unit: i64) -> Option<i64> {
    (number.checked_mul(unit.into())? / i128::from(SECOND)).try_into().ok()
}

/// Finds the unit that makes `number` a Unix time between 2001 and 2096. Tries s, ms, µs and ns,
/// and returns the unit's length in nanoseconds.
pub(super) fn epoch_unit(number: i128) -> Option<i64> {
    let is_recent = |ns: i64| (SECOND * SECOND..4 * SECOND * SECOND).contains(&ns);
    [SECOND, 1_000_000, 1_000, 1].into_iter().find(|it| scale(number, *it).is_some_and(is_recent))
}

/// Guesses one unit for all numbers that lack one, and returns its length in nanoseconds. Returns
/// `None` if there are no such numbers. Also returns `None` if all are Unix times, because each
/// then gets its own unit.
pub(super) fn common_unit(
    values: &[Value],
    texts: &[(u32, &str)],
    notes: &mut Notes,
) -> Option<i64> {
    let numbers = || {
        let all = values.iter().zip(texts);
        all.filter_map(
            |(it, text)| if let Value::Number(it) = it { Some((*it, text)) } else { None },
        )
    };
    let largest = numbers().map(|(number, _)| number.abs()).max()?;
    let count = numbers().count();
    if let Some((_, (_, text))) = numbers().find(|(_, it)| it.1.contains("E+") && it.1.len() < 13) {
        notes.add_general(format!(
            "Times such as “{text}” seem to be rounded by a spreadsheet. Events with equal times \
             keep the order of the file."
        ));
    }
    if numbers().all(|(number, _)| epoch_unit(number).is_some()) {
        return None;
    }
    // Spreadsheets store a date as the number of days since 1900. This range covers the years 2009
    // to 2050.
    let (one, days) = (i128::from(SECOND), 40_000..55_000);
    let is_serial = numbers().all(|(number, _)| days.contains(&(number / one)))
        && numbers().any(|(number, _)| number % one != 0);
    let (unit, name) = match epoch_unit(largest) {
        _ if is_serial => (DAY, "days, like a spreadsheet's dates"),
        Some(SECOND) => (SECOND, "seconds"),
        Some(1_000) => (1_000, "microseconds"),
        _ if scale(largest, 1_000_000).is_none() => (1, "nanoseconds"),
        _ => (1_000_000, "milliseconds"),
    };
    if largest > 0 {
        let count = with_thousands_separators(count);
        notes.add_general(format!("Times without a unit ({count}) are read as {name}."));
    }
    let may_be_grouped = |text: &str| {
        text.split_once(',').is_some_and(|(whole, rest)| whole.len() <= 3 && rest.len() == 3)
    };
    if let Some((_, (_, text))) = numbers().find(|(_, (_, text))| may_be_grouped(text)) {
        notes.add_general(format!(
            "The comma in times such as “{text}” is read as a decimal point."
        ));
    }
    Some(unit)
}

/// Formats nanoseconds since 1970 as ISO 8601.
pub(crate) fn format_unix(ns: i64) -> String {
    let Ok(moment) = jiff::Timestamp::from_nanosecond(ns.into()) else { return String::new() };
    let it = jiff::tz::Offset::UTC.to_datetime(moment);
    let date = format!("{:04}-{:02}-{:02}", it.year(), it.month(), it.day());
    let digits = format!("{:09}", it.subsec_nanosecond());
    let digits = digits.strip_suffix("000").unwrap_or(&digits);
    format!("{date}T{:02}:{:02}:{:02}.{digits}Z", it.hour(), it.minute(), it.second())
}
