//! Quorum reads and writes, illustrated by a patient record replicated at five clinics.
//!
//! The record has N replicas, one at each clinic. The clinic that receives a doctor's request
//! coordinates it and sends it to all N replicas. A write then waits for only W replies (a write
//! quorum), and a read for only R replies (a read quorum). In this example, the clinics are A to E,
//! so N = 5, and both W and R are 3:
//!
//! 1. A doctor writes at clinic A, which sends `Write` to all five replicas, including its own.
//! 2. A, B and C reply with `Ack`. The third reply confirms the write, although E has missed it.
//! 3. A doctor reads at clinic D, which sends `Read` to all five replicas.
//! 4. C, D and E reply first, each with its copy (`Has`). D returns the newest copy.
//! 5. E replied with a stale copy, so D sends it the newest one (`Repair`).
//!
//! With R + W > N, every read quorum intersects every write quorum (Gifford 1979). That does not
//! make the store linearizable: an unconfirmed write may be seen by one read and missed by the
//! next. Write-back prevents this: a read stores its result at a write quorum before it returns
//! (Attiya, Bar-Noy, Dolev 1995).
//!
//! By default, versions are ordered by their writers' timestamps, as in Cassandra. With the
//! `write_back` setting, a write first queries a read quorum for the newest version, so versions
//! are ordered by a counter instead (Lynch, Shvartsman 1997).
//!
//! Not modeled: membership changes, a consistent-hashing ring with many keys, and the disk. A copy
//! is durable as soon as its message arrives, and no fsync is counted. The disk time is instead
//! part of the write message's delay, as in the measurements of Probabilistically Bounded Staleness
//! (PBS, Bailis and others 2012).

pub mod algorithm;
mod cards;
mod chapters;
mod compat;
pub mod coordinator;
mod fingerprint;
pub mod guarantees;
pub(super) mod guide;
pub mod history;
mod latency;
pub mod measures;
pub mod message;
pub mod record;
pub mod replica;
mod scene;
#[doc(hidden)]
pub mod story;
mod symmetry;
#[cfg(test)]
mod tests;
mod text;
mod verdicts;

#[doc(hidden)]
pub use compat::*;

use crate::draw::{Item, Room, Scene};
use crate::lesson::Choice;
use crate::lesson::Shot;
use crate::lesson::algorithm::off;
use crate::lesson::choice;
use crate::lesson::statement::Statements;
use crate::lesson::storyboard::Storyboard;
use crate::lesson::{
    About, Algorithm, Arg, ArgKind, ArgSpec, Beat, Card, Check, CommandSpec, Cue, Group, Lesson,
    MessageRole, Metric, Milestone, Moment, Outline, Param, Params, Phrase, Phrases, Preset, Run,
    Study, Sweep, Switch, Theory, Tone, Value, Values,
};
use crate::patterns::kit::settings::settings;
use crate::patterns::kit::tables::{Experiments, cited};
use crate::sim::{Delay, Lines, Network, NodeId, Span, World};
use algorithm::Line;
use message::{Command, Message, Note, OpKind};
use text::{CONFLICT, CONTACT, EXPERIMENTS, HANDOFF, MISTAKE, SETTINGS, WORKLOAD};

pub use latency::Latency;

