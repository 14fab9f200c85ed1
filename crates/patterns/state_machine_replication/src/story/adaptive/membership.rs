//! Narrates Raft's membership changes: a new node copies the log, a leader adds a voter, or a
//! leader removes one. The wording is in `wording/membership.rs`.
//!
//! A new node must copy the log before it may vote. The leader then appends the new set of voters,
//! called a configuration, to its log. A removal is a configuration too. Each takes effect even
//! before it is committed.

use super::Now;
use super::wording as text;
use crate::Raft;
use crate::engine::log::Payload;
use crate::engine::message::{ChangeStatus, Note};
use crate::engine::voters::{Change, Voters};
use lesson::Beat;
use lesson::kit::story::part;
use sim::NodeId;

pub(super) fn parts() -> [Beat<Raft>; 3] {
    [part("copies", catch_up), part("voters", voters), part("removed", removed)]
}

fn catch_up(now: &Now<'_>) -> Option<String> {
    now.notes().find_map(|(who, note)| match note {
        Note::Reconfigures { change: Change::Add(new), course: ChangeStatus::CopiesFirst } => {
            let leader = now.world.node(who).server()?;
            Some(text::catch_up(*new, who, leader.log.last().index))
        }
        _ => None,
    })
}

/// If a leader has just appended a configuration, returns the leader, the configuration, its index
/// and the nodes that this step has removed.
fn config_change(now: &Now<'_>) -> Option<(NodeId, Voters, u32, Vec<NodeId>)> {
    let changes = now.notes().filter(|(_, note)| matches!(note, Note::Counts { .. })).count();
    now.notes().find_map(|(who, note)| match note {
        Note::Counts { voters } => {
            let server = now.world.node(who).server()?;
            server.lead()?;
            let (index, _) = server.log.voters().filter(|(_, last)| last == voters)?;
            let earlier = server.log.entries().iter().take((index - server.log.first()) as usize);
            let mut earlier_sets = earlier.rev().filter_map(|entry| match entry.what {
                Payload::Voters(voters) => Some(voters),
                _ => None,
            });
            let before = earlier_sets.nth(changes - 1).or(server.snapshot.machine.voters.0);
            let before = before.unwrap_or_else(|| now.protocol.initial_voters());
            Some((who, *voters, index, before.iter().filter(|id| !voters.has(*id)).collect()))
        }
        _ => None,
    })
}

fn voters(now: &Now<'_>) -> Option<String> {
    let (leader, voters, index, removed) = config_change(now)?;
    removed.is_empty().then(|| text::voters(leader, voters, index))
}

fn removed(now: &Now<'_>) -> Option<String> {
    let (leader, voters, index, removed) = config_change(now)?;
    (!removed.is_empty()).then(|| text::removed(leader, &removed, voters, index))
}
