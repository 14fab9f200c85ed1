//! Defines the guarantees that a commit protocol should give. For each guarantee, this file says
//! how it is checked in a run and under which settings it is promised. It also lists the model
//! checks, which test the guarantees in every order of events.
//!
//! Agreement, unanimity, non-triviality, stability and termination are the conditions AC1 to AC5 of
//! Bernstein, Hadzilacos and Goodman (1987, chapter 7). The tests in `tests/runs/checker` run
//! larger model checks, which would take too long in the browser.

use super::history::TxHistory;
use super::message::Vote;
use super::nodes::COORDINATOR;
use super::participant::{Bank, Since};
use super::record::{Changes, Decision, Record, Task, Tx};
use super::replicas::is_chosen;
use super::text::{broken, check, open, tx_name, unless};
use super::{TwoPhaseCommit, Variant};
use crate::lesson::{Bounds, Check, DeliveryMode, Timers};
use crate::patterns::kit::guarantees::guarantee;
use crate::patterns::kit::tables::{breaks, holds};
use crate::sim::When::{Always, Finally, Sometimes};
use crate::sim::sorted::SortedSet;
use crate::sim::{NodeId, Property, Status, World};
use std::borrow::Cow;

#[doc(hidden)]
pub use super::compat::renamed::guarantees::*;

/// All nodes reach the same decision.
pub const AGREEMENT: &str = "agreement";
/// A transaction commits only if every participant voted yes.
pub const UNANIMITY: &str = "unanimity";
/// No abort happens without a valid reason (non-triviality).
pub const GROUNDED: &str = "grounded";
/// A decision is final.
pub const STABILITY: &str = "stability";
/// No participant is blocked forever: each one that has been up since its vote reaches a decision.
pub const TERMINATION: &str = "termination";
/// The total amount of money is conserved.
pub const MONEY: &str = "money";
/// No balance becomes negative.
pub const OVERDRAFT: &str = "overdraft";
/// A participant's PREPARED record is durable before it votes yes.
pub const LOGGED: &str = "logged";
/// An account is locked exactly while its transaction is prepared and undecided.
pub const LOCKED: &str = "locked";
/// At least one transfer commits.
pub const PROGRESS: &str = "progress";
/// Saga: in the end, either all steps are done or none remains in effect.
pub const ATOMIC: &str = "atomic";
/// Saga: no transaction sees another one half done.
pub const ISOLATED: &str = "isolated";
/// Saga: no transfer stays half done.
pub const RESOLVED: &str = "resolved";

type CheckResult = Result<(), String>;

pub(super) fn all(lesson: &TwoPhaseCommit) -> Vec<Property<TwoPhaseCommit>> {
    if lesson.variant == Variant::Saga {
        // A saga has no votes or prepared state, so the other guarantees do not apply.
        return vec![
            guarantee(ATOMIC, Always, all_or_nothing).within(none_is_half_done),
            guarantee(ISOLATED, Always, isolated).of_history().given(nothing_is_locked),
            guarantee(MONEY, Always, conserved).within(all_is_in_accounts),
            guarantee(OVERDRAFT, Always, never_overdrawn),
            guarantee(RESOLVED, Finally, resolved).given(all_are_up),
            guarantee(PROGRESS, Sometimes, some_transfer_commits),
        ];
    }
    vec![
        guarantee(AGREEMENT, Always, agree).of_history().given(has_safe_protocol),
        guarantee(UNANIMITY, Always, unanimous).of_history().given(has_votes),
        guarantee(GROUNDED, Always, aborts_are_justified).of_history().given(has_votes),
        guarantee(STABILITY, Always, stable).of_history().given(has_safe_protocol),
        guarantee(MONEY, Always, conserved).given(has_safe_protocol).within(all_is_in_accounts),
        guarantee(OVERDRAFT, Always, never_overdrawn),
        guarantee(LOGGED, Always, logged_first).given(has_votes),
        guarantee(LOCKED, Always, locked_while_undecided).given(has_votes),
        guarantee(TERMINATION, Finally, all_decide).given(never_blocked),
        guarantee(PROGRESS, Sometimes, some_transfer_commits),
    ]
}

