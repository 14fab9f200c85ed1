//! Declares and checks the guarantees, such as agreement, termination and the absence of
//! overdrafts. Says which protocols promise each guarantee. What counts as a decision is in
//! `decisions.rs`, and the valid reasons for an abort are in `abort_reasons.rs`. The sentences for
//! violations are in `violations.rs`.
//!
//! Agreement, unanimity, non-triviality, stability and termination are the conditions AC1 to AC5 of
//! Bernstein, Hadzilacos and Goodman (1987, chapter 7).

use super::balances::{
    Banks, bank_state, bank_states, initial_total, money_in_transit, open_sagas,
};
use super::decisions::{contestable, deciders, disagreement, outcome, unread_reversal};
use super::history::TxHistory;
use super::violations::{broken, open, unless};
use crate::engine::algorithm::switched_off;
use crate::engine::participant::{Since, Stage};
use crate::engine::record::{Decision, Task, Tx};
use crate::text::tx_name;
use crate::{TwoPhaseCommit, Variant};
use lesson::kit::guarantees::{FinalGuaranteeResult, Unmet, final_guarantee, guarantee};
use pieces::{Guarantee, Guarantees, guarantees};
use sim::When::{Always, Sometimes};
use sim::{GuaranteeCheck, GuaranteeScope, NodeId, Status, World};

pub(crate) use super::balances::total_money;

/// All nodes reach the same decision.
pub(crate) const AGREEMENT: &str = "agreement";
/// A transaction commits only if every participant voted yes.
pub(crate) const UNANIMITY: &str = "unanimity";
/// No abort happens without a valid reason (non-triviality).
pub(crate) const GROUNDED: &str = "grounded";
/// A decision is final.
pub(crate) const STABILITY: &str = "stability";
/// No participant is blocked forever: each one that has been up since its vote reaches a decision.
pub(crate) const TERMINATION: &str = "termination";
/// The total amount of money is conserved.
pub(crate) const MONEY: &str = "money";
/// No balance becomes negative.
pub(crate) const OVERDRAFT: &str = "overdraft";
/// A participant's PREPARED record is durable before it votes yes.
pub(crate) const LOGGED: &str = "logged";
/// An account is locked exactly while its transaction is prepared and undecided.
pub(crate) const LOCKED: &str = "locked";
/// At least one transfer commits.
pub(crate) const PROGRESS: &str = "progress";
/// Saga: in the end, either all steps are done or none remains in effect.
pub(crate) const ATOMIC: &str = "atomic";
/// No transaction sees another one half done.
pub(crate) const ISOLATED: &str = "isolated";
/// Saga: no transfer stays half done.
pub(crate) const RESOLVED: &str = "resolved";

type CheckResult = Result<(), String>;