settings! {
    /// The pattern with its settings.
    pub struct Quorum with SETTINGS {
        /// N, the number of replicas.
        n: u16, range(|_| (1, 9)), default(|_| Value::Number(5));
        /// R, the number of replies that a read waits for.
        r: u16, range(up_to_n), default(majority);
        /// W, the number of acknowledgments that a write waits for.
        w: u16, range(up_to_n), default(majority);
        /// Whether a read repairs the stale copies it finds.
        read_repair: bool, default(|_| Value::Choice(Switch::On.word()));
        /// Whether to use the ABD algorithm (Attiya, Bar-Noy, Dolev): a read writes its result back
        /// before it answers, and a write first asks for the newest version.
        write_back: bool;
        /// The handling of writes to unresponsive clinics.
        handoff: Handoff;
        /// The conflict resolution policy.
        conflict: Conflict;
        /// The mean interval between a clinic's anti-entropy exchanges, or `None` for no
        /// anti-entropy.
        anti_entropy: Option<Span>, range(|_| (5_000, 60_000_000));
        /// Number of doctors.
        clients: u16, group(Group::More), range(|_| (1, 4)), default(|_| Value::Number(2));
        /// The distribution of message delays.
        latency: Latency, group(Group::Network),
            default(|_| Value::Choice(Latency::Uniform.word()));
        /// The mean one-way delay of the constant, uniform and exponential distributions.
        delay: Span, group(Group::Network), range(|_| (100, 1_000_000)),
            default(|_| Value::Span(Span::ms(5)));
        /// The request timeout.
        timeout: Span, group(Group::More), range(|_| (1_000, 60_000_000)), default(default_timeout);
        /// Whether a request goes to all replicas or only to a quorum.
        contact: Contact, group(Group::More);
        /// The scripted workload.
        workload: Workload, group(Group::More);
        /// Number of consecutive writes in the probe workload.
        writes: u32, group(Group::More), range(|_| (1, 20)), default(|_| Value::Number(1)),
            when(is_probe);
        /// Delay between the last write and the read in the probe workload.
        after: Span, group(Group::More), range(|_| (0, 60_000_000)),
            default(|_| Value::Span(Span(0))), when(is_probe);
        /// A deliberately disabled rule. Links from the first release use this setting instead of
        /// `off`.
        mistake: Mistake, group(Group::Mistake);
    }
    and {
        /// Lines of the algorithm that are switched off.
        off: Lines = Param::off(algorithm::OFF_VALUES), |it| off::<Line>(&algorithm::RULES, it);
    }
}

fn majority(values: &Values) -> Value {
    Value::Number(values.number("n") / 2 + 1)
}

fn up_to_n(values: &Values) -> (i64, i64) {
    (1, values.number("n"))
}

fn default_timeout(values: &Values) -> Value {
    Value::Span(match values.choice("latency") {
        Latency::Constant | Latency::Uniform | Latency::Exponential => {
            values.span("delay").times(20)
        }
        _ => Span::seconds(10),
    })
}

fn is_probe(values: &Values) -> bool {
    values.choice::<Workload>("workload") == Workload::Probe
}

choice! {
    /// The handling of writes to unresponsive clinics (hinted handoff).
    pub enum Handoff with HANDOFF {
        Off = "off";
        Hints = "hints";
        Sloppy = "sloppy";
    }
}

choice! {
    /// The conflict resolution policy.
    pub enum Conflict with CONFLICT {
        LastWriterWins = "last-writer-wins";
        Siblings = "siblings";
    }
}

choice! {
    /// Whether a request goes to all replicas or only to a quorum.
    pub enum Contact with CONTACT {
        All = "all";
        Quorum = "quorum";
    }
}

choice! {
    /// The scripted workload.
    pub enum Workload with WORKLOAD {
        Scenario = "scenario";
        Probe = "probe";
        Busy = "busy";
        Empty = "empty";
    }
}

choice! {
    /// A deliberately disabled rule. The `off` parameter can disable any rule of the algorithm.
    pub enum Mistake with MISTAKE {
        None = "none";
        CountDuplicates = "count-duplicates";
        FirstReply = "first-reply";
        ArrivalOrder = "arrival-order";
        Forgetful = "forgetful";
    }
}

const PRESET_TEXTS: Experiments = Experiments(EXPERIMENTS);

