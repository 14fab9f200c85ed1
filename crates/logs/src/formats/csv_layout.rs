//! Decides whether a text without known column names is a table, and where that table starts. Many
//! other logs also have the same number of commas in each line.

use super::csv::{PREAMBLE_MAX, Records};
use super::{most_lines_match, sample, timed};
use crate::FIELDS_MAX;
use crate::clocks::is_own_clock;
use crate::times::{TimeFormat, split_leading, time_format};

/// One way to read a text as a table. The greatest is the most likely.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Layout {
    pub(super) width: usize,
    /// Number of records above the table.
    pub(super) preamble: usize,
    pub(super) delimiter: u8,
    pub(super) has_header: bool,
    /// Whether most rows have a host, its vector clock and something else.
    pub(super) has_clocks: bool,
}

/// Returns `None` unless `text` is a table with this delimiter.
pub(super) fn layout(text: &str, delimiter: u8) -> Option<Layout> {
    let records = Records::new(sample(text), delimiter).take(5 * PREAMBLE_MAX);
    let rows: Vec<Vec<String>> = records.map(|(_, cells)| cells).collect();
    let has_clock = |row: &[String]| {
        row.len() > 2 && row.iter().any(|it| is_own_clock(it, row.iter().map(String::as_str)))
    };
    let is_start = |start: &[Vec<String>]| {
        start[0].iter().filter(|cell| !cell.trim().is_empty()).count() > 1
            && start.iter().all(|row| row.len() == start[0].len())
    };
    // Two lines are too few to show a table, unless they have clocks.
    let needed = if rows.len() == 2 && has_clock(&rows[1]) { 2 } else { 3 };
    let preamble = rows.windows(needed).take(PREAMBLE_MAX).position(is_start)?;
    let (first, rest) = rows[preamble..].split_first()?;
    let most = |test: &dyn Fn(&[String]) -> bool| {
        2 * rest.iter().filter(|row| test(row)).count() > rest.len()
    };
    let all_alike = |test: &dyn Fn(&[String]) -> bool| test(first) && most(test);
    let regular = rest.iter().filter(|row| row.len() == first.len()).count();
    let has_clocks = most(&has_clock);
    let is_text = || {
        let is_pair = first.len() == 2 && rest.iter().any(|row| is_fraction(&row[0], row.get(1)));
        (delimiter == b',' && (is_pair || all_alike(&splits_time)))
            || all_alike(&|row| has_labeled_time(&row[0]))
            || most(&is_sentence)
            || most_lines_match(text, |line| has_text_after_time(line, delimiter))
    };
    (3 * regular >= 2 * rest.len() && (has_clocks || !is_text())).then(|| Layout {
        width: first.len(),
        preamble,
        delimiter,
        has_header: is_header(first, rest),
        has_clocks,
    })
}

/// Whether the comma between `cell` and `next` can be the decimal point in `10:00:01,123`.
fn is_fraction(cell: &str, next: Option<&String>) -> bool {
    let digits = next.map_or(0, |it| it.bytes().take_while(u8::is_ascii_digit).count());
    let has_seconds = matches!(cell.as_bytes(), [.., b':' | b'.', b'0'..=b'5', b'0'..=b'9']);
    matches!(digits, 3 | 6 | 9) && (has_seconds || time_format(cell) != TimeFormat::Other)
}

/// Whether a comma in `cells` is such a decimal point. A time and a number that are cells of their
/// own do not count.
fn splits_time(cells: &[String]) -> bool {
    cells.windows(2).any(|two| {
        let are_cells =
            time_format(&two[0]) != TimeFormat::Other && two[1].trim().parse::<u64>().is_ok();
        is_fraction(&two[0], two.get(1)) && two[0].matches(':').count() > 1 && !are_cells
    })
}

/// Whether `cell` has other words before a time, as the start of a log's line may.
fn has_labeled_time(cell: &str) -> bool {
    timed::split(cell.trim()).is_some_and(|it| it.label.contains(char::is_alphabetic))
        && time_format(cell) == TimeFormat::Other
}

/// Whether `line` starts with a time that is not a cell of its own.
fn has_text_after_time(line: &str, delimiter: u8) -> bool {
    let after = split_leading(line).and_then(|(time, _)| Some(line.split_once(time)?.1));
    after.is_some_and(|it| !it.trim_start_matches([']', ' ']).starts_with(char::from(delimiter)))
}

/// Whether `cells` are the pieces of a text: a bracket spans several of them, or the first one is a
/// clause that is followed by a space.
fn is_sentence(cells: &[String]) -> bool {
    let is_left_open = |(open, close): (char, char)| {
        let at = cells.iter().position(|cell| cell.rfind(open) > cell.rfind(close));
        at.is_some_and(|at| cells[at + 1..].iter().any(|cell| cell.contains(close)))
    };
    let is_clause = cells[0].split_whitespace().nth(3).is_some()
        && time_format(&cells[0]) == TimeFormat::Other
        && !cells[0].ends_with(' ');
    [('(', ')'), ('[', ']'), ('{', '}'), ('<', '>')].into_iter().any(is_left_open)
        || (is_clause && cells.get(1).is_some_and(|cell| cell.starts_with(' ')))
}

/// Whether `first` is a header and not data. It is data if any of its cells meets one of these
/// conditions:
///
/// - The cell is a time.
/// - The cell's text occurs again in its column.
/// - The cell contains a digit, and so does every cell below it.
fn is_header(first: &[String], rest: &[Vec<String>]) -> bool {
    let is_data = |(at, cell): (usize, &String)| {
        let has_digits = |cell: &String| cell.contains(|c: char| c.is_ascii_digit());
        let mut below = rest.iter().filter(|row| *row != first).filter_map(|row| row.get(at));
        !cell.trim().is_empty()
            && (time_format(cell) != TimeFormat::Other
                || (has_digits(cell) && below.clone().all(has_digits))
                || below.any(|other| other == cell))
    };
    !first.iter().take(FIELDS_MAX).enumerate().any(is_data)
}