fn has_votes(lesson: &TwoPhaseCommit) -> CheckResult {
    match lesson.variant {
        Variant::None => Err(unless::NO_VOTES.to_string()),
        _ => Ok(()),
    }
}

fn nothing_is_locked(_: &TwoPhaseCommit) -> CheckResult {
    Err(unless::NOTHING_IS_LOCKED.to_string())
}

fn all_are_up(_: &TwoPhaseCommit) -> CheckResult {
    Err(unless::STAYS_HALF_DONE.to_string())
}

fn has_safe_protocol(lesson: &TwoPhaseCommit) -> CheckResult {
    match lesson.variant {
        Variant::None => Err(unless::NOTHING_TIES.to_string()),
        Variant::ThreePhase => Err(unless::SILENCE_IS_TRUSTED.to_string()),
        _ => Ok(()),
    }
}

fn never_blocked(lesson: &TwoPhaseCommit) -> CheckResult {
    match lesson.variant {
        Variant::ThreePhase => Ok(()),
        Variant::Saga => all_are_up(lesson),
        Variant::None => Err(unless::NO_VOTES.to_string()),
        Variant::Cooperative => Err(unless::ALL_IN_DOUBT.to_string()),
        _ if lesson.is_replicated() => Err(unless::MAJORITY_IS_DOWN.to_string()),
        Variant::Basic | Variant::PresumedAbort => Err(unless::COORDINATOR_IS_DOWN.to_string()),
    }
}

fn agree(lesson: &TwoPhaseCommit, world: &World<TwoPhaseCommit>) -> CheckResult {
    for (tx, tx_history) in world.history().transactions() {
        let first = |wanted| tx_history.decisions.iter().find(|(_, decision)| **decision == wanted);
        if let (Some((one, _)), Some((other, _))) =
            (first(Decision::Commit), first(Decision::Abort))
        {
            return Err(broken::agreement(&tx_name(lesson, world, tx), *one, *other));
        }
    }
    Ok(())
}

fn unanimous(lesson: &TwoPhaseCommit, world: &World<TwoPhaseCommit>) -> CheckResult {
    for (tx, tx_history) in world.history().transactions() {
        let commits =
            tx_history.decisions.iter().find(|(_, decision)| **decision == Decision::Commit);
        let Some((who, _)) = commits else { continue };
        let lacks_yes = |id: &&NodeId| tx_history.votes.get(*id) != Some(&Vote::Yes);
        if let Some(missing) = tx_history.changes.keys().find(lacks_yes) {
            return Err(broken::unanimity(&tx_name(lesson, world, tx), *who, *missing));
        }
    }
    Ok(())
}

fn aborts_are_justified(lesson: &TwoPhaseCommit, world: &World<TwoPhaseCommit>) -> CheckResult {
    let Some(abort) = world.history().unjustified_abort() else { return Ok(()) };
    Err(broken::unjustified_abort(abort, &tx_name(lesson, world, abort.tx)))
}

fn stable(lesson: &TwoPhaseCommit, world: &World<TwoPhaseCommit>) -> CheckResult {
    let Some(reversal) = world.history().reversal() else { return Ok(()) };
    Err(broken::stability(reversal, &tx_name(lesson, world, reversal.tx)))
}

/// Returns a participant's current state or, if it is down, the state that it would recover from
/// disk.
pub(super) fn bank_state<'w>(
    lesson: &TwoPhaseCommit,
    world: &'w World<TwoPhaseCommit>,
    id: NodeId,
) -> Cow<'w, Bank> {
    let slot = world.slot(id);
    let bank = slot.node.bank().expect("a participant");
    match slot.status {
        Status::Down => Cow::Owned(lesson.replay_log(bank.log.after_crash())),
        Status::Up | Status::Paused => Cow::Borrowed(bank),
    }
}

