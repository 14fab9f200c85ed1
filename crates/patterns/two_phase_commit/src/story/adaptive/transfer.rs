//! Detects the moments that the story narrates: a transfer's request, its votes, its commit or
//! abort, and the result of an audit. The wording is in `wording/transfer.rs`.
//!
//! Most functions return the text of one story part, or `None` if the current step does not trigger
//! it. Those named `…_outcome` tell apart the occurrences of a part that are each worth telling.

use super::wording::{AccountRole, AfterVote, CommittedAt, Ending, Finality, FirstAction};
use super::{
    Now, find_note, has_sent_yes, is_decision_final, name, name_form, names, no_vote, saga,
    three_phase, tx_history, wording,
};
use crate::checks::balances::{bank_state, initial_total};
use crate::checks::decisions::is_committed;
use crate::checks::history::TxHistory;
use crate::checks::transit;
use crate::engine::algorithm::Line;
use crate::engine::message::{Command, Message, Note, Vote, Why};
use crate::engine::nodes::COORDINATOR;
use crate::engine::record::{Decision, Task, Tx};
use crate::engine::replicas::is_chosen;
use crate::{Variant, text};
use lesson::kit::faults::crashed_node;
use sim::{NodeId, Outcome, Status, Time};

pub(super) fn accounts(now: &Now) -> Option<String> {
    let text = || wording::accounts(now.protocol.participants, now.protocol.balance);
    (now.step.index == 0).then(text)
}

pub(super) fn order(now: &Now) -> Option<String> {
    let (_, command) = now.command().filter(|(_, command)| **command != Command::Audit)?;
    if is_order_lost(now) {
        return Some(wording::order_lost(command));
    }
    let participants = find_note(now, |_, note| match note {
        Note::Begun { task: Task::Transfer, changes, .. } => Some(changes.len()),
        _ => None,
    })?;
    let first_action = match now.protocol.variant {
        _ if now.crashed_mid_step() && now.sent().count() < participants => FirstAction::Crashes,
        Variant::None => FirstAction::Debits,
        Variant::Saga if now.protocol.is_enabled(Line::LogThenStep) => FirstAction::Plans,
        Variant::Saga => FirstAction::SkipsFsync,
        _ => FirstAction::Asks,
    };
    Some(wording::order(command, first_action))
}

fn is_order_lost(now: &Now) -> bool {
    matches!(now.step.applied.outcome, Outcome::Lost(_))
}

pub(super) fn order_outcome(now: &Now) -> Option<&'static str> {
    now.command().map(|_| if is_order_lost(now) { "lost" } else { "begun" })
}

pub(super) fn audit_lost(now: &Now) -> Option<String> {
    let (_, command) = now.command()?;
    (*command == Command::Audit && is_order_lost(now)).then(|| wording::order_lost(command))
}

pub(super) fn debit(now: &Now) -> Option<String> {
    let coordinator = now.world.slot(COORDINATOR);
    let state = coordinator.node.coordinator().filter(|_| coordinator.status != Status::Down);
    find_note(now, |who, note| match note {
        Note::Moved { tx, change, .. } if *change < 0 => {
            let is_known = state.is_some_and(|state| state.transactions.contains_key(tx));
            Some(wording::debit(who, &name(now, *tx), -change, is_known))
        }
        _ => None,
    })
}

pub(super) fn prepare(now: &Now) -> Option<String> {
    find_note(now, |who, note| {
        let Note::Preparing { tx, locks } = note else { return None };
        let bank = now.world.node(who).bank()?;
        let role = match bank.held.get(tx)?.change {
            0 if tx_history(now, *tx)?.task == Task::Audit => AccountRole::Read,
            0 => AccountRole::Unchanged,
            1.. => AccountRole::Receive,
            change if bank.balance + change < 0 => AccountRole::Overdraw,
            _ => AccountRole::Pay,
        };
        Some(wording::prepare(
            who,
            name_form(now, *tx),
            role,
            *locks,
            now.protocol.is_enabled(Line::LogThenVote),
        ))
    })
}

pub(super) fn yes(now: &Now) -> Option<String> {
    let behavior = match now.protocol.variant {
        Variant::ThreePhase if now.protocol.is_enabled(Line::NonePrecommitted) => {
            AfterVote::DecidesWithPeers
        }
        Variant::ThreePhase => AfterVote::InDoubt,
        _ if !now.protocol.is_enabled(Line::NeverGuess) => AfterVote::GivesUp,
        _ => AfterVote::WaitsForDecision,
    };
    find_note(now, |who, note| {
        let Note::Voted { tx, vote: Vote::Yes } = note else { return None };
        let no = tx_history(now, *tx)?.votes.iter().find(|(_, vote)| **vote == Vote::No);
        let behavior = no.map_or(behavior, |(voter, _)| AfterVote::UnawareOfNo(*voter));
        Some(wording::yes(who, &name(now, *tx), behavior))
    })
}

