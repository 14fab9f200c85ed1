//! The story that narrates a run, as a series of short parts. This file defines the transfers that
//! every run starts with, and decides when each part is shown. It also determines the right answers
//! to the questions that ask the learner what happens next.
//!
//! Each part is a function of the current step. It returns its narration if it applies to that
//! step, and `None` if it does not. Parts depend only on the events of the run, so they can narrate
//! any run. Their wording is in the `text` module.

use super::algorithm::{Line, first_skipped_line, switched_off};
use super::guarantees::{bank_state, initial_total, is_committed};
use super::history::TxHistory;
use super::message::{Command, Message, Note, Vote, Why};
use super::nodes::COORDINATOR;
use super::participant::PreparedTx;
use super::record::{Decision, Record, Task, Tx};
use super::replicas::{is_chosen, story as replicas};
use super::saga::story as saga;
use super::text::{self, AccountRole, AfterVote, CommittedAt, Ending, Finality, FirstAction};
use super::{TwoPhaseCommit, Variant, refusal, transit};
use crate::lesson::{AlternateAnswer, Beat, Cue, Moment};
use crate::patterns::kit::faults::crashed;
use crate::patterns::kit::story::part;
use crate::patterns::kit::tables::when;
use crate::sim::{Event, Fault, Intervention, NodeId, Outcome, Status, Time};

pub(super) type Now<'m> = Moment<'m, TwoPhaseCommit>;

/// The time at which the scripted transfers are requested.
const REQUEST_TIME: Time = Time(5_000);

/// Returns the default script: `concurrent` identical transfers at the same time. With two accounts
/// they go from A to B. With more, A pays all others in equal parts, so that every node
/// participates.
pub(super) fn script(lesson: &TwoPhaseCommit) -> Vec<Cue<TwoPhaseCommit>> {
    let (from, amount) = (NodeId(1), lesson.amount);
    let command = match lesson.participants {
        2 => Command::Transfer { from, to: NodeId(2), amount },
        _ => Command::Share { from, amount },
    };
    let cue = |_| Cue::at(REQUEST_TIME, Intervention::Command(COORDINATOR, command.clone()));
    (0..lesson.concurrent).map(cue).collect()
}

/// Returns the story parts that can occur under these settings.
pub(super) fn parts(lesson: &TwoPhaseCommit) -> Vec<Beat<TwoPhaseCommit>> {
    let votes = lesson.has_voting_phase();
    let is_saga = lesson.variant == Variant::Saga;
    let has_rules = votes || is_saga;
    let asks_majority = lesson.is_replicated() && lesson.is_enabled(Line::AskMajority);
    let undoes = [Line::UndoDone, Line::UndoOnce].into_iter().all(|line| lesson.is_enabled(line));
    let asks_peers = matches!(lesson.variant, Variant::Cooperative | Variant::ThreePhase);
    let locks = votes && lesson.is_enabled(Line::Lock);
    let is_three_phase = lesson.variant == Variant::ThreePhase;
    let all = [
        (true, part("accounts", accounts)),
        (
            true,
            part("order", order).asking(
                text::FIRST_RECORD_QUESTION,
                some_are_up,
                first_record_answer,
            ),
        ),
        (lesson.variant == Variant::None, part("debit", debit)),
        (is_saga, part("step", saga::step)),
        (is_saga && lesson.is_enabled(Line::Pending), part("pending", saga::pending)),
        (is_saga, part("complete", saga::complete)),
        (votes, part("prepare", prepare)),
        (
            votes,
            part("yes", yes).asking(text::VOTE_OUTCOME_QUESTION, vote_is_open, vote_outcome_answer),
        ),
        (true, part("no", no)),
        (is_saga && lesson.is_enabled(Line::TurnBack), part("turn-back", saga::rollback)),
        (is_saga && undoes, part("undone", saga::undone)),
        (
            votes,
            part("votes", votes_are_in).asking(
                text::COMMIT_MOMENT_QUESTION,
                waits_for_disk,
                commit_moment_answer,
            ),
        ),
        (lesson.is_replicated(), part("proposal", replicas::proposal)),
        (lesson.is_replicated(), part("commit-point", replicas::commit_point)),
        (votes && !lesson.is_replicated(), part("commit-point", commit_point)),
        (votes, part("abort", abort)),
        (has_rules && !switched_off(lesson).is_empty(), part("broken-rule", broken_rule)),
        (true, part("crash", crash).asking(text::IN_DOUBT_QUESTION, leaves_doubt, in_doubt_answer)),
        (
            votes,
            part("doubt", doubt).asking(
                text::RESPONDER_QUESTION,
                can_be_answered,
                responder_answer,
            ),
        ),
        (asks_majority, part("new-coordinator", replicas::takes_over)),
        (asks_majority, part("found-out", replicas::backup_decides)),
        (lesson.variant == Variant::Cooperative, part("all-in-doubt", all_in_doubt)),
        (is_three_phase, part("back-in-doubt", back_in_doubt)),
        (asks_peers, part("peer-knows", peer_knows)),
        (is_three_phase, part("takes-over", takes_over)),
        (locks, part("waits", waits)),
        (locks, part("lock-free", lock_free)),
        (true, part("restart", restart)),
        (votes, part("carried-out", decision_applied)),
        (true, part("end", end)),
        (true, part("audit", audit)),
    ];
    all.into_iter().filter_map(|(can_occur, part)| can_occur.then_some(part)).collect()
}

