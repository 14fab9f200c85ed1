//! Vector clocks, illustrated by a social media post that several servers replicate. Users can like
//! the post at any server, and the servers must agree on the number of likes.
//!
//! In this example, servers S1 and S2 each count a like and then exchange their state. `[1, 0]` is
//! a version vector, with one entry for S1 and one for S2.
//!
//! 1. User B likes the post at S1, which now has 1 like and the vector `[1, 0]`.
//! 2. User C likes the post at S2, which now has 1 like and the vector `[0, 1]`.
//! 3. S1 sends its state to S2. The two vectors are *concurrent* (written ∥): each includes a like
//!    that the other lacks. S2 merges the states, and has 2 likes and `[1, 1]`.
//! 4. S2 sends its state to S1, which then also has 2 likes and `[1, 1]`.
//!
//! The pattern teaches two distinct vectors. The post's *version vector* counts the likes and
//! unlikes made at each server. It shows whether one copy of the post is newer than another, or
//! whether the two are concurrent. A server's *vector clock*, also called its event clock, counts
//! every event and travels with every message. It shows which of two events happened before the
//! other (Fidge 1988, Mattern 1989).
//!
//! The model leaves out multiple posts and servers that join or leave. It also never prunes vector
//! entries that are no longer in use.

pub mod algorithm;
mod cards;
mod chapters;
pub mod crdt;
mod compat;
pub mod feed;
mod fingerprint;
pub mod guarantees;
pub(super) mod guide;
pub mod history;
mod laws;
pub mod likes;
mod measures;
pub mod message;
mod scene;
pub mod server;
pub mod slot;
#[doc(hidden)]
pub mod story;
#[cfg(test)]
mod tests;
mod text;
mod causal_broadcast;
mod verdicts;

#[doc(hidden)]
pub use compat::*;

use crate::draw::{Item, Room, Scene};
use crate::lesson::Shot;
use crate::lesson::algorithm::off;
use crate::lesson::choice;
use crate::lesson::statement::Statements;
use crate::lesson::storyboard::Storyboard;
use crate::lesson::{
    About, Algorithm, Arg, ArgKind, ArgSpec, Beat, Card, Check, CommandSpec, Cue, Lasting, Latency,
    Lesson, MessageRole, Metric, Milestone, Moment, Param, Params, Phrase, Phrases, Preset, Run,
    Study, Sweep, Symbol, Tone, Value, Values,
};
use crate::patterns::kit::settings::settings;
use crate::patterns::kit::tables::{Experiments, cited};
use crate::sim::{Lines, Network, NodeId, Span, VectorClock, World};
use algorithm::Line;
use message::{Body, Command, Early, Message, Note};
use text::{CAUSAL, DISK, EXPERIMENTS, MERGE, MISTAKE, SETTINGS, TOPOLOGY};

/// The user names. The first user wrote the post. A command may also name any other user.
const USERS: &[&str] = &["A", "B", "C", "D", "E", "F", "G", "H"];

settings! {
    /// The pattern with its settings.
    pub struct VectorClocks with SETTINGS {
        /// Number of servers.
        servers: u16, range(|_| (2, 6)), default(|_| Value::Number(2));
        /// Number of users in the story, including the author of the post.
        users: u16, range(|_| (2, USERS.len() as i64)), default(|_| Value::Number(3));
        /// The rule for merging two like counts.
        merge: Merge;
        /// The mean interval between gossip rounds, or `None` if gossip is off.
        gossip: Option<Span>, range(|_| (50_000, 5_000_000)),
            default(|_| Value::Span(Span::seconds(1)));
        /// The topology, which determines each server's neighbors.
        topology: Topology;
        /// Whether a comment waits for its causal dependencies.
        delivery as causal: Delivery;
        /// Whether the disk survives a crash.
        disk: Disk;
    }
    and {
        /// The probability distribution of message delays.
        latency: Latency = Param::latency::<Latency>(), |it: &Values| it.choice("latency");
        /// The mean one-way message delay.
        delay: Span = Param::delay(|_| Value::Span(Span::ms(5))), |it: &Values| it.span("delay");
        /// The rule that the `mistake` setting deliberately leaves out. That setting dates from the
        /// first release, and `off` is the general way to disable a rule.
        mistake: Mistake = Param::mistake::<Mistake>(), |it: &Values| it.choice("mistake");
        /// Lines of the algorithm that are switched off.
        off: Lines = Param::off(algorithm::OFF_VALUES), |it| off::<Line>(&algorithm::RULES, it);
    }
    so {
        /// Number of gossip periods for which a run continues once only gossip remains. The limit
        /// grows with the loss rate, and lets the servers converge even with an unfavorable seed.
        /// It therefore cuts off only runs that cannot converge.
        rounds: u32 = rounds;
    }
}

