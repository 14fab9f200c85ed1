//! The wording of SWIM's commands, messages, timers and notes, and of the short labels (flags) that
//! mark events in the diagram.

use super::{code, member, members};
use crate::engine::swim::gossip::Update;
use crate::engine::swim::member_status::{Incarnation, MemberStatus, State};
use crate::engine::swim::message::{Message, Note, Source, Timer};
use lesson::kit::words::pluralize;
use sim::Span;
use std::fmt;

// Commands.

pub(crate) const LEAVE: &str = "Leave the group";
pub(crate) const JOIN: &str = "Join it again";

// Short labels (flags) that mark notable events in the diagram.

pub(crate) fn flag(note: &Note) -> Option<String> {
    match note {
        Note::Learns { about, is, from: Source::Silence, .. } if is.state == State::Suspect => {
            Some(format!("suspects {}", member(*about)))
        }
        Note::Learns { about, is, from: Source::Silence | Source::Unrefuted(_), .. }
            if is.state == State::Dead =>
        {
            Some(format!("{} dead", member(*about)))
        }
        Note::Misses { about, .. } => Some(format!("{} dead", member(*about))),
        Note::Refutes { .. } => Some("refutes".to_string()),
        Note::Begins { of } => Some(format!("instance {}", of.generation)),
        Note::Joined { .. } => Some("joined".to_string()),
        Note::Asleep { .. } | Note::Overlooks { .. } => Some("was paused".to_string()),
        Note::Leaves { .. } => Some("leaves".to_string()),
        Note::Believes => Some("stops".to_string()),
        _ => None,
    }
}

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

/// Formats as `PING`, `PING +M8 suspect(0)` or `PING +M8 suspect(0) +2`. The first piggybacked
/// update is spelled out, and further ones are only counted.
impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Message::Ping { .. } => f.write_str("PING")?,
            Message::Ack { .. } => f.write_str("ACK")?,
            Message::PingReq { target, .. } => write!(f, "PING-REQ {}", code(*target))?,
            Message::Join { .. } => f.write_str("JOIN")?,
            Message::Welcome { roster } => write!(f, "WELCOME {}", roster.len())?,
            Message::Leave { .. } => f.write_str("LEAVE")?,
            Message::Heartbeat { .. } => f.write_str("HEARTBEAT")?,
        }
        match self.updates() {
            [] => Ok(()),
            [only] => write!(f, " +{only}"),
            [first, rest @ ..] => write!(f, " +{first} +{}", rest.len()),
        }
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

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Note::Probes { target, .. } => write!(f, "It pings {}.", member(*target)),
            Note::AsksOthers { target, relays } if relays.len() > 3 => {
                write!(f, "It asks {} others to ping {}.", relays.len(), member(*target))
            }
            Note::AsksOthers { target, relays } => {
                write!(f, "It asks {} to ping {}.", members(relays), member(*target))
            }
            Note::LooksAgain { target } => {
                write!(f, "It also pings {}, which may be back.", member(*target))
            }
            Note::Learns { about, is, from, .. } => describe_update(f, &member(*about), *is, *from),
            Note::Confirmed { about, by, left, .. } => {
                write!(f, "{} suspects {} too, leaving ", member(*by), member(*about))?;
                match left {
                    Span(0) => f.write_str("no time to refute."),
                    _ => write!(f, "{left} to refute."),
                }
            }
            Note::Accused { is, .. } => {
                let is = match is.state {
                    State::Dead => "declared dead",
                    _ => "suspected",
                };
                write!(f, "It hears that it is {is}.")
            }
            Note::Refutes { .. } => {
                f.write_str("It raises its incarnation number to object: “I am alive”.")
            }
            Note::Leaves { told } if told.is_empty() => f.write_str("It tells no other member."),
            Note::Leaves { told } => write!(f, "It tells {}.", members(told)),
            Note::Idle => f.write_str("That changes nothing."),
            Note::Believes => f.write_str("It accepts that and stops."),
            Note::Begins { of } => write!(f, "It starts as instance {}.", of.generation),
            Note::Seeks { seed } => write!(f, "It asks {} to let it in.", member(*seed)),
            Note::Joined { known } => {
                write!(
                    f,
                    "It is now in the group, and knows {}.",
                    pluralize(*known, "other member")
                )
            }
            Note::Founds => f.write_str("It starts a group of its own."),
            Note::Asleep { .. } => {
                f.write_str("It was paused itself, so it suspects no other member.")
            }
            Note::Overlooks { late } => {
                write!(f, "Its own timer is {late} late, but it blames the others.")
            }
            Note::Beats { to } => write!(f, "It sends {}.", pluralize(*to, "heartbeat")),
            Note::Misses { about, .. } => {
                write!(f, "It declares the silent {} dead.", member(*about))
            }
            Note::HearsAgain { about } => write!(f, "It lists {} as alive again.", member(*about)),
        }
    }
}

fn describe_update(
    f: &mut fmt::Formatter<'_>,
    about: &str,
    is: MemberStatus,
    from: Source,
) -> fmt::Result {
    match (is.state, from) {
        (State::Suspect, Source::Silence) => {
            write!(f, "No ack came from {about}, so it suspects a crash.")
        }
        (State::Dead, Source::Silence) => {
            write!(f, "No ack came from {about}, so it declares that member dead.")
        }
        (State::Dead, Source::Unrefuted(after)) => {
            write!(f, "No objection came from {about} in {after}, so it declares that member dead.")
        }
        (_, Source::Raised) => {
            let of = is.incarnation;
            write!(f, "{about} answers, so it raises the incarnation of {about} to {of}.")
        }
        (_, Source::Joins) => {
            write!(f, "It lets {about} in as instance {}.", is.incarnation.generation)
        }
        (_, Source::Told(_)) => write!(f, "It hears that {about} is {}.", describe_status(is)),
        _ => write!(f, "It now lists {about} as {}.", describe_status(is)),
    }
}

/// Returns the verbs with which the sentence for a note says that a message is sent.
pub(crate) fn sending_verbs(note: &Note) -> &'static [&'static str] {
    match note {
        Note::Probes { .. } | Note::LooksAgain { .. } => &["pings"],
        Note::AsksOthers { .. } | Note::Seeks { .. } => &["asks"],
        Note::Leaves { told } if !told.is_empty() => &["tells"],
        Note::Beats { .. } => &["sends"],
        _ => &[],
    }
}
