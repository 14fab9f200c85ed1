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
use crate::kit::story::part;
use crate::lesson::Beat;
use crate::sim::NodeId;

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
/// and the removed node, if any.
fn config_change(now: &Now<'_>) -> Option<(NodeId, Voters, u32, Option<NodeId>)> {
    now.notes().find_map(|(who, note)| match note {
        Note::Counts { voters } => {
            let server = now.world.node(who).server()?;
            server.lead()?;
            let (index, _) = server.log.voters().filter(|(_, last)| last == voters)?;
            let earlier = server.log.entries().iter().take((index - server.log.first()) as usize);
            let before = earlier.rev().find_map(|entry| match entry.what {
                Payload::Voters(voters) => Some(voters),
                _ => None,
            });
            let before = before.or(server.snapshot.machine.voters.0);
            let before = before.unwrap_or_else(|| now.protocol.initial_voters());
            Some((who, *voters, index, before.iter().find(|id| !voters.has(*id))))
        }
        _ => None,
    })
}

fn voters(now: &Now<'_>) -> Option<String> {
    let (leader, voters, index, removed_node) = config_change(now)?;
    removed_node.is_none().then(|| text::voters(leader, voters, index))
}

fn removed(now: &Now<'_>) -> Option<String> {
    let (leader, voters, index, removed_node) = config_change(now)?;
    Some(text::removed(leader, removed_node?, voters, index))
}