/// Returns the transaction whose last yes vote has just reached the coordinator.
pub(crate) fn last_yes(now: &Now) -> Option<Tx> {
    let (_, to, message) = now.delivered_message()?;
    let Message::Yes { tx, .. } = message else { return None };
    now.world.node(to).coordinator()?.transactions.get(tx)?.all_yes().then_some(*tx)
}

pub(super) fn votes_are_in(now: &Now) -> Option<String> {
    last_yes(now).map(|tx| wording::votes(&name(now, tx)))
}

pub(super) fn commit_point(now: &Now) -> Option<String> {
    let narrated = find_note(now, |who, note| match note {
        Note::Verdict { tx, decision: Decision::Commit, .. } => {
            let coordinator = now.world.node(COORDINATOR).coordinator()?;
            let point = match now.protocol.variant {
                _ if coordinator.decision(*tx).is_none() && now.crashed_mid_step() => {
                    Finality::Interrupted
                }
                _ if coordinator.decision(*tx).is_none() => Finality::TooEarly,
                Variant::ThreePhase => three_phase::finality(now, *tx)?,
                _ if is_decision_final(now.protocol) => Finality::Final,
                _ => Finality::RuleOff,
            };
            Some(wording::commit_point(&name(now, *tx), point))
        }
        // Three-phase: a participant commits, and the coordinator has not.
        Note::Applied { tx, decision: Decision::Commit, .. } => {
            let is_uncommitted = |verdict: Option<(Time, Decision)>| {
                verdict.is_none_or(|(_, decision)| decision == Decision::Abort)
            };
            let tx_history =
                tx_history(now, *tx).filter(|tx_history| is_uncommitted(tx_history.verdict))?;
            let all_yes = tx_history.missing_yes().is_none();
            let witness = three_phase::witness(now, who, *tx);
            Some(wording::commits_alone(who, &name(now, *tx), all_yes, witness))
        }
        _ => None,
    });
    narrated
        .or_else(|| committed_during_crash(now).map(|tx| wording::commits_in_crash(&name(now, tx))))
}

/// If the coordinator crashed in this step and its disk still finished writing COMMIT, returns the
/// transaction that is thereby committed.
pub(crate) fn committed_during_crash(now: &Now) -> Option<Tx> {
    crashed_node(now).filter(|who| *who == COORDINATOR)?;
    let mut all = now.world.history().transactions();
    let is_unannounced = |(tx, tx_history): &(Tx, &TxHistory)| {
        tx_history.verdict.is_none()
            && !tx_history.is_committed()
            && is_committed(now.world, *tx, tx_history)
    };
    all.find(is_unannounced).map(|(tx, _)| tx)
}

/// Returns the place, if any, where `tx` is already committed. The narration of an abort uses it to
/// point out a conflicting commit.
pub(crate) fn committed_at(now: &Now, tx: Tx) -> CommittedAt {
    let Some(tx_history) = tx_history(now, tx) else { return CommittedAt::None };
    let mut all = tx_history.decisions.iter();
    match all.find(|(_, decision)| **decision == Decision::Commit) {
        Some((who, _)) => CommittedAt::Node(*who),
        None if is_chosen(now.world, tx) => CommittedAt::Majority,
        None if is_committed(now.world, tx, tx_history) => CommittedAt::Disk,
        None => CommittedAt::None,
    }
}

pub(super) fn abort(now: &Now) -> Option<String> {
    find_note(now, |who, note| match note {
        Note::Verdict { tx, decision: Decision::Abort, why } => {
            let why = text::reason(*why, Decision::Abort, names(now));
            Some(wording::aborted(name_form(now, *tx), &why, committed_at(now, *tx)))
        }
        Note::Applied { tx, decision: Decision::Abort, why: Why::Terminated, .. }
            if now.protocol.is_enabled(Line::OnePrecommitted) =>
        {
            let ready = three_phase::precommitted(now, *tx);
            let committed_at = committed_at(now, *tx);
            Some(wording::three_phase::aborts(who, name_form(now, *tx), committed_at, &ready))
        }
        // A restarted coordinator emits no `Verdict` note for a presumed abort, so narrate the
        // abort when a participant applies it.
        Note::Applied { tx, decision: Decision::Abort, why, .. } if *why != Why::OwnWill => {
            let has_no_decision =
                now.world.node(COORDINATOR).coordinator()?.decision(*tx).is_none();
            let name = name_form(now, *tx);
            let committed_at = committed_at(now, *tx);
            Some(if *why == Why::Told(COORDINATOR) && has_no_decision {
                wording::aborts_presumably(who, name, now.protocol.variant, committed_at)
            } else {
                wording::aborts(who, name, *why, names(now), committed_at)
            })
        }
        _ => None,
    })
}

