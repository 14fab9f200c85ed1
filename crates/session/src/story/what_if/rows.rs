//! Builds the rows of the **What if** card, and selects those that are shown with their causes.

use super::WhatIfCard;
use crate::{NarrationSource, Session};
use lesson::run::trace::InterventionSource;
use lesson::telling::{Harm, Outcome, Telling};
use std::cmp::Ordering;
use what_if::{
    Comparison, Edits, FaultTexts, find_outcome_row, in_flight_from_stopped, is_about_final_state,
};

/// Number of rows up to which a slide adds those that no part tells.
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
    /// Whether a part tells its result and its cause.
    pub is_told_in_part: bool,
    pub trend: Trend,
    /// Whether the result is wrong or missing even without the change.
    pub usually_fails: bool,
    /// Whether the result is wrong or missing with the change.
    pub fails: bool,
    /// Whether it is about the state in which the run ends.
    pub is_final_state: bool,
    /// The event that decides the row.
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
    /// The same result, after a longer wait.
    Later,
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
            Trend::Later => "later",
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
            let usual = find_outcome_row(&comparison.baseline_outcomes, &row.key);
            let has_same_result = outcome.harm.failed_results == 0
                && usual.is_some_and(|it| row.changed_amounts(it).is_some());
            let trend = match Trend::between(comparison.baseline_harm(&row.key), outcome.harm) {
                Trend::Worse if has_same_result => Trend::Later,
                trend => trend,
            };
            rows.push(Row {
                key: row.key.clone(),
                subject: row.subject.clone(),
                usual_result: usual.map_or(NOT_MADE, |it| &it.cell_text).into(),
                now: row.cell_text.clone(),
                is_changed,
                is_told_in_part,
                trend: if is_changed { trend } else { Trend::Same },
                usually_fails: usually_fails(&row.key),
                fails: outcome.harm.failed_results > 0,
                is_final_state: row.is_final_state,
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
            is_final_state: false,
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
    /// Whether the current part tells this row's result.
    pub fn is_told_now(&self, session: &Session) -> bool {
        let is_showing = session.story().narration_source() == NarrationSource::Part;
        let part = session.story().part().filter(|_| is_showing);
        part.is_some_and(|part| part.outcome_row_keys.contains(&self.key))
    }

    /// Whether the reader needs its cause to understand the run.
    pub fn is_essential(&self) -> bool {
        self.is_changed || self.is_told_in_part
    }
}

impl WhatIfCard {
    /// Returns the rows of the table. A slide has room only for a few, besides those that a part
    /// tells.
    pub fn shown_rows(&self, session: &Session) -> Vec<&Row> {
        let mut rows: Vec<&Row> = self.rows.iter().collect();
        while session.transport.is_presented() && rows.len() > PRESENTED_ROWS {
            let minor = rows.iter().rposition(|row| !row.is_essential());
            let Some(index) = minor.or(rows.iter().rposition(|row| !row.is_told_in_part)) else {
                break;
            };
            rows.remove(index);
        }
        rows
    }

    /// Counts the changed results, if there are any rows.
    pub fn changed_count_text(&self) -> Option<String> {
        match (self.rows.iter().filter(|row| row.is_changed).count(), self.rows.len()) {
            (_, 0) => None,
            (0, _) => Some("No result has changed.".to_string()),
            (_, 1) => Some("1 result changed.".to_string()),
            (changed, total) => Some(format!("{changed} of {total} results changed.")),
        }
    }

    /// Returns the rows whose causes are open at first: the changed ones that no part explains.
    pub fn explained_rows(&self, session: &Session) -> Vec<&Row> {
        let mut rows = self.shown_rows(session);
        rows.retain(|row| row.is_changed && !row.is_told_in_part && !row.cause.is_empty());
        rows
    }
}
