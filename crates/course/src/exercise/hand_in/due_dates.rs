//! Decides whose due date counts as passed, if a class has several. Moodle shows an override for a
//! user or a group only as another date. Today's date plays no part: the earliest date is assumed
//! to have passed, and a later one only if a status says "overdue".

use super::dates::{Date, Order};
use super::id_column::is_placeholder;
use super::people::abridged;
use super::table::Table;
use sim::sorted::{SortedMap, SortedSet};
use std::cmp::Ordering;

const SEVERAL: &str = "has several dates";
const UNREADABLE: &str = "has dates that cannot be read";
const AMBIGUOUS: &str = "has dates that can be read with the day or the month first";
const INCOMPLETE: &str = "has a date for only some students";

/// The status of a student's date.
#[derive(Copy, Clone, PartialEq, Eq)]
pub(super) enum Due {
    /// The class's only or earliest date, or an empty cell of a student who is overdue.
    Passed,
    /// A later date that has passed too, according to a status.
    LaterButPassed,
    Later,
    Unclear,
}

/// The content of a cell. Dates sort first.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord)]
enum Value<'l> {
    Date(Date),
    /// An override leaves the cell empty both if it removes the date and if it keeps it.
    Empty,
    Unreadable(&'l str),
}

/// The result for a column of dates.
pub(super) struct Comparison {
    /// The result for each row, by its line.
    rows: SortedMap<u32, Due>,
    /// The different dates as the list writes them, the earliest first.
    dates: Vec<String>,
    /// A clause that says why the students may have different dates.
    problem: &'static str,
}

impl Comparison {
    /// `overdue` has the lines of the rows whose date in `column` is known to have passed.
    pub(super) fn new(table: &Table<'_>, column: usize, overdue: &SortedSet<u32>) -> Comparison {
        let day_first = Reading::new(table, column, Order::DayFirst);
        let month_first = Reading::new(table, column, Order::MonthFirst);
        match day_first.unreadable().cmp(&month_first.unreadable()) {
            Ordering::Less => day_first.compare(overdue),
            Ordering::Greater => month_first.compare(overdue),
            Ordering::Equal => day_first.compare(overdue).reconcile(&month_first.compare(overdue)),
        }
    }

    pub(super) fn lines(&self, due: Due) -> Vec<u32> {
        self.rows.iter().filter(|(_, it)| **it == due).map(|(line, _)| *line).collect()
    }

    /// Returns a warning that names the dates.
    pub(super) fn warning(&self, heading: &str) -> String {
        format!(
            "The column “{heading}” {}: {}. The earliest date is assumed to have passed, and \
             a later one only if a status says “overdue”. Check that before you import any 0, and \
             check the other students without work.",
            self.problem,
            abridged(&self.dates)
        )
    }

    /// Makes the rows unclear on which `other` disagrees.
    fn reconcile(mut self, other: &Comparison) -> Comparison {
        let has_passed = |due: Due| matches!(due, Due::Passed | Due::LaterButPassed);
        for (due, other) in self.rows.values_mut().zip(other.rows.values()) {
            if due != other && !(has_passed(*due) && has_passed(*other)) {
                *due = Due::Unclear;
                self.problem = AMBIGUOUS;
            }
        }
        self
    }
}

/// The rows that have the same value.
struct Group<'l> {
    /// The cell of the first row.
    text: &'l str,
    lines: Vec<u32>,
}

/// A column, parsed in one order of day and month.
struct Reading<'l>(SortedMap<Value<'l>, Group<'l>>);

impl<'l> Reading<'l> {
    fn new(table: &Table<'l>, column: usize, order: Order) -> Reading<'l> {
        // Most rows have the same text, which is parsed once.
        let mut values = SortedMap::new();
        let mut groups = SortedMap::new();
        for row in table.rows() {
            let text = row.cell(column);
            let value = values.entry(text).or_insert_with(|| match Date::parse(text, order) {
                Some(date) => Value::Date(date),
                None if is_placeholder(text) => Value::Empty,
                None => Value::Unreadable(text),
            });
            let group = groups.entry(*value).or_insert_with(|| Group { text, lines: Vec::new() });
            group.lines.push(row.line);
        }
        Reading(groups)
    }

    fn unreadable(&self) -> usize {
        self.0.keys().filter(|it| matches!(it, Value::Unreadable(_))).count()
    }

    fn count(&self, value: Value<'l>) -> usize {
        self.0.get(&value).map_or(0, |group| group.lines.len())
    }

    /// Whether no student is due before the `first` value. An unreadable date may be earlier. So
    /// may the date behind empty cells, unless they are the exception.
    fn is_earliest(&self, first: Value<'l>) -> bool {
        self.0.len() == 1 || self.unreadable() == 0 && self.count(first) > self.count(Value::Empty)
    }

    /// Returns the latest date of a student who is overdue.
    fn latest_overdue(&self, overdue: &SortedSet<u32>) -> Option<Value<'l>> {
        let dated = self.0.iter().filter(|(value, _)| matches!(value, Value::Date(_)));
        let passed = dated.filter(|(_, group)| group.lines.iter().any(|it| overdue.contains(it)));
        passed.map(|(value, _)| *value).max()
    }

    fn compare(&self, overdue: &SortedSet<u32>) -> Comparison {
        let latest_overdue = self.latest_overdue(overdue);
        let mut rows = SortedMap::new();
        for (at, (value, group)) in self.0.iter().enumerate() {
            let is_later = at > 0 && matches!(value, Value::Date(_));
            let has_passed = Some(*value) <= latest_overdue || at == 0 && self.is_earliest(*value);
            for line in &group.lines {
                let due = match (has_passed || overdue.contains(line), is_later) {
                    (true, false) => Due::Passed,
                    (true, true) => Due::LaterButPassed,
                    (false, true) => Due::Later,
                    (false, false) => Due::Unclear,
                };
                rows.insert(*line, due);
            }
        }
        let problem = if self.unreadable() > 0 {
            UNREADABLE
        } else if self.count(Value::Empty) > 0 {
            INCOMPLETE
        } else {
            SEVERAL
        };
        let written = self.0.iter().filter(|(value, _)| **value != Value::Empty);
        let dates = written.map(|(_, group)| group.text.to_string()).collect();
        Comparison { rows, dates, problem }
    }
}
