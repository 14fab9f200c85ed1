//! All learner-facing text about SWIM.

use super::gossip::Update;
use super::member_status::{Incarnation, MemberStatus, State};
use super::message::{Message, Note, Source, Timer};
use super::{Config, Order};
use crate::lesson::phrase::phrase_by_id;
use crate::lesson::{Phrase, phrase};
use crate::patterns::failure_detector::message::Command;
use crate::patterns::kit::story::Question;
use crate::patterns::kit::words::{listed, pluralize};
use crate::sim::{NodeId, Span};
use std::fmt;

// Names.

/// Returns a member's code, such as "M3".
pub fn code(id: NodeId) -> String {
    format!("M{}", id.0 + 1)
}

/// Returns a member's display name, such as "Member 3".
pub fn member(id: NodeId) -> String {
    format!("Member {}", id.0 + 1)
}

/// Formats a list such as "Member 3 and Member 4".
fn members(ids: &[NodeId]) -> String {
    listed(&ids.iter().map(|id| member(*id)).collect::<Vec<String>>())
}

// Settings: the label and description of each.

pub const SETTINGS: &[Phrase] = &[
    phrase("members", "Members", "How many members watch each other"),
    phrase("period", "Period", "How often a member pings another one"),
    phrase("k", "Indirect pings", "How many others are asked to ping a member that is silent"),
    phrase("suspicion", "Suspicion", "How many periods a suspect has at least to refute; 0: none"),
    phrase("gossip", "Gossip λ", "How often each piece of news is told at least; 0: never"),
    phrase("probe", "Pings", "Which member is pinged next"),
    phrase("periods", "Periods", "How many periods the members go on; 0: without end"),
];

pub const PROBE: &[(&str, &str)] = &[
    ("round-robin", "every other member once a round, in an order shuffled anew each time"),
    ("random", "any other member, chosen anew every period"),
    ("everybody", "no pings: a heartbeat to all others, for comparison"),
];

// Experiments: the title of each, and a hint on what to watch.

pub const EXPERIMENTS: &[Phrase] = &[
    phrase(
        "constant-load",
        "With SWIM, a member sends two messages per period",
        "A ping and an ack, in a group of 20 as in a group of 200. Change the number of members, \
         and look at the messages per member and period.",
    ),
    phrase(
        "all-to-all",
        "If all send heartbeats to all, the load grows with the group",
        "Each of 20 members sends 19 heartbeats a period, 380 in all. With twice as many members \
         there are four times as many messages.",
    ),
    phrase(
        "first-probe",
        "A crash is pinged within 1.58 periods on average",
        "That is so in a group of any size. Measure many seeds, and look at the time from the \
         crash to the first ping.",
    ),
    phrase(
        "to-the-last",
        "From a crash to the last member that hears of it",
        "One member finds no answer and suspects a crash, and others confirm it. The news travels \
         on pings and acks, until all members know.",
    ),
    phrase(
        "others-reach-it",
        "If a connection is broken, other members still reach it",
        "Members 1 and 2 cannot talk to each other, and there is no time to refute. Watch the \
         ping-req: others pass the ping on, and the ack back.",
    ),
    phrase(
        "nobody-asked",
        "If no other member is asked, a live one is declared dead",
        "The same broken connection, with k = 0. The first of the two that pings the other one \
         takes the broken connection for a crash, and tells all members.",
    ),
    phrase(
        "slow-refutes",
        "A member that was paused refutes the suspicion",
        "Member 3 is paused for three periods and suspected. Watch it at 5 s: it reads that in its \
         messages and raises its incarnation.",
    ),
    phrase(
        "no-time",
        "Without time to refute, a paused member is declared dead",
        "The same pause. Member 3 is declared dead before it can answer. It hears of that at 5 s, \
         and starts as a new instance.",
    ),
    phrase(
        "partition",
        "After a partition, both sides find each other again",
        "Each side declares the other one dead. Now and then a member pings one of the dead. Watch \
         what happens after 45 s, when all connections work again.",
    ),
    phrase(
        "own-incarnation",
        "Broken rule: any member may raise an incarnation",
        "Member 3 was only paused. A member that hears it again clears it with an incarnation that \
         Member 3 has never reached.",
    ),
    phrase(
        "refute",
        "Broken rule: a suspicion is not refuted",
        "Member 3 is back in time and reads that it is suspected, but it does nothing. Watch it \
         being declared dead although it is alive.",
    ),
    phrase(
        "later-wins",
        "Broken rule: old news clears a suspicion",
        "Only a higher incarnation may clear Member 3. Here old news does it as well, so what a \
         member knows goes back and forth.",
    ),
    phrase(
        "new-instance",
        "Broken rule: a member returns under its old number",
        "Member 8 was declared dead, and that is final for an instance. It comes back as the same \
         one, so no member lets it in again.",
    ),
];

