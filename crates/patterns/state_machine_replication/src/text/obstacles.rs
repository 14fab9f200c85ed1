//! The wording of the reasons why no node wins an election, for verdicts and for the story.

use super::node;
use crate::Raft;
use crate::checks::leaderless::Obstacle;
use sim::NodeId;

/// Returns a clause such as ", because no node reaches a majority", or nothing without a reason.
pub(crate) fn because(raft: &Raft, why: Option<Obstacle>) -> String {
    why.map_or(String::new(), |why| format!(", because {}", obstacle(raft, why)))
}

pub(crate) fn obstacle(raft: &Raft, why: Obstacle) -> String {
    match why {
        Obstacle::TooFew { working: 0, .. } => "no node that votes is working".to_string(),
        Obstacle::TooFew { working, needed } => {
            let are = if working == 1 { "node is" } else { "nodes are" };
            format!("an election needs {needed} votes and only {working} {are} able to vote")
        }
        Obstacle::Separated => "no node is connected to a majority".to_string(),
        Obstacle::SlowRoundTrips(needed) if raft.force > Some(raft.delay) => format!(
            "an election's disk writes and round trips take about {needed}, and a timeout lasts {}",
            timeouts(raft)
        ),
        Obstacle::SlowRoundTrips(needed) => format!(
            "an election's round trips take about {needed}, and a timeout lasts {}",
            timeouts(raft)
        ),
        Obstacle::EqualTimeouts => {
            "equal timeouts let the nodes become candidates together and split the votes"
                .to_string()
        }
        Obstacle::NarrowTimeouts => {
            "nearly equal timeouts let nodes become candidates together and split the votes"
                .to_string()
        }
        Obstacle::Chance => {
            "timers ran out close together by chance, and the votes were split".to_string()
        }
        Obstacle::Unanswered => "requests for votes or their replies were lost or late".to_string(),
    }
}

/// Formats the range of election timeouts: "150 ms to 300 ms", "exactly 2 s".
pub(crate) fn timeouts(raft: &Raft) -> String {
    match raft.timeout_range() {
        (shortest, longest) if shortest == longest => format!("exactly {shortest}"),
        (shortest, longest) => format!("{shortest} to {longest}"),
    }
}

/// Says why a `leader` that hears no majority is not replaced.
pub(crate) fn blocks_election(leader: NodeId) -> String {
    format!(
        "{} hears no majority, so it cannot commit. But its heartbeats still arrive, and keep the \
         followers from starting an election.",
        node(leader)
    )
}