type Banks<'w> = Vec<(NodeId, Cow<'w, Bank>)>;

fn bank_states<'w>(lesson: &TwoPhaseCommit, world: &'w World<TwoPhaseCommit>) -> Banks<'w> {
    lesson.banks().map(|id| (id, bank_state(lesson, world, id))).collect()
}

/// Returns the total amount of money: the sum of all balances, plus outstanding changes. A change
/// is outstanding if its transaction has committed at another participant, but not yet at this one.
pub fn total_money(lesson: &TwoPhaseCommit, world: &World<TwoPhaseCommit>) -> i64 {
    let banks = bank_states(lesson, world);
    let mut sum: i64 = banks.iter().map(|(_, bank)| bank.balance).sum();
    if lesson.variant == Variant::Saga {
        return sum
            + saga_amounts_in_transit(world, &banks).iter().map(|(_, amount)| amount).sum::<i64>();
    }
    let committed: SortedSet<Tx> = banks
        .iter()
        .flat_map(|(_, bank)| &bank.done)
        .filter(|(_, decision)| **decision == Decision::Commit)
        .map(|(tx, _)| *tx)
        .collect();
    let slot = world.slot(COORDINATOR);
    let coordinator = slot.node.coordinator().filter(|_| slot.status != Status::Down);
    for tx in committed {
        for (id, bank) in banks.iter().filter(|(_, bank)| !bank.done.contains_key(&tx)) {
            sum += match bank.held.get(&tx) {
                Some(prepared_tx) => prepared_tx.change,
                // With `protocol=none`, only the coordinator's memory records the outstanding
                // changes.
                None if lesson.variant == Variant::None => coordinator
                    .and_then(|coordinator| coordinator.deals.get(&tx)?.changes.get(id).copied())
                    .unwrap_or(0),
                // With the all-votes rule disabled, the participant may still be waiting for the
                // lock.
                None => bank.queue.get(&tx).map_or(0, |waiting| waiting.change),
            };
        }
    }
    sum
}

/// Saga: returns the money in transit (debited but not yet credited) for each transfer that is open
/// in the coordinator's log. An amount is negative if the debit has been compensated while the
/// credit is still in effect. During that time, the balances exceed the initial total.
pub(super) fn money_in_transit(
    lesson: &TwoPhaseCommit,
    world: &World<TwoPhaseCommit>,
) -> Vec<(Tx, i64)> {
    match lesson.variant {
        Variant::Saga => saga_amounts_in_transit(world, &bank_states(lesson, world)),
        _ => Vec::new(),
    }
}

/// Returns the sagas that have a BEGIN record but no END record in the coordinator's log, with
/// their steps. While the coordinator is down, only durable records count.
pub(super) fn open_sagas(world: &World<TwoPhaseCommit>) -> Vec<(Tx, &Changes)> {
    let slot = world.slot(COORDINATOR);
    let records = || {
        let lines = slot.node.log().lines();
        let kept = lines.filter(|(.., is_durable)| *is_durable || slot.status != Status::Down);
        kept.map(|(_, line, _)| &line.record)
    };
    let begun = records().filter_map(|record| match record {
        Record::Begin { tx, changes, .. } => Some((*tx, changes)),
        _ => None,
    });
    begun.filter(|(tx, _)| !records().any(|record| *record == Record::End { tx: *tx })).collect()
}

fn saga_amounts_in_transit(world: &World<TwoPhaseCommit>, banks: &Banks<'_>) -> Vec<(Tx, i64)> {
    let mut all = Vec::new();
    for (tx, changes) in open_sagas(world) {
        let done = banks.iter().filter(|(_, bank)| bank.done.get(&tx) == Some(&Decision::Commit));
        let amount = -done.filter_map(|(id, _)| changes.get(id)).sum::<i64>();
        if amount != 0 {
            all.push((tx, amount));
        }
    }
    all
}

/// Returns the initial total of all accounts.
pub(super) fn initial_total(lesson: &TwoPhaseCommit) -> i64 {
    lesson.balance * i64::from(lesson.participants)
}

