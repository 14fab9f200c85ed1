//! The released `Beat::predict` of the story's parts, frozen for programs that call it. The lab
//! asks the questions of `story/adaptive/questions.rs` instead.

use crate::engine::algorithm::Line;
use crate::engine::message::{Message, Note, Vote, Why};
use crate::engine::nodes::COORDINATOR;
use crate::engine::record::{Decision, Tx};
use crate::kit::faults::crashed;
use crate::kit::story::{Question, add_predictions, find_note};
use crate::lesson::Beat;
use crate::sim::NodeId;
use crate::story::adaptive::transfer::{committed_during_crash, last_yes};
use crate::story::adaptive::{Now, forced, in_doubt, tx_history};
use crate::{TwoPhaseCommit, Variant};

pub(crate) fn with_predictions(beats: Vec<Beat<TwoPhaseCommit>>) -> Vec<Beat<TwoPhaseCommit>> {
    add_predictions(beats, |beat| match beat.title {
        "order" => beat.asking(FIRST_RECORD_QUESTION, some_are_up, first_record_answer),
        "yes" => beat.asking(VOTE_OUTCOME_QUESTION, vote_is_open, vote_outcome_answer),
        "votes" => beat.asking(COMMIT_MOMENT_QUESTION, waits_for_disk, commit_moment_answer),
        "crash" => beat.asking(IN_DOUBT_QUESTION, leaves_doubt, in_doubt_answer),
        "doubt" => beat.asking(RESPONDER_QUESTION, can_be_answered, responder_answer),
        _ => beat,
    })
}

const FIRST_RECORD_QUESTION: Question = (
    "A node is asked to take part. What will it write to its log first?",
    &["A promise to commit", "The change itself", "A refusal"],
);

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

const VOTE_OUTCOME_QUESTION: Question = (
    "One node has voted yes. How does the vote end?",
    &["Every node votes yes", "Another node votes no", "A vote does not arrive in time"],
);

fn vote_is_open(now: &Now) -> bool {
    first_yes(now).and_then(|(_, tx)| tx_history(now, tx)).is_some_and(|tx_history| {
        tx_history.verdict.is_none() && tx_history.votes.values().all(|vote| *vote == Vote::Yes)
    })
}

fn vote_outcome_answer(now: &Now) -> Option<usize> {
    const ALL_YES: usize = 0;
    const A_NO: usize = 1;
    const TIMED_OUT: usize = 2;
    let (_, voted_tx) = first_yes(now)?;
    if last_yes(now) == Some(voted_tx) {
        return Some(ALL_YES);
    }
    find_note(now, |_, note| match note {
        Note::Voted { tx, vote: Vote::No } if *tx == voted_tx => Some(A_NO),
        Note::Verdict { tx, why: Why::TimedOut { .. }, .. } if *tx == voted_tx => Some(TIMED_OUT),
        _ => None,
    })
}

/// Returns the sender and transaction of the first yes vote.
fn first_yes(now: &Now) -> Option<(NodeId, Tx)> {
    now.flights.iter().find_map(|envelope| match envelope.message {
        Message::Yes { tx, .. } => Some((envelope.name.from, tx)),
        _ => None,
    })
}

const COMMIT_MOMENT_QUESTION: Question = (
    "Every node has voted yes. At which moment is the transfer committed?",
    &[
        "When COMMIT is on the coordinator's disk",
        "When the last yes arrives",
        "Only after the coordinator has restarted",
    ],
);

fn waits_for_disk(now: &Now) -> bool {
    now.protocol.is_enabled(Line::CommitPoint) && !now.protocol.is_replicated()
}

fn commit_moment_answer(now: &Now) -> Option<usize> {
    const ON_DISK: usize = 0;
    let answer_if_disk_first = |tx: Tx| {
        let mut others =
            tx_history(now, tx)?.decisions.iter().filter(|(who, _)| **who != COORDINATOR);
        others.all(|(_, decision)| *decision != Decision::Commit).then_some(ON_DISK)
    };
    let narrated = find_note(now, |_, note| match note {
        Note::Verdict { tx, decision: Decision::Commit, .. } => {
            forced(now).and(answer_if_disk_first(*tx))
        }
        _ => None,
    });
    narrated.or_else(|| answer_if_disk_first(committed_during_crash(now)?))
}

const IN_DOUBT_QUESTION: Question = (
    "The coordinator is down. What will the nodes do that have voted yes?",
    &["Wait and keep asking", "Abort", "Commit"],
);

/// Whether the coordinator has just crashed and left nodes in doubt, with no decision in flight to
/// any node.
fn leaves_doubt(now: &Now) -> bool {
    let decision_in_flight = now.flights.iter().any(|envelope| {
        envelope.journey.is_in_flight()
            && matches!(envelope.message, Message::Commit { .. } | Message::Abort { .. })
    });
    crashed(now) == Some(COORDINATOR) && !decision_in_flight && !in_doubt(now).is_empty()
}

/// Returns the index of the right option for the question of what nodes in doubt do while the
/// coordinator is down.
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

const RESPONDER_QUESTION: Question = (
    "A node in doubt has asked for the decision. What will happen next?",
    &[
        "The coordinator sends the decision",
        "Another node sends the decision",
        "A node takes over from the coordinator",
        "The other participants are in doubt, too",
    ],
);

/// Returns whether a participant has requested the decision and can get a reply: the coordinator is
/// up, or the protocol lets it ask peers or backups.
fn can_be_answered(now: &Now) -> bool {
    let asks_others = now.protocol.is_replicated()
        || matches!(now.protocol.variant, Variant::Cooperative | Variant::ThreePhase);
    first_ask(now).is_some() && (asks_others || now.world.is_up(COORDINATOR))
}

/// Answers "A node in doubt has asked for the decision. What will happen next?"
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

/// Returns the first node that asked for a decision, and the transaction.
fn first_ask(now: &Now) -> Option<(NodeId, Tx)> {
    now.flights.iter().find_map(|envelope| match envelope.message {
        Message::Ask { tx } => Some((envelope.name.from, tx)),
        _ => None,
    })
}
