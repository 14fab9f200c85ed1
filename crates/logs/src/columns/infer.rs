//! Infers what each column of a log means, from its name and a sample of the rows. Also chooses the
//! columns from which the diagram's arrows are drawn. Vector clocks, message IDs and receivers are
//! preferred to request IDs, which are less exact.

use super::names::{AMBIGUOUS_NAMES, SENDERS, meanings};
use super::{Columns, Meaning};
use crate::entry::is_blank;
use crate::notes::Notes;
use crate::rows::{Row, Rows};
use crate::table::Table;
use crate::time_slices::yield_now;
use crate::times::{TimeFormat, time_format};
use crate::words::prefix;
use sim::sorted::SortedSet;

/// Maximum number of rows that are sampled to classify a column.
const SAMPLE: usize = 200;

impl Columns {
    /// Returns the meanings that the names of a table's columns suggest, and its clock column.
    pub(super) fn named(table: &Table) -> Columns {
        let mut columns =
            Columns { meanings: meanings(&table.names), names: table.names.clone(), label: None };
        if table.clock.is_some() {
            columns.assign_meaning(Meaning::Clock, table.clock);
        }
        columns
    }

    /// Infers the meanings of a table's columns. Adds a note for each meaning that is guessed from
    /// a column's contents instead of its name.
    pub(crate) async fn infer(table: &Table, notes: &mut Notes) -> Columns {
        let mut columns = Columns::named(table);
        let sample = Sample::of(table);
        columns.check_clock(&sample, notes);
        columns.find_time(&sample, notes).await;
        match table.host {
            Some(host) => columns.assign_meaning(Meaning::Host, Some(host)),
            None => columns.improve_host(&table.rows, &sample),
        }
        if !table.host_matches_clocks
            && let Some(better) = columns.better_host(&table.rows, &sample)
        {
            columns.replace(Meaning::Host, better, notes);
        }
        yield_now().await;
        columns.improve_event(&table.rows, &sample, notes);
        yield_now().await;
        columns.guess_missing(&table.rows, &sample, notes);
        if columns.is_named(Meaning::Message, &AMBIGUOUS_NAMES) && !columns.has_ids(&sample) {
            columns.assign_meaning(Meaning::Message, None);
        }
        columns.find_labels(&sample);
        columns.check_journal(notes);
        // Prefer the more exact sources of arrows. Receivers are used only if there are no clocks
        // and the host column names the sender. Request IDs are the last resort.
        if columns.has_any(&[Meaning::Clock]) || !columns.is_named(Meaning::Host, &SENDERS) {
            columns.assign_meaning(Meaning::Receiver, None);
        }
        if columns.has_any(&[Meaning::Clock, Meaning::Message, Meaning::Receiver]) {
            columns.assign_meaning(Meaning::Request, None);
        }
        columns
    }
}

/// A sample of a table's rows, taken at regular intervals.
pub(super) struct Sample<'t>(pub(super) Vec<Row<'t>>);

impl Sample<'_> {
    pub(super) fn of(table: &Table) -> Sample<'_> {
        // An odd step samples both kinds of row if they alternate, as sends and receipts may.
        let step = table.rows.len().div_ceil(SAMPLE).max(1) | 1;
        Sample((0..table.rows.len()).step_by(step).map(|at| table.rows.get(at)).collect())
    }

    pub(super) fn values(&self, at: usize) -> impl Iterator<Item = &str> {
        self.0.iter().map(move |row| row.cell(at)).filter(|cell| !is_blank(cell))
    }

    pub(super) fn distinct(&self, at: usize) -> usize {
        self.values(at).collect::<SortedSet<&str>>().len()
    }

    /// Whether column `at` has several values, and each of them once.
    pub(super) fn never_repeats(&self, at: usize) -> bool {
        let count = self.values(at).count();
        count > 1 && self.distinct(at) == count
    }

    /// Whether column `at` has values, and all of them are numbers.
    pub(super) fn has_only_numbers(&self, at: usize) -> bool {
        self.values(at).next().is_some() && self.values(at).all(|it| it.parse::<f64>().is_ok())
    }

    /// Returns the time format that column `at` has in at least two thirds of the sampled rows, or
    /// `TimeFormat::Other` if there is none.
    pub(super) fn time_format(&self, at: usize) -> TimeFormat {
        let formats: Vec<TimeFormat> = self.values(at).map(|it| time_format(prefix(it))).collect();
        let count = |format: &TimeFormat| formats.iter().filter(|it| *it == format).count();
        let all =
            [TimeFormat::DateAndTime, TimeFormat::Epoch, TimeFormat::TimeOfDay, TimeFormat::Date];
        all.into_iter().find(|it| 3 * count(it) >= 2 * self.0.len()).unwrap_or(TimeFormat::Other)
    }
}

pub(super) fn is_constant(rows: &Rows, at: usize) -> bool {
    let mut values = rows.iter().map(|row| row.cell(at)).filter(|cell| !is_blank(cell));
    let first = values.next();
    values.all(|value| Some(value) == first)
}
