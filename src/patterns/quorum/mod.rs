//! Quorum reads and writes, on patient records that five clinics keep.
//!
//! ```text
//!  doctor ── write ──▶ A ──WRITE──▶ A B C D E      N = 5 copies
//!                      A ◀──ACK──── A · C          the third of W = 3 makes it "saved"
//!  doctor ── read ───▶ D ──READ───▶ A B C D E
//!                      D ◀──HAS──── B C ·          R = 3 answers; the newest is returned,
//!                      D ──REPAIR─▶ E              and the stale are repaired
//! ```
//!
//! R + W > N makes every read quorum meet every write quorum (Gifford 1979). It does not make the
//! store linearizable: a write that is not yet confirmed may be seen by one read and missed by the
//! next, unless reads write back before they answer (Attiya, Bar-Noy, Dolev 1995).
//!
//! Which of two versions is the newer is told by the clocks of their writers, as in Cassandra; with
//! write-back by numbers, because a write then asks a read quorum first (Lynch, Shvartsman 1997).
//!
//! Left out: membership changes, a ring of many keys, and the disk: a copy is durable when its
//! message arrives. The time that takes is part of the write leg, as in the measurements of PBS
//! (Bailis and others 2012), and no forced write is counted.

pub mod algorithm;
mod cards;
mod chapters;
pub mod coordinator;
pub mod guarantees;
pub mod history;
mod latency;
pub mod measures;
pub mod message;
pub mod record;
pub mod replica;
mod scene;
#[doc(hidden)]
pub mod story;
#[cfg(test)]
mod tests;
mod text;
mod verdicts;

use crate::draw::{Item, Room, Scene};
use crate::lesson::Choice;
use crate::lesson::Shot;
use crate::lesson::algorithm::off;
use crate::lesson::choice;
use crate::lesson::statement::Statements;
use crate::lesson::storyboard::Storyboard;
use crate::lesson::{
    About, Algorithm, Arg, ArgKind, ArgSpec, Beat, Card, Check, CommandSpec, Cue, Group, Lesson,
    Look, Metric, Milestone, Moment, Outline, Param, Params, Phrase, Phrases, Preset, Run, Study,
    Sweep, Switch, Theory, Tone, Value, Values,
};
use crate::patterns::kit::settings::settings;
use crate::patterns::kit::tables::{Experiments, cited};
use crate::sim::{Delay, Lines, Network, NodeId, Span, World};
use algorithm::Line;
use message::{Ask, Command, Message, Note};
use text::{CONFLICT, CONTACT, EXPERIMENTS, HANDOFF, MISTAKE, SETTINGS, WORKLOAD};

pub use latency::Latency;

settings! {
    /// The pattern with its settings.
    pub struct Quorum with SETTINGS {
        /// Clinics that keep a copy.
        n: u16, range(|_| (1, 9)), default(|_| Value::Number(5));
        /// Answers a read waits for.
        r: u16, range(up_to_n), default(majority);
        /// Acknowledgements a write waits for.
        w: u16, range(up_to_n), default(majority);
        /// Whether a read repairs the stale copies it finds.
        read_repair: bool, default(|_| Value::Choice(Switch::On.word()));
        /// ABD: reads write back before they answer, writes ask for the newest version first.
        write_back: bool;
        /// What happens to writes for clinics that do not answer.
        handoff: Handoff;
        /// What to keep when two values meet.
        conflict: Conflict;
        /// How often a clinic compares copies with another one.
        anti_entropy: Option<Span>, range(|_| (5_000, 60_000_000));
        /// How many doctors there are.
        clients: u16, group(Group::More), range(|_| (1, 4)), default(|_| Value::Number(2));
        /// The delays.
        latency: Latency, group(Group::Network),
            default(|_| Value::Choice(Latency::Uniform.word()));
        /// The mean one-way delay of the synthetic distributions.
        delay: Span, group(Group::Network), range(|_| (100, 1_000_000)),
            default(|_| Value::Span(Span::ms(5)));
        /// How long a request may take.
        timeout: Span, group(Group::More), range(|_| (1_000, 60_000_000)), default(patience);
        /// How many clinics are asked.
        contact: Contact, group(Group::More);
        /// What the script does.
        workload: Workload, group(Group::More);
        /// Probe: so many writes in a row.
        writes: u32, group(Group::More), range(|_| (1, 20)), default(|_| Value::Number(1)),
            when(probes);
        /// Probe: the read begins so long after the last write.
        after: Span, group(Group::More), range(|_| (0, 60_000_000)),
            default(|_| Value::Span(Span(0))), when(probes);
        /// A rule left out on purpose, by the words of the first version.
        mistake: Mistake, group(Group::Mistake);
    }
    and {
        /// Lines of the algorithm that are switched off.
        off: Lines = Param::off(algorithm::WORDS), |it| off::<Line>(&algorithm::RULES, it);
    }
}

