//! Custom captions for commands, replies to alerts, and crashes that make a node forget requests.
//! All other steps are described by a generic sentence. The wording is in `text/events.rs` and
//! `text/commands.rs`.

use super::requests::applied_by;
use super::{Now, name};
use crate::engine::machine::Action;
use crate::engine::message::{Command, Note};
use crate::kit::faults::crashed;
use crate::lesson::text::{command_issued, fsync_completed, message_delivered, timer_fired};
use crate::sim::machines::machine_name;
use crate::sim::{Event, NodeId, Outcome, Protocol};
use crate::text;
use crate::text::Forgotten;
use crate::{Raft, Replication};

/// Returns the caption of this step, or `None` to use the generic caption.
pub(crate) fn caption(now: &Now<'_>) -> Option<String> {
    let caption = command(now).or_else(|| alert_answered(now));
    let Some((who, forgotten)) = crashed(now).and_then(|who| Some((who, forgotten(now, who)?)))
    else {
        return caption;
    };
    let kind = now.protocol.cast()[who.index()].kind;
    let who = name(now, who);
    let step = match &now.step.event {
        Some(Event::Fault(_)) => {
            return Some(text::crashes_and_forgets(&machine_name(&who, kind), &forgotten));
        }
        Some(Event::Deliver { from, message, .. }) => {
            message_delivered(&text::names::title(message), &name(now, *from), &who)
        }
        Some(Event::Timer { timer, .. }) => timer_fired(&who, timer),
        Some(Event::Forced { .. }) => fsync_completed(&who),
        _ => caption.clone()?,
    };
    Some(text::forgets_in_step(&caption.unwrap_or(step), &forgotten))
}

fn command(now: &Now<'_>) -> Option<String> {
    let (who, command) = now.command().filter(|_| now.step.applied.outcome == Outcome::Done)?;
    // A request is not sent if the client crashes, or while its previous one is open.
    let is_request = matches!(command, Command::Ask(Action::Reset | Action::Read));
    if (is_request || now.is_interrupted()) && now.sent().next().is_none() {
        return Some(command_issued(&name(now, who), command, None));
    }
    let is_repaired = now.notes().any(|(_, note)| matches!(note, Note::Repaired { .. }));
    if *command == Command::Repair && !is_repaired {
        return Some(text::needs_no_repair(&name(now, who)));
    }
    Some(text::command_caption(&name(now, who), command))
}

/// Returns the caption of the reply to an alert. It names the nodes that have applied the alert by
/// then, because the story asks the learner to predict how many have.
fn alert_answered(now: &Now<'_>) -> Option<String> {
    let (from, to, message) = now.arrived().filter(|_| now.protocol.nodes > 1)?;
    let (have, running) = applied_by(now)?;
    Some(text::alert_answered(&name(now, to), message, from, (&have, running)))
}

/// Returns the requests that a crashed node had accepted and kept only in memory.
fn forgotten<'n>(now: &Now<'n>, who: NodeId) -> Option<Forgotten<'n>> {
    let node = now.world.node(who);
    if let Some(client) = node.client() {
        let (open, queued) = (client.open?.sequence, client.queued().len());
        return Some(Forgotten::Requests { open, queued });
    }
    let queue = &node.server()?.lead()?.changes.0.queue;
    (!queue.is_empty()).then_some(Forgotten::Changes(queue))
}

/// Whether no node listens to `client`. Without replication, there can be more sensors than nodes.
pub(super) fn is_unheard(raft: &Raft, client: NodeId) -> bool {
    raft.replication == Replication::None && raft.listeners(client).next().is_none()
}

/// Returns the sentence for a note.
pub(crate) fn note(raft: &Raft, note: &Note) -> String {
    match note {
        Note::Asked { op, .. } if is_unheard(raft, op.at) => text::unheard_request(op.number),
        _ => note.to_string(),
    }
}