pub(super) fn abort_outcome(now: &Now) -> Option<&'static str> {
    find_note(now, |_, note| match note {
        Note::Verdict { tx, decision: Decision::Abort, .. }
        | Note::Applied { tx, decision: Decision::Abort, .. } => {
            let tx_history = tx_history(now, *tx).filter(|it| it.task == Task::Transfer)?;
            Some(if tx_history.is_committed() { "contested" } else { "uncontested" })
        }
        _ => None,
    })
}

pub(super) fn applied_outcome(now: &Now) -> Option<&'static str> {
    find_note(now, |_, note| match note {
        Note::Applied { tx, decision, .. } if tx_history(now, *tx)?.task == Task::Transfer => {
            Some(if *decision == Decision::Commit { "commit" } else { "abort" })
        }
        _ => None,
    })
}

pub(super) fn no(now: &Now) -> Option<String> {
    find_note(now, |who, note| match note {
        Note::Voted { tx, vote: Vote::No } => {
            let has_promised = has_sent_yes(now, who, *tx);
            Some(wording::no(who, &name(now, *tx), no_vote::reason(now, who, *tx), has_promised))
        }
        Note::Denied { tx } => Some(wording::debit_rejected(&name(now, *tx))),
        Note::Verdict { tx, why: Why::Rejected(by), .. } => Some(saga::rejected(now, *tx, *by)),
        _ => None,
    })
}

pub(super) fn decision_applied(now: &Now) -> Option<String> {
    find_note(now, |who, note| match note {
        Note::Applied { tx, decision, why, balance } if *why != Why::OwnWill => {
            // The node held the lock if it had prepared the transaction, unless a locking rule is
            // disabled.
            let has_locking =
                [Line::Lock, Line::LockAgain].into_iter().all(|it| now.protocol.is_enabled(it));
            let unlocks = has_locking && now.world.node(who).wal().prepared(*tx).is_some();
            let still_locked = match decision {
                Decision::Commit => locked_until_applied(now, *tx),
                Decision::Abort => Vec::new(),
            };
            Some(wording::decision_applied(
                who,
                &name(now, *tx),
                *decision,
                unlocks,
                *balance,
                &still_locked,
            ))
        }
        _ => None,
    })
}

/// Returns the participants that have yet to apply the committed transfer `tx`. Their locks keep an
/// audit from seeing half of the transfer.
///
/// The result is empty if one of them does not hold the lock for `tx`, or could still abort. The
/// story cannot promise that protection then.
fn locked_until_applied(now: &Now, tx: Tx) -> Vec<NodeId> {
    let is_final = now.protocol.variant != Variant::ThreePhase && is_decision_final(now.protocol);
    let transfer =
        tx_history(now, tx).filter(|tx_history| is_final && tx_history.task == Task::Transfer);
    let all = transfer.into_iter().flat_map(|tx_history| tx_history.changes.keys());
    let banks: Vec<_> = all.map(|id| (*id, bank_state(now.protocol, now.world, *id))).collect();
    let open = || banks.iter().filter(|(_, bank)| !bank.done.contains_key(&tx));
    if open().all(|(_, bank)| bank.lock == Some(tx)) {
        open().map(|(id, _)| *id).collect()
    } else {
        Vec::new()
    }
}

/// Narrates the end of a transfer. Audits are skipped, because they move no money.
pub(super) fn end(now: &Now) -> Option<String> {
    let is_transfer =
        |tx: &Tx| tx_history(now, *tx).is_some_and(|tx_history| tx_history.task == Task::Transfer);
    let (ended, decision) = find_note(now, |_, note| match note {
        Note::Ended { tx, decision } if is_transfer(tx) => Some((*tx, *decision)),
        _ => None,
    })?;
    let lesson = now.protocol;
    let ending = match lesson.variant {
        Variant::Saga => return Some(saga::end(now, ended)),
        Variant::None => Ending::Answered,
        _ if lesson.is_replicated() => Ending::Kept,
        // The ABORT of a node that took over counts as an acknowledgment before it is on disk.
        Variant::ThreePhase if decision == Decision::Abort => Ending::MayBeAsked,
        _ if is_decision_final(lesson) => Ending::Final,
        _ => Ending::MayBeAsked,
    };
    let sum = transit::total(lesson, now.world, now.envelopes);
    Some(wording::end(&name(now, ended), ending, (sum, initial_total(lesson))))
}

pub(super) fn audit(now: &Now) -> Option<String> {
    find_note(now, |_, note| match note {
        Note::Audited { sum, .. } => Some(wording::audit(*sum, initial_total(now.protocol))),
        _ => None,
    })
}

pub(super) fn audit_outcome(now: &Now) -> Option<&'static str> {
    find_note(now, |_, note| match note {
        Note::Audited { sum, .. } if *sum == initial_total(now.protocol) => Some("right"),
        Note::Audited { .. } => Some("wrong"),
        _ => None,
    })
}
