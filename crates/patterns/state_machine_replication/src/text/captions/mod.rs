//! The caption of each event, in the scene's names. The event's notes follow it (`notes.rs`).
//!
//! One step can append, commit and apply several entries, each with a note. So a caption is a list
//! of clauses, the most important first, and ends where the notes leave no more room.

mod deliveries;
mod elections;
mod local;
mod network;
mod notes;
mod nouns;
mod replication;

use super::{Forgotten, crashes_and_forgets, forgets_in_step};
use crate::Raft;
use crate::engine::message::Note;
use lesson::kit::faults::crashed_node;
use lesson::{Caption, Moment};
use sim::machines::fault_subject_phrase;
use sim::{Event, NodeId, Outcome, Protocol};

pub(crate) use notes::{is_unheard, note};
pub(super) use nouns::{range, request};

/// Number of words that fit under the scene, for a caption and its notes together.
const WORDS_MAX: usize = 25;

type Now<'m> = Moment<'m, Raft>;

/// A main clause and its optional continuations, which start with their own space or punctuation.
type Clauses = Vec<Caption>;

/// Returns the caption of this step, or `None` to use the generic caption.
pub(crate) fn caption(now: &Now<'_>) -> Option<Caption> {
    let caption = network::caption(now).or_else(|| Some(join(now, clauses(now)?)));
    let Some((who, forgotten)) =
        crashed_node(now).and_then(|who| Some((who, forgotten(now, who)?)))
    else {
        return caption;
    };
    if let Some(step) = caption {
        return Some(forgets_in_step(step, &forgotten));
    }
    let role = &now.protocol.cast()[who.index()];
    let machine = fault_subject_phrase(&role.name, role.kind, Raft::devices_by_node_kind());
    Some(crashes_and_forgets(Caption::node(who, machine), &forgotten))
}

fn clauses(now: &Now<'_>) -> Option<Clauses> {
    match now.step.event.as_ref()? {
        Event::Command { node, command } => Some(vec![local::command(now, *node, command)?]),
        _ if now.step.applied.outcome != Outcome::TookEffect => None,
        Event::Deliver { from, to, message } => Some(deliveries::clauses(now, *from, *to, message)),
        Event::Timer { node, timer } => Some(local::timer(now, *node, *timer)),
        Event::Fsynced { node, .. } => Some(local::fsync(now, *node)),
        Event::Start | Event::Fault(_) => None,
    }
}

/// Joins as many clauses as fit beside the step's notes.
fn join(now: &Now<'_>, clauses: Clauses) -> Caption {
    let notes = now.notes().map(|(_, it)| note(now.protocol, now.world, it).spaces() + 1);
    let mut clauses = clauses.into_iter();
    let mut joined = clauses.next().unwrap_or_default();
    let mut words = notes.sum::<usize>() + joined.spaces() + 1;
    for clause in clauses {
        words += clause.spaces();
        if words > WORDS_MAX {
            break;
        }
        joined = joined + clause;
    }
    joined.sentence()
}

fn has_note(now: &Now<'_>, is_wanted: fn(&Note) -> bool) -> bool {
    now.notes().any(|(_, note)| is_wanted(note))
}

fn has_notes(now: &Now<'_>) -> bool {
    now.notes().next().is_some()
}

/// Returns the requests that a crashed node had accepted and kept only in memory.
fn forgotten<'n>(now: &Now<'n>, who: NodeId) -> Option<Forgotten<'n>> {
    let node = now.world.node(who);
    if let Some(client) = node.client() {
        let (open, queued) = (client.open?.sequence, client.queue.len());
        return Some(Forgotten::Requests { open, queued });
    }
    let queue = &node.server()?.lead()?.changes.0.queue;
    (!queue.is_empty()).then_some(Forgotten::Changes(queue))
}
