//! SWIM: members watch each other by random probes, and spread the news on the probes themselves.
//!
//! ```text
//! M1 ──PING──▶ M8 ✗      M1 ──PING-REQ──▶ M4 ──PING──▶ M8 ✗      M1: suspect(0)
//!                                                         …  gossip  …  alive(1) | dead
//! ```
//!
//! Each member probes one other a period, so its load does not grow with the group; a crashed
//! member is probed by somebody within e/(e − 1) periods on average, whatever the size (Das, Gupta
//! and Motivala 2002). A member that does not answer is suspected first and may refute. How long it
//! has is Lifeguard's (Dadgar, Phillips and Currey 2017), as memberlist computes it.
//!
//! Left out: Lifeguard's other parts (probes that slow down at a member that is itself slow, and
//! the negative acknowledgements that tell it so), and forgetting the dead: a list keeps them for
//! ever, so that they can be looked for again. memberlist exchanges whole lists now and then; here
//! only a joiner gets one.

mod all_to_all;
mod cards;
mod dissemination;
pub mod gossip;
pub mod guarantees;
mod history;
mod joining;
mod measures;
pub mod member;
mod message;
mod probe;
pub mod round;
pub mod standing;
mod story;
pub mod suspicion;
#[cfg(test)]
mod tests;
pub(super) mod text;
pub mod theory;

pub use history::History;
pub use member::Member;
pub use message::{Last, Message, Note, Source, Timer};

pub(super) use cards::{badge, card, glance, lasting};
pub(super) use measures::{expected, metrics};
pub(super) use story::{ELSEWHERE, parts, script, tell};

use super::algorithm::{Line, RULES};
use super::message::Command;
use super::{Detector, FailureDetector};
use crate::lesson::algorithm::off;
use crate::lesson::choice;
use crate::lesson::{CommandSpec, Group, Look, Moment, Params, Value, Values};
use crate::patterns::kit::faults::fault;
use crate::patterns::kit::settings::settings;
use crate::sim::{Context, Fault, NodeId, Role, Span};
use member::Phase;
use probe::Turn;
use text::{PROBE, SETTINGS};

settings! {
    /// SWIM, configured.
    pub struct Config with SETTINGS {
        /// How many members there are.
        members: u16, range(|_| (3, 200)), default(|_| Value::Number(8)), when(by_probes);
        /// How often a member probes another one.
        period: Span, range(|_| (50_000, 60_000_000)),
            default(|_| Value::Span(Span::seconds(1))), when(by_probes);
        /// How many others are asked to probe whom a member cannot reach.
        k: u32, range(|_| (0, 10)), default(|_| Value::Number(3)), when(by_probes);
        /// How many times the logarithm of the group's size a suspicion lasts at least, in periods;
        /// with 0 nobody is suspected before being declared dead.
        suspicion: u32, range(|_| (0, 20)), default(|_| Value::Number(4)), when(by_probes);
        /// λ: how many times the logarithm of the group's size a piece of news is told; with 0
        /// never.
        gossip: u32, range(|_| (0, 20)), default(|_| Value::Number(4)), when(by_probes);
        /// Whom a member turns to in a period.
        probe: Order, when(by_probes);
        /// So many periods, and a member does no more; 0: it never stops.
        periods: u32, group(Group::More), range(|_| (0, 10_000)), default(|_| Value::Number(0)),
            when(by_probes);
    }
    and {}
    so {
        /// How many of 1,000 messages the network loses: members do not know, theory must.
        loss: u32 = |it: &Values| it.count("loss");
        /// How many of 1,000 it delivers twice.
        copies: u32 = |it: &Values| it.count("dup");
    }
}

choice! {
    /// Whom a member turns to in a period.
    pub enum Order with PROBE {
        RoundRobin = "round-robin";
        Random = "random";
        Everybody = "everybody";
    }
}

fn by_probes(values: &Values) -> bool {
    values.choice::<Detector>("detector") == Detector::Swim
}

/// The parameters of SWIM.
pub(super) fn params() -> Params {
    Config::settings()
}

/// SWIM under these values. A line that is switched off by its name is off in the settings as well,
/// because the time to refute and the length of a run follow from them.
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
    /// How long a ping may go unanswered before others are asked: a third of the period, which the
    /// SWIM paper wants to be at least three round trips.
    pub fn answer(&self) -> Span {
        Span(self.period.0 / 3)
    }

    /// From here on a timer is late because the member itself was paused.
    pub fn asleep(&self) -> Span {
        self.answer()
    }
}

/// What reaches a member.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Input {
    /// It has just booted.
    Boot,
    /// A message arrived.
    Message { from: NodeId, message: Message },
    /// A timer went off.
    Timer(Timer),
    /// An instance number is on the disk.
    Forced(u64),
    /// A person asks for something.
    Command(Command),
}

