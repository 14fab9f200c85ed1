//! The released `Beat::predict` of the story's parts, frozen for programs that call it. The lab
//! asks the questions of `story/adaptive/questions.rs` instead.

use crate::Raft;
use crate::engine::message::{Message, Note};
use crate::kit::story::{Question, add_predictions};
use crate::lesson::Beat;
use crate::sim::NodeId;
use crate::story::adaptive::Now;
use crate::story::adaptive::crashes::{caught_up_index, elected, has_all_committed};
use crate::story::adaptive::elections::voters_of;
use crate::story::adaptive::logs::known_replicas;
use crate::story::adaptive::requests::applied_by;

pub(crate) fn with_predictions(beats: Vec<Beat<Raft>>) -> Vec<Beat<Raft>> {
    add_predictions(beats, |beat| match beat.title {
        "stands" => beat.asking(ELECTION_QUESTION, |now| now.protocol.nodes > 1, election_outcome),
        "appends" => beat.asking(APPLY_TIME_QUESTION, waits_for_others, apply_timing),
        "alert" => {
            beat.asking(APPLIED_COUNT_QUESTION, |now| now.protocol.nodes > 1, applied_count_answer)
        }
        "restart" => beat.asking(CATCH_UP_QUESTION, has_one_leader, catch_up_method),
        "leader-crash" => beat.asking(SURVIVAL_QUESTION, |_| true, surviving_entries),
        _ => beat,
    })
}

const ELECTION_QUESTION: Question = (
    "This node's timer ran out first. How will the election end?",
    &["This node wins", "Another node wins", "A candidate times out without a majority"],
);

fn election_outcome(now: &Now<'_>) -> Option<usize> {
    const THIS_NODE: usize = 0;
    const ANOTHER_NODE: usize = 1;
    const NO_WINNER: usize = 2;
    let first_leader = || now.world.history().leaders.first_key_value().map(|(_, who)| *who);
    now.notes().find_map(|(who, note)| match note {
        Note::Leads { .. } => {
            let is_first_candidate =
                first_leader() == Some(who) && first_candidate(now) == Some(who);
            Some(if is_first_candidate { THIS_NODE } else { ANOTHER_NODE })
        }
        Note::SplitVote { .. } => Some(NO_WINNER),
        _ => None,
    })
}

/// Returns the sender of the run's first vote request.
fn first_candidate(now: &Now<'_>) -> Option<NodeId> {
    let asks = |message: &Message| matches!(message, Message::Vote { .. });
    now.flights.iter().find(|envelope| asks(&envelope.message)).map(|envelope| envelope.name.from)
}

const APPLY_TIME_QUESTION: Question = (
    "When will the leader act on this entry?",
    &["At once", "When a majority has it on disk", "When every node has it on disk"],
);

/// Whether to ask the learner when the leader will apply the new entry. The entry must not be
/// applied yet, and there must be at least three voters, so that a majority differs from all nodes.
fn waits_for_others(now: &Now<'_>) -> bool {
    let is_applied = now.notes().any(|(_, note)| matches!(note, Note::Applied { .. }));
    now.protocol.latest_voters(now.world).count() > 2 && !is_applied
}

/// Returns the index of the right answer to `APPLY_TIME_QUESTION`, if this step applies an entry.
fn apply_timing(now: &Now<'_>) -> Option<usize> {
    const AT_ONCE: usize = 0;
    const WITH_A_MAJORITY: usize = 1;
    let (who, index) = now.notes().find_map(|(who, note)| match note {
        Note::Applied { index, .. } => Some((who, *index)),
        _ => None,
    })?;
    // Count the replicas that the leader knows of at the moment when it applies the entry.
    let replicas = known_replicas(now, who, index)?;
    let is_majority = replicas >= voters_of(now, who)?.majority();
    Some(if is_majority { WITH_A_MAJORITY } else { AT_ONCE })
}

const APPLIED_COUNT_QUESTION: Question = (
    "The sensor will get an answer. How many running nodes will have applied the alert by then?",
    &["None", "Some", "All"],
);

fn applied_count_answer(now: &Now<'_>) -> Option<usize> {
    const NONE: usize = 0;
    const SOME: usize = 1;
    const ALL: usize = 2;
    let (have, running) = applied_by(now)?;
    Some(match have.len() {
        0 => NONE,
        some if some < running => SOME,
        _ => ALL,
    })
}

const CATCH_UP_QUESTION: Question = (
    "How will the restarted node catch up?",
    &[
        "From its log and the entries it is sent",
        "From a copy of the leader's state",
        "It will not",
    ],
);

fn has_one_leader(now: &Now<'_>) -> bool {
    now.world.history().leading.len() == 1
}

/// Returns the index of the right answer to `CATCH_UP_QUESTION`, if this step decides it.
fn catch_up_method(now: &Now<'_>) -> Option<usize> {
    const FROM_ITS_LOG: usize = 0;
    const FROM_A_SNAPSHOT: usize = 1;
    const NOT_AT_ALL: usize = 2;
    now.notes().find_map(|(who, note)| match note {
        Note::Installed { .. } => Some(FROM_A_SNAPSHOT),
        Note::Unreadable { .. } => Some(NOT_AT_ALL),
        Note::Applied { .. } | Note::Committed { .. } => {
            caught_up_index(now, who).map(|_| FROM_ITS_LOG)
        }
        _ => None,
    })
}

const SURVIVAL_QUESTION: Question = (
    "The leader has crashed. Which of the committed entries will the next leader have?",
    &["All of them", "Only some of them", "None of them"],
);

/// Returns the index of the right answer to `SURVIVAL_QUESTION`, if this step elects a leader.
fn surviving_entries(now: &Now<'_>) -> Option<usize> {
    const ALL: usize = 0;
    const SOME: usize = 1;
    const NONE: usize = 2;
    let (who, _) = elected(now)?;
    let log = &now.world.node(who).server()?.log;
    let mut committed = (1..).zip(now.world.history().committed());
    let has_any = log.base().index > 0 || committed.any(|(index, it)| log.get(index) == Some(it));
    Some(match (has_all_committed(now, who), has_any) {
        (true, _) => ALL,
        (false, true) => SOME,
        (false, false) => NONE,
    })
}
