//! The caption of each event, which names a message as its capsule does. The notes that follow it
//! tell the effect.

use super::network;
use crate::Paxos;
use crate::engine::ballot::for_car;
use crate::engine::cast::{code, is_robot, person};
use crate::engine::message::{Message, Note, Timer};
use lesson::{Caption, Moment, caption};
use sim::{Event, Fault, NodeId, Outcome};

pub(super) type Now<'m> = Moment<'m, Paxos>;

/// Returns the caption of this step, or `None` to use the generic caption.
pub(crate) fn caption(now: &Now<'_>) -> Option<Caption> {
    network::caption(now).or_else(|| {
        let (actor, predicate) = action(now)?;
        Some(caption!("{} {predicate}.", name(actor)))
    })
}

/// Returns the node that acts, and the words after its name.
fn action(now: &Now<'_>) -> Option<(NodeId, Caption)> {
    let action = match (now.step.event.as_ref()?, now.step.applied.outcome) {
        (Event::Command { node, command }, Outcome::Lost(why) | Outcome::NoEffect(why)) => {
            (node, caption!("is asked to {command}. It has no effect: {why}"))
        }
        (_, Outcome::Lost(_) | Outcome::NoEffect(_)) => return None,
        (Event::Command { node, command }, _) => {
            (node, caption!("is asked to propose a color") + for_car(command.car))
        }
        (Event::Deliver { from, to, message }, _) => (to, receipt(now, *from, *message)),
        (Event::Timer { node, timer: Timer::Timeout(car) }, _) => {
            (node, caption!("times out without a quorum") + for_car(*car))
        }
        (Event::Timer { node, timer: Timer::Backoff(_) }, _) => {
            (node, caption!("has finished its random wait"))
        }
        (Event::Fault(Fault::Restart(node)), _) if now.notes().next().is_none() => {
            let state =
                if is_robot(*node) { "no attempt in progress" } else { "what is on its disk" };
            (node, caption!("restarts with ") + state)
        }
        _ => return None,
    };
    Some((*action.0, action.1))
}

fn receipt(now: &Now<'_>, from: NodeId, message: Message) -> Caption {
    let what = noun(now, message);
    // The choice of a color needs the room for its own notes.
    if now.notes().any(|(_, note)| matches!(note, Note::Compared(_) | Note::Adopted(..))) {
        return caption!("receives {}'s Promise", code(from));
    }
    let sender = if is_robot(from) { person(from).to_string() } else { code(from).to_string() };
    let detail = match message {
        Message::Promise(_, None) => caption!(", which reports no color"),
        Message::Promise(_, Some(vote)) => caption!(", which reports {vote}"),
        _ => Caption::EMPTY,
    };
    let is_kept = now.notes().any(|(_, note)| match (note, message) {
        (Note::Accepted(held), Message::Accept(asked)) => held.color != asked.color,
        _ => false,
    });
    let detail = if is_kept { caption!(", but keeps its first color") } else { detail };
    caption!("receives {what} from {sender}{detail}")
}

pub(super) fn name(id: NodeId) -> Caption {
    let name = if is_robot(id) {
        person(id).to_string() + "'s robot"
    } else {
        format!("Acceptor {}", code(id))
    };
    Caption::node(id, name)
}

/// Names a message: "Prepare #1", or "“Accept gold”" in a naive protocol.
pub(super) fn noun(now: &Now<'_>, message: Message) -> Caption {
    match super::message_title(&now.protocol.0, message) {
        Some(title) => caption!("“{title}”"),
        None => caption!("{} #{}", message.describe().name, message.ballot()),
    }
}
