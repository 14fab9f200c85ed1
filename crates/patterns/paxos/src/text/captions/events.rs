//! The caption of each event, which names a message as its capsule does. The notes that follow it
//! tell the effect.

use super::network;
use crate::Paxos;
use crate::engine::ballot::for_car;
use crate::engine::cast::{code, is_robot, person};
use crate::engine::message::{Message, Note, Timer};
use lesson::Moment;
use sim::{Event, Fault, NodeId, Outcome};

pub(super) type Now<'m> = Moment<'m, Paxos>;

/// Returns the caption of this step, or `None` to use the generic caption.
pub(crate) fn caption(now: &Now<'_>) -> Option<String> {
    network::caption(now).or_else(|| {
        let (actor, predicate) = action(now)?;
        Some(format!("{} {predicate}.", name(actor)))
    })
}

/// Returns the node that acts, and the words after its name.
fn action(now: &Now<'_>) -> Option<(NodeId, String)> {
    let action = match (now.step.event.as_ref()?, now.step.applied.outcome) {
        (Event::Command { node, command }, Outcome::Lost(why) | Outcome::NoEffect(why)) => {
            (node, format!("is asked to {command}. It has no effect: {why}"))
        }
        (_, Outcome::Lost(_) | Outcome::NoEffect(_)) => return None,
        (Event::Command { node, command }, _) => {
            (node, "is asked to propose a color".to_string() + &for_car(command.car))
        }
        (Event::Deliver { from, to, message }, _) => (to, receipt(now, *from, *message)),
        (Event::Timer { node, timer: Timer::Timeout(car) }, _) => {
            (node, "times out without a quorum".to_string() + &for_car(*car))
        }
        (Event::Timer { node, timer: Timer::Backoff(_) }, _) => {
            (node, "has finished its random wait".to_string())
        }
        (Event::Fault(Fault::Restart(node)), _) if now.notes().next().is_none() => {
            let state =
                if is_robot(*node) { "no attempt in progress" } else { "what is on its disk" };
            (node, "restarts with ".to_string() + state)
        }
        _ => return None,
    };
    Some((*action.0, action.1))
}

fn receipt(now: &Now<'_>, from: NodeId, message: Message) -> String {
    let what = noun(now, message);
    // The choice of a color needs the room for its own notes.
    if now.notes().any(|(_, note)| matches!(note, Note::Compared(_) | Note::Adopted(..))) {
        return format!("receives {}'s Promise", code(from));
    }
    let sender = if is_robot(from) { person(from).to_string() } else { code(from).to_string() };
    let detail = match message {
        Message::Promise(_, None) => ", which reports no color".to_string(),
        Message::Promise(_, Some(vote)) => format!(", which reports {vote}"),
        _ => String::new(),
    };
    let is_kept = now.notes().any(|(_, note)| match (note, message) {
        (Note::Accepted(held), Message::Accept(asked)) => held.color != asked.color,
        _ => false,
    });
    let detail = if is_kept { ", but keeps its first color" } else { &detail };
    format!("receives {what} from {sender}{detail}")
}

pub(super) fn name(id: NodeId) -> String {
    if is_robot(id) {
        person(id).to_string() + "'s robot"
    } else {
        format!("Acceptor {}", code(id))
    }
}

/// Names a message: "Prepare #1", or "“Accept gold”" in a naive protocol.
pub(super) fn noun(now: &Now<'_>, message: Message) -> String {
    match super::message_title(&now.protocol.0, message) {
        Some(title) => format!("“{title}”"),
        None => format!("{} #{}", message.describe().name, message.ballot()),
    }
}