fn conserved(lesson: &TwoPhaseCommit, world: &World<TwoPhaseCommit>) -> CheckResult {
    let (sum, initial) = (total_money(lesson, world), initial_total(lesson));
    if sum == initial { Ok(()) } else { Err(broken::wrong_total(sum, initial)) }
}

/// If a saga is half done, returns a node that has done its step and one that has not.
fn half_done_nodes(
    lesson: &TwoPhaseCommit,
    world: &World<TwoPhaseCommit>,
    (tx, tx_history): (Tx, &TxHistory),
) -> Option<(NodeId, NodeId)> {
    let is_done =
        |id: &&NodeId| bank_state(lesson, world, **id).done.get(&tx) == Some(&Decision::Commit);
    let one = tx_history.changes.keys().find(is_done)?;
    let other = tx_history.changes.keys().find(|id| !is_done(id))?;
    Some((*one, *other))
}

fn transfers(world: &World<TwoPhaseCommit>) -> impl Iterator<Item = (Tx, &TxHistory)> {
    world.history().transactions().filter(|(_, tx_history)| tx_history.task == Task::Transfer)
}

/// Checks that a finished saga has either all of its steps in effect, or none.
fn all_or_nothing(lesson: &TwoPhaseCommit, world: &World<TwoPhaseCommit>) -> CheckResult {
    for (tx, tx_history) in transfers(world).filter(|(_, tx_history)| tx_history.ended.is_some()) {
        if let Some((one, other)) = half_done_nodes(lesson, world, (tx, tx_history)) {
            return Err(broken::atomic(&tx_name(lesson, world, tx), one, other));
        }
    }
    Ok(())
}

/// Returns an error if a transfer is half done when the run ends. Atomicity is then reported as
/// undetermined, not as violated.
fn none_is_half_done(lesson: &TwoPhaseCommit, world: &World<TwoPhaseCommit>) -> CheckResult {
    match transfers(world).find(|transfer| half_done_nodes(lesson, world, *transfer).is_some()) {
        Some((tx, _)) => Err(open::half_done(&tx_name(lesson, world, tx))),
        None => Ok(()),
    }
}

/// Returns an error if money is in transit when the run ends. It is not lost, but it is in no
/// account either, so conservation is reported as undetermined.
fn all_is_in_accounts(lesson: &TwoPhaseCommit, world: &World<TwoPhaseCommit>) -> CheckResult {
    match money_in_transit(lesson, world).first() {
        Some((tx, amount)) => Err(open::in_transit(&tx_name(lesson, world, *tx), *amount)),
        // No saga has money in transit. If the total is still wrong, an undelivered message must
        // carry the difference. A real loss of money would already have been reported as a
        // violation.
        None => conserved(lesson, world).map_err(|_| open::IN_A_MESSAGE.to_string()),
    }
}

/// Checks that no transfer is left half done and no credit is left pending.
fn resolved(lesson: &TwoPhaseCommit, world: &World<TwoPhaseCommit>) -> CheckResult {
    for transfer in transfers(world) {
        if let Some((one, other)) = half_done_nodes(lesson, world, transfer) {
            return Err(broken::half_done(&tx_name(lesson, world, transfer.0), one, other));
        }
    }
    for (id, bank) in bank_states(lesson, world) {
        if let Some((tx, amount)) = lesson.pending_credits(&bank).iter().next() {
            return Err(broken::pending(&tx_name(lesson, world, *tx), id, *amount));
        }
    }
    Ok(())
}

fn isolated(lesson: &TwoPhaseCommit, world: &World<TwoPhaseCommit>) -> CheckResult {
    let initial = initial_total(lesson);
    if let Some(sum) = world.history().audits().iter().find(|sum| **sum != initial) {
        return Err(broken::audit(*sum, initial));
    }
    let Some(dirty_read) = world.history().dirty_read() else { return Ok(()) };
    Err(broken::isolated(
        dirty_read.at,
        &tx_name(lesson, world, dirty_read.tx),
        &tx_name(lesson, world, dirty_read.by),
    ))
}