// Story parts: the title of each, and a hint for runs in which it does not occur. A part without a
// hint is listed only when it occurs.

pub const PARTS: &[Phrase] = &[
    phrase("group", "Members watch each other", ""),
    phrase("probe", "A member pings another one", "It takes a period in which members ping."),
    phrase("member-crash", "A member crashes", "Crash a member."),
    phrase(
        "ask-others",
        "Others are asked to try",
        "It takes a ping without an ack, and other members that can be asked.",
    ),
    phrase(
        "suspect",
        "A member is suspected",
        "It takes a member that answers neither a ping nor those of others.",
    ),
    phrase(
        "second",
        "A second suspicion",
        "It takes two members that get no answer, and news of that in time.",
    ),
    phrase(
        "dead",
        "A member is declared dead",
        "It takes a member that stays silent for too long.",
    ),
    phrase(
        "all-know",
        "The news reaches the last member",
        "It takes a death that every member in the group has heard of.",
    ),
    phrase(
        "new-instance",
        "A member starts again",
        "It takes a member that restarts, or that hears that it was declared dead.",
    ),
    phrase("joins", "A member is let in", "It takes a member that asks to join the group."),
    phrase("pause", "A member is paused", "Pause a member."),
    phrase("refutes", "The suspect answers", "It takes a suspect that raises its own incarnation."),
    phrase(
        "false-death",
        "A live member is declared dead",
        "It takes a live member that is paused or cut off for long enough.",
    ),
    phrase(
        "was-paused",
        "A member finds its own timer late",
        "It takes a member that was paused when it wanted to ping.",
    ),
];

pub fn group(config: &Config) -> String {
    let Config { members: n, period, probe, .. } = config;
    match probe {
        Order::Everybody => format!(
            "{n} members watch each other, without any pings: every {period} each one sends a \
             heartbeat to all {} others. That makes {} messages a period.",
            n - 1,
            u32::from(*n) * u32::from(n - 1)
        ),
        Order::RoundRobin | Order::Random => format!(
            "{n} members watch each other, and there is no monitor. Every {period} each of them \
             pings one other member. So a member has as much to do in a large group as in a small \
             one."
        ),
    }
}

pub fn probe(who: NodeId, target: NodeId, at_random: bool) -> String {
    let next = match at_random {
        true => "It chooses at random in every period, so the same member may come again.",
        false => {
            "It takes the other members in turn, in a random order that it shuffles again after \
             each round."
        }
    };
    format!("{} pings {}. {next}", member(who), member(target))
}

pub fn crash(who: NodeId, sends_heartbeats: bool) -> String {
    let who = member(who);
    match sends_heartbeats {
        true => format!(
            "{who} crashes, so its heartbeats stop. Each other member has to notice that by itself."
        ),
        false => format!(
            "{who} crashes, and no other member is told. They can notice it only when one of them \
             pings it and gets no answer."
        ),
    }
}

