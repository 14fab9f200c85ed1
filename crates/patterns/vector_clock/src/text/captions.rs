//! The caption of each event, in the scene's names. The sentences of `notes.rs` follow it.

use super::names::{actor, hides_clocks, last_write};
use crate::VectorClocks;
use crate::engine::algorithm::Line;
use crate::engine::feed::Feed;
use crate::engine::message::{Body, Command};
use lesson::{Caption, Moment, caption};
use sim::{Event, NodeId, Outcome};

type Now<'m> = Moment<'m, VectorClocks>;

/// Returns the caption of an event, or `None` where the shared one fits.
pub(crate) fn caption(now: &Now) -> Option<Caption> {
    let text = match (&now.step.event, now.delivered_message()) {
        (_, Some((from, to, message))) => arrival(now, from, to, &message.body),
        (Some(Event::Command { node, command }), _) => request(now, *node, command),
        (Some(Event::Timer { node, .. }), _) => actor(*node) + "'s timer starts an exchange",
        _ => mishap(now)?,
    };
    Some(text + ".")
}

fn request(now: &Now, node: NodeId, command: &Command) -> Caption {
    let name = actor(node);
    let is_done = now.step.applied.outcome == Outcome::TookEffect;
    let (user, action) = match command {
        Command::Like(user) => (user, caption!("likes the post")),
        Command::Unlike(user) => (user, caption!("clicks Unlike")),
        Command::DoubleLike(user) => (user, caption!("clicks Like twice")),
        Command::Comment { user, text } => (user, caption!("writes “{text}”")),
        Command::Sync if is_done => return exchange(now, node),
        Command::Sync => return name + " is not running, so it cannot send its copy",
    };
    let failure = if is_done {
        Caption::EMPTY
    } else {
        caption!(". It has no effect: {name} is not running")
    };
    caption!("User {user} {action}{failure}")
}

fn exchange(now: &Now, node: NodeId) -> Caption {
    match last_write(&now.world.node(node).feed).filter(|_| hides_clocks(now.protocol)) {
        Some(write) => caption!("{} has a count written at {}", actor(node), write.written),
        None => actor(node) + " starts an exchange",
    }
}

fn arrival(now: &Now, from: NodeId, to: NodeId, body: &Body) -> Caption {
    let receipt = caption!("{} receives {}'s {}", actor(to), actor(from), message_name(now, body));
    let effect = match body {
        Body::State { feed, .. } => return receipt + timestamps(now, to, feed).unwrap_or_default(),
        Body::Have { revision } if *revision == now.world.node(to).revision() => {
            ", so it knows that its copy has arrived"
        }
        Body::Have { .. } => ", which says that an earlier copy has arrived",
        Body::Comment(_) if now.notes().next().is_none() => ", but already has it",
        Body::Comment(_) if now.sent().next().is_some() => " and forwards it",
        Body::Comment(_) => "",
    };
    receipt + effect
}

/// Says when a `received` count was written and whether `node` took it, if the clocks are hidden.
fn timestamps(now: &Now, node: NodeId, received: &Feed) -> Option<Caption> {
    let theirs = last_write(received).filter(|_| hides_clocks(now.protocol))?;
    let own = last_write(&now.world.node(node).feed)?;
    let choice = if own.written > theirs.written {
        caption!("but keeps its own later one, from {}", own.written)
    } else if own != theirs {
        caption!("but keeps its own")
    } else if !now.step.applied.reached_lines.intersects(Line::IfNews.into()) {
        caption!("which it already has")
    } else if now.protocol.is_enabled(Line::KeepLarger) {
        caption!("and takes it as the latest write")
    } else {
        caption!("and overwrites its own")
    };
    Some(caption!(", written at {}, {choice}", theirs.written))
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
fn mishap(now: &Now) -> Option<Caption> {
    let (envelope, fate) = pieces::disturbed_message(now)?;
    let name = message_name(now, &envelope.message.body);
    Some(caption!(
        "The {name} from {} to {} {fate}",
        actor(envelope.name.from),
        actor(envelope.name.to)
    ))
}