fn never_overdrawn(lesson: &TwoPhaseCommit, world: &World<TwoPhaseCommit>) -> CheckResult {
    for id in lesson.banks() {
        let balance = bank_state(lesson, world, id).balance;
        if balance < 0 {
            return Err(broken::overdraft(id, balance));
        }
    }
    Ok(())
}

fn logged_first(lesson: &TwoPhaseCommit, world: &World<TwoPhaseCommit>) -> CheckResult {
    for (tx, tx_history) in world.history().transactions() {
        for (who, _) in tx_history.votes.iter().filter(|(_, vote)| **vote == Vote::Yes) {
            let mut durable = world.node(*who).log().durable();
            let prepared =
                |record: &Record| matches!(record, Record::Prepared { .. }) && record.tx() == tx;
            if !durable.any(prepared) {
                return Err(broken::logged(&tx_name(lesson, world, tx), *who));
            }
        }
    }
    Ok(())
}

fn locked_while_undecided(lesson: &TwoPhaseCommit, world: &World<TwoPhaseCommit>) -> CheckResult {
    for id in lesson.banks().filter(|id| world.slot(*id).status != Status::Down) {
        let bank = world.node(id).bank().expect("a participant");
        let undecided = bank.undecided();
        match (bank.lock, undecided.first()) {
            (Some(tx), _) if !undecided.contains(&tx) => {
                return Err(broken::locked_for(id, &tx_name(lesson, world, tx)));
            }
            (None, Some(tx)) => return Err(broken::not_locked(id, &tx_name(lesson, world, *tx))),
            _ if undecided.len() > 1 => return Err(broken::prepared_many(id, undecided.len())),
            _ => {}
        }
    }
    Ok(())
}

fn all_decide(lesson: &TwoPhaseCommit, world: &World<TwoPhaseCommit>) -> CheckResult {
    for id in lesson.banks().filter(|id| world.is_up(*id)) {
        let bank = world.node(id).bank().expect("a participant");
        let mut held = bank.held.iter().filter(|(_, prepared_tx)| prepared_tx.since == Since::Vote);
        if let Some((tx, _)) = held.next() {
            return Err(broken::termination(id, &tx_name(lesson, world, *tx)));
        }
    }
    Ok(())
}

/// Whether a transaction is committed. The metrics use the same definition. A COMMIT record on the
/// coordinator's disk suffices, even if a crash kept the coordinator from announcing it. With
/// several coordinators, it suffices that a majority has accepted COMMIT on disk.
pub(super) fn is_committed(world: &World<TwoPhaseCommit>, tx: Tx, tx_history: &TxHistory) -> bool {
    let coordinator = world.node(COORDINATOR).coordinator();
    let logged =
        || coordinator.and_then(|coordinator| coordinator.decision(tx)) == Some(Decision::Commit);
    tx_history.is_committed() || logged() || is_chosen(world, tx)
}

fn some_transfer_commits(_: &TwoPhaseCommit, world: &World<TwoPhaseCommit>) -> CheckResult {
    match transfers(world).any(|(tx, tx_history)| is_committed(world, tx, tx_history)) {
        true => Ok(()),
        false => Err(broken::PROGRESS.to_string()),
    }
}

/// Messages may be lost, duplicated or delayed without limit, and timers may fire at any moment.
const UNRELIABLE: Bounds = Bounds { mail: DeliveryMode::Kept, timers: Timers::Any, ..Bounds::CALM };
/// Like `UNRELIABLE`, and one node crashes and restarts.
const UNRELIABLE_AND_CRASH: Bounds = Bounds { crashes: 1, restarts: 1, ..UNRELIABLE };
/// Timers may fire at any moment, and messages arrive once.
const TIMEOUTS: Bounds = Bounds { timers: Timers::Any, ..Bounds::CALM };

