//! The fate of a transfer, and the row of one or of all scripted transfers.

use super::{Order, Transaction, sentences};
use crate::Variant;
use crate::engine::record::Decision;
use crate::story::facts::Run;
use crate::story::phrases::accounts;
use lesson::kit::words::{capitalize, count_in_words};
use lesson::telling::Outcome;

/// The worst come first.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Fate {
    /// Only some accounts have changed, and no node is in doubt.
    HalfDone,
    /// A node is still waiting, and there is no decision.
    Stuck,
    /// A node is still waiting for the decision to commit.
    Unapplied,
    /// No node has applied or rejected it.
    Dropped,
    Canceled,
    Done,
}

impl Fate {
    /// Completes "The transfer …".
    pub(crate) fn predicate(self) -> &'static str {
        self.words()[1]
    }

    /// Returns the cell, and the predicate in the singular and the plural.
    fn words(self) -> [&'static str; 3] {
        match self {
            Fate::HalfDone => ["Half done", "is left half done", "are half done"],
            Fate::Stuck => ["Never ends", "never finishes", "never finish"],
            Fate::Unapplied => {
                ["Committed, but stuck", "is committed but stays incomplete", "stay incomplete"]
            }
            Fate::Dropped => ["Never happens", "is never carried out", "never happen"],
            Fate::Canceled => ["Canceled", "is canceled", "are canceled"],
            Fate::Done => ["Goes through", "goes through", "go through"],
        }
    }
}

/// Returns the outcome of the transfer with this `number`, counted from 1.
pub(super) fn single(run: &Run, order: &Order, number: usize) -> Outcome {
    let name = if number == 1 { "The transfer".to_string() } else { format!("Transfer {number}") };
    let [cell, predicate, _] = order.fate().words();
    let (event, cause) = order.explain(run);
    // The part that introduces the customer may be missing from such a run.
    let result = if number == 1 && order.fate() == Fate::Dropped {
        format!("A customer sends money, but the transfer {predicate}.")
    } else {
        format!("{name} {predicate}.")
    };
    let key = format!("transfer-{number}");
    let outcome = Outcome::new(event, result).because(cause).row(&key, &name, cell);
    match (order.fate(), &order.taken) {
        (Fate::Done, Some(transfer)) => transfer.timed(outcome),
        (Fate::Canceled, _) => outcome.costing(2),
        (Fate::HalfDone, _) => outcome.failed_results(2),
        _ => outcome.failed(),
    }
}

/// Sums up the script's identical transfers, and explains one with the worst fate.
pub(super) fn scripted(run: &Run, orders: &[&Order]) -> Option<Outcome> {
    if let [order] = orders {
        return Some(single(run, order, 1));
    }
    let fates: Vec<Fate> = orders.iter().map(|order| order.fate()).collect();
    let (worst, example) = fates.iter().zip(orders).min_by_key(|(fate, _)| **fate)?;
    let count = fates.iter().filter(|fate| *fate == worst).count();
    let done = fates.iter().filter(|fate| **fate == Fate::Done).count();
    let [_, singular, plural] = worst.words();
    let predicate = if count == 1 { singular } else { plural };
    let subject = capitalize(&count_in_words(count, "transfer"));
    let result = format!("{subject} out of {} {predicate}.", orders.len());
    let (event, cause) = example.explain(run);
    let ends = orders.iter().filter_map(|order| Some(order.taken.as_ref()?.last_change()));
    let outcome = Outcome::new(ends.fold(event, u32::max), result).because(cause);
    let failed = fates.iter().filter(|fate| **fate < Fate::Canceled).count();
    let outcome = outcome.failed_results(failed).costing((orders.len() - done) as u64);
    Some(outcome.row("transfers", "The transfers", &format!("{done} of {} done", orders.len())))
}

impl Order<'_> {
    fn fate(&self) -> Fate {
        self.taken.as_ref().map_or(Fate::Dropped, Transaction::fate)
    }

    /// Returns the event and the cause of its fate.
    fn explain(&self, run: &Run) -> (u32, String) {
        let Some(transfer) = &self.taken else { return self.refusal(run) };
        let end = transfer.last_change();
        match transfer.fate() {
            Fate::Done => (end, sentences(&transfer.why_done(), transfer.why_harmless())),
            Fate::Canceled => (end, sentences(&transfer.why_aborted(), transfer.why_harmless())),
            Fate::HalfDone if run.settings.has_voting_phase() => (end, transfer.why_divided()),
            Fate::Unapplied => {
                let (event, cause) = transfer.interruption();
                (event, sentences(&transfer.changes_so_far(), &cause))
            }
            Fate::Stuck | Fate::HalfDone | Fate::Dropped => transfer.interruption(),
        }
    }
}

impl Transaction<'_> {
    fn changes_so_far(&self) -> String {
        let all = self.banks.iter();
        let done = all.filter(|(_, bank)| bank.done.get(&self.tx) == Some(&Decision::Commit));
        let changed: Vec<_> = done.map(|(id, _)| *id).collect();
        if changed.is_empty() {
            return "No money has moved so far.".to_string();
        }
        let added: i64 = changed.iter().filter_map(|id| self.history.changes.get(id)).sum();
        let excess = if added > 0 { ", so the money shows twice" } else { "" };
        format!("So far, it has changed only {}{excess}.", accounts(self.run.settings, &changed))
    }

    pub(super) fn fate(&self) -> Fate {
        let Transaction { banks, tx, history, .. } = self;
        let is_changed = |id| history.changes.get(id).is_some_and(|change| *change != 0);
        let paying = banks.iter().filter(|(id, _)| is_changed(id));
        let results: Vec<_> = paying.map(|(_, bank)| bank.done.get(tx).copied()).collect();
        let is_undone = self.run.settings.variant == Variant::Saga
            && matches!(history.verdict, Some((_, Decision::Abort)));
        if !self.in_doubt().is_empty() && !history.is_aborted() {
            if history.is_committed() { Fate::Unapplied } else { Fate::Stuck }
        } else if results.iter().all(|it| *it == Some(Decision::Commit)) {
            Fate::Done
        } else if results.contains(&Some(Decision::Commit)) {
            Fate::HalfDone
        } else if results.contains(&Some(Decision::Abort)) || history.is_aborted() || is_undone {
            Fate::Canceled
        } else {
            Fate::Dropped
        }
    }
}
