//! SWIM's entry points for the simulator: they create the members and pass each input to a method
//! of `Handler`. Those methods are in one file per topic, such as `probe.rs`.

use super::member::{Member, Phase};
use super::message::{Message, Note, Timer};
use super::{Config, Order};
use crate::FailureDetector;
use crate::engine::algorithm::Line;
use crate::engine::message::{self, Command};
use crate::text::swim as text;
use sim::{Context, NodeId, Role, Span};

/// An input to a member.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Input {
    /// The member has just booted.
    Boot,
    /// A message arrived.
    Message { from: NodeId, message: Message },
    /// A timer fired.
    Timer(Timer),
    /// The member's new instance number is now on disk. This number distinguishes a member that has
    /// restarted from its earlier instances.
    Fsynced(u64),
    /// The user sent a command.
    Command(Command),
}

/// The context in which a member handles one input.
pub(super) struct Handler<'t, 'i> {
    pub(super) detector: &'t FailureDetector,
    pub(super) member: &'t mut Member,
    pub(super) io: &'t mut Context<'i, FailureDetector>,
}

/// Returns the code and name of each member.
pub(crate) fn cast(protocol: &FailureDetector) -> Vec<Role> {
    let role = |id| Role { code: text::code(id), name: text::member(id), kind: "member" };
    (0..protocol.swim.members).map(NodeId).map(role).collect()
}

/// Returns a member's state at first boot or after a crash. Only the instance number on disk
/// survives a crash. With all-to-all heartbeats, a member always starts with the full membership
/// list, which comes from its configuration.
pub(crate) fn boot(protocol: &FailureDetector, me: NodeId, before: Option<&Member>) -> Member {
    match (before, protocol.swim.probe) {
        (Some(before), Order::RoundRobin | Order::Random) => {
            Member::restarted(before.generation_on_disk)
        }
        _ => Member::founder(me, protocol.swim.members),
    }
}

/// Dispatches an input to its handler.
pub(crate) fn step(
    protocol: &FailureDetector,
    member: &mut Member,
    input: Input,
    io: &mut Context<'_, FailureDetector>,
) {
    let mut handler = Handler { detector: protocol, member, io };
    match input {
        Input::Boot => handler.boot(),
        Input::Timer(Timer::Period) => handler.on_period(),
        Input::Timer(Timer::Answer) => handler.on_ping_timeout(),
        Input::Timer(Timer::Suspicion(about)) => handler.on_suspicion_timeout(about),
        Input::Timer(Timer::Join) => {
            if let Phase::Joining(attempts) = handler.member.phase {
                handler.contact_seed(attempts);
            }
        }
        Input::Fsynced(generation) => {
            if let Ok(generation) = u32::try_from(generation) {
                handler.start_instance(generation);
            }
        }
        Input::Command(Command::Leave) => handler.leave(),
        Input::Command(Command::Join) => handler.join(),
        Input::Command(_) => {}
        Input::Message { from, message } => match (handler.member.phase, message) {
            (Phase::Joining(_), Message::Welcome { roster }) => handler.on_welcome(from, &roster),
            (Phase::In, Message::Ping { number, of, updates }) => {
                handler.on_ping(from, number, of, &updates);
            }
            (Phase::In, Message::Ack { number, by, of, updates }) => {
                handler.on_ack((from, by), number, of, &updates);
            }
            (Phase::In, Message::PingReq { number, target, updates }) => {
                handler.on_ping_req(from, number, target, &updates);
            }
            (Phase::In, Message::Join { of }) => handler.on_join(from, of),
            (Phase::In, Message::Leave { of }) => handler.on_leave(from, of),
            (Phase::In, Message::Heartbeat { of }) => handler.on_heartbeat(from, of),
            _ => {}
        },
    }
}

impl Handler<'_, '_> {
    pub(super) fn config(&self) -> &Config {
        &self.detector.swim
    }

    /// Marks a pseudocode line as executed, and returns whether it is switched on.
    pub(super) fn line(&mut self, line: Line) -> bool {
        self.io.line(line)
    }

    pub(super) fn send(&mut self, to: NodeId, message: Message) {
        self.io.send(to, message::Message::Swim(message));
    }

    pub(super) fn note(&mut self, note: Note) {
        self.io.note(message::Note::Swim(note));
    }

    pub(super) fn arm(&mut self, timer: Timer, wait: Span) {
        self.io.arm(message::Timer::Swim(timer), wait);
    }

    pub(super) fn disarm(&mut self, timer: Timer) {
        self.io.disarm(message::Timer::Swim(timer));
    }
}
