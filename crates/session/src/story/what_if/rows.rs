//! Selects the rows of the **What if** card, their order, and those whose causes are shown.

use super::WhatIf;
use crate::lesson::telling::{Harm, Outcome, Telling};
use crate::run::trace::Source;
use crate::sim::sorted::sort_by_key;
use crate::{Action, Session};
use std::cmp::Ordering;
use what_if::{Comparison, Edits, FaultTexts, is_lasting, row_in, sent_just_before};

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
    pub trend: Trend,
    /// Whether the result is wrong or missing even without the change.
    pub usually_fails: bool,
    /// Whether the result is wrong or missing with the change.
    pub fails: bool,
    /// The event that reveals the row.
    pub event: u32,
    /// The cause of the result in the changed run. May be empty.
    pub cause: String,
}

/// The way in which a result differs from the usual one.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Trend {
    Same,
    Better,
    Worse,
    /// Neither result outranks the other.
    Different,
}

impl Trend {
    /// Compares two results that differ. A lower cost does not make up for a failure.
    fn between(usual: Option<Harm>, now: Harm) -> Trend {
        let Some(usual) = usual else { return Trend::Different };
        if now.failures > 0 && now.failures == usual.failures {
            return Trend::Different;
        }
        match now.cmp(&usual) {
            Ordering::Less => Trend::Better,
            Ordering::Equal => Trend::Different,
            Ordering::Greater => Trend::Worse,
        }
    }

    pub fn word(self) -> &'static str {
        match self {
            Trend::Same => "same",
            Trend::Better => "better",
            Trend::Worse => "worse",
            Trend::Different => "different",
        }
    }
}

/// Returns the rows for `edits`. `violation` is the event that newly breaks a guarantee.
pub(super) fn table(
    comparison: &Comparison,
    edits: &Edits,
    texts: FaultTexts,
    violation: Option<u32>,
) -> Vec<Row> {
    let onset = edits.onset();
    // A request without an outcome of its own may still be under way after the last one.
    let since = comparison.now.iter().map(|it| it.event).max().unwrap_or(0).min(onset);
    let shows_unchanged = !comparison.is_late(onset);
    let usually_fails = |key: &str| comparison.usual_harm(key).is_some_and(|it| it.failures > 0);
    let mut rows = Vec::new();
    for outcome in &comparison.now {
        let Some(row) = &outcome.row else { continue };
        let is_changed = comparison.is_changed(outcome);
        if is_changed || (shows_unchanged && outcome.event >= since) {
            let trend = Trend::between(comparison.usual_harm(&row.key), outcome.harm);
            rows.push(Row {
                key: row.key.clone(),
                subject: row.subject.clone(),
                usual: row_in(&comparison.usual, &row.key).map_or(NOT_MADE, |it| &it.cell).into(),
                now: row.cell.clone(),
                is_changed,
                trend: if is_changed { trend } else { Trend::Same },
                usually_fails: usually_fails(&row.key),
                fails: outcome.harm.failures > 0,
                event: outcome.event.max(onset),
                cause: cause_of(outcome, edits, texts),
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
            trend: Trend::Different,
            usually_fails: usually_fails(&row.key),
            fails: false,
            event: texts.trace.last(),
            cause: why_not_made(edits, texts),
        });
    }
    while rows.len() > ROWS_MAX {
        rows.remove(least_important(comparison, &rows, violation));
    }
    rows
}

/// Returns the cause of `outcome`, and says so if its reply has escaped the stop of its sender.
fn cause_of(outcome: &Outcome, edits: &Edits, texts: FaultTexts) -> String {
    let escape = edits.faults.iter().filter(|_| !is_lasting(outcome)).find_map(|fault| {
        let it = texts.message(sent_just_before(fault, texts.trace, outcome.event)?);
        Some(format!("{it} was sent before your {}, so it still arrives.", fault.noun()))
    });
    match escape {
        Some(sentence) => format!("{sentence} {}", outcome.cause).trim_end().to_string(),
        None => outcome.cause.clone(),
    }
}

/// Explains a request that only the run without `edits` has.
fn why_not_made(edits: &Edits, texts: FaultTexts) -> String {
    let usual = edits.baseline.iter().flat_map(|baseline| &baseline.acts);
    let made = usual.filter(|it| it.event.is_some() && matches!(it.source, Source::Script(_)));
    let mut now = made.filter_map(|it| texts.trace.acts.iter().find(|own| own.source == it.source));
    let change = match &edits.faults[..] {
        [only] if edits.departure.is_none() => only.noun(),
        _ => "changes",
    };
    if now.any(|line| line.time.is_none() && !line.skipped) {
        format!("The chapter first waits for an earlier step, which never ends with your {change}.")
    } else {
        format!("With your {change}, nothing in the run starts this request.")
    }
}

/// Keeps each row about the final state covered until the part that tells it.
pub(super) fn wait_for_parts(rows: &mut [Row], comparison: &Comparison, telling: &Telling) {
    for row in rows {
        let is_lasting = row_in(&comparison.now, &row.key).is_some_and(|it| it.is_lasting);
        let part = telling.parts.iter().find(|part| is_lasting && part.rows.contains(&row.key));
        row.event = part.map_or(row.event, |part| part.event);
    }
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

    /// Whether the current part tells this row's result and cause.
    pub fn is_being_told(&self, session: &Session) -> bool {
        session.part().is_some_and(|part| part.rows.contains(&self.key))
    }

    /// Whether the current part has revealed this row, or tells it.
    pub fn is_news(&self, session: &Session) -> bool {
        session.reveals(self.event) && (!self.is_past(session) || self.is_being_told(session))
    }

    /// Whether the story has moved on from the part that revealed this row.
    fn is_past(&self, session: &Session) -> bool {
        let since = self.event..session.cursor;
        session.trace.beats.iter().filter_map(|part| part.at).any(|event| since.contains(&event))
    }

    fn own_part(&self, session: &Session) -> Option<&'static str> {
        let mut parts = session.chapter()?.1.parts.iter();
        Some(parts.find(|part| part.rows.contains(&self.key) && part.event == self.event)?.id)
    }
}

