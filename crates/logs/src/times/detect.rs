//! Recognizes a timestamp in a table cell or at the start of a log line. The accepted date formats
//! are in `stamp.rs`.

use super::Value;
use super::numbers::epoch_unit;
use super::stamp::{self, Stamp};

/// The kind of value in a cell, for finding a time column by its contents.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum TimeFormat {
    DateAndTime,
    Date,
    TimeOfDay,
    /// A number that is plausible as a Unix time.
    Epoch,
    Other,
}

pub(crate) fn time_format(text: &str) -> TimeFormat {
    match Value::parse(text) {
        Value::Number(number) if epoch_unit(number).is_some() => TimeFormat::Epoch,
        // Allow a few uppercase characters after the timestamp, because they may be an unknown time
        // zone abbreviation.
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

/// Whether `text` has the digits for `9:05`, `9.05.00` or `260314 090500`. Parsing is much slower.
fn may_have_time(text: &str) -> bool {
    let (mut digits, mut separators, mut is_after_digit) = (0, 0, false);
    for byte in text.bytes() {
        match byte {
            b'0'..=b'9' => digits += 1,
            b':' if is_after_digit => return true,
            b'.' | b'-' | b'_' if is_after_digit => separators += 1,
            _ => {}
        }
        is_after_digit = byte.is_ascii_digit();
    }
    digits >= if separators < 2 { 8 } else { 5 }
}

/// Splits a line into its leading timestamp and the rest.
pub(crate) fn split_leading(line: &str) -> Option<(&str, &str)> {
    let head = Some(&line[..line.floor_char_boundary(60)]).filter(|it| may_have_time(it))?;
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
