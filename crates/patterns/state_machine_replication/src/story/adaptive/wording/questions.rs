//! The wording of the questions that the story asks outside the chapters, with their answers and
//! the reasons for them. `ALTERNATE_ANSWERS` refers to the answers by index.

use super::clauses::HAS;
use crate::checks::leaderless::Obstacle;
use crate::engine::rules::majority;
use crate::text::{Cluster, because, node};
use crate::{Raft, Replication};
use sim::NodeId;

pub(crate) const ELECTION_ANSWERS: [&str; 3] =
    ["This node wins", "Another node wins", "No node wins"];

pub(crate) fn election_question(who: NodeId, term: u32) -> String {
    format!("The timer of {} has run out. How will the election for term {term} end?", node(who))
}

pub(crate) const HEAD_START: &str =
    "The node whose timer runs out first is the first to ask for votes, which is a head start.";

pub(crate) fn overtaken(who: NodeId, winner: NodeId) -> String {
    format!(
        "{} has collected the votes of a majority, and {} has not. An early timer is only a head \
         start, because the votes decide.",
        node(winner),
        node(who)
    )
}

pub(crate) fn term_without_winner(raft: &Raft, term: u32, why: Option<Obstacle>) -> String {
    let why = match why {
        Some(_) => because(raft, why),
        None => ", and too few nodes still have their one vote of that term".to_string(),
    };
    format!("No candidate got a majority for term {term}{why}.")
}

pub(crate) const APPLY_TIME_ANSWERS: [&str; 4] = [
    "At once",
    "When a majority has it on disk",
    "When every node has it on disk",
    "Not in this run",
];

pub(crate) fn apply_time_question(who: NodeId, index: u32) -> String {
    format!("When will {} act on this entry, number {index}?", node(who))
}

/// Explains that `who` applies an entry when it knows of `copies` copies on disk.
pub(crate) fn acts_with(who: NodeId, index: u32, copies: usize, cluster: Cluster) -> String {
    format!(
        "{} applies entry {index} once it knows that {} it on disk. A majority is {}.",
        node(who),
        cluster.subject(copies, HAS),
        majority(cluster.size)
    )
}

pub(crate) fn never_acts(who: NodeId) -> String {
    format!("{} never learns that this entry is committed, so it may not act on it.", node(who))
}

pub(crate) const APPLIED_COUNT_ANSWERS: [&str; 3] = ["None", "Some", "All"];

pub(crate) fn applied_count_question(sensor: &str) -> String {
    format!(
        "{sensor} will get an answer. How many running nodes will have applied the alert by then?"
    )
}

/// Explains why `have` of the `running` nodes have applied an alert when the reply arrives.
pub(crate) fn applied_when_answered(
    by: NodeId,
    (have, running): (usize, usize),
    replication: Replication,
) -> String {
    let by = node(by);
    let some = Cluster { size: running, noun: "running node" }.subject(have, HAS);
    match replication {
        _ if have == 0 => format!(
            "{by} had applied the alert when it answered, but it has crashed or paused since. No \
             other running node has got that far."
        ),
        _ if have == running => format!(
            "By the time the answer of {by} arrives, the alert has reached every running node, and \
             each has applied it."
        ),
        Replication::Raft => format!(
            "{by} answers once it has applied the alert, and the others follow only when later \
             messages reach them. So far {some} applied it."
        ),
        Replication::None => format!(
            "Without replication, a node applies the alert only if it receives it from the sensor. \
             So far {some} applied it."
        ),
    }
}

pub(crate) const CATCH_UP_ANSWERS: [&str; 3] =
    ["From its log and the entries it is sent", "From a copy of the leader's state", "It will not"];

pub(crate) fn catch_up_question(who: NodeId) -> String {
    format!("How will {} catch up?", node(who))
}

pub(crate) const COMPACTED: &str = "\
The leader had replaced old entries by a snapshot, so it could no longer send them one by one.";

pub(crate) fn replays_log(who: NodeId, index: u32) -> String {
    format!(
        "{} has its log up to entry {index}, from its disk or from a leader, and applies it in \
         order. So it needs no copy of the leader's state.",
        node(who)
    )
}

/// The state of a restarted node that never catches up.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum Straggler {
    /// It waits for a new disk.
    LostLog,
    /// It is down or paused.
    Stopped,
    /// It runs, but no leader has brought it up to date.
    Uninformed,
}

pub(crate) fn stays_behind(who: NodeId, index: u32, why: Straggler) -> String {
    let why = match why {
        Straggler::LostLog => "it has lost its log and waits for a repair",
        Straggler::Stopped => "it has crashed again or is paused",
        Straggler::Uninformed => "no leader has brought it that far",
    };
    format!("{} has not applied entry {index} when the run ends, because {why}.", node(who))
}

pub(crate) const SURVIVAL_ANSWERS: [&str; 4] =
    ["All of them", "Only some of them", "None of them", "No new leader is elected"];

pub(crate) fn survival_question(who: NodeId) -> String {
    format!("{} has crashed. Which of the committed entries will the next leader have?", node(who))
}

/// Explains that `leader` has `kept` of the `count` entries that were committed.
pub(crate) fn inherits(raft: &Raft, leader: NodeId, (kept, count): (usize, usize)) -> String {
    let has = match kept {
        0 => "none of the committed entries".to_string(),
        _ if kept == count => "every committed entry".to_string(),
        _ => format!("only {kept} of the {count} committed entries"),
    };
    let why = match (raft.preserves_committed_entries(), kept == count) {
        (true, true) => {
            " A majority stored each, and a node never votes for a candidate whose log is behind."
        }
        (true, false) => "",
        (false, true) => " That is not guaranteed here, because a rule that ensures it is off.",
        (false, false) => " It could win because a rule that prevents this is off.",
    };
    format!("{} is elected with {has}.{why}", node(leader))
}

pub(crate) fn no_successor(raft: &Raft, why: Option<Obstacle>) -> String {
    format!("No node wins another election in this run{}.", because(raft, why))
}
