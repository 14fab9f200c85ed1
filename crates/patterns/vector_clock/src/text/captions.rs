//! The caption of each event, in the scene's names. The sentences of `notes.rs` follow it.

use super::names::{hides_clocks, last_write};
use crate::VectorClocks;
use crate::engine::algorithm::Line;
use crate::engine::feed::Feed;
use crate::engine::message::{Body, Command};
use crate::engine::slot::server;
use lesson::Moment;
use sim::{Event, NodeId, Outcome};

type Now<'m> = Moment<'m, VectorClocks>;

/// Returns the caption of an event, or `None` where the shared one fits.
pub(crate) fn caption(now: &Now) -> Option<String> {
    let text = match (&now.step.event, now.delivered_message()) {
        (_, Some((from, to, message))) => arrival(now, from, to, &message.body),
        (Some(Event::Command { node, command }), _) => request(now, *node, command),
        (Some(Event::Timer { node, .. }), _) => server(*node) + "'s timer starts an exchange",
        _ => mishap(now)?,
    };
    Some(text + ".")
}

fn request(now: &Now, node: NodeId, command: &Command) -> String {
    let name = server(node);
    let is_done = now.step.applied.outcome == Outcome::TookEffect;
    let (user, action) = match command {
        Command::Like(user) => (user, "likes the post".to_string()),
        Command::Unlike(user) => (user, "clicks Unlike".to_string()),
        Command::DoubleLike(user) => (user, "clicks Like twice".to_string()),
        Command::Comment { user, text } => (user, format!("writes “{text}”")),
        Command::Sync if is_done => return exchange(now, node),
        Command::Sync => return name + " is not running, so it cannot send its copy",
    };
    let failure = if is_done { "" } else { &format!(". It has no effect: {name} is not running") };
    format!("User {user} {action}{failure}")
}

fn exchange(now: &Now, node: NodeId) -> String {
    match last_write(&now.world.node(node).feed).filter(|_| hides_clocks(now.protocol)) {
        Some(write) => format!("{} has a count written at {}", server(node), write.written),
        None => server(node) + " starts an exchange",
    }
}

fn arrival(now: &Now, from: NodeId, to: NodeId, body: &Body) -> String {
    let effect = match body {
        Body::State { feed, .. } => &timestamps(now, to, feed).unwrap_or_default(),
        Body::Have { revision } if *revision == now.world.node(to).revision() => {
            ", so it knows that its copy has arrived"
        }
        Body::Have { .. } => ", which says that an earlier copy has arrived",
        Body::Comment(_) if now.notes().next().is_none() => ", but already has it",
        Body::Comment(_) if now.sent().next().is_some() => " and forwards it",
        Body::Comment(_) => "",
    };
    format!("{} receives {}'s {}{effect}", server(to), server(from), message_name(now, body))
}

/// Says when a `received` count was written and whether `node` took it, if the clocks are hidden.
fn timestamps(now: &Now, node: NodeId, received: &Feed) -> Option<String> {
    let theirs = last_write(received).filter(|_| hides_clocks(now.protocol))?;
    let own = last_write(&now.world.node(node).feed)?;
    let choice = if own.written > theirs.written {
        &format!("but keeps its own later one, from {}", own.written)
    } else if own != theirs {
        "but keeps its own"
    } else if !now.step.applied.reached_lines.intersects(Line::IfNews.into()) {
        "which it already has"
    } else if now.protocol.is_enabled(Line::KeepLarger) {
        "and takes it as the latest write"
    } else {
        "and overwrites its own"
    };
    Some(format!(", written at {}, {choice}", theirs.written))
}

fn message_name(now: &Now, body: &Body) -> &'static str {
    match body {
        Body::State { .. } if hides_clocks(now.protocol) => "count",
        Body::State { .. } => "copy",
        Body::Have { .. } => "ACK",
        Body::Comment(comment) if comment.answers.is_some() => "reply",
        Body::Comment(_) => "comment",
    }
}

/// Describes the loss of a message, or a fault that hits one in flight.
fn mishap(now: &Now) -> Option<String> {
    let (envelope, fate) = pieces::disturbed_message(now)?;
    let name = message_name(now, &envelope.message.body);
    Some(format!(
        "The {name} from {} to {} {fate}",
        server(envelope.name.from),
        server(envelope.name.to)
    ))
}