pub fn asks_others(who: NodeId, target: NodeId, relays: &[NodeId]) -> String {
    let (who, target) = (member(who), member(target));
    format!(
        "{target} has not answered {who} within a third of the period. Perhaps only the connection \
         between the two is broken, so {who} asks {} to ping it.",
        members(relays)
    )
}

/// The members that will learn of a suspicion.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Audience {
    /// All members, through updates piggybacked on pings and acks.
    Everybody,
    /// Only the suspect.
    Suspect,
    /// No other member.
    Nobody,
}

pub fn suspect(who: NodeId, about: NodeId, time: Span, audience: Audience) -> String {
    let (who, about) = (member(who), member(about));
    let dissemination = match audience {
        Audience::Everybody => "The news rides on pings and acks.",
        Audience::Suspect => "The news rides only on messages to the suspect itself.",
        Audience::Nobody => "No other member is told.",
    };
    format!(
        "{who} got no answer from {about}, so it suspects a crash. But {about} may only be slow: \
         it has {time} to refute the suspicion. {dissemination}"
    )
}

/// Describes how `who` learns that `by` also suspects `about`. `by` may be `who` itself.
pub fn second_suspicion(who: NodeId, by: NodeId, about: NodeId, left: Span) -> String {
    let about = member(about);
    let found = match who == by {
        true => format!(
            "{} had heard that {about} is suspected, and now its own ping gets no answer either.",
            member(who)
        ),
        false => {
            format!("{} hears that {} got no answer from {about} either.", member(who), member(by))
        }
    };
    let left = match left {
        Span(0) => ", and it is already over".to_string(),
        _ => format!(", with {left} left"),
    };
    format!("{found} Two members are rarely both wrong, so the time to refute gets shorter{left}.")
}

pub fn unrefuted(who: NodeId, about: NodeId, after: Span) -> String {
    format!(
        "No refutation of {} has reached {} for {after}, so it declares the suspect dead. That is \
         final for this instance: no other news overrides it.",
        member(about),
        member(who)
    )
}

pub fn dead_at_once(who: NodeId, about: NodeId) -> String {
    format!(
        "{} got no answer from {}, and there is no time to refute. So it declares that member dead \
         at once.",
        member(who),
        member(about)
    )
}

pub fn missed(who: NodeId, about: NodeId, periods: u32) -> String {
    format!(
        "{} has heard nothing from {} for more than {periods} periods, so it declares that member \
         dead.",
        member(who),
        member(about)
    )
}

/// Describes the moment at which all members know of a death. `periods` is the number of periods
/// since `about` crashed, or `None` if it is not down.
pub fn all_know(about: NodeId, periods: Option<u64>) -> String {
    let since =
        periods.map(|periods| format!(", {} after the crash", pluralize(periods, "period")));
    format!(
        "No other running member of the group lists {} as alive any more{}.",
        member(about),
        since.unwrap_or_default()
    )
}

pub fn new_instance(who: NodeId, life: u32) -> String {
    format!(
        "{} starts as instance {life}, a number that it has saved to its disk first. News of its \
         earlier instances cannot harm it any more.",
        member(who)
    )
}

pub fn joins(who: NodeId, about: NodeId, is_gossiped: bool) -> String {
    let dissemination = match is_gossiped {
        true => {
            " The news rides on pings and acks, and a member that hears it adds it to its round."
        }
        false => "",
    };
    format!(
        "{} lets {} in and sends it its list of members.{dissemination}",
        member(who),
        member(about)
    )
}

pub fn pause(who: NodeId) -> String {
    format!(
        "{} is paused, as if it collected garbage. Its messages wait, and the others cannot tell \
         this from a crash.",
        member(who)
    )
}