/// The guarantees, ranked by how directly a user would notice a violation.
///
/// `.given(…)` tests whether the protocol promises a guarantee. `.within(…)` tests whether the run
/// can be judged.
pub(crate) const GUARANTEES: Guarantees<TwoPhaseCommit> = guarantees![
    Guarantee::new(
        AGREEMENT,
        "All nodes reach the same decision (agreement)",
        "The coordinator counts, too. In two-phase commit, this holds whatever crashes, and \
         whenever.",
    )
    .exported_as("Nobody commits while another aborts (agreement)")
    .reported(
        "two nodes reached opposite decisions",
        "no two nodes have reached opposite decisions",
    )
    .ranked(1)
    .checked(|id| voting_guarantee(id, agree).of_history().promised_if(has_safe_protocol)),
    Guarantee::new(
        UNANIMITY,
        "A commit needs a yes from every node concerned (unanimity)",
        "No node commits before every participant has voted yes. A vote counts once it is cast, \
         even if it never reaches the coordinator.",
    )
    .exported_as("Commit only if everybody voted yes (unanimity)")
    .reported(
        "a node committed without a yes from every participant",
        "no node has committed without a yes from every participant",
    )
    .ranked(6)
    .checked(|id| voting_guarantee(id, unanimous).of_history()),
    Guarantee::new(
        GROUNDED,
        "A transfer is aborted only for a reason (non-triviality)",
        "The coordinator's reasons are a no, a vote that does not come in time, and its own crash \
         before it has decided. A node that has voted yes needs the word of a node that has \
         aborted. The coordinator's silence is a reason only in three-phase commit, and for a \
         backup coordinator.",
    )
    .exported_as("Nobody aborts without a ground (non-triviality)")
    .reported("a node aborted without a valid reason", "no node has aborted without a valid reason")
    .ranked(8)
    .checked(|id| voting_guarantee(id, aborts_are_justified).of_history()),
    Guarantee::new(
        STABILITY,
        "A vote or a decision never changes (stability)",
        "A node that has voted or decided never does the opposite, not even after a crash. An \
         answer on which another node acts counts as a decision.",
    )
    .exported_as("A decision never changes (stability)")
    .reported(
        "a node changed its vote or its decision",
        "no node has changed its vote or its decision",
    )
    .ranked(7)
    .checked(|id| voting_guarantee(id, stable).of_history().promised_if(has_safe_protocol)),
    Guarantee::new(
        TERMINATION,
        "Every node that votes and stays up learns a decision (termination)",
        "When the run falls quiet, no node that has been up since its vote is in doubt. A paused \
         node counts as up. This is not judged if a restarted node is still in doubt, or if no \
         running node knows the decision.",
    )
    .exported_as("In the end everybody that stayed up decides (termination)")
    .reported("a participant was left in doubt", "no participant that stayed up was left in doubt")
    .ranked(9)
    .checked(|id| final_guarantee!(id, all_decide).promised_if(never_blocked))
    .excused(excuse_pause),
    Guarantee::new(
        MONEY,
        "The total amount of money stays the same",
        "All balances, and what committed transfers still owe them, add up to the sum at the \
         start. In a saga, money on its way counts, too, if the coordinator's log says where it \
         belongs. Money that a message carries is not missing until that message is lost. A run \
         that ends with a credit outstanding is not judged.",
    )
    .exported_as("Money is neither made nor lost")
    .reported("money was lost or created", "no money has been lost or created")
    .ranked(2)
    .checked(|id| {
        guarantee(id, Always, conserved)
            .promised_if(has_safe_protocol)
            .with_limit_check(all_is_in_accounts)
    }),
    Guarantee::new(
        OVERDRAFT,
        "No account is overdrawn",
        "A node checks its balance before it votes yes. The account stays locked until the \
         decision, so what was checked stays true.",
    )
    .exported_as("No balance is below 0")
    .reported("an account was overdrawn", "no account has been overdrawn")
    .ranked(3)
    .checked(|id| guarantee(id, Always, never_overdrawn)),
    Guarantee::new(
        LOGGED,
        "PREPARED is on disk before a node votes yes",
        "A yes is a promise to commit if told to, and a crash must not break it.",
    )
    .exported_as("PREPARED is on the disk before YES is sent")
    .reported(
        "a participant voted yes without PREPARED on its disk",
        "no participant has voted yes without PREPARED on its disk",
    )
    .ranked(11)
    .checked(|id| voting_guarantee(id, logged_first)),
    Guarantee::new(
        LOCKED,
        "An account stays locked from PREPARED until the decision",
        "The log of each node says so, and after that the account is free again.",
    )
    .exported_as("Locked exactly while prepared and undecided")
    .reported("an account was not locked correctly", "no account has been locked incorrectly")
    .ranked(12)
    .checked(|id| voting_guarantee(id, locked_while_undecided)),
    Guarantee::new(
        PROGRESS,
        "A transfer is committed",
        "COMMIT is on the coordinator's disk, or on those of a majority of several coordinators, \
         or another node has committed. Without a protocol every change has been made.",
    )
    .reported("a transfer was committed", "no transfer has been committed")
    .ranked(13)
    .checked(|id| guarantee(id, Sometimes, some_transfer_commits)),
    Guarantee::new(
        ATOMIC,
        "In the end, all steps are done or none is (atomicity)",
        "Once the coordinator has closed or forgotten a transfer and its messages have arrived, \
         every step is done or none is left in effect. A half-done transfer that is still open in \
         the coordinator's log is not judged.",
    )
    .reported(
        "a transfer was closed or forgotten while it was half done",
        "no transfer has been closed half done",
    )
    .ranked(4)
    .checked(|id| guarantee(id, Always, all_or_nothing).with_limit_check(none_is_half_done)),
    Guarantee::new(
        ISOLATED,
        "Audits add up, and no transfer uses a step that is undone (isolation)",
        "An audit always finds all the money, and no transfer uses an account whose last change \
         is taken back later.",
    )
    .exported_as("No transfer sees another one half done (isolation)")
    .reported(
        "a half-done transfer was seen from outside",
        "no audit has been wrong, and no undone step has been used",
    )
    .ranked(5)
    .checked(|id| guarantee(id, Always, isolated).of_history().promised_if(promises_isolation))
    .excused(excuse_failed_step),
    Guarantee::new(
        RESOLVED,
        "Every transfer is completed or undone in the end (termination)",
        "When the run falls quiet, no transfer is half done or stuck before its first step, and no \
         money is pending.",
    )
    .reported("a transfer was left unfinished", "no transfer was left half done")
    .ranked(10)
    .checked(|id| final_guarantee!(id, resolved).promised_if(saga_promises_completion)),
];

