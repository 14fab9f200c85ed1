//! Follows each transfer and audit of a live run until its outcome is known, and tells that
//! outcome in the feed. Also completes the tasks.

use super::waits::Wait;
use super::{Now, tasks};
use crate::Variant;
use crate::checks::balances::{Banks, initial_total};
use crate::checks::history::TxHistory;
use crate::checks::lock_waits::{LockWait, lock_waits};
use crate::engine::algorithm::Line;
use crate::engine::message::{Message, Note, Why};
use crate::engine::nodes::COORDINATOR;
use crate::engine::participant::Bank;
use crate::engine::record::{Decision, Task, Tx, account, money, node};
use crate::text::{Names, took_over};
use lesson::live::{EntryId, Journal, ScoredRequest, duration};
use sim::{Event, Fault, NodeId, Outcome, Status, Time};

/// The open orders, and the numbers of decided transfers.
#[derive(Clone, Default)]
pub(super) struct Orders {
    open: Vec<Order>,
    pub(super) committed: u64,
    pub(super) aborted: u64,
}

/// A transfer or an audit whose outcome can still change.
#[derive(Clone)]
struct Order {
    tx: Tx,
    entry: Option<EntryId>,
    /// The index of the first message that can belong to the order.
    first_flight: usize,
    /// Whether the coordinator or one of the order's banks has been down since it began.
    has_seen_crash: bool,
    /// The decision under which the scoreboard counts it.
    counted: Option<Decision>,
    was_blocked: bool,
    /// The state and the wait that its pending line shows.
    shown: Option<(&'static str, Wait)>,
    /// Its deadlock, or else its latest wait for a lock.
    delay: Option<Wait>,
}

/// The outcome of an order.
enum Ending {
    /// Every bank has applied the transfer, or the audit has committed.
    Done,
    /// Holds the reason, to follow "because".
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
            (Some(Event::Fault(Fault::Crash(id))), Outcome::TookEffect) => Some(*id),
            _ => moment.step.applied.crashed,
        };
        let locks = lock_waits(banks, moment.world.history());
        let mut is_newly_blocked = false;
        for mut order in std::mem::take(&mut self.open) {
            let Some(history) = moment.world.history().transaction(order.tx) else { continue };
            let takes_part = |id: &NodeId| history.changes.contains_key(id);
            let own: Vec<&Bank> =
                banks.iter().filter(|(id, _)| takes_part(id)).map(|(_, bank)| &**bank).collect();
            order.has_seen_crash |= crashed.is_some_and(|id| id == COORDINATOR || takes_part(&id));
            let is_transfer = history.task == Task::Transfer;
            if is_transfer && history.is_committed() {
                self.count(&mut order, Decision::Commit);
            }
            let is_open = if order.counted == Some(Decision::Abort) {
                order.may_commit(moment, &own)
            } else if let Some(ending) = order.ending(moment, history, &own) {
                if is_transfer {
                    self.end_transfer(&mut order, ending, (moment, banks), journal);
                } else {
                    journal.add_sentence(order.entry, &audit_text(moment, order.tx, ending));
                }
                order.counted == Some(Decision::Abort)
            } else {
                if is_transfer && !order.was_blocked && order.blocks(moment, &own) {
                    (order.was_blocked, is_newly_blocked) = (true, true);
                }
                let wait = Wait::of(moment, (order.tx, history), banks, &locks);
                order.show(moment, wait, history.began, journal);
                true
            };
            self.open.extend(is_open.then_some(order));
        }
        journal.complete_task_if(tasks::BLOCK, is_newly_blocked);
        for (who, note) in moment.notes() {
            let is_bank = moment.world.node(who).bank().is_some();
            journal.complete_task_if(
                tasks::TAKE_OVER,
                is_bank && matches!(note, Note::TakesOver { .. }),
            );
            let total = initial_total(moment.protocol);
            journal.complete_task_if(
                tasks::AUDIT,
                matches!(note, Note::Audited { sum, .. } if *sum != total),
            );
        }
        is_newly_blocked
    }

    /// Counts a transfer once. A commit at any node outweighs an earlier abort at another one.
    fn count(&mut self, order: &mut Order, decision: Decision) {
        match (order.counted.replace(decision), decision) {
            (None, Decision::Commit) => self.committed += 1,
            (None, Decision::Abort) => self.aborted += 1,
            (Some(Decision::Abort), Decision::Commit) => {
                (self.committed, self.aborted) = (self.committed + 1, self.aborted - 1);
            }
            (Some(_), _) => {}
        }
    }

    fn begin(&mut self, moment: &Now<'_>, journal: &mut Journal) {
        let entry = journal.action_entry();
        if moment.command().is_some() && matches!(moment.step.applied.outcome, Outcome::Lost(_)) {
            let text = "The coordinator is down, so the order is lost and no money moves.";
            report(journal, entry, "A transfer could not start.", text);
        }
        for (_, note) in moment.notes() {
            let Note::Begun { tx, changes, .. } = note else { continue };
            let is_down = |id: &NodeId| moment.world.slot(*id).status == Status::Down;
            self.open.push(Order {
                tx: *tx,
                entry,
                first_flight: moment.envelopes.len() - moment.step.sent_envelopes.len(),
                has_seen_crash: changes.keys().any(is_down),
                counted: None,
                was_blocked: false,
                shown: None,
                delay: None,
            });
        }
    }

    fn end_transfer(
        &mut self,
        order: &mut Order,
        ending: Ending,
        (moment, banks): (&Now<'_>, &Banks<'_>),
        journal: &mut Journal,
    ) {
        let Some(history) = moment.world.history().transaction(order.tx) else { return };
        let (wait, name) =
            (moment.step.time.since(history.began), names(moment).numbered(order.tx));
        journal.record_request(ScoredRequest { wait, is_bad: !matches!(ending, Ending::Done) });
        let applied = banks.iter().filter(|it| it.1.done.get(&order.tx) == Some(&Decision::Commit));
        let debited: i64 = -applied.filter_map(|(id, _)| history.changes.get(id)).sum::<i64>();
        let (lesson, wait) = (moment.protocol, duration(wait));
        match ending {
            Ending::Done => {
                self.count(order, Decision::Commit);
                let text = format!("{name} is committed. The money arrived after {wait}.");
                journal.add_sentence(order.entry, &text);
                journal.complete_task_if(tasks::SURVIVE, order.has_seen_crash);
            }
            Ending::Aborted(reason) => {
                self.count(order, Decision::Abort);
                let mut text = format!("{name} was aborted after {wait}, because {reason}.");
                if lesson.variant == Variant::Saga
                    && lesson.is_enabled(Line::TurnBack)
                    && debited > 0
                {
                    text += " A compensation has to undo the debit.";
                }
                report(journal, order.entry, "A transfer was aborted.", &text);
                journal
                    .complete_task_if(tasks::ABORT, order.entry.is_some() || order.has_seen_crash);
            }
            Ending::HalfDone => {
                let text = if history.decided_by(Decision::Abort).is_some() {
                    format!("The nodes disagree: some committed {name}, and others aborted it.")
                } else {
                    format!("{name} did not reach every account, and no node will finish it.")
                };
                report(journal, order.entry, "A transfer was left half done.", &text);
                journal.complete_task_if(tasks::LOSE_MONEY, debited > 0);
            }
        }
    }
}