/// Returns the limit on gossip rounds: 40, plus 8 per percentage point of message loss (`loss` is
/// in tenths of a percent). This allows for 50% loss in each direction, and for a slow server that
/// gossips ten times less often.
fn rounds(values: &Values) -> u32 {
    const BASE_ROUNDS: u32 = 40;
    BASE_ROUNDS + 8 * values.count("loss").div_ceil(10)
}

choice! {
    /// The rule for merging two like counts.
    pub enum Merge with MERGE {
        PerSlotMax = "per-slot-max";
        SetOfUsers = "set-of-users";
        LastWriterWins = "last-writer-wins";
        Add = "add";
    }
}

choice! {
    /// The topology, which determines each server's neighbors.
    pub enum Topology with TOPOLOGY {
        Full = "full";
        Ring = "ring";
        Line = "line";
    }
}

choice! {
    /// Whether a comment waits for its causal dependencies.
    pub enum Delivery with CAUSAL {
        Causal = "on";
        AsItComes = "off";
    }
}

choice! {
    /// Whether the disk survives a crash.
    pub enum Disk with DISK {
        Kept = "kept";
        Lost = "lost";
    }
}

choice! {
    /// A deliberately omitted rule. The `off` setting is the general way to disable a rule.
    pub enum Mistake with MISTAKE {
        None = "none";
        CompareBySum = "compare-by-sum";
        Overwrite = "overwrite";
        ReuseSlot = "reuse-slot";
        SharedSlot = "shared-slot";
    }
}

const PRESET_TEXTS: Experiments = Experiments(EXPERIMENTS);