/// Returns the guarantees of the chosen protocol, in the order in which its runs list them.
pub(crate) fn all(lesson: &TwoPhaseCommit) -> Vec<GuaranteeCheck<TwoPhaseCommit>> {
    if lesson.variant == Variant::Saga {
        // A saga has no votes or prepared state, so the other guarantees do not apply.
        let ids = [ATOMIC, ISOLATED, MONEY, OVERDRAFT, RESOLVED, PROGRESS];
        return GUARANTEES.checks_in_order(&ids);
    }
    let mut ids = vec![
        AGREEMENT,
        UNANIMITY,
        GROUNDED,
        STABILITY,
        MONEY,
        OVERDRAFT,
        LOGGED,
        LOCKED,
        TERMINATION,
        PROGRESS,
    ];
    // Isolation is what a saga gives up. Under an unsafe protocol or with a rule off, a wrong audit
    // only follows from a violation that is reported already.
    if has_safe_protocol(lesson).is_ok() && switched_off(lesson).is_empty() {
        ids.push(ISOLATED);
        return GUARANTEES.checks_in_order(&ids);
    }
    // A conflicting decision may reach a disk during a crash, which adds nothing to the history.
    let after_every_event =
        |guarantee| GuaranteeCheck { scope: GuaranteeScope::World, ..guarantee };
    GUARANTEES.checks_in_order(&ids).into_iter().map(after_every_event).collect()
}

/// Creates an invariant about votes and decisions, which is not judged without a protocol.
fn voting_guarantee(
    id: &'static str,
    holds: fn(&TwoPhaseCommit, &World<TwoPhaseCommit>) -> CheckResult,
) -> GuaranteeCheck<TwoPhaseCommit> {
    guarantee(id, Always, holds)
        .promised_if(has_votes)
        .with_limit_check(|lesson, _| has_votes(lesson))
}

/// Excuses a saga's lack of isolation if it took a failed step to show. A saga never promises
/// isolation, so no verdict changes. But **Break it** then prefers a wrong audit, which needs no
/// fault.
fn excuse_failed_step(lesson: &TwoPhaseCommit, world: &World<TwoPhaseCommit>) -> Option<String> {
    let is_audited_well = || world.history().audits().iter().all(|it| *it == initial_total(lesson));
    (lesson.variant == Variant::Saga && is_audited_well())
        .then(|| unless::NOTHING_IS_LOCKED.to_string())
}

fn excuse_pause(_: &TwoPhaseCommit, world: &World<TwoPhaseCommit>) -> Option<String> {
    blocked(world, Status::Paused)?;
    blocked(world, Status::Up).is_none().then(|| unless::STAYS_PAUSED.to_string())
}

fn has_votes(lesson: &TwoPhaseCommit) -> CheckResult {
    match lesson.variant {
        Variant::None => Err(unless::NO_VOTES.to_string()),
        _ => Ok(()),
    }
}

/// A saga locks nothing, so it never promises isolation.
fn promises_isolation(lesson: &TwoPhaseCommit) -> CheckResult {
    match lesson.variant {
        Variant::Saga => Err(unless::NOTHING_IS_LOCKED.to_string()),
        _ => Ok(()),
    }
}

/// Always fails: a saga can stay half done for as long as a node is down.
fn saga_promises_completion(_: &TwoPhaseCommit) -> CheckResult {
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
        Variant::Saga => saga_promises_completion(lesson),
        Variant::None => Err(unless::NO_VOTES.to_string()),
        Variant::Cooperative => Err(unless::ALL_IN_DOUBT.to_string()),
        _ if lesson.is_replicated() => Err(unless::MAJORITY_IS_DOWN.to_string()),
        Variant::Basic | Variant::PresumedAbort => Err(unless::COORDINATOR_IS_DOWN.to_string()),
    }
}

fn agree(lesson: &TwoPhaseCommit, world: &World<TwoPhaseCommit>) -> CheckResult {
    let Some((tx, one, other)) = disagreement(world) else { return Ok(()) };
    Err(broken::agreement(&tx_name(lesson, world, tx), one, other))
}

