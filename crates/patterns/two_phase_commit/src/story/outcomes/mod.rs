//! The outcomes of any run: a row for each transfer and each audit, and one for the accounts in the
//! end.

mod accounts;
mod decisions;
mod obstacles;
mod transfers;

pub(super) use transfers::Fate;

use super::facts::Run;
use crate::TwoPhaseCommit;
use crate::checks::balances::{Banks, bank_states, initial_total};
use crate::checks::history::TxHistory;
use crate::engine::message::{Command, Note};
use crate::engine::nodes::COORDINATOR;
use crate::engine::record::{Tx, money};
use lesson::run::trace::{InterventionSource, PlannedIntervention};
use lesson::telling::{self, Outcome};
use sim::{NodeId, Span, Time};

/// The largest change in a wait that does not count. It is below the usual retry interval.
const TOLERANCE: Span = Span::ms(80);

/// A transfer or an audit that the coordinator has begun.
struct Transaction<'r> {
    run: &'r Run<'r>,
    /// The participants at the end of the run.
    banks: &'r Banks<'r>,
    tx: Tx,
    history: &'r TxHistory,
    begun: u32,
    ordered: Time,
}

/// A request to the coordinator, whether or not that takes it.
struct Order<'r> {
    key: String,
    intervention: &'r PlannedIntervention,
    command: &'r Command,
    taken: Option<Transaction<'r>>,
}

pub(super) fn outcomes(run: &Run) -> Vec<Outcome> {
    let banks = bank_states(run.settings, run.end.world);
    let mut orders = Vec::new();
    for order in telling::PlannedCommand::<TwoPhaseCommit>::all_as_listed(run.trace) {
        if order.node == COORDINATOR {
            let taken = Transaction::find(run, &banks, order.intervention);
            let telling::PlannedCommand { key, intervention, command, .. } = order;
            orders.push(Order { key, intervention, command, taken });
        }
    }
    let (scripted, added): (Vec<&Order>, Vec<&Order>) = orders
        .iter()
        .partition(|order| matches!(order.intervention.source, InterventionSource::Script(_)));
    let mut all = Vec::from_iter(transfers::scripted(run, &scripted));
    let mut transfers = scripted.len();
    let mut audits = 0;
    for order in added {
        if *order.command == Command::Audit {
            audits += 1;
            all.push(audit(run, order, audits));
        } else {
            transfers += 1;
            all.push(transfers::single(run, order, transfers));
        }
    }
    let taken: Vec<&Transaction> = orders.iter().filter_map(|it| it.taken.as_ref()).collect();
    all.push(accounts::outcome(run, &banks, &taken));
    all
}

/// Returns the fate of the run's first request, which is a transfer in every chapter.
pub(super) fn transfer_fate(run: &Run) -> Fate {
    let banks = bank_states(run.settings, run.end.world);
    let first = run.orders().into_iter().next();
    let taken = first.and_then(|order| Transaction::find(run, &banks, order.intervention));
    taken.map_or(Fate::Dropped, |transfer| transfer.fate())
}

impl<'r> Transaction<'r> {
    fn find(
        run: &'r Run<'r>,
        banks: &'r Banks<'r>,
        intervention: &PlannedIntervention,
    ) -> Option<Self> {
        let begun = intervention.event?;
        let (.., note) = run.notes(begun).first().filter(|(event, ..)| *event == begun)?;
        let mut all = run.end.world.history().transactions();
        let (tx, history) = all.find(|(tx, _)| Some(*tx) == note.tx())?;
        Some(Transaction { run, banks, tx, history, begun, ordered: intervention.time? })
    }

    fn notes(&self) -> impl DoubleEndedIterator<Item = &'r (u32, NodeId, Note)> {
        self.run.notes(self.begun).iter().filter(|(.., note)| note.tx() == Some(self.tx))
    }

    /// Gives the row of `outcome` the wait since the order.
    fn timed(&self, outcome: Outcome) -> Outcome {
        let wait = self.run.trace.record(outcome.event).time.since(self.ordered);
        outcome.with_wait(wait, TOLERANCE)
    }

    fn participants(&self) -> Vec<NodeId> {
        self.history.changes.keys().copied().collect()
    }

    /// Returns the last event at which a node applies, rejects or undoes it.
    fn last_change(&self) -> u32 {
        let change = self.notes().rfind(|(.., note)| {
            use Note::{Applied, Compensated, Denied, Moved};
            matches!(note, Applied { .. } | Moved { .. } | Compensated { .. } | Denied { .. })
        });
        let verdict = self.notes().find(|(.., note)| matches!(note, Note::Verdict { .. }));
        change.or(verdict).map_or(self.run.trace.last(), |(event, ..)| *event)
    }
}

impl Order<'_> {
    /// Returns the event and the cause of a request that the coordinator does not take.
    fn refusal(&self, run: &Run) -> (u32, String) {
        let cause = match self.intervention.event {
            None => "The coordinator is paused and never takes the request.",
            Some(event) if !run.trace.record(event).notes.is_empty() => {
                "It names the same account twice."
            }
            Some(event) if Some(run.trace.record(event).time) > self.intervention.time => {
                "The coordinator is paused, and crashes before it takes the request."
            }
            Some(_) => {
                "Every request goes to the coordinator, which is down when this one arrives."
            }
        };
        let event = self.intervention.event.unwrap_or(run.trace.last());
        (event, sentences(cause, &obstacles::missed_restart(run, event).unwrap_or_default()))
    }
}

/// Joins the sentences that are not empty.
fn sentences(first: &str, second: &str) -> String {
    format!("{first} {second}").trim().to_string()
}

/// Returns the outcome of the audit with this `number`, counted from 1.
fn audit(run: &Run, order: &Order, number: usize) -> Outcome {
    // The events number audits and transfers together, so "Audit 2" may be the first audit there.
    let name = match number {
        1 => "The audit".to_string(),
        2 => "The second audit".to_string(),
        _ => format!("Audit {number} of the run"),
    };
    let unanswered = |(event, cause): (u32, String)| {
        let outcome = Outcome::new(
            event,
            format!("{name} tries to add up all balances, but gets no result."),
        );
        outcome.because(cause).row(&order.key, &name, "No result").failed()
    };
    let Some(audit) = &order.taken else { return unanswered(order.refusal(run)) };
    let found = audit.notes().find_map(|(event, _, note)| match note {
        Note::Audited { sum, .. } => Some((*event, *sum)),
        _ => None,
    });
    let Some((event, sum)) = found else {
        if audit.history.is_aborted() {
            return unanswered((audit.last_change(), audit.why_aborted()));
        }
        return unanswered(audit.interruption());
    };
    let initial = initial_total(run.settings);
    let (finding, cause) = if sum == initial {
        ("the right total".to_string(), "No money has left one account without reaching another.")
    } else {
        let finding = format!("{} instead of {}", money(sum), money(initial));
        (finding, "It sees debits and credits that do not match.")
    };
    let outcome = Outcome::new(event, format!("{name} adds up all balances and finds {finding}."));
    let outcome = outcome.failed_results(usize::from(sum != initial));
    let cause = sentences(cause, &audit.holdup(event).unwrap_or_default());
    audit.timed(outcome.because(cause).row(&order.key, &name, &format!("Finds {}", money(sum))))
}