/// The experiments: one or more links for each claim, in claim order, and then one for each value
/// of the `mistake` setting.
const PRESETS: &[Preset] = &[
    PRESET_TEXTS.claim(1, "two-down", "skip=all&do=1ms.crash.D~2ms.crash.E~6ms.write.A.penicillin"),
    PRESET_TEXTS.claim(
        2,
        "three-down",
        "skip=all&do=1ms.crash.C~2ms.crash.D~3ms.crash.E~6ms.write.A.penicillin~\
         120ms.restart.C~121ms.restart.D~122ms.restart.E~130ms.read.B",
    ),
    PRESET_TEXTS.claim(3, "busy", "workload=busy&clients=4&latency=exponential&timeout=2s"),
    PRESET_TEXTS.claim(
        4,
        "stale",
        "n=3&r=1&w=1&workload=probe&latency=exponential&read_repair=off&seed=5",
    ),
    PRESET_TEXTS.claim(
        4,
        "one-asked",
        "n=3&r=1&w=1&workload=probe&contact=quorum&read_repair=off&seed=2",
    ),
    PRESET_TEXTS.claim(
        5,
        "read-repair",
        "r=5&skip=all&do=1ms.crash.E~6ms.write.A.penicillin~30ms.restart.E~40ms.read.C",
    ),
    PRESET_TEXTS.claim(
        6,
        "split",
        "read_repair=off&anti_entropy=40ms&skip=all&\
         do=2ms.split.A,B,C.D,E~6ms.write.A.penicillin~90ms.heal",
    ),
    PRESET_TEXTS.claim(7, "wait-for-all", "r=5&w=5&workload=probe&latency=exponential"),
    PRESET_TEXTS.claim(7, "wait-for-one", "r=1&w=1&workload=probe&latency=exponential"),
    PRESET_TEXTS.claim(
        8,
        "sloppy",
        "n=3&handoff=sloppy&skip=all&\
         do=1ms.split.A,D,E.B,C~5ms.write.A.penicillin~60ms.read.B~100ms.heal",
    ),
    PRESET_TEXTS.claim(
        9,
        "last-writer-wins",
        "skip=all&do=5ms.write.A.penicillin~5ms.write.B.latex~40ms.read.C",
    ),
    PRESET_TEXTS.claim(
        9,
        "siblings",
        "conflict=siblings&skip=all&\
         do=5ms.write.A.penicillin~5ms.write.B.latex~40ms.read.C~\
         80ms.write.D.penicillin, latex~120ms.read.E",
    ),
    PRESET_TEXTS.claim(
        9,
        "clock-behind",
        "latency=constant&skip=all&do=1ms.clock.A.-1s,100%~0.delay.C-A.1.40ms~5ms.write.C.latex~\
         20ms.write.A.iodine~60ms.read.A",
    ),
    PRESET_TEXTS.claim(
        10,
        "new-then-old",
        "n=3&read_repair=off&latency=constant&skip=all&do=0.hold.A-B.1~0.hold.A-C.1~0.hold.A-C.3~\
         5ms.write.A.penicillin~20ms.read.A~40ms.read.C~80ms.deliver.A-B.1~81ms.deliver.A-C.1~\
         82ms.deliver.A-C.3",
    ),
    PRESET_TEXTS.claim(
        10,
        "write-back",
        "n=3&read_repair=off&write_back=on&latency=constant&skip=all&do=0.hold.A-B.2~0.hold.A-C.2~\
         5ms.write.A.penicillin~30ms.read.A~60ms.read.C~85ms.deliver.A-B.2~86ms.deliver.A-C.2",
    ),
    PRESET_TEXTS.claim(
        11,
        "hint",
        "n=3&handoff=hints&read_repair=off&skip=all&\
         do=1ms.crash.C~5ms.write.A.penicillin~60ms.restart.C",
    ),
    PRESET_TEXTS.claim(
        11,
        "hint-lost",
        "n=3&handoff=hints&read_repair=off&skip=all&\
         do=1ms.crash.C~5ms.write.A.penicillin~40ms.crash.A~50ms.restart.A~60ms.restart.C",
    ),
    PRESET_TEXTS.broken(
        "count-once",
        "mistake=count-duplicates&skip=all&\
         do=0.dup.A-A.2~0.dup.A-A.1~1ms.crash.C~2ms.crash.D~3ms.crash.E~6ms.write.A.penicillin",
    ),
    PRESET_TEXTS.broken(
        "newest-copy",
        "mistake=first-reply&n=3&latency=constant&skip=all&\
         do=0.hold.A-A.1~5ms.write.A.penicillin~20ms.read.C~60ms.deliver.A-A.1",
    ),
    PRESET_TEXTS.broken(
        "keep-newest",
        "mistake=arrival-order&n=3&read_repair=off&skip=all&do=0.delay.A-A.1.60ms~\
         0.delay.A-B.1.60ms~0.delay.A-C.1.60ms~5ms.write.A.penicillin~30ms.write.B.latex~\
         120ms.read.C",
    ),
    PRESET_TEXTS.broken(
        "save-first",
        "mistake=forgetful&skip=all&do=6ms.write.A.penicillin~40ms.crash.A~41ms.crash.B~\
         42ms.crash.C~50ms.restart.A~51ms.restart.B~52ms.restart.C~60ms.read.A",
    ),
];