fn majority(values: &Values) -> Value {
    Value::Number(values.number("n") / 2 + 1)
}

fn up_to_n(values: &Values) -> (i64, i64) {
    (1, values.number("n"))
}

fn patience(values: &Values) -> Value {
    Value::Span(match values.choice("latency") {
        Latency::Constant | Latency::Uniform | Latency::Exponential => {
            values.span("delay").times(20)
        }
        _ => Span::seconds(10),
    })
}

fn probes(values: &Values) -> bool {
    values.choice::<Workload>("workload") == Workload::Probe
}

choice! {
    /// What becomes of writes for clinics that do not answer.
    pub enum Handoff with HANDOFF {
        Off = "off";
        Hints = "hints";
        Sloppy = "sloppy";
    }
}

choice! {
    /// What to keep when two values meet.
    pub enum Conflict with CONFLICT {
        LastWriterWins = "last-writer-wins";
        Siblings = "siblings";
    }
}

choice! {
    /// How many clinics are asked.
    pub enum Contact with CONTACT {
        All = "all";
        Quorum = "quorum";
    }
}

choice! {
    /// What the script does.
    pub enum Workload with WORKLOAD {
        Scenario = "scenario";
        Probe = "probe";
        Busy = "busy";
        Empty = "empty";
    }
}

choice! {
    /// A rule left out on purpose; every line of the algorithm can be, by `off`.
    pub enum Mistake with MISTAKE {
        None = "none";
        CountDuplicates = "count-duplicates";
        FirstReply = "first-reply";
        ArrivalOrder = "arrival-order";
        Forgetful = "forgetful";
    }
}

const WORDS: Experiments = Experiments(EXPERIMENTS);