/// Runs in which a question has a different correct answer than in the story. Each gives the story
/// part that asks, the index of the correct option, and a link that opens at the question.
pub(super) const ELSEWHERE: &[AlternateAnswer] = &[
    when("order", 1, "protocol=none&at=1"),
    when("order", 2, "protocol=none&amount=3000&at=1"),
    when("yes", 1, "latency=constant&amount=3000&do=0.delay.C-N1.1.30ms&at=4"),
    when("yes", 2, "latency=constant&do=0.drop.N2-C.1&at=5"),
    when("doubt", 0, "latency=constant&do=0.drop.C-N2.2&at=14"),
    when("doubt", 1, "protocol=cooperative&latency=constant&do=20ms.crash.C.1&at=13"),
    when("doubt", 2, "coordinators=3&latency=constant&do=30ms.crash.C&at=9"),
    when("doubt", 3, "protocol=cooperative&latency=constant&do=30ms.crash.C&at=9"),
    when("crash", 0, "latency=constant&do=30ms.crash.C&at=6"),
    when("crash", 1, "protocol=three-phase&latency=constant&do=30ms.crash.C&at=6"),
    when("crash", 2, "protocol=three-phase&latency=constant&do=50ms.crash.C&at=9"),
];

/// The rules without which a node could end up contradicting the coordinator's decision.
const FINALITY_RULES: [Line; 6] = [
    Line::AllVotes,
    Line::ReadLog,
    Line::LogThenVote,
    Line::NeverGuess,
    Line::LogThenAck,
    Line::LockAgain,
];

/// Whether all rules that make a decision final are enabled under these settings.
pub(super) fn is_decision_final(lesson: &TwoPhaseCommit) -> bool {
    let deciding: &[Line] = match lesson.is_replicated() {
        true => &[Line::ByMajority, Line::AskMajority],
        false => &[Line::CommitPoint],
    };
    FINALITY_RULES.iter().chain(deciding).all(|line| lesson.is_enabled(*line))
}

// Queries about the current step.

/// Returns the first result of `pick` that is not `None`, over the notes of this step.
pub(super) fn find_note<'m, T>(
    now: &Now<'m>,
    pick: impl Fn(NodeId, &'m Note) -> Option<T>,
) -> Option<T> {
    now.notes().find_map(|(who, note)| pick(who, note))
}