const ABOUT: About = About {
    name: "quorum",
    title: text::TITLE,
    scenario: text::SCENARIO,
    idea: text::IDEA,
    omitted: text::OMITTED,
    trade_offs: text::TRADE_OFFS,
    sources: &[
        cited("Gifford", "Weighted voting for replicated data", 1979),
        cited("Attiya, Bar-Noy, Dolev", "Sharing memory robustly in message-passing systems", 1995),
        cited(
            "Lynch, Shvartsman",
            "Robust emulation of shared memory using dynamic quorum-acknowledged broadcasts",
            1997,
        ),
        cited("DeCandia and others", "Dynamo: Amazon's highly available key-value store", 2007),
        cited(
            "Bailis, Venkataraman, Franklin, Hellerstein, Stoica",
            "Probabilistically bounded staleness for practical partial quorums",
            2012,
        ),
        cited("Wing, Gong", "Testing and verifying concurrent objects", 1993),
        cited("Lowe", "Testing for linearizability", 2017),
    ],
};

impl Lesson for Quorum {
    fn about() -> About {
        ABOUT
    }

    fn params() -> Params {
        Quorum::settings()
    }

    fn phrases() -> Phrases {
        Phrases { elsewhere: story::ELSEWHERE, ..text::PHRASES }
    }

