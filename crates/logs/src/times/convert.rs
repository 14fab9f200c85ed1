//! Converts a column of timestamps to a common time scale. Handles logs that run past midnight or
//! New Year. Reports times that may not be comparable, such as times without a time zone.

use super::date_order::date_order;
use super::numbers::{common_unit, epoch_unit, scale};
use super::stamp::{DAY, HOUR, SECOND, Stamp};
use super::{Value, zones};
use crate::entry::excerpt;
use crate::notes::Notes;
use crate::time_slices::checkpoint;
use lesson::with_thousands_separators;

/// Converts timestamps, given as (line number, text), to nanoseconds. A timestamp that cannot be
/// used gives `None`. Guesses that affect the order or spacing of events are reported in `notes`.
pub(crate) async fn read(texts: &[(u32, &str)], notes: &mut Notes) -> Vec<Option<i64>> {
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
        // A duration of at least a billion seconds (about 32 years) is really a Unix time.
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
    zones::resolve(&mut all, &stamps, |at| texts[at].0, notes);
    let (period, missing, passing) = match common_level {
        Some(1) if stamps.iter().all(|(_, it)| it.lacks_hour) => (HOUR, "hour", "the full hour"),
        Some(1) => (DAY, "date", "midnight"),
        Some(2) => (366 * DAY, "year", "New Year"),
        _ => return all,
    };
    if let moved @ 1.. = roll_over(&mut all, period) {
        let moved = with_thousands_separators(moved);
        notes.add_general(format!(
            "The times have no {missing} and seem to pass {passing}. Events placed after it: \
             {moved}."
        ));
    }
    all
}

/// Reports timestamps that may not be comparable:
/// - One lacks a time zone, although others have one.
/// - Two differ in a part that could not be parsed.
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
/// A wrap is assumed if either is true:
/// - The timestamps jump back once, by more than half a period, and end below the first one.
/// - There are timestamps near both ends of the period, but none in its middle half.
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
