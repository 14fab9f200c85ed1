//! Converts a log's column of timestamps to nanoseconds on a common scale. These are some of the
//! formats that it reads:
//!
//! - Dates with a time: `2026-12-20T23:44:15.123Z`, `5/27/13 10:53:39 AM`,
//!   `20/Dec/2026:23:44:15 +0000` and `Dec 20 23:44:15`.
//! - Times without a date: `23:44:15,123` and `44:15.1`.
//! - Plain numbers: `1766274255.123` and `1766274255123`.
//! - Numbers with a unit: `12ms` and `1.5 s`.
//!
//! A single timestamp is often ambiguous, so the whole column is used to decide three things: the
//! unit of plain numbers, the order of day and month, and whether the log runs past midnight or New
//! Year.

mod stamp;

use super::entry::excerpt;
use super::notes::Notes;
use super::time_slices::checkpoint;
use stamp::{DAY, DateOrder, HOUR, SECOND, Stamp, fraction};

/// The unit suffixes of a duration, each with its length in nanoseconds.
const UNITS: [(&str, i64); 8] = [
    ("ns", 1),
    ("us", 1_000),
    ("µs", 1_000),
    ("μs", 1_000),
    ("ms", 1_000_000),
    ("s", SECOND),
    ("min", 60 * SECOND),
    ("h", HOUR),
];

enum Value {
    /// A number without a unit, multiplied by 10^9 to keep nine decimal places.
    Number(i128),
    /// A number with a unit, such as `12ms`, converted to nanoseconds.
    Duration(i64),
    Stamp(Stamp),
    Unreadable,
}

impl Value {
    fn parse(text: &str) -> Value {
        let text = text.trim();
        let duration = UNITS
            .iter()
            .find_map(|(unit, ns)| scale(number(text.strip_suffix(unit)?.trim_end())?, *ns));
        if let Some(ns) = duration {
            return Value::Duration(ns);
        }
        let Some(number) = number(text) else {
            return Stamp::parse(text).map_or(Value::Unreadable, Value::Stamp);
        };
        // Try a number as a date only if it is long enough to include a time of day, as
        // `20260301154253` is. `20260301` alone may well be a counter.
        let digits = text.bytes().take_while(u8::is_ascii_digit).count();
        let compact = matches!(digits, 14 | 17).then(|| Stamp::parse(text)).flatten();
        compact.filter(|it| it.time.is_some()).map_or(Value::Number(number), Value::Stamp)
    }
}

/// Parses a decimal number, which may have an exponent, and returns it multiplied by 10^9.
fn number(text: &str) -> Option<i128> {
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

/// Converts a result of `number` to nanoseconds, given that its unit is `unit` nanoseconds long.
/// Returns `None` on overflow.
fn scale(number: i128, unit: i64) -> Option<i64> {
    (number.checked_mul(unit.into())? / i128::from(SECOND)).try_into().ok()
}

/// Returns the unit (s, ms, µs or ns, as its length in nanoseconds) that makes `number` a Unix time
/// between 2001 and 2096, if there is one.
fn epoch_unit(number: i128) -> Option<i64> {
    let is_recent = |ns: i64| (SECOND * SECOND..4 * SECOND * SECOND).contains(&ns);
    [SECOND, 1_000_000, 1_000, 1].into_iter().find(|it| scale(number, *it).is_some_and(is_recent))
}

/// The kind of value in a cell, for finding a time column by its contents.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(super) enum TimeFormat {
    DateAndTime,
    Date,
    TimeOfDay,
    /// A number that is plausible as a Unix time.
    Epoch,
    Other,
}

pub(super) fn time_format(text: &str) -> TimeFormat {
    match Value::parse(text) {
        Value::Number(number) if epoch_unit(number).is_some() => TimeFormat::Epoch,
        // A short uppercase remainder is tolerated, because it may be an unknown time zone
        // abbreviation.
        Value::Stamp(stamp)
            if stamp.rest.len() <= 5 && !stamp.rest.contains(char::is_lowercase) =>
        {
            match (stamp.date, stamp.time) {
                (Some(_), Some(_)) => TimeFormat::DateAndTime,
                (Some(_), None) => TimeFormat::Date,
                (None, _) if stamp.rest.is_empty() => TimeFormat::TimeOfDay,
                (None, _) => TimeFormat::Other,
            }
        }
        _ => TimeFormat::Other,
    }
}

