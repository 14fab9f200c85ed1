//! The first sentence of each event, in the scene's names. It says what happens, and gives any
//! effect that no note in `notes.rs` reports.

use crate::LeaderFollower;
use crate::engine::cast::{letter, name};
use crate::engine::manager::{Manager, Phase};
use crate::engine::message::{Command, Message, Timer};
use crate::engine::note::Note;
use crate::engine::protocol::Node;
use lesson::kit::words::pluralize;
use lesson::{Caption, Moment, caption};
use pieces::disturbed_message;
use sim::{Event, NodeId, Outcome, World};

type Now<'m> = Moment<'m, LeaderFollower>;

/// Returns the caption of an event, or `None` if the generic one will do.
pub(crate) fn caption(now: &Now<'_>) -> Option<Caption> {
    if let Some((sent, predicate)) = disturbed_message(now) {
        let message = describe(now, sent.name.from, &sent.message);
        return Some(caption!(
            "On its way to {}, {message} {predicate}.",
            actor(now, sent.name.to)
        ));
    }
    let (node, predicate) = match (now.step.event.as_ref()?, now.step.applied.outcome) {
        (Event::Deliver { from, to, message }, Outcome::TookEffect) => (
            to,
            caption!("receives {}{}", describe(now, *from, message), effect(now, *to, message)),
        ),
        (Event::Timer { node, timer }, Outcome::TookEffect) => (node, timeout(now, *timer)),
        (Event::Command { node, command }, Outcome::TookEffect) => (node, action(command)),
        (Event::Command { node, command }, Outcome::Lost(why) | Outcome::NoEffect(why)) => {
            (node, caption!("tries to {command}. It has no effect: {why}"))
        }
        _ => return None,
    };
    Some(caption!("{} {predicate}", actor(now, *node)).sentence())
}

/// Returns the name that the scene gives a node, such as "Leader A".
pub(super) fn title(world: &World<LeaderFollower>, id: NodeId) -> String {
    match world.node(id) {
        Node::Manager(_) => "the failover manager".to_string(),
        Node::Replica(replica) if world.is_up(id) => {
            let role = if replica.is_leader { "Leader" } else { "Follower" };
            format!("{role} {}", letter(id))
        }
        _ => name(id),
    }
}

/// Returns the [title] of a node for a caption.
pub(super) fn titled(world: &World<LeaderFollower>, id: NodeId) -> Caption {
    Caption::node(id, title(world, id))
}

/// Returns the title of a node, without its role if this step changes that.
fn actor(now: &Now<'_>, id: NodeId) -> Caption {
    let changes_role = now.notes().any(|(node, note)| {
        node == id && matches!(note, Note::Promoted { .. } | Note::SteppedDown { .. })
    });
    if changes_role { Caption::node(id, name(id)) } else { titled(now.world, id) }
}

fn action(command: &Command) -> Caption {
    match command {
        Command::Save(address) => caption!("saves {address}"),
        Command::Reload(_) => caption!("reloads the page"),
        Command::Failover => caption!("starts a failover"),
    }
}

fn timeout(now: &Now<'_>, timer: Timer) -> Caption {
    let receivers: Vec<NodeId> = now.sent().map(|sent| sent.name.to).collect();
    let silent = match (timer, receivers.as_slice()) {
        (Timer::GiveUp(_), _) => return caption!("gets no answer in time"),
        (Timer::FindLeader, []) => return caption!("has no answer from the leader"),
        (Timer::FindLeader, _) => {
            return caption!("had no answer, so the app asks the failover manager who leads");
        }
        (Timer::Resend, []) => return caption!("checks for overdue ACKs"),
        (Timer::Resend, [one]) => titled(now.world, *one),
        (Timer::Resend, several) => pluralize(several.len() as u64, "node").into(),
    };
    caption!("still has no ACK from {silent}, so it resends its log")
}

/// Returns a noun phrase for a message.
fn describe(now: &Now<'_>, from: NodeId, message: &Message) -> Caption {
    let sender = titled(now.world, from);
    let noun = match message {
        Message::Replicate { .. } => return caption!("a copy of {sender}’s log"),
        Message::NewEpoch { epoch } => return caption!("the announcement of epoch {epoch}"),
        Message::NewLeader { leader, .. } => {
            return caption!("the news that {} leads", letter(*leader));
        }
        Message::Write { .. } => "save",
        Message::Saved { .. } => "confirmation",
        Message::Read { .. } => "read",
        Message::Value { .. } => "reply",
        Message::Ack { .. } => "acknowledgment (ACK) of a copy",
        Message::Fenced { .. } => "rejection of a log from an old epoch",
        Message::Report { .. } => "position report",
        Message::Promote { .. } => "order to lead",
        Message::WhoLeads => "question about who leads",
    };
    caption!("{sender}’s {noun}")
}

/// Continues the caption of a delivery with the reply, or with the reason that there is none.
fn effect(now: &Now<'_>, to: NodeId, message: &Message) -> Caption {
    let replies = || now.sent().map(|sent| &sent.message);
    let reads = replies().filter(|reply| matches!(reply, Message::Value { .. })).count();
    match (message, replies().next()) {
        (Message::Read { .. }, Some(Message::Value { address, .. })) => {
            caption!(" and replies with {address}")
        }
        (Message::NewEpoch { .. }, Some(Message::Report { end, .. })) => {
            caption!(" and reports that its log ends at {end}")
        }
        (Message::Ack { .. }, Some(Message::Saved { .. })) => {
            caption!(". It now has enough ACKs, so it confirms the save")
        }
        (Message::Replicate { .. } | Message::Ack { .. }, _) if reads > 0 => {
            caption!(" and answers {}", pluralize(reads as u64, "waiting read"))
        }
        _ if now.crashed_mid_step() || now.notes().next().is_some() => Caption::EMPTY,
        _ => quiet_effect(now.world.node(to), message).into(),
    }
}

/// Continues the caption of a completed delivery that has no note.
fn quiet_effect(receiver: &Node, message: &Message) -> &'static str {
    match (message, receiver) {
        (Message::Saved { .. } | Message::Value { .. }, _) => {
            ", but the app no longer waits for it"
        }
        (Message::Replicate { .. }, _) => {
            ". That is no newer than its own, so it only sends an ACK"
        }
        (Message::Ack { .. }, Node::Replica(replica)) if !replica.writes.is_empty() => {
            ". A save still needs more ACKs"
        }
        (Message::Ack { .. }, _) => ". No save is waiting for it",
        (Message::Fenced { .. }, _) => ", but it already knows of a newer epoch",
        (Message::Report { .. }, Node::Manager(manager)) if is_collecting(manager) => {
            ". It needs more reports to choose a leader"
        }
        (Message::WhoLeads, Node::Manager(manager)) if is_collecting(manager) => {
            ". It has not chosen yet, so it asks again for the missing reports"
        }
        (Message::WhoLeads, _) => " and replies with the leader’s name",
        (Message::NewLeader { leader, .. }, Node::User(user)) if user.leader == *leader => {
            ", so the app will send saves there"
        }
        _ => ", which changes nothing",
    }
}

fn is_collecting(manager: &Manager) -> bool {
    matches!(manager.phase, Phase::Collecting(_))
}