/// Describes a refutation. `ack_clears_suspicion` is true only if a rule is switched off.
pub fn refutes(who: NodeId, of: Incarnation, ack_clears_suspicion: bool) -> String {
    let why = match ack_clears_suspicion {
        true => "",
        false => " An ack alone would not clear it: only a higher incarnation does.",
    };
    format!(
        "{0} hears that it is suspected. It raises its incarnation to {of} and says that it is \
         alive.{why}",
        member(who)
    )
}

pub fn false_death(who: NodeId, about: NodeId) -> String {
    format!(
        "{} has declared {} dead, although it is alive. A detector can make that rare, but cannot \
         rule it out.",
        member(who),
        member(about)
    )
}

pub fn was_paused(who: NodeId, late: Span) -> String {
    format!(
        "By its own clock {0} is {late} late, as after a pause. An answer that it missed proves \
         nothing about the others, so {0} suspects no other member for it.",
        member(who)
    )
}

// Questions. The order of the options matters, because `story.rs` refers to them by index.

pub const FIRST_PROBE_QUESTION: Question = (
    "A member has crashed. When will another one first ping it?",
    &["Within one period", "In the second period", "Later"],
);

pub const INDIRECT_PROBE_QUESTION: Question =
    ("Others ping the silent member, too. Will it answer them?", &["Yes", "No"]);

pub const SUSPECT_OUTCOME_QUESTION: Question = (
    "A member is suspected. What will become of it?",
    &["It is declared dead", "It proves that it is alive"],
);

pub const PAUSE_REACTION_QUESTION: Question = (
    "A member is paused. What will the others do?",
    &["Suspect it first", "Declare it dead at once", "Nothing, until it resumes"],
);

// Commands.

pub const LEAVE: &str = "Leave the group";
pub const JOIN: &str = "Join it again";

pub fn describe_command(who: NodeId, command: &Command) -> String {
    match command {
        Command::Join => format!("{} asks to join the group again.", member(who)),
        _ => format!("{} leaves the group.", member(who)),
    }
}

/// Describes the completed fsync of an instance number.
pub fn on_disk(who: NodeId, life: u64) -> String {
    format!("{} has instance number {life} on its disk.", member(who))
}

// Short labels (flags) that mark notable events in the diagram.

pub fn flag(note: &Note) -> Option<String> {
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
        Note::Begins { of } => Some(format!("instance {}", of.life)),
        Note::Joined { .. } => Some("joined".to_string()),
        Note::Asleep { .. } | Note::Overlooks { .. } => Some("was paused".to_string()),
        Note::Leaves { .. } => Some("leaves".to_string()),
        Note::Believes => Some("stops".to_string()),
        _ => None,
    }
}

// Names and descriptions of messages, timers and notes.

/// Formats as `2` in the first instance, and as `2 of instance 3` in a later one.
impl fmt::Display for Incarnation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.life {
            1 => write!(f, "{}", self.number),
            life => write!(f, "{} of instance {life}", self.number),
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
        write!(f, "{} {}", code(self.about), self.standing)
    }
}

/// Returns the name of a message's kind.
pub fn message_name(message: &Message) -> &'static str {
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
pub fn message_title(message: &Message) -> String {
    let name = message_name(message);
    let [first, rest @ ..] = message.updates() else { return name.to_string() };
    let verb = if first.standing.state == State::Left { "has" } else { "is" };
    let more = if rest.is_empty() { String::new() } else { format!(" + {} more", rest.len()) };
    format!("{name} + “{} {verb} {}”{more}", first.about.0 + 1, first.standing.state)
}