/// The experiments: links that demonstrate the pattern's numbered claims, in claim order, followed
/// by links that each break one rule.
const PRESETS: &[Preset] = &[
    PRESET_TEXTS.claim(
        1,
        "concurrent",
        "gossip=off&skip=all&do=10ms.like.S1.B~12ms.like.S2.C~30ms.sync.S1",
    ),
    PRESET_TEXTS.claim(
        2,
        "one-sync",
        "gossip=off&skip=all&do=10ms.like.S1.B~12ms.like.S2.C~30ms.sync.S1~50ms.sync.S2",
    ),
    PRESET_TEXTS.claim(2, "gossip", "servers=6&users=8&topology=line&skip=8~9~10"),
    PRESET_TEXTS.claim(3, "last-writer-wins", "merge=last-writer-wins"),
    PRESET_TEXTS.claim(
        3,
        "wrong-clock",
        "merge=last-writer-wins&gossip=off&users=4&skip=all&do=1ms.clock.S1.3600s,100%~\
         10ms.like.S1.B~20ms.like.S2.C~24ms.like.S2.D~40ms.sync.S1~60ms.sync.S2",
    ),
    PRESET_TEXTS.claim(4, "add", "merge=add"),
    PRESET_TEXTS.claim(4, "double-click", "gossip=off&skip=all&do=10ms.double.S1.B~30ms.sync.S1"),
    PRESET_TEXTS.claim(
        4,
        "double-click-set",
        "merge=set-of-users&gossip=off&skip=all&do=10ms.double.S1.B~12ms.like.S2.B~\
         30ms.sync.S1~50ms.sync.S2",
    ),
    PRESET_TEXTS.claim(
        4,
        "unlike",
        "gossip=off&skip=all&do=10ms.unlike.S1.B~12ms.unlike.S2.B~30ms.sync.S1~50ms.sync.S2",
    ),
    PRESET_TEXTS.claim(
        5,
        "split",
        "servers=4&users=6&gossip=100ms&skip=all&do=2ms.split.S1,S2.S3,S4~10ms.like.S1.B~\
         12ms.like.S3.C~14ms.like.S4.D~60ms.unlike.S3.C~80ms.like.S2.E~600ms.heal",
    ),
    PRESET_TEXTS.claim(
        6,
        "reply-first",
        "causal=off&servers=3&gossip=off&skip=all&do=0.delay.S1-S3.1.80ms~\
         10ms.comment.S1.B.Where to?~30ms.comment.S2.C.To the lake!",
    ),
    PRESET_TEXTS.claim(
        6,
        "reply-waits",
        "servers=3&gossip=off&skip=all&do=0.delay.S1-S3.1.80ms~10ms.comment.S1.B.Where to?~\
         30ms.comment.S2.C.To the lake!",
    ),
    PRESET_TEXTS.claim(
        7,
        "twice-and-late",
        "gossip=off&users=5&skip=all&do=0.dup.S1-S2.1~0.hold.S1-S2.2~10ms.like.S1.B~\
         12ms.like.S2.C~30ms.sync.S1~50ms.like.S1.D~55ms.sync.S1~60ms.like.S1.E~65ms.sync.S1~\
         85ms.sync.S2~105ms.deliver.S1-S2.2",
    ),
    PRESET_TEXTS.claim(
        7,
        "bad-network",
        "servers=6&users=8&topology=ring&gossip=200ms&latency=exponential&delay=50ms&loss=10%&\
         dup=30%",
    ),
    PRESET_TEXTS.claim(
        8,
        "new-entry",
        "disk=lost&gossip=off&users=4&skip=all&do=10ms.like.S1.B~12ms.like.S2.C~20ms.sync.S1~\
         40ms.crash.S1~60ms.restart.S1~80ms.like.S1.D~100ms.sync.S1~120ms.sync.S2",
    ),
    PRESET_TEXTS.claim(
        8,
        "old-entry",
        "disk=lost&gossip=off&users=4&mistake=reuse-slot&skip=all&do=10ms.like.S1.B~\
         12ms.like.S2.C~20ms.sync.S1~40ms.crash.S1~60ms.restart.S1~80ms.like.S1.D~\
         100ms.sync.S1~120ms.sync.S2",
    ),
    PRESET_TEXTS.claim(9, "six-servers", "servers=6&users=8"),
    PRESET_TEXTS.broken("by-entry", "mistake=compare-by-sum"),
    PRESET_TEXTS.broken("keep-larger", "mistake=overwrite"),
    PRESET_TEXTS.broken(
        "used-again",
        "disk=lost&gossip=off&users=4&mistake=reuse-slot&skip=all&do=10ms.like.S1.B~\
         20ms.sync.S1~40ms.crash.S1~60ms.restart.S1~80ms.like.S1.D~100ms.sync.S1",
    ),
    PRESET_TEXTS.broken("own-entry", "mistake=shared-slot"),
];

const ABOUT: About = About {
    name: "vector-clock",
    title: text::TITLE,
    scenario: text::SCENARIO,
    idea: text::IDEA,
    omitted: text::OMITTED,
    trade_offs: text::TRADE_OFFS,
    sources: &[
        cited("Lamport", "Time, clocks, and the ordering of events in a distributed system", 1978),
        cited(
            "Fidge",
            "Timestamps in message-passing systems that preserve the partial ordering",
            1988,
        ),
        cited("Mattern", "Virtual time and global states of distributed systems", 1989),
        cited("Birman, Schiper, Stephenson", "Lightweight causal and atomic group multicast", 1991),
        cited("Shapiro, Preguiça, Baquero, Zawirski", "Conflict-free replicated data types", 2011),
        cited("Bieniusa and others", "An optimized conflict-free replicated set", 2012),
        cited("Almeida, Shoker, Baquero", "Delta state replicated data types", 2018),
    ],
};

const USER: ArgSpec = ArgSpec { label: text::USER, kind: ArgKind::Word(USERS) };
const COMMENT: ArgSpec = ArgSpec { label: text::COMMENT, kind: ArgKind::Word(text::COMMENTS) };

impl Lesson for VectorClocks {
    fn about() -> About {
        ABOUT
    }

    fn params() -> Params {
        VectorClocks::settings()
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
        // These settings lose, delay and duplicate messages, so that the study measures the
        // convergence time on an unreliable network.
        Study {
            compare: Some("merge"),
            measure: "servers=4&users=5&topology=ring&gossip=200ms&latency=exponential&delay=50ms&\
                      loss=20%&dup=10%",
        }
    }