/// Splits a line into its leading timestamp and the rest.
pub(super) fn split_leading(line: &str) -> Option<(&str, &str)> {
    let head = &line[..line.floor_char_boundary(60)];
    let ends = head.match_indices([' ', '\t']).map(|(at, _)| at);
    let ends: Vec<usize> = ends.chain((head.len() == line.len()).then_some(line.len())).collect();
    let mut found = None;
    for end in ends {
        let time = line[..end].trim_matches(['[', ']', ':', ',']);
        let last = time.rsplit(' ').next().unwrap_or_default();
        let is_clean = |it: Stamp| it.time.is_some() && it.rest.is_empty();
        let can_end = last.ends_with(|c: char| c.is_ascii_digit() || c == 'Z');
        if (can_end || stamp::is_suffix(last)) && Stamp::parse(time).is_some_and(is_clean) {
            found = Some((time, line[end..].trim_start()));
            if time.ends_with('Z') {
                break;
            }
        } else if found.is_some() {
            break;
        }
    }
    found
}

/// Formats nanoseconds since 1970 as ISO 8601.
pub(super) fn format_unix(ns: i64) -> String {
    let Ok(moment) = jiff::Timestamp::from_nanosecond(ns.into()) else { return String::new() };
    let it = jiff::tz::Offset::UTC.to_datetime(moment);
    let date = format!("{:04}-{:02}-{:02}", it.year(), it.month(), it.day());
    let digits = format!("{:09}", it.subsec_nanosecond());
    let digits = digits.strip_suffix("000").unwrap_or(&digits);
    format!("{date}T{:02}:{:02}:{:02}.{digits}Z", it.hour(), it.minute(), it.second())
}

/// Converts timestamps, given as (line number, text), to nanoseconds. A timestamp that cannot be
/// used gives `None`. Every guess is reported in `notes`.
pub(super) async fn read(texts: &[(u32, &str)], notes: &mut Notes) -> Vec<Option<i64>> {
    let mut values = Vec::with_capacity(texts.len());
    for (at, (_, text)) in texts.iter().enumerate() {
        checkpoint(at).await;
        values.push(Value::parse(text));
    }
    let stamps: Vec<(usize, &Stamp)> = (values.iter().enumerate())
        .filter_map(|(at, it)| if let Value::Stamp(it) = it { Some((at, it)) } else { None })
        .collect();
    let unit = common_unit(&values, texts, notes);
    let order = date_order(&stamps, texts, notes);
    report_differences(&stamps, texts, notes);
    // Values can be compared only if they are equally complete, so keep only those at the most
    // common level. The levels are 0 for a plain number or duration, 1 for a time of day, 2 for a
    // date without a year, and 3 for a full date or a Unix time.
    let completeness = |value: &Value| match value {
        Value::Stamp(Stamp { date: Some(date), .. }) => Some(2 + usize::from(date.has_year())),
        Value::Stamp(_) => Some(1),
        Value::Number(number) if unit.is_none() || epoch_unit(*number).is_some() => Some(3),
        Value::Duration(ns) if *ns >= SECOND * SECOND => Some(3),
        Value::Number(_) | Value::Duration(_) => Some(0),
        Value::Unreadable => None,
    };
    let levels: Vec<Option<usize>> = values.iter().map(completeness).collect();
    let uses = |it: &usize| levels.iter().filter(|other| **other == Some(*it)).count();
    let common_level = (0..4).max_by_key(uses).filter(|_| !stamps.is_empty());
    let convert = |(value, completeness): (&Value, &Option<usize>)| match value {
        _ if common_level.is_some() && *completeness != common_level => None,
        Value::Number(number) => scale(*number, unit.or_else(|| epoch_unit(*number))?),
        Value::Duration(ns) => Some(*ns),
        Value::Stamp(stamp) => {
            let days = stamp.date.map_or(Some(0), |date| date.days(order))?;
            days.checked_mul(DAY)?.checked_add(stamp.time.unwrap_or(0) - stamp.offset.unwrap_or(0))
        }
        Value::Unreadable => None,
    };
    let mut all: Vec<Option<i64>> = values.iter().zip(&levels).map(convert).collect();
    let (period, missing, passing) = match common_level {
        Some(1) if stamps.iter().all(|(_, it)| it.lacks_hour) => (HOUR, "hour", "the full hour"),
        Some(1) => (DAY, "date", "midnight"),
        Some(2) => (366 * DAY, "year", "New Year"),
        _ => return all,
    };
    if let moved @ 1.. = roll_over(&mut all, period) {
        notes.add_general(format!(
            "The times have no {missing} and seem to pass {passing}. Events placed after it: \
             {moved}."
        ));
    }
    all
}