/// Returns a member's state in words, followed by its instance or incarnation number. The number is
/// omitted for the first incarnation of the first instance.
fn describe_status(is: MemberStatus) -> String {
    let state = match is.state {
        State::Alive => "alive",
        State::Suspect => "a suspect",
        State::Dead => "dead",
        State::Left => "gone",
    };
    match is.incarnation {
        Incarnation::FIRST => state.to_string(),
        Incarnation { life, number: 0 } => format!("{state} (instance {life})"),
        incarnation => format!("{state} (incarnation {incarnation})"),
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
            Note::AsksOthers { target, relays } => {
                write!(f, "It asks {} to ping {}.", members(relays), member(*target))
            }
            Note::LooksAgain { target } => {
                write!(f, "It also pings {}, which may be back.", member(*target))
            }
            Note::Learns { about, is, from, .. } => describe_update(f, &member(*about), *is, *from),
            Note::Confirmed { about, by, left, .. } => {
                write!(f, "{} suspects {}, too, so ", member(*by), member(*about))?;
                match left {
                    Span(0) => f.write_str("the time to refute is over."),
                    _ => write!(f, "the time left to refute is {left}."),
                }
            }
            Note::Accused { is, by } => {
                let is = match is.state {
                    State::Dead => "declared dead",
                    _ => "suspected",
                };
                write!(f, "It hears from {} that it is {is}.", member(*by))
            }
            Note::Refutes { of } => {
                write!(f, "It raises its incarnation to {of} and says that it is alive.")
            }
            Note::Leaves { told } if told.is_empty() => f.write_str("It tells no other member."),
            Note::Leaves { told } => write!(f, "It tells {}.", members(told)),
            Note::Idle => f.write_str("That changes nothing."),
            Note::Believes => f.write_str("It takes that for true and stops."),
            Note::Begins { of } => write!(f, "It starts as instance {}.", of.life),
            Note::Seeks { seed } => write!(f, "It asks {} to let it in.", member(*seed)),
            Note::Joined { known } => {
                write!(f, "It is in, and it knows {}.", pluralize(*known, "other member"))
            }
            Note::Founds => f.write_str("No member lets it in, so it starts a group of its own."),
            Note::Asleep { late } => write!(
                f,
                "Its own timer is {late} late, so it was paused itself and suspects no other \
                 member."
            ),
            Note::Overlooks { late } => {
                write!(f, "Its own timer is {late} late, but it blames the others.")
            }
            Note::Beats { to } => write!(f, "It sends {}.", pluralize(*to, "heartbeat")),
            Note::Misses { about, periods } => write!(
                f,
                "No heartbeat from {} for more than {periods} periods, so it declares that member \
                 dead.",
                member(*about)
            ),
            Note::HearsAgain { about } => write!(f, "{} is heard from again.", member(*about)),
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
            write!(f, "No answer from {about}, so it suspects a crash.")
        }
        (State::Dead, Source::Silence) => {
            write!(f, "No answer from {about}, so it declares that member dead.")
        }
        (State::Dead, Source::Unrefuted(after)) => {
            write!(f, "No refutation from {about} for {after}, so it declares that member dead.")
        }
        (_, Source::Raised) => {
            let of = is.incarnation;
            write!(f, "{about} answers, so it raises the incarnation of {about} to {of}.")
        }
        (_, Source::Joins) => write!(f, "It lets {about} in as instance {}.", is.incarnation.life),
        (_, Source::Told(_)) => write!(f, "It hears that {about} is {}.", describe_status(is)),
        _ => write!(f, "{about} says that it is {}.", describe_status(is)),
    }
}

// Guarantees: the statement and explanation of each.

