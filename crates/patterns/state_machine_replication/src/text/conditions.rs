//! The conditions `has=NAME`, which only the settings or the typed state can decide.

use crate::engine::machine::Status;
use crate::engine::message::{Message, Note};
use crate::engine::run_end::reaches_majority;
use crate::{Raft, Replication};
use lesson::{Conditions, DerivedFact, Shot};
use sim::NodeId;

pub(crate) const CONDITIONS: Conditions<Raft> = Conditions {
    names: &["majority", "majority-before", "minority", "request", "awaited-reply", "new-shutdown"],
    holds,
    derived_facts,
};

fn holds(raft: &Raft, shot: &Shot<'_, Raft>, name: &str) -> bool {
    let record = shot.trace.record(shot.event);
    let has_majority = |world| raft.replication == Replication::None || raft.has_majority(world);
    match name {
        "majority" => has_majority(shot.world),
        "majority-before" => has_majority(shot.before),
        "minority" => record.node.is_some_and(|node| {
            let server = shot.world.node(node).server();
            server.is_some_and(|it| !reaches_majority(shot.world, node, raft.voters(it)))
        }),
        "request" => record
            .message
            .is_some_and(|id| matches!(shot.payloads[id as usize], Message::Request { .. })),
        "awaited-reply" => is_awaited_reply(shot) == Some(true),
        "new-shutdown" => is_new_shutdown(shot),
        _ => false,
    }
}

/// Whether the event's message answers the request that its receiver still waits for.
fn is_awaited_reply(shot: &Shot<'_, Raft>) -> Option<bool> {
    let record = shot.trace.record(shot.event);
    let open = shot.world.node(record.node?).client()?.open?;
    Some(matches!(
        shot.payloads[record.message? as usize],
        Message::Reply { sequence, .. } | Message::Redirect { sequence, .. }
            if sequence == open.sequence
    ))
}

/// Whether the event applies an alert that no node has applied before.
fn is_new_shutdown(shot: &Shot<'_, Raft>) -> bool {
    let shutdown = |note: &Note| match note {
        Note::Machine { index, status: Status::ShutDown } => Some(*index),
        _ => None,
    };
    let Some(index) = shot.find_current_note(|_, note| shutdown(note)) else { return false };
    let mut earlier = shot.notes().iter().filter(|(event, ..)| *event < shot.event);
    !earlier.any(|(.., note)| shutdown(note) == Some(index))
}

/// Returns these facts:
///
/// - `votes-for`: A node votes for the second node, which is another one.
/// - `backs-older-log`: It does so although its own log is newer.
/// - `votes-again`: It has voted for a different candidate in that term before.
fn derived_facts(_: &Raft, shot: &Shot<'_, Raft>) -> Vec<DerivedFact> {
    let (mut facts, mut votes) = (Vec::new(), Vec::new());
    for &(event, node, ref note) in shot.notes() {
        let Note::Votes { term, candidate } = *note else { continue };
        let mut add = |id| facts.push(DerivedFact::new(id, event, node).to(candidate));
        if votes.iter().any(|(voter, other)| *voter == (node, term) && *other != candidate) {
            add("votes-again");
        }
        votes.push(((node, term), candidate));
        if candidate != node {
            add("votes-for");
            if has_newer_log(shot, event, node, candidate) {
                add("backs-older-log");
            }
        }
    }
    facts
}

fn has_newer_log(shot: &Shot<'_, Raft>, event: u32, voter: NodeId, candidate: NodeId) -> bool {
    let is_newer = shot.trace.with_shot::<Raft, _>(event, |_, then| {
        let last = |node| then.world.node(node).server().map(|server| server.log.last());
        last(voter) > last(candidate)
    });
    is_newer == Some(true)
}
