//! Tests of the behavior that is specific to leader-follower replication. The crate's top-level
//! `tests/` folder covers what all patterns share.

mod sentences;
mod chapters;
mod experiments;
mod faults;
mod free_play;
mod interrupted_failover;
mod late_messages;
mod rules;
mod scenes;
mod sweep_results;
mod theory;
mod verdicts;

use super::LeaderFollower;
use crate::engine::cast::name;
use crate::engine::note::Note;
use lesson::run::Trace;

testing::use_library!(leader_follower);

#[track_caller]
fn run(query: &str) -> Trace {
    testing::run::<LeaderFollower>(query)
}

/// Returns what the users of a run were told, in order, such as `Ana saved Elm` or `Ben saw Oak`.
fn replies(query: &str) -> Vec<String> {
    let reply = |(_, user, note)| match note {
        Note::Saved { address, .. } => Some(format!("{} saved {}", name(user), address.street())),
        Note::Shown { address, .. } => Some(format!("{} saw {}", name(user), address.street())),
        Note::SaveTimedOut { .. } | Note::ReloadTimedOut => Some(format!("{} gave up", name(user))),
        _ => None,
    };
    testing::notes::<LeaderFollower>(query).into_iter().filter_map(reply).collect()
}