impl Order {
    /// Updates the pending line, whose time counts from `began`. Names a deadlock when it begins.
    fn show(&mut self, moment: &Now<'_>, wait: Wait, began: Time, journal: &mut Journal) {
        let state = if self.counted.is_some() { "committed" } else { "in progress" };
        if self.shown.replace((state, wait)) == Some((state, wait)) {
            return;
        }
        let (names, name) = (names(moment), names(moment).numbered(self.tx));
        match (wait, self.delay) {
            (_, Some(Wait::Deadlock(_))) | (Wait::Nothing | Wait::Node(..), _) => {}
            (Wait::Deadlock(it), _) => {
                let other = names.numbered(it.holder);
                let text = format!(
                    "Deadlock: {name} and {other} wait for each other, and each holds a lock. \
                     Only an abort can end that."
                );
                journal.add_sentence(self.entry, &text);
                self.delay = Some(wait);
            }
            (Wait::Lock(_), _) => self.delay = Some(wait),
        }
        journal.set_pending_since(self.entry, &wait.text(names, &name, state), began);
    }

    /// Returns a sentence, without its full stop, about what held up the votes.
    fn cause_of_delay(&self, moment: &Now<'_>) -> Option<String> {
        let holder = |wait: LockWait| names(moment).numbered(wait.holder);
        Some(match (self.shown, self.delay) {
            (_, Some(Wait::Deadlock(it))) => {
                format!("It had been in a deadlock with {}", holder(it))
            }
            (Some((_, Wait::Node(id, word))), _) if id != COORDINATOR => {
                format!("{} was {word}", node(id))
            }
            (_, Some(Wait::Lock(it))) => format!("It had waited for {}’s lock", holder(it)),
            _ => return None,
        })
    }

    /// Whether a node could still commit this aborted transfer, as after a split in three-phase
    /// commit.
    fn may_commit(&self, moment: &Now<'_>, own: &[&Bank]) -> bool {
        own.iter().any(|bank| bank.held.contains_key(&self.tx)) || self.is_known(moment)
    }

    /// Whether all of the order's banks are in doubt, while the coordinator is down and no decision
    /// is on its way.
    fn blocks(&self, moment: &Now<'_>, own: &[&Bank]) -> bool {
        moment.world.slot(COORDINATOR).status == Status::Down
            && own.iter().all(|bank| bank.held.get(&self.tx).is_some_and(|it| it.is_in_doubt()))
            && !self.has_request_in_flight(moment)
    }

    fn has_request_in_flight(&self, moment: &Now<'_>) -> bool {
        use Message::{Abort, Commit, Move, Prepare};
        let envelopes = moment.envelopes[self.first_flight..].iter().rev();
        envelopes.filter(|it| it.status.is_in_flight()).any(|it| match it.message {
            Prepare { tx, .. } | Move { tx, .. } | Commit { tx } | Abort { tx } => tx == self.tx,
            _ => false,
        })
    }

