//! SWIM, a failure detector without a central monitor. The members of a group probe (ping) each
//! other in random order, and piggyback membership updates on the probes.
//!
//! Each update about a member carries a version number, called that member's *incarnation*. For
//! example, this is what happens when member M8, in incarnation 0, stops answering:
//!
//! 1. M1 sends PING to M8, and gets no answer.
//! 2. M1 sends PING-REQ to M4, which asks M4 to ping M8. M4 gets no answer either.
//! 3. M1 suspects M8 in incarnation 0, and that update spreads by gossip.
//! 4. M8 either refutes the suspicion by announcing that it is alive in incarnation 1, or is
//!    declared dead.
//!
//! Each member probes one other member per protocol period, so its load does not grow with the
//! group. For any group size, a crashed member is first probed within e/(e − 1) ≈ 1.58 periods on
//! average (Das, Gupta and Motivala 2002).
//!
//! A member that does not answer is suspected, and has until the suspicion timeout to refute that.
//! This timeout comes from Lifeguard, an extension of SWIM (Dadgar, Phillips and Currey 2017). It
//! is computed as in HashiCorp's memberlist library.
//!
//! Not modeled: Lifeguard's "local health aware probing" and its negative acknowledgments. Dead
//! members are never removed from the membership list, so that they can be pinged again. Only a
//! joining member receives a full membership list, whereas memberlist also exchanges full lists
//! periodically.

mod all_to_all;
mod cards;
mod compat;
mod dissemination;
mod fingerprint;
pub mod gossip;
pub mod guarantees;
mod history;
mod joining;
mod measures;
pub mod member;
mod message;
mod probe;
pub mod round;
pub mod member_status;
mod story;
pub mod suspicion;
#[cfg(test)]
mod tests;
pub(super) mod text;
pub mod theory;

pub use history::History;
pub use member::Member;
pub use message::{Message, Note, ProbeOutcome, Source, Timer};

pub(super) use cards::{badge, card, glance, lasting};
pub(super) use measures::{expected, metrics};
pub(super) use story::{ELSEWHERE, describe_step, parts, script};

#[doc(hidden)]
pub use compat::*;

use super::algorithm::{Line, RULES};
use super::message::Command;
use super::{Detector, FailureDetector};
use crate::lesson::algorithm::off;
use crate::lesson::choice;
use crate::lesson::{CommandSpec, Group, MessageRole, Moment, Params, Value, Values};
use crate::patterns::kit::faults::fault;
use crate::patterns::kit::settings::settings;
use crate::sim::{Context, Fault, NodeId, Role, Span};
use member::Phase;
use probe::Handler;
use text::{PROBE, SETTINGS};

settings! {
    /// The SWIM settings.
    pub struct Config with SETTINGS {
        /// Number of members.
        members: u16, range(|_| (3, 200)), default(|_| Value::Number(8)), when(uses_swim);
        /// The protocol period, in which each member sends one probe.
        period: Span, range(|_| (50_000, 60_000_000)),
            default(|_| Value::Span(Span::seconds(1))), when(uses_swim);
        /// Number of members that are asked to probe indirectly.
        k: u32, range(|_| (0, 10)), default(|_| Value::Number(3)), when(uses_swim);
        /// The suspicion multiplier. In a group of n, the minimum suspicion timeout is this value
        /// times max(1, log10 n) periods. With 0, members are declared dead without being suspected
        /// first.
        suspicion: u32, range(|_| (0, 20)), default(|_| Value::Number(4)), when(uses_swim);
        /// The retransmit multiplier λ. In a group of n, each update is sent λ·⌈log10(n + 1)⌉
        /// times, so 0 disables gossip.
        gossip: u32, range(|_| (0, 20)), default(|_| Value::Number(4)), when(uses_swim);
        /// The selection of probe targets.
        probe: Order, when(uses_swim);
        /// Number of periods after which a member stops probing, or 0 for no limit.
        periods: u32, group(Group::More), range(|_| (0, 10_000)), default(|_| Value::Number(0)),
            when(uses_swim);
    }
    and {}
    so {
        /// Lost messages per 1,000. Only the theoretical values use this, not the members.
        loss: u32 = |it: &Values| it.count("loss");
        /// Duplicated messages per 1,000.
        copies: u32 = |it: &Values| it.count("dup");
    }
}