const TRANSFER: &[&str] = &["transfer.C.N1.N2.1000"];
/// A transfer, and an audit at any moment after the transfer was requested.
const TRANSFER_AND_AUDIT: &[&str] = &["transfer.C.N1.N2.1000", "audit.C"];

/// The moves that are played before the search begins: both nodes vote yes, the coordinator crashes
/// after proposing COMMIT, and Node 1 asks it for the decision in vain. From there, Node 1 can ask
/// the backups, and one of them takes over.
const CRASH_AFTER_PROPOSAL: &[&str] = &[
    "command.C",
    "deliver.C-N1.PREPARE",
    "deliver.C-N2.PREPARE",
    "forced.N1",
    "forced.N2",
    "deliver.N1-C.YES",
    "deliver.N2-C.YES",
    "crash.C",
    "timer.N1",
];

/// Exhaustive checks of the guarantees, and the shortest counterexamples for properties that are
/// not guaranteed.
pub(super) const CHECKS: &[Check] = &[
    holds(check("basic-agrees"), "protocol=basic", TRANSFER, UNRELIABLE_AND_CRASH, AGREEMENT, 8390),
    holds(
        check("presumed-abort-agrees"),
        "protocol=presumed-abort",
        TRANSFER,
        Bounds { crashes: 2, restarts: 2, ..UNRELIABLE },
        AGREEMENT,
        13092,
    ),
    holds(
        check("basic-keeps-money"),
        "protocol=basic",
        TRANSFER,
        UNRELIABLE_AND_CRASH,
        MONEY,
        8390,
    ),
    holds(
        check("cooperative-agrees"),
        "protocol=cooperative",
        TRANSFER,
        UNRELIABLE,
        AGREEMENT,
        3127,
    ),
    breaks(
        check("no-protocol"),
        "protocol=none&latency=constant",
        TRANSFER,
        Bounds { crashes: 1, ..Bounds::CALM },
        MONEY,
        3,
    ),
    breaks(
        check("blocked"),
        "protocol=basic&latency=constant",
        TRANSFER,
        Bounds { crashes: 1, ..TIMEOUTS },
        TERMINATION,
        8,
    ),
    breaks(
        check("three-phase-disagrees"),
        "protocol=three-phase&latency=constant",
        TRANSFER,
        TIMEOUTS,
        AGREEMENT,
        12,
    ),
    breaks(
        check("never-guess"),
        "mistake=decide-alone&latency=constant",
        TRANSFER,
        TIMEOUTS,
        AGREEMENT,
        9,
    ),
    breaks(
        check("lock-again"),
        "mistake=forget-prepared&latency=constant",
        TRANSFER,
        Bounds { crashes: 1, restarts: 1, ..Bounds::CALM },
        LOCKED,
        4,
    ),
    holds(
        check("copies-agree"),
        "coordinators=3",
        TRANSFER,
        Bounds { crashes: 1, timers: Timers::AtMost(1), ..Bounds::CALM },
        AGREEMENT,
        21594,
    ),
    holds(
        check("takes-over"),
        "coordinators=3",
        TRANSFER,
        Bounds { opening: CRASH_AFTER_PROPOSAL, timers: Timers::AtMost(1), ..Bounds::CALM },
        AGREEMENT,
        32160,
    ),
    holds(check("saga-atomic"), "protocol=saga", TRANSFER, UNRELIABLE_AND_CRASH, ATOMIC, 3620),
    holds(check("saga-keeps-money"), "protocol=saga", TRANSFER, UNRELIABLE_AND_CRASH, MONEY, 3620),
    breaks(
        check("saga-seen"),
        "protocol=saga&latency=constant",
        TRANSFER_AND_AUDIT,
        Bounds::CALM,
        ISOLATED,
        11,
    ),
    // This check fits the page's limit on search states only because Nodes 2 and 3 are
    // interchangeable.
    holds(
        check("three-agree"),
        "protocol=basic&participants=3",
        &["share.C.N1.1000"],
        UNRELIABLE_AND_CRASH,
        AGREEMENT,
        129322,
    ),
];
