//! Follows each transfer and audit of a live run until its outcome is known, and tells that
//! outcome in the feed. Also completes the tasks.

use super::{ABORT_TASK, BLOCK_TASK, Now, SURVIVE_TASK};
use crate::balances::{Banks, initial_total};
use crate::history::TxHistory;
use crate::live::{EntryId, Journal, Request, duration};
use crate::message::{Message, Note, Why};
use crate::nodes::COORDINATOR;
use crate::participant::Bank;
use crate::record::{Decision, Task, Tx, account, money, node};
use crate::sim::{Event, Fault, NodeId, Outcome, Status};

/// The open orders, and the numbers of decided transfers.
#[derive(Clone, Default)]
pub(super) struct Orders {
    open: Vec<Order>,
    pub(super) committed: u64,
    pub(super) aborted: u64,
}

/// A transfer or an audit whose outcome has not been told.
#[derive(Clone)]
struct Order {
    tx: Tx,
    entry: Option<EntryId>,
    /// The index of the first message that can belong to the order.
    first_flight: usize,
    /// Whether the coordinator or one of the order's banks has crashed since it began.
    has_seen_crash: bool,
    is_committed: bool,
    was_blocked: bool,
}

/// The outcome of an order.
enum Ending {
    /// Every bank has applied the transfer, or the audit has committed.
    Done,
    /// Holds the reason as a clause.
    Aborted(String),
    /// Only some banks have applied the transfer, and the others never will.
    HalfDone,
}

impl Orders {
    /// Observes a step. Returns whether it has blocked every bank of a transfer.
    pub(super) fn observe(
        &mut self,
        moment: &Now<'_>,
        banks: &Banks<'_>,
        journal: &mut Journal,
    ) -> bool {
        self.begin(moment, journal);
        let crashed = match (&moment.step.event, moment.step.applied.outcome) {
            (Some(Event::Fault(Fault::Crash(id))), Outcome::Done) => Some(*id),
            _ => moment.step.applied.crashed,
        };
        let mut is_newly_blocked = false;
        for mut order in std::mem::take(&mut self.open) {
            let Some(history) = moment.world.history().transaction(order.tx) else { continue };
            let takes_part = |id: &NodeId| history.changes.contains_key(id);
            let own: Vec<&Bank> =
                banks.iter().filter(|(id, _)| takes_part(id)).map(|(_, bank)| &**bank).collect();
            order.has_seen_crash |= crashed.is_some_and(|id| id == COORDINATOR || takes_part(&id));
            if history.task == Task::Transfer && !order.was_blocked && order.blocks(moment, &own) {
                (order.was_blocked, is_newly_blocked) = (true, true);
            }
            match order.ending(moment, history, &own) {
                Some(ending) if history.task == Task::Audit => {
                    journal.tell(order.entry, &audit_text(moment, order.tx, ending));
                }
                Some(ending) => self.end_transfer(&order, ending, (moment, history), journal),
                None => {
                    if history.task == Task::Transfer && history.is_committed() {
                        self.committed += u64::from(!order.is_committed);
                        order.is_committed = true;
                    }
                    self.open.push(order);
                }
            }
        }
        journal.task(BLOCK_TASK, is_newly_blocked);
        is_newly_blocked
    }

    fn begin(&mut self, moment: &Now<'_>, journal: &mut Journal) {
        let entry = journal.action();
        if moment.command().is_some() && matches!(moment.step.applied.outcome, Outcome::Lost(_)) {
            let text = "The coordinator is down, so the order is lost and no money moves.";
            report(journal, entry, "A transfer could not start.", text);
        }
        for (_, note) in moment.notes() {
            let Note::Begun { tx, .. } = note else { continue };
            journal.pend(entry, "Waiting");
            self.open.push(Order {
                tx: *tx,
                entry,
                first_flight: moment.flights.len() - moment.step.sent.len(),
                has_seen_crash: false,
                is_committed: false,
                was_blocked: false,
            });
        }
    }

    fn end_transfer(
        &mut self,
        order: &Order,
        ending: Ending,
        (moment, history): (&Now<'_>, &TxHistory),
        journal: &mut Journal,
    ) {
        let wait = moment.step.time.since(history.began);
        journal.request(Request { wait, is_bad: !matches!(ending, Ending::Done) });
        match ending {
            Ending::Done => {
                self.committed += u64::from(!order.is_committed);
                let text = format!("Committed. The money arrived after {}.", duration(wait));
                journal.tell(order.entry, &text);
                journal.task(SURVIVE_TASK, order.has_seen_crash);
            }
            Ending::Aborted(reason) => {
                self.aborted += 1;
                let text = format!("Aborted after {}, because {reason}.", duration(wait));
                report(journal, order.entry, "A transfer was aborted.", &text);
                journal.task(ABORT_TASK, true);
            }
            Ending::HalfDone => {
                let text = "Not every account was changed, and no node will finish the transfer.";
                report(journal, order.entry, "A transfer was left half done.", text);
            }
        }
    }
}

impl Order {
    /// Whether all of the order's banks are in doubt, while the coordinator is down and no decision
    /// is on its way.
    fn blocks(&self, moment: &Now<'_>, own: &[&Bank]) -> bool {
        moment.world.slot(COORDINATOR).status == Status::Down
            && own.iter().all(|bank| bank.held.get(&self.tx).is_some_and(|it| it.is_in_doubt()))
            && !self.has_request_in_flight(moment)
    }