choice! {
    /// The selection of probe targets.
    pub enum Order with PROBE {
        RoundRobin = "round-robin";
        Random = "random";
        Everybody = "everybody";
    }
}

fn uses_swim(values: &Values) -> bool {
    values.choice::<Detector>("detector") == Detector::Swim
}

/// Returns the SWIM parameters.
pub(super) fn params() -> Params {
    Config::settings()
}

/// Reads the SWIM settings. If a line of the algorithm is switched off, its setting is overridden
/// to match: for example, `off=time-to-refute` sets `suspicion` to 0. This is needed because the
/// suspicion timeout and the length of a run are derived from the settings.
pub(super) fn read(values: &Values) -> Config {
    let off = off::<Line>(&RULES, values);
    let unless = |line: Line, value: u32| if off.meets(line.into()) { 0 } else { value };
    let config = Config::set(values);
    let probe = match config.probe {
        Order::RoundRobin if off.meets(Line::ShuffledRound.into()) => Order::Random,
        probe => probe,
    };
    Config {
        k: unless(Line::AskOthers, config.k),
        suspicion: unless(Line::TimeToRefute, config.suspicion),
        gossip: unless(Line::SpreadNews, config.gossip),
        probe,
        ..config
    }
}

impl Config {
    /// Returns the ping timeout, after which indirect probes start. It is a third of the period,
    /// since the SWIM paper requires a period of at least three round trips.
    pub fn ping_timeout(&self) -> Span {
        Span(self.period.0 / 3)
    }

    /// Returns how late a timer may fire before the member concludes that it was paused.
    pub fn pause_tolerance(&self) -> Span {
        self.ping_timeout()
    }
}

/// An input to a member.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Input {
    /// The member has just booted.
    Boot,
    /// A message arrived.
    Message { from: NodeId, message: Message },
    /// A timer fired.
    Timer(Timer),
    /// The member's new instance number is now on disk. This number distinguishes a member that has
    /// restarted from its earlier instances.
    Forced(u64),
    /// The user sent a command.
    Command(Command),
}

/// Returns one role for each member.
pub(super) fn cast(protocol: &FailureDetector) -> Vec<Role> {
    let role = |id| Role { code: text::code(id), name: text::member(id), kind: "member" };
    (0..protocol.swim.members).map(NodeId).map(role).collect()
}

/// Returns a member's state at first boot or after a crash. Only the instance number on disk
/// survives a crash. With all-to-all heartbeats, a member always starts with the full membership
/// list, which comes from its configuration.
pub(super) fn boot(protocol: &FailureDetector, me: NodeId, before: Option<&Member>) -> Member {
    match (before, protocol.swim.probe) {
        (Some(before), Order::RoundRobin | Order::Random) => Member::restarted(before.life_on_disk),
        _ => Member::founder(me, protocol.swim.members),
    }
}

/// Dispatches an input to its handler.
pub(super) fn step(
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
        Input::Forced(life) => {
            if let Ok(life) = u32::try_from(life) {
                handler.start_instance(life);
            }
        }
        Input::Command(Command::Leave) => handler.leave(),
        Input::Command(Command::Join) => handler.join(),
        Input::Command(_) => {}
        Input::Message { from, message } => match (handler.member.phase, message) {
            (Phase::Joining(_), Message::Welcome { roster }) => handler.on_welcome(from, &roster),
            (Phase::In, Message::Ping { number, of, news }) => {
                handler.on_ping(from, number, of, &news);
            }
            (Phase::In, Message::Ack { number, by, of, news }) => {
                handler.on_ack((from, by), number, of, &news);
            }
            (Phase::In, Message::PingReq { number, target, news }) => {
                handler.on_ping_req(from, number, target, &news);
            }
            (Phase::In, Message::Join { of }) => handler.on_join(from, of),
            (Phase::In, Message::Leave { of }) => handler.on_leave(from, of),
            (Phase::In, Message::Heartbeat { of }) => handler.on_heartbeat(from, of),
            _ => {}
        },
    }
}

