//! The conditions of `narration.txt` that only the typed state can decide.

use crate::engine::machine::Status;
use crate::engine::message::{Message, Note};
use crate::engine::run_end::reaches_majority;
use crate::{Raft, Replication};
use lesson::Shot;

/// Decides the condition `has=NAME`.
pub(crate) fn has(raft: &Raft, shot: &Shot<'_, Raft>, name: &str) -> bool {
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