    fn has_request_in_flight(&self, moment: &Now<'_>) -> bool {
        use Message::{Abort, Commit, Move, Prepare};
        let flights = moment.flights[self.first_flight..].iter().rev();
        flights.filter(|it| it.journey.is_in_flight()).any(|it| match it.message {
            Prepare { tx, .. } | Move { tx, .. } | Commit { tx } | Abort { tx } => tx == self.tx,
            _ => false,
        })
    }

    /// Whether the coordinator has the order in memory or, while it is down, on disk.
    fn is_known(&self, moment: &Now<'_>) -> bool {
        let slot = moment.world.slot(COORDINATOR);
        if slot.status == Status::Down {
            slot.node.wal().durable().any(|record| record.tx() == self.tx)
        } else {
            slot.node.coordinator().is_some_and(|it| it.deals.contains_key(&self.tx))
        }
    }

    fn ending(&self, moment: &Now<'_>, history: &TxHistory, own: &[&Bank]) -> Option<Ending> {
        if history.is_aborted() {
            return Some(Ending::Aborted(abort_reason(moment, self.tx, history)));
        }
        let tx = &self.tx;
        let applied = own.iter().filter(|bank| bank.done.get(tx) == Some(&Decision::Commit));
        let applied = applied.count();
        if history.is_committed() && (applied == own.len() || history.task == Task::Audit) {
            return Some(Ending::Done);
        }
        let is_held = own.iter().any(|it| it.held.contains_key(tx) || it.queue.contains_key(tx));
        let is_undecided = !history.is_committed() && self.is_known(moment);
        if is_held || is_undecided || self.has_request_in_flight(moment) {
            return None;
        }
        Some(match applied {
            0 if !history.is_committed() => Ending::Aborted(FORGOTTEN.to_string()),
            _ if applied == own.len() => Ending::Done,
            _ => Ending::HalfDone,
        })
    }
}

const FORGOTTEN: &str = "the coordinator crashed before it logged a decision";

/// Returns the reason for the abort that this step decided, as a clause.
fn abort_reason(moment: &Now<'_>, tx: Tx, history: &TxHistory) -> String {
    let reason = |(who, note): (NodeId, &Note)| match *note {
        Note::Applied { why: Why::OwnWill, balance, .. }
            if history.changes.get(&who).is_some_and(|change| balance + change < 0) =>
        {
            Some(format!("{} has only {} and its bank voted no", account(who), money(balance)))
        }
        Note::Applied { why, .. } | Note::Verdict { why, .. } => Some(match why {
            Why::OwnWill => format!("{} voted no", node(who)),
            Why::Refused(id) => format!("{} voted no", node(id)),
            Why::TimedOut { had: 0, .. } => "no vote arrived in time".to_string(),
            Why::TimedOut { had, of, .. } => format!("only {had} of {of} votes arrived in time"),
            Why::Rejected(id) => format!("{} had too little money", account(id)),
            Why::NoAnswer(id) => format!("{} did not reply in time", node(id)),
            Why::Impatience => format!("{} stopped waiting for the decision", node(who)),
            Why::Terminated | Why::Majority => {
                format!("{} took over from the coordinator", node(who))
            }
            Why::Logged => "the coordinator found ABORT in its log".to_string(),
            Why::Recovered | Why::Told(COORDINATOR) => {
                "the coordinator restarted without COMMIT in its log".to_string()
            }
            _ => format!("{} was told to abort", node(who)),
        }),
        Note::Denied { .. } => Some("the paying account had too little money".to_string()),
        _ => None,
    };
    let mut notes = moment.notes().filter(|(_, note)| note.tx() == Some(tx));
    notes.find_map(reason).unwrap_or_else(|| "a node decided to abort".to_string())
}

fn audit_text(moment: &Now<'_>, tx: Tx, ending: Ending) -> String {
    let sum = moment.notes().find_map(|(_, note)| match note {
        Note::Audited { tx: of, sum } if *of == tx => Some(*sum),
        _ => None,
    });
    let total = initial_total(moment.protocol);
    match (sum, ending) {
        (Some(sum), _) if sum == total => format!("It found all {}.", money(sum)),
        (Some(sum), _) => format!("It found {} instead of {}.", money(sum), money(total)),
        (None, Ending::Aborted(reason)) => format!("Aborted, because {reason}."),
        (None, _) => "It ended without a sum, because the coordinator lacks a balance.".to_string(),
    }
}

/// Tells a failure under its entry, or as an incident if Traffic made the order.
fn report(journal: &mut Journal, entry: Option<EntryId>, title: &str, text: &str) {
    match entry {
        Some(entry) => journal.tell(entry, text),
        None => journal.incident(title, text),
    }
}