pub const GUARANTEES: &[Phrase] = &[
    phrase(
        "owner",
        "Only a member itself raises its incarnation",
        "No member knows of an incarnation that its owner has not reached.",
    ),
    phrase(
        "suicide",
        "No member declares itself dead",
        "Only others do. A member that hears that it is dead starts as a new instance.",
    ),
    phrase(
        "forward",
        "News about a member only goes forward",
        "The order is alive 0, suspect 0, alive 1, suspect 1 and so on, then dead, then the next \
         instance. So news may come late, twice and in any order.",
    ),
    phrase(
        "refutes",
        "A member that hears that it is suspected refutes it at once",
        "In the very step in which it hears of the suspicion, it raises its incarnation.",
    ),
    phrase(
        "lives",
        "No instance number is used twice",
        "The number is on the disk before any other member hears of it. So after any crash the \
         next one is higher.",
    ),
    phrase(
        "time",
        "No member is declared dead before its time to refute is over",
        "On the clock of the member that declares it dead, the suspicion has lasted for the \
         multiplier times the period at least.",
    ),
    phrase(
        "wait",
        "Within 2n − 1 periods each member is pinged by each other",
        "Members go through rounds in random order. So two pings of one member by the same other \
         are never further apart than two rounds, however often members come and go.",
    ),
    phrase(
        "hasty",
        "No member is suspected because another one was paused",
        "A member that was paused has missed answers. That proves nothing about the others.",
    ),
    phrase(
        "learn",
        "In the end all members that are up know of every crash",
        "Every member that has been up and undisturbed for long enough after a crash takes the \
         crashed one for dead. If no news comes, its own pings tell.",
    ),
    phrase(
        "soon",
        "All members soon know that a crashed one was declared dead",
        "That takes no longer than log₂ n periods, as long as each member passes the news on.",
    ),
    phrase(
        "reunited",
        "In the end connected members know each other",
        "After a partition each side has declared the other one dead. Members that can reach each \
         other again take each other for alive again.",
    ),
    phrase(
        "live",
        "No live member is declared dead (accuracy)",
        "A member that is slow or cut off looks like one that has crashed (Fischer, Lynch and \
         Paterson 1985; Chandra and Toueg 1996).",
    ),
];

/// The guarantees' names in exports, unchanged since the first release.
pub const EXPORTED: &[(&str, &str)] = &[
    ("owner", "Only its owner raises an incarnation"),
    ("suicide", "Nobody declares itself dead"),
    ("forward", "What is known of a member only goes forward"),
    ("refutes", "Who hears that it is suspected refutes at once"),
    ("lives", "No life begins twice"),
    ("time", "Nobody is declared dead before its time to refute is up"),
    ("wait", "Within 2n − 1 periods everybody is probed by everybody"),
    ("hasty", "No member is suspected because another one was paused"),
    ("learn", "In the end everybody that is up knows of every crash"),
    ("soon", "All members soon know that a crashed one was declared dead"),
    ("reunited", "In the end connected members know each other"),
    ("live", "No live member is declared dead"),
];

/// Reasons why a guarantee does not apply to these settings or cannot be evaluated in this run.
pub mod unless {
    use super::{NodeId, Span, member, pluralize};

    pub const NO_PROBES: &str = "no member is pinged: heartbeats go to all";
    pub const NO_TIME: &str = "there is no time to refute: a member that does not answer is dead";
    pub const AT_RANDOM: &str = "at random, a member may wait for any time";
    pub const UNPROBED: &str = "at random, a crashed member may never be pinged";
    pub const BY_CHANCE: &str = "messages may be lost, and chance decides which members meet";
    pub const IMPOSSIBLE: &str = "a slow member cannot be told from a crashed one";

    pub fn stops(periods: u32) -> String {
        format!("members stop after {}", pluralize(periods, "period"))
    }

    pub fn too_early(watcher: NodeId, who: NodeId, bound: Span) -> String {
        let (watcher, who) = (member(watcher), member(who));
        format!("{watcher} has had less than {bound} to find out about {who}")
    }
}

/// Descriptions of violated guarantees.
pub mod broken {
    use super::{Incarnation, MemberStatus, NodeId, Span, member, pluralize};

    pub fn owner((who, about, is, own): &(NodeId, NodeId, MemberStatus, Incarnation)) -> String {
        let (who, about) = (member(*who), member(*about));
        format!("{who} takes {about} for {is}, but {about} itself is only at {own}")
    }

    pub fn suicide(who: NodeId) -> String {
        format!("{} takes itself for dead", member(who))
    }

    pub fn forward((who, about, was, is): &(NodeId, NodeId, MemberStatus, MemberStatus)) -> String {
        format!("{} takes {} for {was}, and later for {is}", member(*who), member(*about))
    }