    /// Whether the coordinator has the order in memory or, while it is down, on disk.
    fn is_known(&self, moment: &Now<'_>) -> bool {
        let slot = moment.world.slot(COORDINATOR);
        if slot.status == Status::Down {
            self.is_logged(moment)
        } else {
            slot.node.coordinator().is_some_and(|it| it.transactions.contains_key(&self.tx))
        }
    }

    /// Whether the coordinator's disk has a record of the order.
    fn is_logged(&self, moment: &Now<'_>) -> bool {
        moment.world.node(COORDINATOR).wal().durable().any(|record| record.tx() == self.tx)
    }

    fn ending(&self, moment: &Now<'_>, history: &TxHistory, own: &[&Bank]) -> Option<Ending> {
        if history.is_aborted() {
            return Some(Ending::Aborted(abort_reason(moment, self, history)));
        }
        let tx = &self.tx;
        let applied = own.iter().filter(|bank| bank.done.get(tx) == Some(&Decision::Commit));
        let applied = applied.count();
        let is_complete = match history.task {
            Task::Audit => history.is_committed(),
            Task::Transfer => {
                let has_no_decision = moment.protocol.variant == Variant::None;
                applied == own.len() && (history.is_committed() || has_no_decision)
            }
        };
        if is_complete {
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

const FORGOTTEN: &str = "the coordinator forgot it in a crash";

/// Returns the reason for the abort that this step decided, to follow "because".
fn abort_reason(moment: &Now<'_>, order: &Order, history: &TxHistory) -> String {
    let reason = |(who, note): (NodeId, &Note)| match *note {
        Note::Applied { why: Why::OwnWill, balance, .. }
            if history.changes.get(&who).is_some_and(|change| balance + change < 0) =>
        {
            let (account, balance) = (account(who), money(balance));
            Some(format!("account {account} had only {balance}, so its bank voted no"))
        }
        Note::Applied { why, .. } | Note::Verdict { why, .. } => Some(match why {
            Why::OwnWill => format!("{} voted no", node(who)),
            Why::Refused(id) => format!("{} voted no", node(id)),
            Why::TimedOut { had, of, .. } => {
                let votes = match had {
                    0 => "no vote arrived in time".to_string(),
                    _ => format!("only {had} of {of} votes arrived in time"),
                };
                order.cause_of_delay(moment).map_or(votes.clone(), |it| format!("{votes}. {it}"))
            }
            Why::Rejected(id) => format!("account {} had too little money to spend", account(id)),
            Why::NoAnswer(id) => format!("{} did not reply in time", node(id)),
            Why::Impatience => format!("{} stopped waiting for the decision", node(who)),
            Why::Terminated | Why::Majority => took_over(who, moment.protocol),
            Why::Logged => "the coordinator found ABORT in its log".to_string(),
            Why::Recovered | Why::Told(COORDINATOR) if !order.is_logged(moment) => {
                let name = names(moment).numbered(order.tx);
                format!("the coordinator restarted, and its log has no record of {name}")
            }
            Why::Recovered | Why::Told(COORDINATOR) => {
                let is_three_phase = moment.protocol.variant == Variant::ThreePhase;
                let record = if is_three_phase { "PRECOMMIT" } else { "COMMIT" };
                format!("the coordinator restarted without {record} for it in its log")
            }
            _ => format!("{} was told to abort", node(who)),
        }),
        Note::Denied { .. } => Some("the paying account had too little money".to_string()),
        _ => None,
    };
    let mut notes = moment.notes().filter(|(_, note)| note.tx() == Some(order.tx));
    notes.find_map(reason).unwrap_or_else(|| "a node decided to abort".to_string())
}

fn audit_text(moment: &Now<'_>, tx: Tx, ending: Ending) -> String {
    let sum = moment.notes().find_map(|(_, note)| match note {
        Note::Audited { tx: of, sum } if *of == tx => Some(*sum),
        _ => None,
    });
    let total = initial_total(moment.protocol);
    let name = names(moment).numbered(tx);
    match (sum, ending) {
        (Some(sum), _) if sum == total => format!("{name} found all {}.", money(sum)),
        (Some(sum), _) => format!("{name} found {} instead of {}.", money(sum), money(total)),
        (None, Ending::Aborted(reason)) => format!("{name} was aborted, because {reason}."),
        (None, _) => format!("{name} ended without a sum, because a balance is missing."),
    }
}

pub(super) fn names<'m>(moment: &Now<'m>) -> Names<'m> {
    Names::Words(moment.protocol, moment.world.history())
}

/// Tells a failure under its entry, or as an incident if Traffic made the order.
fn report(journal: &mut Journal, entry: Option<EntryId>, title: &str, text: &str) {
    match entry {
        Some(entry) => journal.add_sentence(entry, text),
        None => journal.add_incident(title, text),
    }
}