    fn sweeps() -> &'static [Sweep] {
        measures::SWEEPS
    }

    fn checks() -> &'static [Check] {
        guarantees::CHECKS
    }

    fn checker_covers(&self, guarantee: &str) -> bool {
        // Exclude the last-writer-wins merge and the check of the event clocks, because both
        // compare timestamps.
        self.merge != Merge::LastWriterWins && guarantee != guarantees::ORDERED
    }

    fn new(values: &Values) -> VectorClocks {
        VectorClocks::set(values)
    }

    fn looks_at_seed() -> bool {
        false
    }

    fn network(&self) -> Network {
        Network::calm(self.latency.around(self.delay))
    }

    fn settle(&self) -> Span {
        self.gossip_period().map_or(Span(0), |period| period.times(u64::from(self.rounds)))
    }

    fn algorithm(&self) -> Algorithm {
        algorithm::algorithm(self)
    }

    fn storyboard() -> Option<&'static Storyboard> {
        Some(&chapters::STORYBOARD)
    }

    fn scene(&self, shot: &Shot<'_, Self>, room: Room) -> Option<Scene> {
        Some(scene::draw(self, shot, room))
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
        let spec = |verb, label, args| CommandSpec { verb, label, to: "server", args };
        vec![
            spec("like", text::LIKE, &[USER]),
            spec("unlike", text::UNLIKE, &[USER]),
            spec("double", text::DOUBLE, &[USER]),
            spec("comment", text::WRITE_COMMENT, &[USER, COMMENT]),
            spec("sync", text::SYNC, &[]),
        ]
    }

    fn command(&self, verb: &str, args: &[Arg]) -> Result<Command, String> {
        match (verb, args) {
            ("like", [Arg::Word(user)]) => Ok(Command::Like(user.clone())),
            ("unlike", [Arg::Word(user)]) => Ok(Command::Unlike(user.clone())),
            ("double", [Arg::Word(user)]) => Ok(Command::DoubleLike(user.clone())),
            ("comment", [Arg::Word(user), Arg::Word(text)]) => {
                Ok(Command::Comment { user: user.clone(), text: text.clone() })
            }
            ("sync", []) => Ok(Command::Sync),
            _ => Err(text::no_command(verb)),
        }
    }

    fn look(message: &Message) -> MessageRole {
        match message.body {
            Body::State { .. } | Body::Comment(_) => MessageRole::Request,
            Body::Have { .. } => MessageRole::Answer,
        }
    }

    fn bytes(message: &Message) -> u64 {
        message.bytes()
    }

    fn tell(&self, moment: &Moment<'_, Self>) -> Option<String> {
        moment.command().map(|(node, command)| text::command_caption(node, command))
    }

    fn message_title(&self, _: &World<Self>, message: &Message) -> Option<String> {
        Some(text::message_title(message))
    }

    fn milestone(&self, note: &Note) -> Option<Milestone> {
        match note {
            Note::Liked(counted) | Note::Unliked(counted) => Some(Milestone::Completes(counted.op)),
            _ => None,
        }
    }

    fn fact(&self, note: &Note) -> &'static str {
        match note {
            Note::Liked(_) => "likes",
            Note::Unliked(_) => "unlikes",
            Note::NotLiked { .. } => "nothing-to-undo",
            Note::Pushed { .. } => "sends",
            Note::Compared(comparison) => comparison.found.fact(),
            Note::Commented { comment, .. } if comment.answers.is_some() => "replies",
            Note::Commented { .. } => "comments",
            Note::Shown { early: Early::Yes, .. } => "shows-early",
            Note::Shown { .. } => "shows",
            Note::HeldBack { .. } => "holds-back",
            Note::Booted { .. } => "restarts",
        }
    }

    fn flag(&self, note: &Note) -> Option<String> {
        text::flag(note)
    }

    fn symbols(&self, note: &Note) -> &'static [Symbol] {
        text::symbols(note)
    }

    fn linked(&self, a: NodeId, b: NodeId) -> bool {
        self.neighbours(a).contains(&b)
    }

    fn badge(&self, world: &World<Self>, node: NodeId) -> (String, Tone) {
        cards::badge(self, world, node)
    }

    fn lasting(&self, world: &World<Self>, node: NodeId) -> Vec<Lasting> {
        cards::lasting(world, node)
    }

    fn clock(&self, world: &World<Self>, node: NodeId) -> Option<VectorClock> {
        Some(world.node(node).events.clone())
    }

    fn card(&self, world: &World<Self>, node: NodeId) -> Card {
        cards::card(self, world, node)
    }

    fn metrics(&self, run: &Run<'_, Self>) -> Vec<Metric> {
        measures::metrics(self, run)
    }
}
