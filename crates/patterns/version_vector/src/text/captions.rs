//! The first sentence of each event, which says what happens. `notes.rs` adds the effect.

use super::names::{actor, describe_movement, items};
use crate::VersionVectors;
use crate::engine::message::{Command, Message, Note};
use crate::engine::record::{Record, Tag};
use crate::engine::version::{dotted, letter, number, signed};
use lesson::{Caption, Moment, caption};
use pieces::disturbed_message;
use sim::{Event, NodeId, Outcome};

type Now<'m> = Moment<'m, VersionVectors>;

/// The most entries of a vector that a caption has room for.
const ENTRIES_MAX: u16 = 3;

/// Returns the caption of an event, or `None` if the generic one will do.
pub(crate) fn caption(now: &Now<'_>) -> Option<Caption> {
    let name = |id| writer(now, id);
    if let Some((sent, predicate)) = disturbed_message(now) {
        let from = name(sent.name.from);
        let to = name(sent.name.to);
        return Some(caption!("The {} from {from} to {to} {predicate}.", noun(&sent.message)));
    }
    match (now.step.event.as_ref()?, now.step.applied.outcome) {
        (Event::Deliver { from, to, message }, Outcome::TookEffect) => {
            Some(caption!("{} receives {}.", name(*to), arrival(now, *from, *to, message)))
        }
        (Event::Timer { node, .. }, Outcome::TookEffect) => {
            Some(caption!("{}'s sync timer fires{}.", name(*node), obstacle(now)))
        }
        (Event::Command { node, command }, Outcome::TookEffect) if is_carried_out(now, command) => {
            Some(action(now, name(*node), command))
        }
        (Event::Command { node, command }, Outcome::TookEffect) => {
            Some(caption!("{} is asked to {command}.", name(*node)))
        }
        (Event::Command { node, command }, Outcome::Lost(why) | Outcome::NoEffect(why)) => {
            Some(caption!("{} is asked to {command}. It has no effect: {why}.", name(*node)))
        }
        _ => None,
    }
}

fn writer(now: &Now<'_>, id: NodeId) -> Caption {
    Caption::node(id, now.protocol.writer(id).to_string())
}

/// Returns a clause about the cuts that stop this event's messages, if there are any.
fn obstacle(now: &Now<'_>) -> &'static str {
    let blocked =
        now.sent().filter(|it| !now.world.is_link_intact(it.name.from, it.name.to)).count();
    if blocked == 0 {
        ""
    } else if blocked == now.sent().count() {
        ", but the partition blocks the way"
    } else {
        ", but the way is partly cut"
    }
}

fn noun(message: &Message) -> &'static str {
    match message {
        Message::Sync { .. } => "record",
        Message::Back { .. } | Message::Stock { .. } | Message::Booked { .. } => "reply",
        Message::Have { .. } => "acknowledgment",
        Message::Look { .. } => "read (Get)",
        Message::Book { .. } => "write (Put)",
    }
}

/// Describes a delivered message, with any effect that no note reports.
fn arrival(now: &Now<'_>, from: NodeId, to: NodeId, message: &Message) -> Caption {
    let sender = writer(now, from);
    let noun = noun(message);
    let effect = match message {
        Message::Sync { record, .. } | Message::Back { record, .. } => {
            return caption!("{}'s {noun}: {}", letter(from), content(now, record));
        }
        Message::Book { delta, .. } => return caption!("{sender}'s write of {}", signed(*delta)),
        Message::Have { revision } => match now.world.node(to).as_warehouse() {
            Some(own) if own.revision() == *revision => ", so it knows that its record has arrived",
            _ => " of an earlier sync, which changes nothing",
        },
        Message::Look { .. } if now.sent().next().is_some() => " and replies with its record",
        Message::Stock { .. } if now.notes().next().is_none() => {
            " and ignores it, because it is late or a duplicate"
        }
        _ => "",
    };
    caption!("{sender}'s {noun}{effect}")
}

/// Describes a record as its message shows it: "130 with [2, 0, 0]", or "2 siblings".
fn content(now: &Now<'_>, record: &Record) -> Caption {
    let stock = match record.versions().as_slice() {
        [] => number(now.protocol.opening),
        [version] => number(version.value.stock),
        several => return caption!("{} siblings", several.len()),
    };
    let has_room = now.protocol.warehouses <= ENTRIES_MAX && now.notes().count() < 2;
    match record.record_tag() {
        Some(Tag::Time(time)) => caption!("{stock}, written at {time}"),
        Some(vector) if has_room => caption!("{stock} with {vector}"),
        _ => stock.into(),
    }
}

fn is_carried_out(now: &Now<'_>, command: &Command) -> bool {
    match command {
        Command::Read | Command::Sync | Command::Forget => true,
        Command::Look(_) | Command::Book(..) => now.sent().next().is_some(),
        _ => now.notes().any(|(_, note)| matches!(note, Note::Booked(_))),
    }
}

/// Describes `who` carrying out `command`.
fn action(now: &Now<'_>, who: Caption, command: &Command) -> Caption {
    match command {
        Command::Receive(delta) | Command::Book(_, delta) => {
            caption!("{who} {}.", describe_movement(*delta))
        }
        Command::Ship(items) => caption!("{who} {}.", describe_movement(-items)),
        Command::Read => caption!("A person reads the record at {who}."),
        Command::Sync => caption!("{who} starts a sync{}.", obstacle(now)),
        Command::Pick(version) => caption!("A person at {who} keeps version {}.", dotted(*version)),
        Command::Merge => caption!("A person at {who} merges the versions."),
        Command::Count(stock) => caption!("A person at {who} counts {}.", items(*stock)),
        Command::Look(at) => caption!("{who} sends a read (Get) to {}.", actor(*at)),
        Command::Forget => caption!("{who} forgets the last read."),
    }
}