/// Returns the node whose forced write completed in this step, and the records that became durable.
fn forced(now: &Now) -> Option<(NodeId, Vec<Record>)> {
    let Some(Event::Forced { node, token }) = &now.step.event else { return None };
    if now.step.applied.outcome != Outcome::Done {
        return None;
    }
    Some((*node, now.world.node(*node).log().made_durable_by(*token)?))
}

/// Returns the name of `tx` inside a sentence.
pub(super) fn name(now: &Now, tx: Tx) -> String {
    text::tx_name(now.protocol, now.world, tx)
}

fn tx_history<'m>(now: &Now<'m>, tx: Tx) -> Option<&'m TxHistory> {
    now.world.history().transaction(tx)
}

/// Returns the participants that have voted yes and do not know the decision.
fn in_doubt(now: &Now) -> Vec<NodeId> {
    let is_waiting = |id: &NodeId| {
        bank_state(now.protocol, now.world, *id).held.values().any(PreparedTx::is_in_doubt)
    };
    now.protocol.banks().filter(is_waiting).collect()
}

// Story parts for the normal course of a transfer.

fn accounts(now: &Now) -> Option<String> {
    let text = || text::accounts(now.protocol.participants, now.protocol.balance);
    (now.step.index == 0).then(text)
}

fn order(now: &Now) -> Option<String> {
    let (_, command) = now.command()?;
    let participants = find_note(now, |_, note| match note {
        Note::Begun { task: Task::Transfer, changes, .. } => Some(changes.len()),
        _ => None,
    })?;
    let sent = now.step.sent.iter().filter(|id| now.flights[**id as usize].copy_of.is_none());
    let first_action = match now.protocol.variant {
        _ if now.step.applied.crashed.is_some() && sent.count() < participants => {
            FirstAction::Crashes
        }
        Variant::None => FirstAction::Debits,
        Variant::Saga if now.protocol.is_enabled(Line::LogThenStep) => FirstAction::Plans,
        Variant::Saga => FirstAction::SkipsFsync,
        _ => FirstAction::Asks,
    };
    Some(text::order(command, first_action))
}

fn some_are_up(now: &Now) -> bool {
    now.protocol.banks().any(|id| now.world.is_up(id))
}

fn first_record_answer(now: &Now) -> Option<usize> {
    const PROMISES: usize = 0;
    const CHANGES: usize = 1;
    const REFUSES: usize = 2;
    find_note(now, |_, note| match note {
        Note::Preparing { .. } => Some(PROMISES),
        Note::Moved { .. } => Some(CHANGES),
        Note::Voted { vote: Vote::No, .. }
        | Note::Denied { .. }
        | Note::Verdict { why: Why::Rejected(_), .. } => Some(REFUSES),
        _ => None,
    })
}

fn debit(now: &Now) -> Option<String> {
    let coordinator = now.world.slot(COORDINATOR);
    let state = coordinator.node.coordinator().filter(|_| coordinator.status != Status::Down);
    find_note(now, |who, note| match note {
        Note::Moved { tx, change, .. } if *change < 0 => {
            let is_known = state.is_some_and(|state| state.deals.contains_key(tx));
            Some(text::debit(who, &name(now, *tx), -change, is_known))
        }
        _ => None,
    })
}

fn prepare(now: &Now) -> Option<String> {
    find_note(now, |who, note| {
        let Note::Preparing { tx, locks } = note else { return None };
        let bank = now.world.node(who).bank()?;
        let role = match bank.held.get(tx)?.change {
            0 => AccountRole::Read,
            1.. => AccountRole::Receive,
            change if bank.balance + change < 0 => AccountRole::Overdraw,
            _ => AccountRole::Pay,
        };
        Some(text::prepare(
            who,
            &name(now, *tx),
            role,
            *locks,
            now.protocol.is_enabled(Line::LogThenVote),
        ))
    })
}