    pub fn refutes(who: NodeId) -> String {
        format!("{} hears that it is suspected and does nothing", member(who))
    }

    pub fn lives(who: NodeId, life: u32) -> String {
        format!("{} starts as instance {life} again", member(who))
    }

    pub fn time(who: NodeId, about: NodeId, after: Span, min_timeout: Span) -> String {
        let (who, about) = (member(who), member(about));
        format!("{who} declares {about} dead after {after}, but it had {min_timeout} at least")
    }

    pub fn wait(by: NodeId, who: NodeId, waited: u32, limit: u32) -> String {
        let (by, who) = (member(by), member(who));
        format!("{who} has waited for {waited} periods to be pinged by {by}; {limit} are allowed")
    }

    pub fn hasty(who: NodeId, about: NodeId) -> String {
        format!("{} was paused itself, and blames {} for it", member(who), member(about))
    }

    pub fn learn(who: NodeId, about: NodeId, is: MemberStatus) -> String {
        format!("{} still takes {} for {is}", member(who), member(about))
    }

    pub fn soon(who: NodeId, periods: u64) -> String {
        format!(
            "{} after {} was declared dead, some members do not know it yet",
            pluralize(periods, "period"),
            member(who)
        )
    }

    pub fn reunited(one: NodeId, other: NodeId) -> String {
        let (one, other) = (member(one), member(other));
        format!("{one} can reach {other}, but does not take it for alive")
    }

    pub fn live(who: NodeId, about: NodeId) -> String {
        format!("{} declares {} dead, although it is alive", member(who), member(about))
    }
}

// Rules of the algorithm: why each line exists.

pub const RULES: &[(&str, &str)] = &[
    (
        "shuffled-round",
        "Chance may forget a member for long. A shuffled list sets an upper limit to the time \
         until a crash is found (SWIM 2002, section 4.3).",
    ),
    (
        "look-again",
        "No member pings the dead, so two halves of a group would never meet again. The SWIM paper \
         leaves this open; memberlist and Serf have similar ways back.",
    ),
    (
        "ask-others",
        "One connection may be broken while three others work (SWIM 2002, section 3.1).",
    ),
    (
        "spread-news",
        "News that travels on pings and acks costs no extra message, and the time it takes grows \
         only with the logarithm of the group (SWIM 2002, section 4.1).",
    ),
    (
        "tell-the-suspect",
        "Only the suspect can clear itself, so it has to hear of the suspicion first. Lifeguard \
         calls this the buddy system (2017).",
    ),
    (
        "later-wins",
        "News arrives late and in any order. With one order for all news, every list ends up the \
         same (SWIM 2002, section 4.2).",
    ),
    (
        "time-to-refute",
        "A slow member looks like a crashed one, so it gets time to answer before the news is \
         final (SWIM 2002, section 4.2).",
    ),
    (
        "blame-no-other",
        "The member that accuses others is often the slow one itself. Lifeguard was built for this \
         case (Dadgar, Phillips and Currey 2017).",
    ),
    (
        "own-incarnation",
        "If others could count for a member, two of them could count differently, and the newest \
         news would no longer be the truest (SWIM 2002, section 4.2).",
    ),
    ("refute", "Suspicion is better than a verdict only if the accused can answer."),
    (
        "new-instance",
        "Dead is final for an instance, so a member that returns under its old number is never let \
         in again.",
    ),
];

// Titles of the model checks.

pub const CHECKS: &[Phrase] = &[
    phrase("lives", "SWIM: after any crashes, no instance number comes twice", ""),
    phrase("forward", "SWIM: in any order, news only goes forward", ""),
    phrase("own-incarnation", "Broken rule: any member may raise an incarnation", ""),
    phrase("refute", "Broken rule: a suspicion is not refuted", ""),
    phrase("later-wins", "Broken rule: old news clears a suspicion", ""),
    phrase("new-instance", "Broken rule: a member returns under its old number", ""),
];