/// Every claim and every broken rule as a link, in the order of the claims.
const PRESETS: &[Preset] = &[
    WORDS.claim(1, "two-down", "skip=all&do=1ms.crash.D~2ms.crash.E~6ms.write.A.penicillin"),
    WORDS.claim(
        2,
        "three-down",
        "skip=all&do=1ms.crash.C~2ms.crash.D~3ms.crash.E~6ms.write.A.penicillin~\
         120ms.restart.C~121ms.restart.D~122ms.restart.E~130ms.read.B",
    ),
    WORDS.claim(3, "busy", "workload=busy&clients=4&latency=exponential&timeout=2s"),
    WORDS.claim(
        4,
        "stale",
        "n=3&r=1&w=1&workload=probe&latency=exponential&read_repair=off&seed=5",
    ),
    WORDS.claim(4, "one-asked", "n=3&r=1&w=1&workload=probe&contact=quorum&read_repair=off&seed=2"),
    WORDS.claim(
        5,
        "read-repair",
        "r=5&skip=all&do=1ms.crash.E~6ms.write.A.penicillin~30ms.restart.E~40ms.read.C",
    ),
    WORDS.claim(
        6,
        "split",
        "read_repair=off&anti_entropy=40ms&skip=all&\
         do=2ms.split.A,B,C.D,E~6ms.write.A.penicillin~90ms.heal",
    ),
    WORDS.claim(7, "wait-for-all", "r=5&w=5&workload=probe&latency=exponential"),
    WORDS.claim(7, "wait-for-one", "r=1&w=1&workload=probe&latency=exponential"),
    WORDS.claim(
        8,
        "sloppy",
        "n=3&handoff=sloppy&skip=all&\
         do=1ms.split.A,D,E.B,C~5ms.write.A.penicillin~60ms.read.B~100ms.heal",
    ),
    WORDS.claim(
        9,
        "last-writer-wins",
        "skip=all&do=5ms.write.A.penicillin~5ms.write.B.latex~40ms.read.C",
    ),
    WORDS.claim(
        9,
        "siblings",
        "conflict=siblings&skip=all&\
         do=5ms.write.A.penicillin~5ms.write.B.latex~40ms.read.C~\
         80ms.write.D.penicillin, latex~120ms.read.E",
    ),
    WORDS.claim(
        9,
        "clock-behind",
        "latency=constant&skip=all&do=1ms.clock.A.-1s,100%~0.delay.C-A.1.40ms~5ms.write.C.latex~\
         20ms.write.A.iodine~60ms.read.A",
    ),
    WORDS.claim(
        10,
        "new-then-old",
        "n=3&read_repair=off&latency=constant&skip=all&do=0.hold.A-B.1~0.hold.A-C.1~0.hold.A-C.3~\
         5ms.write.A.penicillin~20ms.read.A~40ms.read.C~80ms.deliver.A-B.1~81ms.deliver.A-C.1~\
         82ms.deliver.A-C.3",
    ),
    WORDS.claim(
        10,
        "write-back",
        "n=3&read_repair=off&write_back=on&latency=constant&skip=all&do=0.hold.A-B.2~0.hold.A-C.2~\
         5ms.write.A.penicillin~30ms.read.A~60ms.read.C~85ms.deliver.A-B.2~86ms.deliver.A-C.2",
    ),
    WORDS.claim(
        11,
        "hint",
        "n=3&handoff=hints&read_repair=off&skip=all&\
         do=1ms.crash.C~5ms.write.A.penicillin~60ms.restart.C",
    ),
    WORDS.claim(
        11,
        "hint-lost",
        "n=3&handoff=hints&read_repair=off&skip=all&\
         do=1ms.crash.C~5ms.write.A.penicillin~40ms.crash.A~50ms.restart.A~60ms.restart.C",
    ),
    WORDS.broken(
        "count-once",
        "mistake=count-duplicates&skip=all&\
         do=0.dup.A-A.2~0.dup.A-A.1~1ms.crash.C~2ms.crash.D~3ms.crash.E~6ms.write.A.penicillin",
    ),
    WORDS.broken(
        "newest-copy",
        "mistake=first-reply&n=3&latency=constant&skip=all&\
         do=0.hold.A-A.1~5ms.write.A.penicillin~20ms.read.C~60ms.deliver.A-A.1",
    ),
    WORDS.broken(
        "keep-newest",
        "mistake=arrival-order&n=3&read_repair=off&skip=all&do=0.delay.A-A.1.60ms~\
         0.delay.A-B.1.60ms~0.delay.A-C.1.60ms~5ms.write.A.penicillin~30ms.write.B.latex~\
         120ms.read.C",
    ),
    WORDS.broken(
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
            legs: latency::legs(self.latency, self.delay),
            ..Network::calm(Delay::Constant(Span(0)))
        }
    }

    fn settle(&self) -> Span {
        let rounds = self.anti_entropy.map_or(Span(0), |period| period.times(30));
        rounds.max(match self.handoff {
            Handoff::Off => Span(0),
            _ => self.patience().times(8),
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

    fn look(message: &Message) -> Look {
        match message {
            Message::Write { .. }
            | Message::Hint { .. }
            | Message::Repair { .. }
            | Message::Replay { .. } => Look::Request,
            Message::Ack { .. } | Message::Has { .. } | Message::Replayed { .. } => Look::Answer,
            Message::Read { .. } | Message::Sync { .. } => Look::Question,
        }
    }

    /// A header of 24 bytes (from, to, kind, operation) and what is carried.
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
        story::tell(moment)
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
            Note::Refused { ask: Ask::Read, .. } => "read-fails",
            Note::Refused { ask: Ask::Write, .. } => "write-fails",
            Note::Stale { .. } => "repairs",
            Note::Hinted { .. } => "keeps-hint",
            Note::HandedOver { .. } => "hint-delivered",
        }
    }

    fn flag(&self, note: &Note) -> Option<String> {
        match note {
            Note::Saved { needs, .. } => Some(text::enough('W', *needs, self.w)),
            Note::Answered { needs, .. } if self.write_back => {
                Some(text::enough('W', *needs, self.w))
            }
            Note::Answered { needs, .. } => Some(text::enough('R', *needs, self.r)),
            Note::Refused { had, needs, .. } => Some(text::too_few(*had, *needs)),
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

/// The modules of the first version, under their old names.
#[deprecated(note = "now called `guarantees`")]
pub mod properties {
    pub use super::guarantees::{
        ANSWERED, CONVERGED, DURABLE, FRESH, LINEARIZABLE, NEWEST, PROGRESS,
    };
}

/// What is in `quorum` itself now.
#[deprecated(note = "now in `quorum` itself")]
pub mod params {
    pub use super::{Conflict, Contact, Handoff, Latency, Mistake, Workload};
}

/// What is in `replica` now.
#[deprecated(note = "now called `replica`")]
pub mod protocol {
    pub use super::Quorum;
    pub use super::coordinator::{Op, Phase};
    pub use super::replica::{Clinic, STAND_INS};
}

/// What a [`Lesson`] says itself now.
#[deprecated(note = "ask `Lesson::presets`")]
pub mod presets {
    use crate::lesson::Preset;
    use crate::lesson::phrase::said_of;

    /// All of them.
    pub const ALL: &[Preset] = super::PRESETS;
    /// The title of the one that shows what R + W ≤ N allows.
    pub const STALE: &str = said_of("stale", super::EXPERIMENTS).title;
}

/// What is in `measures` now.
#[deprecated(note = "now in `measures`")]
pub mod theory {
    pub use super::measures::{Wars, miss, wars};
}

/// An empty module, kept so that imports of it compile.
#[deprecated(note = "it never exported anything; remove the import")]
pub mod inspect {}