fn yes(now: &Now) -> Option<String> {
    let behavior = match now.protocol.variant {
        Variant::ThreePhase if now.protocol.is_enabled(Line::NonePrecommitted) => {
            AfterVote::DecidesWithPeers
        }
        Variant::ThreePhase => AfterVote::InDoubt,
        _ if !now.protocol.is_enabled(Line::NeverGuess) => AfterVote::GivesUp,
        _ => AfterVote::WaitsForDecision,
    };
    find_note(now, |who, note| match note {
        Note::Voted { tx, vote: Vote::Yes } => Some(text::yes(who, &name(now, *tx), behavior)),
        _ => None,
    })
}

/// Returns the sender and transaction of the first yes vote.
fn first_yes(now: &Now) -> Option<(NodeId, Tx)> {
    now.flights.iter().find_map(|flight| match flight.message {
        Message::Yes { tx, .. } => Some((flight.name.from, tx)),
        _ => None,
    })
}

fn vote_is_open(now: &Now) -> bool {
    first_yes(now).and_then(|(_, tx)| tx_history(now, tx)).is_some_and(|tx_history| {
        tx_history.verdict.is_none() && tx_history.votes.values().all(|vote| *vote == Vote::Yes)
    })
}

fn vote_outcome_answer(now: &Now) -> Option<usize> {
    const ALL_YES: usize = 0;
    const A_NO: usize = 1;
    const TIMED_OUT: usize = 2;
    let (_, asked) = first_yes(now)?;
    if last_yes(now) == Some(asked) {
        return Some(ALL_YES);
    }
    find_note(now, |_, note| match note {
        Note::Voted { tx, vote: Vote::No } if *tx == asked => Some(A_NO),
        Note::Verdict { tx, why: Why::TimedOut { .. }, .. } if *tx == asked => Some(TIMED_OUT),
        _ => None,
    })
}

/// Returns the transaction for which a yes vote has just reached the coordinator, if the
/// coordinator now has a yes from every participant.
fn last_yes(now: &Now) -> Option<Tx> {
    let (_, to, message) = now.arrived()?;
    let Message::Yes { tx, .. } = message else { return None };
    now.world.node(to).coordinator()?.deals.get(tx)?.all_yes().then_some(*tx)
}

fn votes_are_in(now: &Now) -> Option<String> {
    last_yes(now).map(|tx| text::votes(&name(now, tx)))
}

fn waits_for_disk(now: &Now) -> bool {
    now.protocol.is_enabled(Line::CommitPoint) && !now.protocol.is_replicated()
}

fn commit_moment_answer(now: &Now) -> Option<usize> {
    const ON_DISK: usize = 0;
    let by_disk = |tx: Tx| {
        let mut others =
            tx_history(now, tx)?.decisions.iter().filter(|(who, _)| **who != COORDINATOR);
        others.all(|(_, decision)| *decision != Decision::Commit).then_some(ON_DISK)
    };
    let narrated = find_note(now, |_, note| match note {
        Note::Verdict { tx, decision: Decision::Commit, .. } => forced(now).and(by_disk(*tx)),
        _ => None,
    });
    narrated.or_else(|| by_disk(committed_during_crash(now)?))
}

fn commit_point(now: &Now) -> Option<String> {
    let narrated = find_note(now, |who, note| match note {
        Note::Verdict { tx, decision: Decision::Commit, .. } => {
            let coordinator = now.world.node(COORDINATOR).coordinator()?;
            let point = match now.protocol.variant {
                _ if coordinator.decision(*tx).is_none() => Finality::TooEarly,
                Variant::ThreePhase => Finality::PerhapsSplit,
                _ if is_decision_final(now.protocol) => Finality::Final,
                _ => Finality::RuleOff,
            };
            Some(text::commit_point(&name(now, *tx), point))
        }
        // Three-phase: a participant commits, and the coordinator has not.
        Note::Applied { tx, decision: Decision::Commit, .. } => {
            let is_uncommitted = |verdict: Option<(Time, Decision)>| {
                verdict.is_none_or(|(_, decision)| decision == Decision::Abort)
            };
            let tx_history =
                tx_history(now, *tx).filter(|tx_history| is_uncommitted(tx_history.verdict))?;
            let votes = |id| tx_history.votes.get(id) == Some(&Vote::Yes);
            Some(text::commits_alone(who, &name(now, *tx), tx_history.changes.keys().all(votes)))
        }
        _ => None,
    });
    narrated
        .or_else(|| committed_during_crash(now).map(|tx| text::commits_in_crash(&name(now, tx))))
}