/// Returns the title of the model check `id`.
pub const fn check(id: &str) -> &'static str {
    phrase_by_id(id, CHECKS).title
}

// Cards.

/// Row labels and values of a member's card.
pub mod card {
    use super::{MemberStatus, NodeId, Span, State, member, pluralize};

    pub const JOINS: &str = "joins";
    pub const OUT: &str = "out";
    pub const DOWN: &str = "Crashed";
    pub const SAVING: &str = "Saves its new instance number";
    pub const ASKING: &str = "Asks to be let in";
    pub const LEFT: &str = "Out of the group";
    pub const ON_DISK: &str = "instance on its disk";
    pub const INCARNATION: &str = "incarnation";
    pub const PERIODS: &str = "periods";
    pub const OTHERS: &str = "the others";
    pub const PROBE: &str = "waits for";
    pub const NEWS: &str = "news to tell";
    pub const NEXT: &str = "next in its round";
    pub const NEW_ROUND: &str = "the next round begins";

    pub fn up(count: usize) -> String {
        format!("{count} up")
    }

    pub fn suspects(who: NodeId) -> String {
        format!("suspects {}", member(who))
    }

    pub fn incarnation(of: impl std::fmt::Display) -> String {
        format!("Incarnation {of}")
    }

    pub fn suspicions(count: usize) -> String {
        format!("Suspects {}", pluralize(count as u64, "member"))
    }

    pub fn member_status(id: NodeId, is: MemberStatus) -> String {
        format!("{} is {is}.", member(id))
    }

    /// Formats counts such as "1 alive, 0 suspected, 0 dead, 1 left".
    pub fn counts(count: impl Fn(State) -> usize) -> String {
        let left = match count(State::Left) {
            0 => String::new(),
            left => format!(", {left} left"),
        };
        format!(
            "{} alive, {} suspected, {} dead{left}",
            count(State::Alive),
            count(State::Suspect),
            count(State::Dead)
        )
    }

    pub fn waits(target: NodeId, is_indirect: bool) -> String {
        let how = if is_indirect { "others ping it, too" } else { "pinged, no ack yet" };
        format!("{}: {how}", member(target))
    }

    pub fn to_refute(time: Span, confirmations: u32, wanted: u32) -> String {
        match wanted {
            0 => format!("{time} to refute"),
            _ => format!("{time} to refute, confirmations: {confirmations} of {wanted}"),
        }
    }

    pub fn transmit_count(update: impl std::fmt::Display, sent: u32, limit: u32) -> String {
        format!("{update}: told {sent} of {limit} times.")
    }

    pub fn update_count(count: usize) -> String {
        match count {
            0 => "none".to_string(),
            _ => pluralize(count as u64, "piece"),
        }
    }
}

// Metrics.

/// The metrics of a run: the name of each in exports, and its label.
pub const METRICS: &[(&str, &str)] = &[
    ("first_probe", "From crash to first ping, periods"),
    ("suspected", "From crash to first suspicion, periods"),
    ("declared", "From crash to first declared dead, periods"),
    ("known", "From crash until all members know, periods"),
    ("messages", "Messages per member and period"),
    ("unanswered", "Pings that a live member did not answer, %"),
    ("false_deaths", "Live members declared dead"),
    ("suspicions", "Suspicions"),
    ("refutations", "Refutations"),
    ("longest_wait", "Longest wait for a ping, periods"),
];

pub const RANDOM_FORMULA: &str = "1 / (1 − (1 − 1/(n − 1))^(n − 1)), about e/(e − 1)";
pub const ROUND_ROBIN_FORMULA: &str = "random orders, drawn independently; about e/(e − 1)";
pub const LOSS_FORMULA: &str = "(1 − d²)(1 − d⁴)^k, d = 1 − loss";
