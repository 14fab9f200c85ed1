//! Builds the rows of the **What if** card, and selects those that are shown with their causes.

use super::WhatIfCard;
use crate::Session;
use lesson::run::trace::InterventionSource;
use lesson::telling::{Harm, Outcome, Telling};
use std::cmp::Ordering;
use what_if::{
    Comparison, Edits, FaultTexts, find_outcome_row, in_flight_from_stopped, is_about_final_state,
};

/// Number of rows up to which the card adds less important ones, in the column and on a slide.
const USUAL_ROWS: usize = 4;
const PRESENTED_ROWS: usize = 2;
/// The cell of a request that only the other run has.
const NOT_MADE: &str = "Not made";

/// The results of one request or person in the two runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    pub key: String,
    pub subject: String,
    pub usual_result: String,
    pub now: String,
    pub is_changed: bool,
    /// Whether a part tells its result, and leaves the cause to the card.
    pub is_told_in_part: bool,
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
    /// Compares two results that differ. A failure is never the better one, even if it does less
    /// harm or costs less.
    fn between(usual: Option<Harm>, now: Harm) -> Trend {
        let Some(usual) = usual else { return Trend::Different };
        if now.failed_results > 0 && now.failed_results <= usual.failed_results {
            return Trend::Different;
        }
        match now.cmp(&usual) {
            Ordering::Less => Trend::Better,
            Ordering::Equal => Trend::Different,
            Ordering::Greater => Trend::Worse,
        }
    }

    pub fn label(self) -> &'static str {
        match self {
            Trend::Same => "same",
            Trend::Better => "better",
            Trend::Worse => "worse",
            Trend::Different => "different",
        }
    }
}

/// Returns the rows for `edits`, in the pattern's order.
pub(super) fn table(
    comparison: &Comparison,
    edits: &Edits,
    texts: FaultTexts,
    telling: &Telling,
) -> Vec<Row> {
    let onset = edits.first_effect_event();
    // A request without an outcome of its own may still be under way after the last one.
    let since = comparison.edited_outcomes.iter().map(|it| it.event).max().unwrap_or(0).min(onset);
    let shows_unchanged = !comparison.requests_end_before(onset);
    let usually_fails =
        |key: &str| comparison.baseline_harm(key).is_some_and(|it| it.failed_results > 0);
    let mut rows = Vec::new();
    for outcome in &comparison.edited_outcomes {
        let Some(row) = &outcome.row else { continue };
        let is_changed = comparison.is_changed(outcome);
        let is_told_in_part =
            telling.parts.iter().any(|part| part.outcome_row_keys.contains(&row.key));
        if is_changed || is_told_in_part || (shows_unchanged && outcome.event >= since) {
            let trend = Trend::between(comparison.baseline_harm(&row.key), outcome.harm);
            rows.push(Row {
                key: row.key.clone(),
                subject: row.subject.clone(),
                usual_result: find_outcome_row(&comparison.baseline_outcomes, &row.key)
                    .map_or(NOT_MADE, |it| &it.cell_text)
                    .into(),
                now: row.cell_text.clone(),
                is_changed,
                is_told_in_part,
                trend: if is_changed { trend } else { Trend::Same },
                usually_fails: usually_fails(&row.key),
                fails: outcome.harm.failed_results > 0,
                event: outcome.event.max(onset),
                cause: cause_of(outcome, edits, texts),
            });
        }
    }
    let usual = comparison.baseline_outcomes.iter().filter_map(|outcome| outcome.row.as_ref());
    for row in usual.filter(|row| {
        !row.is_final_state && find_outcome_row(&comparison.edited_outcomes, &row.key).is_none()
    }) {
        rows.push(Row {
            key: row.key.clone(),
            subject: row.subject.clone(),
            usual_result: row.cell_text.clone(),
            now: NOT_MADE.to_string(),
            is_changed: true,
            is_told_in_part: false,
            trend: Trend::Different,
            usually_fails: usually_fails(&row.key),
            fails: false,
            event: texts.trace.last(),
            cause: why_not_made(edits, texts),
        });
    }
    if has_lost_request(comparison) {
        for row in rows.iter_mut().filter(|row| row.trend == Trend::Better) {
            row.trend = Trend::Different;
        }
    }
    rows
}