/// If the coordinator crashed in this step and its disk still finished writing COMMIT, returns the
/// transaction that is thereby committed.
fn committed_during_crash(now: &Now) -> Option<Tx> {
    crashed(now).filter(|who| *who == COORDINATOR)?;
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
pub(super) fn committed_at(now: &Now, tx: Tx) -> CommittedAt {
    let Some(tx_history) = tx_history(now, tx) else { return CommittedAt::None };
    let mut all = tx_history.decisions.iter();
    match all.find(|(_, decision)| **decision == Decision::Commit) {
        Some((who, _)) => CommittedAt::Node(*who),
        None if is_chosen(now.world, tx) => CommittedAt::Majority,
        None if is_committed(now.world, tx, tx_history) => CommittedAt::Disk,
        None => CommittedAt::None,
    }
}

fn abort(now: &Now) -> Option<String> {
    find_note(now, |who, note| match note {
        Note::Verdict { tx, decision: Decision::Abort, why } => {
            Some(text::aborted(&name(now, *tx), *why, committed_at(now, *tx)))
        }
        // A restarted coordinator emits no `Verdict` note for a presumed abort, so narrate the
        // abort when a participant applies it.
        Note::Applied { tx, decision: Decision::Abort, why, .. } if *why != Why::OwnWill => {
            let silent = now.world.node(COORDINATOR).coordinator()?.decision(*tx).is_none();
            let presumed = *why == Why::Told(COORDINATOR) && silent;
            Some(text::aborts(who, &name(now, *tx), *why, presumed, committed_at(now, *tx)))
        }
        _ => None,
    })
}

fn no(now: &Now) -> Option<String> {
    find_note(now, |who, note| match note {
        Note::Voted { tx, vote: Vote::No } => {
            let has_promised = tx_history(now, *tx)?.votes.get(&who) == Some(&Vote::Yes);
            Some(text::no(who, &name(now, *tx), refusal::reason(now, who, *tx), has_promised))
        }
        Note::Denied { tx } => Some(text::debit_rejected(&name(now, *tx))),
        Note::Verdict { tx, why: Why::Rejected(by), .. } => Some(saga::rejected(now, *tx, *by)),
        _ => None,
    })
}

fn decision_applied(now: &Now) -> Option<String> {
    find_note(now, |who, note| match note {
        Note::Applied { tx, decision, why, balance } if *why != Why::OwnWill => {
            // The node held the lock if it had prepared the transaction, unless a locking rule is
            // disabled.
            let has_locking =
                [Line::Lock, Line::LockAgain].into_iter().all(|it| now.protocol.is_enabled(it));
            let unlocks = has_locking && now.world.node(who).log().prepared(*tx).is_some();
            let still_locked = match decision {
                Decision::Commit => locked_until_applied(now, *tx),
                Decision::Abort => Vec::new(),
            };
            Some(text::decision_applied(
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
    match open().all(|(_, bank)| bank.lock == Some(tx)) {
        true => open().map(|(id, _)| *id).collect(),
        false => Vec::new(),
    }
}

/// Narrates the end of a transfer. Audits are skipped, because they move no money.
fn end(now: &Now) -> Option<String> {
    let is_transfer =
        |tx: &Tx| tx_history(now, *tx).is_some_and(|tx_history| tx_history.task == Task::Transfer);
    let ended = find_note(now, |_, note| match note {
        Note::Ended { tx, .. } if is_transfer(tx) => Some(*tx),
        _ => None,
    })?;
    let lesson = now.protocol;
    let ending = match lesson.variant {
        Variant::Saga => return Some(saga::end(now, ended)),
        Variant::None => Ending::Answered,
        _ if lesson.is_replicated() => Ending::Kept,
        _ if is_decision_final(lesson) => Ending::Final,
        _ => Ending::RuleOff,
    };
    let sum = transit::total(lesson, now.world, now.flights);
    Some(text::end(&name(now, ended), ending, (sum, initial_total(lesson))))
}

fn audit(now: &Now) -> Option<String> {
    find_note(now, |_, note| match note {
        Note::Audited { sum, .. } => Some(text::audit(*sum, initial_total(now.protocol))),
        _ => None,
    })
}

// Story parts for disabled rules and for silent, slow or crashed nodes.

/// Narrates a step in which a node skips a line of the algorithm because that line is disabled.
fn broken_rule(now: &Now) -> Option<String> {
    let line = first_skipped_line(now.protocol, now.step.applied.lines)?;
    let who = match &now.step.event {
        Some(Event::Deliver { to, .. }) => *to,
        Some(Event::Timer { node, .. } | Event::Forced { node, .. }) => *node,
        Some(Event::Fault(Fault::Restart(node))) => *node,
        _ => COORDINATOR,
    };
    Some(text::skipped_rule(line, who))
}

fn crash(now: &Now) -> Option<String> {
    let who = crashed(now)?;
    let doubt = if who == COORDINATOR { in_doubt(now) } else { Vec::new() };
    let left = if who == COORDINATOR { saga::left_by_crash(now) } else { String::new() };
    Some(text::crash(who, &doubt) + &left)
}

/// Whether the coordinator's crash leaves nodes in doubt, with no decision in flight to them.
fn leaves_doubt(now: &Now) -> bool {
    let decision_in_flight = now.flights.iter().any(|flight| {
        flight.journey.is_in_flight()
            && matches!(flight.message, Message::Commit { .. } | Message::Abort { .. })
    });
    crashed(now) == Some(COORDINATOR) && !decision_in_flight && !in_doubt(now).is_empty()
}

fn in_doubt_answer(now: &Now) -> Option<usize> {
    const ASK: usize = 0;
    const ABORT: usize = 1;
    const COMMIT: usize = 2;
    if now.world.is_up(COORDINATOR) {
        return None;
    }
    find_note(now, |_, note| match note {
        Note::InDoubt { .. } => Some(ASK),
        Note::Applied { why: Why::OwnWill, .. } => None,
        Note::Applied { decision: Decision::Abort, .. } => Some(ABORT),
        Note::Applied { decision: Decision::Commit, .. } => Some(COMMIT),
        _ => None,
    })
}

fn doubt(now: &Now) -> Option<String> {
    find_note(now, |who, note| match note {
        Note::InDoubt { tx, peers } => {
            // A node can be in doubt without having voted: it may have crashed after PREPARED
            // reached the disk but before it sent its vote.
            let has_voted = tx_history(now, *tx)?.votes.contains_key(&who);
            let is_locked = now.world.node(who).bank()?.lock.is_some();
            Some(text::doubt(who, &name(now, *tx), has_voted, *peers, is_locked))
        }
        _ => None,
    })
}

/// Returns the first node that asked for a decision, and the transaction.
fn first_ask(now: &Now) -> Option<(NodeId, Tx)> {
    now.flights.iter().find_map(|flight| match flight.message {
        Message::Ask { tx } => Some((flight.name.from, tx)),
        _ => None,
    })
}

/// Returns whether a participant has requested the decision and can get a reply: the coordinator is
/// up, or the protocol lets it ask peers or backups.
fn can_be_answered(now: &Now) -> bool {
    let asks_others = now.protocol.is_replicated()
        || matches!(now.protocol.variant, Variant::Cooperative | Variant::ThreePhase);
    first_ask(now).is_some() && (asks_others || now.world.is_up(COORDINATOR))
}

fn responder_answer(now: &Now) -> Option<usize> {
    const THE_COORDINATOR: usize = 0;
    const ANOTHER_NODE: usize = 1;
    const TAKES_OVER: usize = 2;
    const ALL_IN_DOUBT: usize = 3;
    let asked = first_ask(now)?;
    find_note(now, |who, note| match note {
        Note::Applied { tx, why: Why::Told(by), .. } if (who, *tx) == asked => {
            Some(if *by == COORDINATOR { THE_COORDINATOR } else { ANOTHER_NODE })
        }
        Note::TakesOver { tx } if *tx == asked.1 => Some(TAKES_OVER),
        Note::Blocked { tx } if *tx == asked.1 => Some(ALL_IN_DOUBT),
        _ => None,
    })
}

fn all_in_doubt(now: &Now) -> Option<String> {
    find_note(now, |who, note| match note {
        Note::Blocked { tx } => Some(text::all_in_doubt(who, &name(now, *tx))),
        _ => None,
    })
}

/// Three-phase: narrates that a restarted participant finds all its peers in doubt too. The
/// restarted participant is not allowed to take over, but its peers still can.
fn back_in_doubt(now: &Now) -> Option<String> {
    find_note(now, |who, note| match note {
        Note::Blocked { tx } => Some(text::back_in_doubt(who, &name(now, *tx))),
        _ => None,
    })
}

fn peer_knows(now: &Now) -> Option<String> {
    find_note(now, |who, note| match note {
        Note::Applied { tx, decision, why: Why::Told(peer), .. } if *peer != COORDINATOR => {
            Some(text::peer_knows(*peer, who, &name(now, *tx), *decision))
        }
        _ => None,
    })
}

fn takes_over(now: &Now) -> Option<String> {
    find_note(now, |who, note| match note {
        Note::TakesOver { tx } => Some(text::takes_over(who, &name(now, *tx))),
        _ => None,
    })
}

fn waits(now: &Now) -> Option<String> {
    find_note(now, |who, note| match note {
        Note::Queued { tx, behind } => Some(text::waits(who, &name(now, *tx), &name(now, *behind))),
        _ => None,
    })
}

fn lock_free(now: &Now) -> Option<String> {
    find_note(now, |who, note| match note {
        Note::Preparing { tx, .. } => {
            let waited = tx_history(now, *tx)?.queued.get(&who)?.until(now.step.time);
            Some(text::lock_free(who, &name(now, *tx), waited))
        }
        _ => None,
    })
}

fn restart(now: &Now) -> Option<String> {
    find_note(now, |who, note| match note {
        Note::Recovered { .. } if who == COORDINATOR && !now.protocol.reads_log() => {
            Some(text::RESTARTS_UNREAD.to_string())
        }
        Note::Recovered { .. } => {
            let log = now.world.node(who).log();
            let names = text::Names::Words(now.protocol, now.world.history());
            let records: Vec<String> = log.durable().map(|record| names.record(record)).collect();
            Some(text::restart(who, &records))
        }
        _ => None,
    })
}

/// Returns a custom caption for three kinds of step: a customer's request, a timer, and a completed
/// fsync. The generic caption would show only the number of the write, whereas this one names its
/// records. Returns `None` for other steps.
pub(super) fn describe_step(now: &Now) -> Option<String> {
    if let Some((_, command)) = now.command() {
        return (now.step.applied.outcome == Outcome::Done)
            .then(|| text::describe_command(command));
    }
    let names = text::Names::Words(now.protocol, now.world.history());
    if let Some(Event::Timer { node, timer }) = now.step.event {
        return Some(text::timer_fires(node, timer, names));
    }
    let (who, written) = forced(now)?;
    Some(text::on_disk(who, &written, names))
}
