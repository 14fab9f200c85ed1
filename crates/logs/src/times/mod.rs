//! Converts a log's column of timestamps to nanoseconds on a common scale. The accepted dates are
//! in `stamp.rs`, and numeric times are in `numbers.rs`.
//!
//! These are some of the accepted formats:
//!
//! - Dates with a time: `2026-12-20T23:44:15.123Z`, `5/27/13 10:53:39 AM`,
//!   `20/Dec/2026:23:44:15 +0000` and `Dec 20 23:44:15`.
//! - Times without a date: `23:44:15,123` and `44:15.1`.
//! - Plain numbers: `1766274255.123` and `1766274255123`.
//! - Numbers with a unit: `12ms` and `1.5 s`.
//!
//! A single timestamp is often ambiguous, so the whole column is used to interpret it. The column
//! determines the unit of plain numbers, and the order of day and month. It also shows whether the
//! log runs past midnight or New Year.
//!
//! | File | Job |
//! |---|---|
//! | `detect` | Recognizes a timestamp in a cell or a line |
//! | `stamp` | Parses one date or time of day, with its time zone |
//! | `zones` | Knows the zone abbreviations, and resolves ambiguous ones |
//! | `numbers` | Parses numbers, and guesses their unit |
//! | `date_order` | Decides the order of day, month and year |
//! | `convert` | Converts the whole column |
//! | `missing` | Handles events without a readable time |
//! | `skew` | Reports times that contradict the order of events |

mod convert;
mod date_order;
mod detect;
pub(super) mod missing;
mod numbers;
pub(super) mod skew;
mod stamp;
mod zones;

pub(super) use convert::read;
pub(super) use detect::{TimeFormat, split_leading, time_format};
pub(super) use numbers::format_unix;
pub(super) use stamp::month_name;

use numbers::{UNITS, number, scale};
use stamp::{DAY, DateOrder, Stamp};

/// Parses one ISO 8601 timestamp after 1970 into nanoseconds since then. The default zone is UTC.
pub(super) fn parse_unix(text: &str) -> Option<i64> {
    let stamp = Stamp::parse(text)?;
    let date = stamp.date.filter(|it| it.has_year() && !it.is_ambiguous())?;
    let midnight = date.days(DateOrder::YearMonthDay)?.checked_mul(DAY)?;
    midnight.checked_add(stamp.time? - stamp.offset.unwrap_or(0)).filter(|ns| *ns > 0)
}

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
        let may_have_unit = !text.ends_with(|c: char| c.is_ascii_digit() || c == 'Z');
        let duration = UNITS
            .iter()
            .take_while(|_| may_have_unit)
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
