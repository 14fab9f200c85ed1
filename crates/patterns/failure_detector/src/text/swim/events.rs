//! The wording of SWIM's commands, messages, timers and notes, and of the short labels (flags) that
//! mark events in the diagram.

use super::{actor, code, member, members};
use crate::engine::swim::gossip::Update;
use crate::engine::swim::member_status::{Incarnation, MemberStatus, State};
use crate::engine::swim::message::{Message, Note, Source, Timer};
use lesson::kit::words::pluralize;
use lesson::{Caption, Tone, caption};
use pieces::{MessageKind, NoteKind, answer, describe, fact, question, request};
use sim::{NodeId, Span};
use std::fmt;

// Commands.

pub(crate) const LEAVE: &str = "Leave the group";
pub(crate) const JOIN: &str = "Join it again";

// Short labels (flags) that mark notable events in the diagram.

// Names and descriptions of messages, timers and notes.

/// Formats as `2`. After a fresh start, such as a restart, adds the instance: `2 of instance 3`.
impl fmt::Display for Incarnation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.generation {
            1 => write!(f, "{}", self.number),
            generation => write!(f, "{} of instance {generation}", self.number),
        }
    }
}

impl fmt::Display for State {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            State::Alive => "alive",
            State::Suspect => "suspect",
            State::Dead => "dead",
            State::Left => "left",
        })
    }
}

/// Formats as `suspect(2)`.
impl fmt::Display for MemberStatus {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}({})", self.state, self.incarnation)
    }
}

impl fmt::Display for Update {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", code(self.about), self.status)
    }
}

/// Returns the name of a message's kind.
pub(crate) fn message_name(message: &Message) -> &'static str {
    match message {
        Message::Ping { .. } => "Ping",
        Message::Ack { .. } => "Ack",
        Message::PingReq { .. } => "Ping-req",
        Message::Join { .. } => "Join",
        Message::Welcome { .. } => "Welcome",
        Message::Leave { .. } => "Leave",
        Message::Heartbeat { .. } => "Heartbeat",
    }
}

/// Returns the name of a message on the page, with its first piggybacked update.
pub(crate) fn message_title(message: &Message) -> String {
    let name = message_name(message);
    let [first, rest @ ..] = message.updates() else { return name.to_string() };
    let verb = if first.status.state == State::Left { "has" } else { "is" };
    let more = if rest.is_empty() { String::new() } else { format!(" + {} more", rest.len()) };
    format!("{name} + “{} {verb} {}”{more}", first.about.0 + 1, first.status.state)
}

/// Returns a member's state as the scene names it.
fn describe_status(status: MemberStatus) -> &'static str {
    match status.state {
        State::Alive => "alive",
        State::Suspect => "suspect",
        State::Dead => "dead",
        State::Left => "gone",
    }
}

// A label reads `PING`, `PING +M8 suspect(0)` or `PING +M8 suspect(0) +2`. The first piggybacked
// update is spelled out, and further ones are only counted.
// A payload has 8 bytes per incarnation and 2 per member id.
describe! {
    impl Message as MessageKind {
        Message::Ping { ref updates, .. } => question("Ping", 8 + size(updates.len())),
            "PING{}", suffix(updates);
        Message::Ack { ref updates, .. } => answer("Ack", 2 + 8 + size(updates.len())),
            "ACK{}", suffix(updates);
        Message::PingReq { target, ref updates, .. } => request("PingReq", 2 + size(updates.len())),
            "PING-REQ {}{}", code(target), suffix(updates);
        Message::Join { .. } => request("Join", 8), "JOIN";
        Message::Welcome { ref roster } => answer("Welcome", size(roster.len())),
            "WELCOME {}", roster.len();
        Message::Leave { .. } => request("Leave", 8), "LEAVE";
        Message::Heartbeat { .. } => question("Heartbeat", 8), "HEARTBEAT";
    }
}

/// Returns the size of `count` updates or roster entries: each has two ids, a state and an
/// incarnation.
fn size(count: usize) -> u64 {
    13 * count as u64
}

fn suffix(updates: &[Update]) -> String {
    match updates {
        [] => String::new(),
        [only] => format!(" +{only}"),
        [first, rest @ ..] => format!(" +{first} +{}", rest.len()),
    }
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Timer::Period => f.write_str("a new period begins"),
            Timer::Answer => f.write_str("no ack has come yet"),
            Timer::Suspicion(who) => {
                write!(f, "the time of {} to refute is over", member(*who))
            }
            Timer::Join => f.write_str("no member has let it in yet"),
        }
    }
}