fn unanimous(lesson: &TwoPhaseCommit, world: &World<TwoPhaseCommit>) -> CheckResult {
    for (tx, it) in contestable(world) {
        if let Some(missing) = it.missing_yes()
            && let Some(who) = deciders(world, tx, it, Decision::Commit).next()
        {
            return Err(broken::unanimity(&tx_name(lesson, world, tx), who, missing));
        }
    }
    Ok(())
}

fn aborts_are_justified(lesson: &TwoPhaseCommit, world: &World<TwoPhaseCommit>) -> CheckResult {
    let Some(abort) = world.history().unjustified_abort() else { return Ok(()) };
    Err(broken::unjustified_abort(abort, &tx_name(lesson, world, abort.tx)))
}

fn stable(lesson: &TwoPhaseCommit, world: &World<TwoPhaseCommit>) -> CheckResult {
    let announced = world.history().reversal().copied();
    let Some(reversal) = announced.or_else(|| unread_reversal(lesson, world)) else {
        return Ok(());
    };
    Err(broken::stability(&reversal, &tx_name(lesson, world, reversal.tx)))
}

fn conserved(lesson: &TwoPhaseCommit, world: &World<TwoPhaseCommit>) -> CheckResult {
    let (sum, initial) = (total_money(lesson, world), initial_total(lesson));
    if sum == initial { Ok(()) } else { Err(broken::wrong_total(sum, initial)) }
}

/// Returns the first of `sagas` that is half done, with a node that has done its step and one that
/// has not. This runs after every event, so it walks each node's outcomes once, in step with the
/// sagas, instead of looking each one up.
fn first_half_done<'w>(
    banks: &Banks<'_>,
    mut sagas: impl Iterator<Item = (Tx, &'w TxHistory)>,
) -> Option<(Tx, NodeId, NodeId)> {
    let mut outcomes: Vec<_> = banks.iter().map(|(_, bank)| bank.done.iter().peekable()).collect();
    sagas.find_map(|(tx, tx_history)| {
        let (mut one, mut other) = (None, None);
        for id in tx_history.changes.keys() {
            let own = &mut outcomes[id.index() - 1];
            while own.next_if(|(earlier, _)| **earlier < tx).is_some() {}
            let is_done = own.peek() == Some(&(&tx, &Decision::Commit));
            let first = if is_done { &mut one } else { &mut other };
            first.get_or_insert(*id);
        }
        Some((tx, one?, other?))
    })
}

fn transfers(world: &World<TwoPhaseCommit>) -> impl Iterator<Item = (Tx, &TxHistory)> {
    world.history().transactions().filter(|(_, tx_history)| tx_history.task == Task::Transfer)
}

/// Checks that a closed or forgotten saga has either all of its steps in effect, or none.
fn all_or_nothing(lesson: &TwoPhaseCommit, world: &World<TwoPhaseCommit>) -> CheckResult {
    let logged = open_sagas(world);
    let is_forgotten = |tx: Tx| logged.iter().all(|(open, _)| *open != tx);
    let ended = transfers(world).filter(|(tx, it)| it.ended.is_some() || is_forgotten(*tx));
    match first_half_done(&bank_states(lesson, world), ended) {
        Some((tx, one, other)) => Err(broken::atomic(&tx_name(lesson, world, tx), one, other)),
        None => Ok(()),
    }
}

/// Returns an error if a transfer is half done when the run ends. Atomicity is then reported as
/// undetermined, not as violated.
fn none_is_half_done(lesson: &TwoPhaseCommit, world: &World<TwoPhaseCommit>) -> CheckResult {
    match first_half_done(&bank_states(lesson, world), transfers(world)) {
        Some((tx, ..)) => Err(open::half_done(&tx_name(lesson, world, tx))),
        None => Ok(()),
    }
}

/// Returns an error if money is in transit when the run ends. It is not lost, but it is in no
/// account either, so conservation is reported as undetermined.
fn all_is_in_accounts(lesson: &TwoPhaseCommit, world: &World<TwoPhaseCommit>) -> CheckResult {
    if let Some((tx, amount)) = money_in_transit(lesson, world).first() {
        return Err(open::in_transit(&tx_name(lesson, world, *tx), *amount));
    }
    // If the total is wrong, an undelivered message must carry the difference. A real loss of money
    // would already have been reported as a violation.
    conserved(lesson, world).map_err(|_| open::IN_A_MESSAGE.to_string())?;
    // The total includes the changes that a transfer still owes to an account. With a commit
    // protocol, each is on its participant's disk. Without one, it is only in memory.
    if lesson.variant != Variant::None {
        return Ok(());
    }
    let in_accounts: i64 = bank_states(lesson, world).iter().map(|(_, bank)| bank.balance).sum();
    let owed = initial_total(lesson) - in_accounts;
    if owed == 0 { Ok(()) } else { Err(open::owed(owed)) }
}