    fn exercises() -> &'static str {
        include_str!("exercises.txt")
    }

    fn worksheet() -> &'static str {
        include_str!("worksheet.txt")
    }

    fn statements() -> Statements {
        verdicts::STATEMENTS
    }

    fn presets() -> &'static [Preset] {
        PRESETS
    }

    fn topics() -> &'static [Phrase] {
        text::TOPICS
    }

    fn study() -> Study {
        Study { compare: Some("w"), measure: "workload=probe" }
    }

    fn sweeps() -> &'static [Sweep] {
        measures::SWEEPS
    }

    fn checks() -> &'static [Check] {
        guarantees::CHECKS
    }

    fn new(values: &Values) -> Quorum {
        Quorum::set(values)
    }

    fn looks_at_seed() -> bool {
        false
    }

    fn network(&self) -> Network {
        Network {
            legs: latency::leg_delays(self.latency, self.delay),
            ..Network::calm(Delay::Constant(Span(0)))
        }
    }

    fn settle(&self) -> Span {
        let rounds = self.anti_entropy.map_or(Span(0), |period| period.times(30));
        rounds.max(match self.handoff {
            Handoff::Off => Span(0),
            _ => self.hint_interval().times(8),
        })
    }

    fn algorithm(&self) -> Algorithm {
        algorithm::algorithm(self)
    }

    fn storyboard() -> Option<&'static Storyboard> {
        Some(&chapters::STORYBOARD)
    }

    fn scene(&self, shot: &Shot<'_, Self>, room: Room) -> Option<Scene> {
        scene::draw(self, shot, room)
    }

    fn poster(&self, shot: &Shot<'_, Self>) -> Vec<Item> {
        scene::poster(self, shot)
    }

    fn script(&self) -> Vec<Cue<Self>> {
        story::script(self)
    }

    fn beats(&self) -> Vec<Beat<Self>> {
        story::parts(self)
    }

    fn commands(&self) -> Vec<CommandSpec> {
        const VALUE: &[ArgSpec] =
            &[ArgSpec { label: text::ALLERGY, kind: ArgKind::Word(text::ALLERGIES) }];
        let spec = |verb, label, args| CommandSpec { verb, label, to: "clinic", args };
        vec![spec("write", text::WRITE, VALUE), spec("read", text::READ, &[])]
    }

    fn command(&self, verb: &str, args: &[Arg]) -> Result<Command, String> {
        match (verb, args) {
            ("write", [Arg::Word(value)]) => Ok(Command::Write(value.clone())),
            ("read", []) => Ok(Command::Read),
            _ => Err(text::no_command(verb)),
        }
    }

    fn look(message: &Message) -> MessageRole {
        match message {
            Message::Write { .. }
            | Message::Hint { .. }
            | Message::Repair { .. }
            | Message::Replay { .. } => MessageRole::Request,
            Message::Ack { .. } | Message::Has { .. } | Message::Replayed { .. } => {
                MessageRole::Answer
            }
            Message::Read { .. } | Message::Sync { .. } => MessageRole::Question,
        }
    }

    /// Returns the size of a message in bytes: a 24-byte header (sender, receiver, kind, operation)
    /// plus the payload.
    fn bytes(message: &Message) -> u64 {
        24 + match message {
            Message::Write { copy, .. }
            | Message::Has { copy, .. }
            | Message::Repair { copy }
            | Message::Replay { copy }
            | Message::Sync { copy, .. } => copy.bytes(),
            Message::Hint { copy, .. } => copy.bytes() + 2,
            Message::Ack { .. } | Message::Replayed { .. } => 6,
            Message::Read { .. } => 0,
        }
    }

    fn tell(&self, moment: &Moment<'_, Self>) -> Option<String> {
        story::caption(moment)
    }

    fn message_title(&self, _: &World<Self>, message: &Message) -> Option<String> {
        Some(text::message_title(message))
    }

    fn milestone(&self, note: &Note) -> Option<Milestone> {
        match note {
            Note::Reading { op, .. } | Note::Asking { op, .. } | Note::Writing { op, .. } => {
                Some(Milestone::Begins(*op))
            }
            Note::Saved { op, .. } | Note::Answered { op, .. } => Some(Milestone::Completes(*op)),
            _ => None,
        }
    }

    fn fact(&self, note: &Note) -> &'static str {
        match note {
            Note::Reading { .. } => "reads",
            Note::Asking { .. } => "asks-first",
            Note::Writing { .. } => "writes",
            Note::WritingBack { .. } => "writes-back",
            Note::Saved { .. } => "confirmed",
            Note::Answered { .. } => "answered",
            Note::Refused { ask: OpKind::Read, .. } => "read-fails",
            Note::Refused { ask: OpKind::Write, .. } => "write-fails",
            Note::Stale { .. } => "repairs",
            Note::Hinted { .. } => "keeps-hint",
            Note::HandedOver { .. } => "hint-delivered",
        }
    }

    fn flag(&self, note: &Note) -> Option<String> {
        match note {
            Note::Saved { needs, .. } => Some(text::quorum_flag('W', *needs, self.w)),
            Note::Answered { needs, .. } if self.write_back => {
                Some(text::quorum_flag('W', *needs, self.w))
            }
            Note::Answered { needs, .. } => Some(text::quorum_flag('R', *needs, self.r)),
            Note::Refused { had, needs, .. } => Some(text::shortfall_flag(*had, *needs)),
            _ => None,
        }
    }

    fn badge(&self, world: &World<Self>, node: NodeId) -> (String, Tone) {
        cards::badge(self, world, node)
    }

    fn card(&self, world: &World<Self>, node: NodeId) -> Card {
        cards::card(self, world, node)
    }

    fn outlines(&self, world: &World<Self>) -> Vec<Outline> {
        cards::outlines(self, world)
    }

    fn metrics(&self, run: &Run<'_, Self>) -> Vec<Metric> {
        measures::metrics(self, run)
    }

    fn theory(&self) -> Vec<Theory> {
        measures::expected(self)
    }
}