/// Returns the unit to assume for numbers that are written without one. The unit is given as its
/// length in nanoseconds. Returns `None` if there are no such numbers. Also returns `None` if they
/// are all Unix times, because the unit of each is then detected separately.
fn common_unit(values: &[Value], texts: &[(u32, &str)], notes: &mut Notes) -> Option<i64> {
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

/// Chooses the order of day, month and year for ambiguous dates. Picks the order that makes the
/// most dates valid. In a tie, picks the one with which the log spans the fewest days.
fn date_order(stamps: &[(usize, &Stamp)], texts: &[(u32, &str)], notes: &mut Notes) -> DateOrder {
    let mut dates: Vec<_> = stamps.iter().filter_map(|(_, stamp)| stamp.date).collect();
    dates.dedup();
    let score = |order: DateOrder| {
        let days: Vec<i64> = dates.iter().filter_map(|date| date.days(order)).collect();
        let span = days.iter().max().zip(days.iter().min()).map_or(0, |(max, min)| max - min);
        (dates.len() - days.len(), span)
    };
    let orders = [
        (DateOrder::MonthDayYear, "month"),
        (DateOrder::DayMonthYear, "day"),
        (DateOrder::YearMonthDay, "year"),
    ];
    let scored = orders.map(|(order, name)| (score(order), order, name));
    let (best, order, name) = *scored.iter().min_by_key(|it| it.0).unwrap_or(&scored[0]);
    let mut ambiguous =
        stamps.iter().filter(|(_, stamp)| stamp.date.is_some_and(|it| it.is_ambiguous()));
    if scored.iter().any(|((invalid, span), ..)| *invalid == best.0 && *span != best.1)
        && let Some((at, _)) = ambiguous.next()
    {
        notes.add_general(format!(
            "Dates such as “{}” ({}) do not show which number is the day, month or year. They are \
             read with the {name} first, which gives the shortest log.",
            excerpt(texts[*at].1),
            ambiguous.count() + 1,
        ));
    }
    order
}

/// Reports timestamps that may not be comparable with the others. There are two kinds.
///
/// One kind has a different unparsed remainder than a reference timestamp. The reference is the
/// first timestamp that was parsed completely, or simply the first if none was. The other kind
/// lacks a time zone, although other timestamps have one.
fn report_differences(stamps: &[(usize, &Stamp)], texts: &[(u32, &str)], notes: &mut Notes) {
    let plain = stamps.iter().find(|(_, stamp)| stamp.rest.is_empty());
    let Some((first_at, first)) = plain.or(stamps.first()) else { return };
    let has_zones = stamps.iter().any(|(_, stamp)| stamp.offset.is_some());
    for (at, stamp) in stamps {
        let (line, text) = texts[*at];
        if stamp.rest != first.rest {
            notes.add_remark("unparsed time", line, || {
                let part = excerpt(&stamp.rest);
                format!(
                    "the times “{}” and “{}” differ in a part that is not understood (“{part}”), \
                     so their order may be wrong.",
                    excerpt(text),
                    excerpt(texts[*first_at].1),
                )
            });
        } else if has_zones && stamp.offset.is_none() {
            notes
                .add_line(line, "this time has no time zone, unlike others, so it is read as UTC.");
        }
    }
}

/// Handles timestamps that wrap around after `period` nanoseconds, as times of day do at midnight.
/// Adds `period` to each timestamp after the wrap, and returns the number of timestamps that it
/// changed.
///
/// A wrap is assumed in two cases. In the first, the timestamps ascend except for one jump back by
/// more than half a period. In the second, there are timestamps near both ends of the period but
/// none in its middle half.
fn roll_over(all: &mut [Option<i64>], period: i64) -> usize {
    let known: Vec<i64> = all.iter().flatten().copied().collect();
    let any = |from: i64, to: i64| known.iter().any(|ns| (from..to).contains(ns));
    let (edge, quarter) = (period / 12, period / 4);
    let jumps: Vec<&[i64]> = known.windows(2).filter(|pair| pair[0] > pair[1]).collect();
    let limit = match jumps[..] {
        [jump] if jump[0] - jump[1] > period / 2 && known.last() < known.first() => known[0],
        _ if any(0, edge) && any(period - edge, period) && !any(quarter, 3 * quarter) => period / 2,
        _ => return 0,
    };
    all.iter_mut().flatten().filter(|ns| **ns < limit).map(|ns| *ns += period).count()
}