/// Checks that no transfer is left half done or unstarted, and no credit is left pending.
fn resolved(lesson: &TwoPhaseCommit, world: &World<TwoPhaseCommit>) -> FinalGuaranteeResult {
    let name = |tx: Tx| tx_name(lesson, world, tx);
    let banks = bank_states(lesson, world);
    if let Some((tx, one, other)) = first_half_done(&banks, transfers(world)) {
        return Err(Unmet::Broken(broken::half_done(&name(tx), one, other)));
    }
    for (id, bank) in &banks {
        if let Some((tx, amount)) = lesson.pending_credits(bank).iter().next() {
            return Err(Unmet::Broken(broken::pending(&name(*tx), *id, *amount)));
        }
    }
    let is_untouched = |tx: &Tx| banks.iter().all(|(_, bank)| !bank.done.contains_key(tx));
    let is_undecided = |tx: &Tx| {
        let tx_history = world.history().transaction(*tx);
        tx_history.is_some_and(|it| outcome(lesson, world, *tx, it).is_none())
    };
    let mut untouched = open_sagas(world).into_iter().map(|(tx, _)| tx).filter(is_untouched);
    let stalled = untouched.find(is_undecided);
    stalled.map_or(Ok(()), |tx| Err(Unmet::Broken(broken::unstarted(&name(tx)))))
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

/// Checks only the voters that have not decided yet. A durable record stays durable, so a violation
/// always shows at the vote itself.
fn logged_first(lesson: &TwoPhaseCommit, world: &World<TwoPhaseCommit>) -> CheckResult {
    for (tx, tx_history) in world.history().unsettled() {
        let is_logged = |id| world.node(id).bank().is_some_and(|bank| bank.prepared_durably(tx));
        if let Some(who) = tx_history.undecided_voters().find(|id| !is_logged(*id)) {
            return Err(broken::logged(&tx_name(lesson, world, tx), who));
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

/// Returns a participant with this `status` that has waited for a decision ever since its vote.
fn blocked(world: &World<TwoPhaseCommit>, status: Status) -> Option<(NodeId, Tx)> {
    world.nodes().filter(|(id, _)| world.slot(*id).status == status).find_map(|(id, node)| {
        let mut held = node.bank()?.held.iter();
        let (tx, _) = held.find(|(_, it)| {
            let can_vote = status == Status::Up || it.stage != Stage::Preparing;
            it.since == Since::Vote && can_vote
        })?;
        Some((id, *tx))
    })
}

/// Checks termination. Only a participant that has been up since its vote can violate it. Any other
/// participant in doubt leaves it open, unless that one is down and a running one has decided.
fn all_decide(lesson: &TwoPhaseCommit, world: &World<TwoPhaseCommit>) -> FinalGuaranteeResult {
    let name = |tx: Tx| tx_name(lesson, world, tx);
    let banks = bank_states(lesson, world);
    let running = || banks.iter().filter(|(id, _)| world.is_up(*id));
    if let Some((id, tx)) = blocked(world, Status::Up).or_else(|| blocked(world, Status::Paused)) {
        return Err(Unmet::Broken(broken::termination(id, &name(tx))));
    }
    for (id, bank) in &banks {
        let status = world.slot(*id).status;
        let is_known = |tx: &Tx| running().any(|(_, other)| other.done.contains_key(tx));
        if let Some(tx) = bank.held.keys().find(|tx| status != Status::Down || !is_known(tx)) {
            return Err(Unmet::NotJudged(open::in_doubt(*id, status, &name(*tx))));
        }
    }
    has_votes(lesson).map_err(Unmet::NotJudged)
}

fn some_transfer_commits(lesson: &TwoPhaseCommit, world: &World<TwoPhaseCommit>) -> CheckResult {
    if transfers(world).any(|(tx, it)| outcome(lesson, world, tx, it) == Some(Decision::Commit)) {
        Ok(())
    } else {
        Err(broken::PROGRESS.to_string())
    }
}