/// Returns whether released versions handled this step differently. A member concludes that it was
/// paused when a timer fires late. In released versions, a member also concluded this, wrongly, in
/// two other cases:
///
/// - Its clock jumped.
/// - Another member's confirmation shortened a suspicion timeout so much that the deadline had
///   already passed.
pub(super) fn is_corrected(now: &Moment<'_, FailureDetector>) -> bool {
    let sets_clock = matches!(fault(now), Some(Fault::Clock(_, offset, _)) if *offset != 0);
    sets_clock
        || now.notes().any(|(_, note)| {
            matches!(note, super::message::Note::Swim(Note::Confirmed { left: Span(0), .. }))
        })
}

/// Returns the time to keep running after the last intervention, so that every member can detect a
/// crash.
pub(super) fn settling_time(protocol: &FailureDetector) -> Span {
    let slack = protocol.swim.period.times(5);
    Span(guarantees::bound(&protocol.swim).0 + slack.0)
}

/// Returns the commands that the user can give to a member. Crashes, pauses and the like are not
/// listed, because the simulator provides them as faults.
pub(super) fn commands() -> Vec<CommandSpec> {
    let spec = |verb, label| CommandSpec { verb, label, to: "member", args: &[] };
    vec![spec("leave", text::LEAVE), spec("join", text::JOIN)]
}

/// Returns the display style of a message.
pub(super) fn message_role(message: &Message) -> MessageRole {
    match message {
        Message::Ping { .. } | Message::Heartbeat { .. } => MessageRole::Question,
        Message::Ack { .. } | Message::Welcome { .. } => MessageRole::Answer,
        Message::PingReq { .. } | Message::Join { .. } | Message::Leave { .. } => {
            MessageRole::Request
        }
    }
}

/// Returns the size of a message in bytes: 24 for the header (from, to, kind, sequence number), 8
/// per incarnation, 2 per member id, and 13 per update or membership list entry (two ids, a state
/// and an incarnation).
pub(super) fn bytes(message: &Message) -> u64 {
    let payload = match message {
        Message::Ping { .. }
        | Message::Join { .. }
        | Message::Leave { .. }
        | Message::Heartbeat { .. } => 8,
        Message::Ack { .. } => 2 + 8,
        Message::PingReq { .. } => 2,
        Message::Welcome { roster } => 13 * roster.len() as u64,
    };
    24 + payload + 13 * message.updates().len() as u64
}

/// Returns the stable id of a note.
pub(super) fn fact(note: &Note) -> &'static str {
    use member_status::State::{Dead, Suspect};
    match note {
        Note::Probes { .. } => "pings",
        Note::AsksOthers { .. } => "asks-others",
        Note::LooksAgain { .. } => "looks-again",
        Note::Learns { is, from: Source::Silence, .. } if is.state == Suspect => "suspects",
        Note::Learns { is, from: Source::Silence | Source::Unrefuted(_), .. }
            if is.state == Dead =>
        {
            "declares-dead"
        }
        Note::Learns { from: Source::Joins, .. } => "lets-in",
        Note::Learns { from: Source::Raised, .. } => "raises-another",
        Note::Learns { .. } => "hears-news",
        Note::Confirmed { .. } => "suspects-too",
        Note::Accused { .. } => "is-accused",
        Note::Refutes { .. } => "refutes",
        Note::Leaves { .. } => "leaves",
        Note::Idle => "no-effect",
        Note::Believes => "believes-it",
        Note::Begins { of } if of.life > 1 => "new-instance",
        Note::Begins { .. } => "old-instance",
        Note::Seeks { .. } => "asks-to-join",
        Note::Joined { .. } => "joined",
        Note::Founds => "starts-a-group",
        Note::Asleep { .. } => "was-paused",
        Note::Overlooks { .. } => "overlooks-its-pause",
        Note::Beats { .. } => "sends-heartbeats",
        Note::Misses { .. } => "declares-dead",
        Note::HearsAgain { .. } => "heard-again",
    }
}