/// Who is on stage.
pub(super) fn cast(protocol: &FailureDetector) -> Vec<Role> {
    let role = |id| Role { code: text::code(id), name: text::member(id), kind: "member" };
    (0..protocol.swim.members).map(NodeId).map(role).collect()
}

/// The state at first boot, or after a crash: all that is left is the instance number on the disk.
/// Of all-to-all heartbeats the addresses are left, which are its whole list.
pub(super) fn boot(protocol: &FailureDetector, me: NodeId, before: Option<&Member>) -> Member {
    match (before, protocol.swim.probe) {
        (Some(before), Order::RoundRobin | Order::Random) => Member::returner(before.life_on_disk),
        _ => Member::founder(me, protocol.swim.members),
    }
}

/// The whole protocol.
pub(super) fn step(
    protocol: &FailureDetector,
    member: &mut Member,
    input: Input,
    io: &mut Context<'_, FailureDetector>,
) {
    let mut turn = Turn { rules: protocol, member, io };
    match input {
        Input::Boot => turn.boot(),
        Input::Timer(Timer::Period) => turn.period(),
        Input::Timer(Timer::Answer) => turn.unanswered(),
        Input::Timer(Timer::Suspicion(about)) => turn.unrefuted(about),
        Input::Timer(Timer::Join) => {
            if let Phase::Joining(asked) = turn.member.phase {
                turn.seek(asked);
            }
        }
        Input::Forced(life) => {
            if let Ok(life) = u32::try_from(life) {
                turn.born(life);
            }
        }
        Input::Command(Command::Leave) => turn.leave(),
        Input::Command(Command::Join) => turn.join(),
        Input::Command(_) => {}
        Input::Message { from, message } => match (turn.member.phase, message) {
            (Phase::Joining(_), Message::Welcome { roster }) => turn.welcomed(from, &roster),
            (Phase::In, Message::Ping { number, of, news }) => {
                turn.pinged(from, number, of, &news);
            }
            (Phase::In, Message::Ack { number, by, of, news }) => {
                turn.answered((from, by), number, of, &news);
            }
            (Phase::In, Message::PingReq { number, target, news }) => {
                turn.asked(from, number, target, &news);
            }
            (Phase::In, Message::Join { of }) => turn.lets_in(from, of),
            (Phase::In, Message::Leave { of }) => turn.says_goodbye(from, of),
            (Phase::In, Message::Heartbeat { of }) => turn.heard(from, of),
            _ => {}
        },
    }
}

/// Whether released versions differ from this step on. They mistook two things for a pause of the
/// member: a deadline that a confirmation moved into the past, and a clock that was set.
pub(super) fn is_corrected(now: &Moment<'_, FailureDetector>) -> bool {
    let sets_clock = matches!(fault(now), Some(Fault::Clock(_, offset, _)) if *offset != 0);
    sets_clock
        || now.notes().any(|(_, note)| {
            matches!(note, super::message::Note::Swim(Note::Confirmed { left: Span(0), .. }))
        })
}

/// How long to go on after the last act: until everybody must know of a crash.
pub(super) fn settle(protocol: &FailureDetector) -> Span {
    let slack = protocol.swim.period.times(5);
    Span(guarantees::bound(&protocol.swim).0 + slack.0)
}

/// What a person may ask for. Faults do the rest.
pub(super) fn commands() -> Vec<CommandSpec> {
    let spec = |verb, label| CommandSpec { verb, label, to: "member", args: &[] };
    vec![spec("leave", text::LEAVE), spec("join", text::JOIN)]
}

/// What a message is for.
pub(super) fn look(message: &Message) -> Look {
    match message {
        Message::Ping { .. } | Message::Heartbeat { .. } => Look::Question,
        Message::Ack { .. } | Message::Welcome { .. } => Look::Answer,
        Message::PingReq { .. } | Message::Join { .. } | Message::Leave { .. } => Look::Request,
    }
}

/// A header of 24 bytes (from, to, kind, number), 8 for an incarnation, 2 for a name; 13 for a
/// piece of news and for an entry of a list: two names, a state and an incarnation.
pub(super) fn bytes(message: &Message) -> u64 {
    let own = match message {
        Message::Ping { .. }
        | Message::Join { .. }
        | Message::Leave { .. }
        | Message::Heartbeat { .. } => 8,
        Message::Ack { .. } => 2 + 8,
        Message::PingReq { .. } => 2,
        Message::Welcome { roster } => 13 * roster.len() as u64,
    };
    24 + own + 13 * message.news().len() as u64
}

/// What an announcement says, as a short word that never changes.
pub(super) fn fact(note: &Note) -> &'static str {
    use standing::State::{Dead, Suspect};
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

/// What is in `guarantees` now.
#[deprecated(note = "now called `guarantees`")]
pub mod properties {
    pub use super::guarantees::{
        FORWARD, LEARN, LIVE, LIVES, OWNER, REFUTES, SUICIDE, TIME, WAIT, bound,
    };
}