impl WhatIf {
    /// Returns the rows that the page has room for. A slide prefers changed ones. A changed row
    /// moves up once it is revealed, because its place would give it away. The newest is nearest
    /// to the story's text.
    pub fn shown_rows(&self, session: &Session) -> Vec<&Row> {
        let mut rows: Vec<&Row> = self.rows.iter().collect();
        while session.is_presented() && rows.len() > PRESENTED_ROWS_MAX {
            rows.remove(rows.iter().rposition(|row| !row.is_changed).unwrap_or(rows.len() - 1));
        }
        sort_by_key(&mut rows, |row| {
            if row.is_changed && session.reveals(row.event) {
                u32::from(!row.is_news(session)) + u32::from(!row.is_being_told(session))
            } else {
                u32::MAX
            }
        });
        rows
    }

    /// Counts the changed results among the revealed ones, if there are any.
    pub fn summary(&self, session: &Session) -> Option<String> {
        let revealed = self.rows.iter().filter(|row| session.reveals(row.event));
        let total = revealed.clone().count();
        let end = if total < self.rows.len() { " so far" } else { "" };
        match revealed.filter(|row| row.is_changed).count() {
            _ if total == 0 => None,
            0 => Some(format!("No result has changed{end}.")),
            _ if total == 1 => Some(format!("1 result changed{end}.")),
            changed => Some(format!("{changed} of {total} results changed{end}.")),
        }
    }

    /// Returns the rows whose causes are open: the changed ones, unless the current part tells
    /// that cause. A slide or an embed has room for only one.
    pub fn explained_rows(&self, session: &Session) -> Vec<&Row> {
        let mut rows = self.shown_rows(session);
        rows.retain(|row| row.is_changed && session.reveals(row.event));
        if rows.is_empty() || session.is_presented() || session.embedded() {
            return Vec::from_iter(self.explained_row(session));
        }
        rows.retain(|row| !row.cause.is_empty() && !row.is_being_told(session));
        rows
    }

    /// Returns the latest revealed row whose cause the story does not tell. A changed row outranks
    /// the others, whose causes show for one part only.
    pub fn explained_row(&self, session: &Session) -> Option<&Row> {
        let revealed =
            self.shown_rows(session).into_iter().filter(|row| session.reveals(row.event));
        // A part that has waited for the answer to a question is later than its row.
        let is_told = |row: &Row| row.has_own_part(session) || row.is_being_told(session);
        let untold = revealed.filter(|row| !row.cause.is_empty() && !is_told(row));
        let current = untold.filter(|row| row.is_changed || !row.is_past(session));
        current.rev().max_by_key(|row| (row.is_changed, row.event))
    }
}
