//! Selects the rows of the **What if** card, and the one whose cause is shown.

use super::WhatIf;
use crate::story::changed::comparison::{Comparison, row_in};
use crate::{Action, Session};

const ROWS_MAX: usize = 4;
const PRESENTED_ROWS_MAX: usize = 2;
/// The cell of a request that only the other run has.
const NOT_MADE: &str = "Not made";

/// The results of one request or person in the two runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    pub key: String,
    pub subject: String,
    pub usual: String,
    pub now: String,
    pub is_changed: bool,
    /// The event that reveals the row.
    pub event: u32,
    /// The cause of the result in the changed run. May be empty.
    pub cause: String,
}

/// Returns the rows for a change that takes effect at `onset`, in a run that ends at `last`.
/// `violation` is the event that newly breaks a guarantee.
pub(super) fn table(
    comparison: &Comparison,
    onset: u32,
    last: u32,
    violation: Option<u32>,
) -> Vec<Row> {
    let shows_unchanged = !comparison.is_late(onset);
    let mut rows = Vec::new();
    for outcome in &comparison.now {
        let Some(row) = &outcome.row else { continue };
        let is_changed = comparison.is_changed(outcome);
        if is_changed || (shows_unchanged && outcome.event >= onset) {
            rows.push(Row {
                key: row.key.clone(),
                subject: row.subject.clone(),
                usual: row_in(&comparison.usual, &row.key).map_or(NOT_MADE, |it| &it.cell).into(),
                now: row.cell.clone(),
                is_changed,
                event: outcome.event.max(onset),
                cause: outcome.cause.clone(),
            });
        }
    }
    let usual = comparison.usual.iter().filter_map(|outcome| outcome.row.as_ref());
    for row in usual.filter(|row| !row.is_lasting && row_in(&comparison.now, &row.key).is_none()) {
        rows.push(Row {
            key: row.key.clone(),
            subject: row.subject.clone(),
            usual: row.cell.clone(),
            now: NOT_MADE.to_string(),
            is_changed: true,
            event: last,
            cause: String::new(),
        });
    }
    while rows.len() > ROWS_MAX {
        rows.remove(least_important(comparison, &rows, violation));
    }
    rows
}

/// Returns the index of the last unchanged row. If all have changed, lasting harm and the request
/// that breaks a guarantee outrank the last request.
fn least_important(comparison: &Comparison, rows: &[Row], violation: Option<u32>) -> usize {
    let is_request = |row: &Row| row_in(&comparison.now, &row.key).is_none_or(|it| !it.is_lasting);
    let unchanged = rows.iter().rposition(|row| !row.is_changed);
    let request = rows.iter().rposition(|row| is_request(row) && Some(row.event) != violation);
    unchanged.or(request).unwrap_or(rows.len() - 1)
}

impl Row {
    /// Whether a part of the story tells this row's result and cause.
    pub fn has_own_part(&self, session: &Session) -> bool {
        self.own_part(session).is_some()
    }

    /// Returns the action of **Show me**. The parts of several rows can share an event.
    pub fn show(&self, session: &Session) -> Action {
        match self.own_part(session).and_then(|id| session.link_to_part(id)) {
            Some(link) => Action::Open(Box::new(link)),
            None => Action::Go(self.event),
        }
    }

    /// Whether the story has moved on from the part that revealed this row.
    fn is_past(&self, session: &Session) -> bool {
        let since = self.event..session.cursor;
        session.trace.beats.iter().filter_map(|part| part.at).any(|event| since.contains(&event))
    }

    fn own_part(&self, session: &Session) -> Option<&'static str> {
        let mut parts = session.chapter()?.1.parts.iter();
        Some(parts.find(|part| part.title == self.subject && part.event == self.event)?.id)
    }
}

impl WhatIf {
    /// Returns the rows that the page has room for. A slide prefers changed ones.
    pub fn shown_rows(&self, session: &Session) -> Vec<&Row> {
        let mut rows: Vec<&Row> = self.rows.iter().collect();
        while session.is_presented() && rows.len() > PRESENTED_ROWS_MAX {
            rows.remove(rows.iter().rposition(|row| !row.is_changed).unwrap_or(rows.len() - 1));
        }
        rows
    }

    /// Returns the row whose cause the card shows: the latest revealed one whose cause the story
    /// does not tell. A changed row outranks the others, whose causes show for one part only.
    pub fn explained_row(&self, session: &Session) -> Option<&Row> {
        let revealed =
            self.shown_rows(session).into_iter().filter(|row| session.reveals(row.event));
        // A part that has waited for the answer to a question is later than its row.
        let is_told = |row: &Row| {
            row.has_own_part(session) || session.part().is_some_and(|it| it.title == row.subject)
        };
        let untold = revealed.filter(|row| !row.cause.is_empty() && !is_told(row));
        let current = untold.filter(|row| row.is_changed || !row.is_past(session));
        current.rev().max_by_key(|row| (row.is_changed, row.event))
    }
}
