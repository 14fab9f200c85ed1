//! Joins a time that is spread over several columns, such as `Month`, `Day` and `Time`, into one
//! new column. `time.rs` handles a whole date beside a whole time of day.

use super::names::leaf;
use crate::entry::excerpt;
use crate::notes::Notes;
use crate::rows::Row;
use crate::table::Table;
use crate::times::{TimeFormat, month_name, time_format};
use crate::words::{is_in, prefix};

/// The name of the new column.
pub(super) const JOINED: &str = "date and time";
/// Number of rows that show what a column holds.
const SAMPLE: usize = 20;

/// Adds the column [`JOINED`] if the date or the time of day has a column for each of its parts.
pub(crate) async fn join(table: &mut Table, notes: &mut Notes) {
    let leaves: Vec<String> = table.names.iter().map(|name| leaf(name)).collect();
    let sample: Vec<Row<'_>> = table.rows.iter().take(SAMPLE).collect();
    let find = |names: &str, fits: &dyn Fn(&str) -> bool| {
        let holds = |at: &usize| {
            2 * sample.iter().filter(|row| fits(prefix(row.cell(*at)))).count() > sample.len()
        };
        names
            .split(' ')
            .find_map(|name| (0..leaves.len()).filter(|at| leaves[*at] == name).find(holds))
    };
    let number = |names: &str, max: f64| {
        find(names, &|cell| cell.parse::<f64>().is_ok_and(|it| (0.0..=max).contains(&it)))
    };
    let is_whole = |at: usize| {
        let formats = [TimeFormat::DateAndTime, TimeFormat::Epoch];
        is_in(&leaves[at], "time timestamp datetime ts date")
            && sample.iter().any(|row| formats.contains(&time_format(prefix(row.cell(at)))))
    };
    if (0..leaves.len()).any(is_whole) {
        return;
    }
    let is_month = |cell: &str| month_name(cell).is_some();
    let month = find("month mon", &is_month)
        .or_else(|| find("date", &|cell| is_month(cell) && cell.parse::<u8>().is_err()));
    let day = number("day dayofmonth date", 31.0);
    let (hour, minute) = (number("hour hours hh", 24.0), number("minute minutes min", 59.0));
    let whole_date = find("date day", &|cell| time_format(cell) == TimeFormat::Date);
    let whole_time =
        find("time timeofday timestamp", &|it| time_format(it) == TimeFormat::TimeOfDay);
    let date = month.zip(day).filter(|_| whole_date.is_none());
    let time = hour.zip(minute).filter(|_| whole_time.is_none());
    if date.is_none() && time.is_none() {
        return;
    }
    let year = date.and(number("year yyyy", 9_999.0));
    let second = time.and(number("second seconds sec ss", 61.0));
    let millis = second.and(number("millisecond milliseconds millis", 999.0));
    let parts = [
        whole_date,
        year,
        date.map(|it| it.0),
        date.map(|it| it.1),
        whole_time,
        time.map(|it| it.0),
        time.map(|it| it.1),
        second,
        millis,
    ];
    let Some(joined) = table.column_or_insert(JOINED) else { return };
    table.rows.add_column(joined, |row| timestamp(row, parts)).await;
    let names: Vec<String> = parts.iter().flatten().map(|at| excerpt(&table.names[*at])).collect();
    notes.add_general(format!(
        "The columns “{}” together give the time, so events are ordered by them.",
        names.join("”, “")
    ));
}

/// Writes the `parts` of a row as one timestamp, such as `Jun 29 2026 10:00:05`.
fn timestamp(row: Row<'_>, parts: [Option<usize>; 9]) -> String {
    let [date, year, month, day, time, hour, minute, second, millis] =
        parts.map(|at| at.map_or("", |at| prefix(row.cell(at))));
    let time = match (hour, second, millis) {
        ("", ..) => time.to_string(),
        (_, "", _) => format!("{hour}:{minute:0>2}"),
        (.., "") => format!("{hour}:{minute:0>2}:{second:0>2}"),
        _ => format!("{hour}:{minute:0>2}:{second:0>2}.{millis:0>3}"),
    };
    let words = [date, month_name(month).unwrap_or(month), day, year, &time];
    words.into_iter().filter(|it| !it.is_empty()).collect::<Vec<&str>>().join(" ")
}
