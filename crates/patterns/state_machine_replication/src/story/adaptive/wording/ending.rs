//! The wording of the story's last part.

use crate::Raft;
use crate::checks::leaderless::Obstacle;
use crate::engine::machine::{Action, Status};
use crate::text::{Cluster, because};
use lesson::kit::words::{capitalize, pluralize};

/// The clients' history is not linearizable.
pub(crate) const IMPOSSIBLE_RESULTS: &str =
    "Clients got results that a single machine could not give.";
/// Without replication, two logs differ.
pub(crate) const DIFFERENT_REQUESTS: &str = "The nodes have applied different requests.";
/// Without replication, a connected majority has no leader.
pub(crate) const NEVER_A_LEADER: &str = "No node leads, because replication is off.";

/// Reports the requests without an answer, each given with its client.
pub(crate) fn unanswered(open: &[(&str, Action)]) -> Option<String> {
    Some(match open {
        [] => return None,
        [(client, action)] => format!("{client} has no answer to “{action}”."),
        [(client, first), (other, second)] if client == other => {
            format!("{client} has no answer to “{first}” or “{second}”.")
        }
        [(client, first), (other, second)] => {
            format!("{client} has no answer to “{first}”, nor {other} to “{second}”.")
        }
        all if all.iter().any(|(_, action)| *action == Action::Alert) => {
            format!("{} requests have no answer, including an alert.", all.len())
        }
        all => format!("{} requests have no answer.", all.len()),
    })
}

pub(crate) fn dropped_changes(count: usize) -> Option<String> {
    let were = if count == 1 { "was" } else { "were" };
    (count > 0).then(|| format!("{} {were} dropped.", pluralize(count as u64, "membership change")))
}

/// The way in which a cluster lacks a leader.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum Vacancy {
    /// No election was ever won.
    NeverElected,
    /// Every leader has crashed or stepped down.
    Lost,
    /// A node leads, but it is paused or does not reach a majority.
    Isolated,
}

pub(crate) fn leaderless(raft: &Raft, vacancy: Vacancy, why: Option<Obstacle>) -> String {
    let fact = match vacancy {
        Vacancy::NeverElected => "No leader was elected",
        Vacancy::Lost => "No node leads any longer",
        Vacancy::Isolated => "No running leader reaches a majority",
    };
    format!("{fact}{}.", because(raft, why))
}

/// Says how many of the working nodes have the most restrictive of their `statuses`.
pub(crate) fn final_status(statuses: &[Status], Cluster { noun, .. }: Cluster) -> Option<String> {
    let status = statuses.iter().max()?;
    let count = statuses.iter().filter(|it| *it == status).count();
    let who = match (count, statuses.len()) {
        (_, 1) => format!("the only working {noun} says"),
        (2, 2) => format!("both working {noun}s say"),
        (1, all) => format!("only 1 of {all} working {noun}s says"),
        (_, all) if count < all => format!("only {count} of {all} working {noun}s say"),
        (_, all) => format!("all {all} working {noun}s say"),
    };
    Some(format!("{} that the machine is {status}.", capitalize(&who)))
}