/// Whether the change keeps some request from being made, or from being carried out as usual.
/// Another result may then look better only because less has happened.
fn has_lost_request(comparison: &Comparison) -> bool {
    let mut requests = comparison.baseline_outcomes.iter().filter(|it| !is_about_final_state(it));
    requests.any(|usual| {
        let Some(usual_row) = &usual.row else { return false };
        let mut outcomes = comparison.edited_outcomes.iter();
        let now = outcomes
            .find_map(|it| Some((it.row.as_ref().filter(|it| it.key == usual_row.key)?, it.harm)));
        now.is_none_or(|(row, harm)| {
            row.compared_value != usual_row.compared_value
                && (harm.failed_results > 0 || harm > usual.harm)
        })
    })
}

/// Returns the cause of `outcome`, and says so if its reply has escaped the stop of its sender.
fn cause_of(outcome: &Outcome, edits: &Edits, texts: FaultTexts) -> String {
    let escape = edits.faults.iter().filter(|_| !is_about_final_state(outcome)).find_map(|fault| {
        let it =
            texts.message_with_sender(in_flight_from_stopped(fault, texts.trace, outcome.event)?);
        Some(format!("{it} was sent before your {}, so it still arrives.", fault.noun()))
    });
    match escape {
        Some(sentence) => format!("{sentence} {}", outcome.cause).trim_end().to_string(),
        None => outcome.cause.clone(),
    }
}

/// Explains a request that only the run without `edits` has.
fn why_not_made(edits: &Edits, texts: FaultTexts) -> String {
    let usual = edits.baseline.iter().flat_map(|baseline| &baseline.interventions);
    let made =
        usual.filter(|it| it.event.is_some() && matches!(it.source, InterventionSource::Script(_)));
    let mut now =
        made.filter_map(|it| texts.trace.interventions.iter().find(|own| own.source == it.source));
    let change = match &edits.faults[..] {
        [only] if edits.first_unscripted_event.is_none() => only.noun(),
        _ => "changes",
    };
    if now.any(|line| line.time.is_none() && !line.skipped) {
        format!("The chapter first waits for an earlier step, which never ends with your {change}.")
    } else {
        format!("With your {change}, nothing in the run starts this request.")
    }
}

impl Row {
    /// Whether the current part has revealed this row.
    pub fn is_newly_revealed(&self, session: &Session) -> bool {
        let since = self.event..session.cursor();
        let mut parts = session.trace.parts.iter().filter_map(|part| part.trigger_event);
        session.story().card_reveals(self.event) && !parts.any(|event| since.contains(&event))
    }

    /// Whether the reader needs its cause to understand the run.
    pub fn is_essential(&self) -> bool {
        self.is_changed || self.is_told_in_part
    }
}

impl WhatIfCard {
    /// Returns the rows that are shown until the reader asks for all. The column has every
    /// essential row, and a slide has room only for those that a part tells.
    pub fn shown_rows(&self, session: &Session) -> Vec<&Row> {
        let mut rows: Vec<&Row> = self.rows.iter().collect();
        let room = if session.transport.is_presented() { PRESENTED_ROWS } else { USUAL_ROWS };
        while rows.len() > room {
            let minor = rows.iter().rposition(|row| !row.is_essential());
            let untold = rows
                .iter()
                .rposition(|row| session.transport.is_presented() && !row.is_told_in_part);
            let Some(index) = minor.or(untold) else { break };
            rows.remove(index);
        }
        rows
    }

    /// Counts the changed results among the revealed ones, if there are any.
    pub fn changed_count_text(&self, session: &Session) -> Option<String> {
        let revealed = self.rows.iter().filter(|row| session.story().card_reveals(row.event));
        let total = revealed.clone().count();
        let end = if total < self.rows.len() { " so far" } else { "" };
        match revealed.filter(|row| row.is_changed).count() {
            _ if total == 0 => None,
            0 => Some(format!("No result has changed{end}.")),
            _ if total == 1 => Some(format!("1 result changed{end}.")),
            changed => Some(format!("{changed} of {total} results changed{end}.")),
        }
    }

    /// Returns the rows whose causes are open: the essential ones that are revealed, or else the
    /// latest one of the current part.
    pub fn explained_rows(&self, session: &Session) -> Vec<&Row> {
        let mut rows = self.shown_rows(session);
        rows.retain(|row| session.story().card_reveals(row.event) && !row.cause.is_empty());
        if rows.iter().any(|row| row.is_essential()) {
            rows.retain(|row| row.is_essential());
            return rows;
        }
        let news = rows.into_iter().filter(|row| row.is_newly_revealed(session));
        Vec::from_iter(news.rev().max_by_key(|row| row.event))
    }
}
