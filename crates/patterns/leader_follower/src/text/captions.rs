//! The first sentence of each event, in the scene's names. It says what happens, and gives any
//! effect that no note in `notes.rs` reports.

use crate::LeaderFollower;
use crate::engine::cast::{letter, name};
use crate::engine::manager::{Manager, Phase};
use crate::engine::message::{Command, Message, Timer};
use crate::engine::note::Note;
use crate::engine::protocol::Node;
use lesson::Moment;
use lesson::kit::words::{capitalize, pluralize};
use pieces::disturbed_message;
use sim::{Event, NodeId, Outcome, World};

type Now<'m> = Moment<'m, LeaderFollower>;

/// Returns the caption of an event, or `None` if the generic one will do.
pub(crate) fn caption(now: &Now<'_>) -> Option<String> {
    if let Some((sent, predicate)) = disturbed_message(now) {
        let message = describe(now, sent.name.from, &sent.message);
        return Some(format!("On its way to {}, {message} {predicate}.", actor(now, sent.name.to)));
    }
    let (node, predicate) = match (now.step.event.as_ref()?, now.step.applied.outcome) {
        (Event::Deliver { from, to, message }, Outcome::TookEffect) => {
            (to, format!("receives {}{}", describe(now, *from, message), effect(now, *to, message)))
        }
        (Event::Timer { node, timer }, Outcome::TookEffect) => (node, timeout(now, *timer)),
        (Event::Command { node, command }, Outcome::TookEffect) => (node, action(command)),
        (Event::Command { node, command }, Outcome::Lost(why) | Outcome::NoEffect(why)) => {
            (node, format!("tries to {command}. It has no effect: {why}"))
        }
        _ => return None,
    };
    Some(format!("{} {predicate}.", capitalize(&actor(now, *node))))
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

/// Returns the title of a node, without its role if this step changes that.
fn actor(now: &Now<'_>, id: NodeId) -> String {
    let changes_role = now.notes().any(|(node, note)| {
        node == id && matches!(note, Note::Promoted { .. } | Note::SteppedDown { .. })
    });
    if changes_role { name(id) } else { title(now.world, id) }
}

fn action(command: &Command) -> String {
    match command {
        Command::Save(address) => format!("saves {address}"),
        Command::Reload(_) => "reloads the page".to_string(),
        Command::Failover => "starts a failover".to_string(),
    }
}

fn timeout(now: &Now<'_>, timer: Timer) -> String {
    let receivers: Vec<NodeId> = now.sent().map(|sent| sent.name.to).collect();
    let silent = match (timer, receivers.as_slice()) {
        (Timer::GiveUp(_), _) => return "gets no answer in time".to_string(),
        (Timer::FindLeader, []) => return "has no answer from the leader".to_string(),
        (Timer::FindLeader, _) => {
            return "had no answer, so the app asks the failover manager who leads".to_string();
        }
        (Timer::Resend, []) => return "checks for overdue ACKs".to_string(),
        (Timer::Resend, [one]) => title(now.world, *one),
        (Timer::Resend, several) => pluralize(several.len() as u64, "node"),
    };
    format!("still has no ACK from {silent}, so it resends its log")
}

/// Returns a noun phrase for a message.
fn describe(now: &Now<'_>, from: NodeId, message: &Message) -> String {
    let sender = title(now.world, from);
    let noun = match message {
        Message::Replicate { .. } => return format!("a copy of {sender}’s log"),
        Message::NewEpoch { epoch } => return format!("the announcement of epoch {epoch}"),
        Message::NewLeader { leader, .. } => {
            return format!("the news that {} leads", letter(*leader));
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
    format!("{sender}’s {noun}")
}

/// Continues the caption of a delivery with the reply, or with the reason that there is none.
fn effect(now: &Now<'_>, to: NodeId, message: &Message) -> String {
    let replies = || now.sent().map(|sent| &sent.message);
    let reads = replies().filter(|reply| matches!(reply, Message::Value { .. })).count();
    match (message, replies().next()) {
        (Message::Read { .. }, Some(Message::Value { address, .. })) => {
            format!(" and replies with {address}")
        }
        (Message::NewEpoch { .. }, Some(Message::Report { end, .. })) => {
            format!(" and reports that its log ends at {end}")
        }
        (Message::Ack { .. }, Some(Message::Saved { .. })) => {
            ". It now has enough ACKs, so it confirms the save".to_string()
        }
        (Message::Replicate { .. } | Message::Ack { .. }, _) if reads > 0 => {
            format!(" and answers {}", pluralize(reads as u64, "waiting read"))
        }
        _ if now.crashed_mid_step() || now.notes().next().is_some() => String::new(),
        _ => quiet_effect(now.world.node(to), message).to_string(),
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