describe! {
    impl Note as NoteKind with captions {
        Note::Probes { target, .. } => fact("pings").sending(&["pings"]),
            "It pings {}.", actor(target);
        Note::AsksOthers { target, ref relays } if relays.len() > 3 =>
            fact("asks-others").sending(&["asks"]),
            "It asks {} others to ping {}.", relays.len(), actor(target);
        Note::AsksOthers { target, ref relays } => fact("asks-others").sending(&["asks"]),
            "It asks {} to ping {}.", actors(relays), actor(target);
        Note::LooksAgain { target } => fact("looks-again").sending(&["pings"]),
            "It also pings {}, which may be back.", actor(target);
        Note::Learns { about, is, from, .. } => update_kind(about, is, from),
            "{}", update_sentence(about, is, from);
        Note::Confirmed { about, by, left: Span(0), .. } => fact("suspects-too"),
            "{} suspects {} too, leaving no time to refute.", actor(by), actor(about);
        Note::Confirmed { about, by, left, .. } => fact("suspects-too"),
            "{} suspects {} too, leaving {left} to refute.", actor(by), actor(about);
        Note::Accused { is, .. } => fact("is-accused"),
            "It hears that it is {}.",
            if is.state == State::Dead { "declared dead" } else { "suspected" };
        Note::Refutes { .. } => fact("refutes").flag("refutes", Tone::Plain),
            "It raises its incarnation number to object: “I am alive”.";
        Note::Leaves { ref told } if told.is_empty() => fact("leaves").flag("leaves", Tone::Plain),
            "It tells no other member.";
        Note::Leaves { ref told } => fact("leaves").sending(&["tells"]).flag("leaves", Tone::Plain),
            "It tells {}.", actors(told);
        Note::Idle => fact("no-effect"), "That changes nothing.";
        Note::Believes => fact("believes-it").flag("stops", Tone::Plain),
            "It accepts that and stops.";
        Note::Begins { of } => fact(if of.generation > 1 { "new-instance" } else { "old-instance" })
                .flag(format!("instance {}", of.generation), Tone::Plain),
            "It starts as instance {}.", of.generation;
        Note::Seeks { seed } => fact("asks-to-join").sending(&["asks"]),
            "It asks {} to let it in.", actor(seed);
        Note::Joined { known } => fact("joined").flag("joined", Tone::Plain),
            "It is now in the group, and knows {}.", pluralize(known, "other member");
        Note::Founds => fact("starts-a-group"), "It starts a group of its own.";
        Note::Asleep { .. } => fact("was-paused").flag("was paused", Tone::Plain),
            "It was paused itself, so it suspects no other member.";
        Note::Overlooks { late } => fact("overlooks-its-pause").flag("was paused", Tone::Plain),
            "Its own timer is {late} late, but it blames the others.";
        Note::Beats { to } => fact("sends-heartbeats").sending(&["sends"]),
            "It sends {}.", pluralize(to, "heartbeat");
        Note::Misses { about, .. } =>
            fact("declares-dead").flag(format!("{} dead", member(about)), Tone::Plain),
            "It declares the silent {} dead.", actor(about);
        Note::HearsAgain { about } => fact("heard-again"),
            "It lists {} as alive again.", actor(about);
    }
}

/// Lists members in a caption. Only a single one counts as a node.
fn actors(ids: &[NodeId]) -> Caption {
    match ids {
        [only] => actor(*only),
        several => members(several).into(),
    }
}

/// Describes the note that a member has learned the status of `about`.
fn update_kind(about: NodeId, is: MemberStatus, from: Source) -> NoteKind {
    match (is.state, from) {
        (State::Suspect, Source::Silence) => {
            fact("suspects").flag(format!("suspects {}", member(about)), Tone::Plain)
        }
        (State::Dead, Source::Silence | Source::Unrefuted(_)) => {
            fact("declares-dead").flag(format!("{} dead", member(about)), Tone::Plain)
        }
        (_, Source::Joins) => fact("lets-in"),
        (_, Source::Raised) => fact("raises-another"),
        _ => fact("hears-news"),
    }
}

fn update_sentence(about: NodeId, is: MemberStatus, from: Source) -> Caption {
    let about = actor(about);
    match (is.state, from) {
        (State::Suspect, Source::Silence) => {
            caption!("No ack came from {about}, so it suspects a crash.")
        }
        (State::Dead, Source::Silence) => {
            caption!("No ack came from {about}, so it declares that member dead.")
        }
        (State::Dead, Source::Unrefuted(after)) => {
            caption!("No objection came from {about} in {after}, so it declares that member dead.")
        }
        (_, Source::Raised) => {
            let of = is.incarnation;
            caption!("{} answers, so it raises the incarnation of {about} to {of}.", about.clone())
        }
        (_, Source::Joins) => {
            caption!("It lets {about} in as instance {}.", is.incarnation.generation)
        }
        (_, Source::Told(_)) => caption!("It hears that {about} is {}.", describe_status(is)),
        _ => caption!("It now lists {about} as {}.", describe_status(is)),
    }
}
