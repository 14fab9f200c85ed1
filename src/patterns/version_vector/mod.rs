//! The version vector pattern. Its example is the stock of one item, of which several warehouses
//! each keep a replica (a *record*).
//!
//! In this example, warehouses A and B concurrently change an opening stock of 100. The version
//! vectors count the writes at A, B and C, in that order. A *movement* is a delivery or a shipment.
//!
//! 1. A receives 20 and then 10. It has a stock of 130, with the vector `[2, 0, 0]`.
//! 2. Meanwhile, B ships 40. It has a stock of 60, with the vector `[0, 1, 0]`.
//! 3. A sends its record to B. Each vector includes a write that the other lacks, so the two
//!    versions are concurrent (written ∥). This is a conflict.
//! 4. Counting every movement once resolves it: 100 + 20 + 10 − 40 = 90. The merged vector,
//!    `[2, 1, 0]`, descends from both of the others.
//!
//! A version vector has an entry for each replica that accepts writes to the record. Unlike a
//! vector clock, it counts only those writes and not every event (Parker and others 1983).
//!
//! Conflicting versions stay in the record side by side, as *siblings*. A later write replaces them
//! only if its author had read them. Until then, a resolution rule derives a stock from the
//! siblings. Dotted version vectors (Almeida and others 2014) also distinguish concurrent writes
//! that two clients make through the same replica.
//!
//! The core logic is public and pure: [`vectors`] compares, merges and prunes plain version
//! vectors, [`dvvset`] implements dotted version vectors, and [`resolve`](mod@resolve) has the
//! resolution rules. Their tests include the published test vectors.
//!
//! Not modeled: multiple items, membership changes, and the compaction of old movements.

pub mod algorithm;
mod cards;
mod chapters;
pub mod clerk;
mod compat;
mod stock_counts;
pub mod dvvset;
mod fingerprint;
pub mod guarantees;
pub(super) mod guide;
pub mod history;
mod laws;
mod pseudocode;
mod measures;
pub mod message;
pub mod record;
pub mod resolve;
mod scene;
#[doc(hidden)]
pub mod story;
#[cfg(test)]
mod tests;
mod text;
pub mod vectors;
mod verdicts;
pub mod version;
pub mod warehouse;
mod writes;

#[doc(hidden)]
pub use compat::*;

use crate::draw::{Item, Room, Scene};
use crate::lesson::algorithm::off;
use crate::lesson::choice;
use crate::lesson::phrase::phrase_by_id;
use crate::lesson::statement::Statements;
use crate::lesson::storyboard::Storyboard;
use crate::lesson::{
    About, Algorithm, Arg, ArgKind, ArgSpec, Beat, Card, Check, Choice, CommandSpec, Cue, Group,
    Lasting, Latency, Lesson, MessageRole, Metric, Milestone, Moment, Param, Params, Phrase,
    Phrases, Preset, Run, Shot, Study, Sweep, Symbol, Theory, Tone, Value, Values,
};
use crate::patterns::kit::settings::{Setting, settings};
use crate::patterns::kit::tables::{Experiments, cited};
use crate::sim::{Lines, Network, NodeId, Span, World};
use algorithm::Line;
use message::{Command, Message, Note};
use text::{CONTEXT, EXPERIMENTS, MISTAKE, RESOLVE, SCHEME, SETTINGS, WORKLOAD};

settings! {
    /// The pattern with its settings.
    pub struct VersionVectors with SETTINGS {
        /// Number of warehouses.
        warehouses: u16, range(|_| (2, 7)), default(|_| Value::Number(3));
        /// The versioning scheme.
        scheme: Scheme, default(|_| Value::Choice(Scheme::VersionVector.word()));
        /// The conflict resolution rule.
        resolve: Resolve, when(uses_vectors);
        /// The mean interval between periodic sync rounds, or `None` if they are off.
        sync: Option<Span>, range(|_| (50_000, 5_000_000)),
            default(|_| Value::Span(Span::seconds(1)));
        /// Whether a write carries the causal context that its writer had read.
        context: CausalContext;
    }
    and {
        /// Maximum number of entries in a vector, beyond which the oldest are pruned. `None` if the
        /// `prune` setting is off.
        prune: Option<u16> = number("prune").or_off().range(|_| (2, 10)).default(|_| Value::Off)
            .when(uses_vectors), |it: &Values| it.number_or_off("prune").map(|most| most as u16);
        /// Number of clerks, the clients that read and write through a warehouse.
        clerks: u16 = number("clerks").range(|_| (0, 3)).default(|_| Value::Number(0)),
            |it: &Values| it.count("clerks") as u16;
        /// The stock at the start.
        opening: i64 = number("opening").group(Group::More).range(|_| (0, 1_000))
            .default(|_| Value::Number(100)), |it: &Values| it.number("opening");
        /// The scripted workload.
        workload: Workload = Workload::param(phrase_by_id("workload", SETTINGS)).group(Group::More),
            |it: &Values| it.choice("workload");
        /// The probability distribution of message delays.
        latency: Latency = Param::latency::<Latency>(), |it: &Values| it.choice("latency");
        /// The mean one-way message delay.
        delay: Span = Param::delay(|_| Value::Span(Span::ms(5))), |it: &Values| it.span("delay");
        /// Lines of the algorithm that are switched off.
        off: Lines = Param::off(algorithm::OFF_VALUES), |it| off::<Line>(&algorithm::RULES, it);
        /// The rule that the `mistake` setting deliberately leaves out. That setting dates from the
        /// first release, and `off` is the general way to disable a rule.
        mistake: Mistake = Param::mistake::<Mistake>()
            .offering(|values, word| Mistake::of(word).is_some_and(|it| it.matters(values))),
            |it: &Values| it.choice("mistake");
    }
    so {
        /// Number of sync periods for which a run continues once only periodic syncs remain. The
        /// limit grows with the loss rate, and lets the warehouses converge even with an
        /// unfavorable seed. It therefore cuts off only runs that cannot converge.
        rounds: u32 = rounds;
    }
}

/// Builds the parameter for the numeric setting `id`, with its label and description from
/// `SETTINGS`.
fn number(id: &str) -> Param {
    u32::param(phrase_by_id(id, SETTINGS))
}

/// Whether the scheme uses vectors. Last-writer-wins uses timestamps instead, which are totally
/// ordered, so it has no conflicts to resolve and no vectors to prune.
fn uses_vectors(values: &Values) -> bool {
    values.choice::<Scheme>("scheme") != Scheme::LastWriterWins
}

/// Returns the limit on sync rounds: 40, plus 8 per percentage point of message loss (`loss` is in
/// tenths of a percent). This allows for 50% loss in each direction, and for a slow warehouse that
/// syncs ten times less often.
fn rounds(values: &Values) -> u32 {
    const BASE_ROUNDS: u32 = 40;
    BASE_ROUNDS + 8 * values.count("loss").div_ceil(10)
}

choice! {
    /// The versioning scheme, which determines which version of the record is newer.
    pub enum Scheme with SCHEME {
        LastWriterWins = "last-writer-wins";
        VersionVector = "version-vector";
        Dotted = "dotted";
    }
}

choice! {
    /// The conflict resolution rule, which determines the stock shown for conflicting versions.
    pub enum Resolve with RESOLVE {
        MergeMovements = "merge-movements";
        Priority = "priority";
        KeepHighest = "keep-highest";
        KeepSiblings = "keep-siblings";
    }
}

choice! {
    /// Whether a write carries the causal context that its writer had read.
    pub enum CausalContext with CONTEXT {
        Keep = "keep";
        Omit = "omit";
    }
}

choice! {
    /// The scripted workload.
    pub enum Workload with WORKLOAD {
        Scenario = "scenario";
        Busy = "busy";
        Empty = "empty";
    }
}

choice! {
    /// A deliberately omitted rule. The `off` setting is the general way to disable a rule.
    pub enum Mistake with MISTAKE {
        None = "none";
        SumStocks = "sum-stocks";
        ReplaceAll = "replace-all";
        PreferOwn = "prefer-own";
        CompareBySum = "compare-by-sum";
    }
}

impl Mistake {
    /// Parses a mistake from its name in links.
    fn of(word: &str) -> Option<Mistake> {
        <Mistake as Choice>::read(word)
    }

    /// Whether omitting the rule has any effect under these settings.
    fn matters(self, values: &Values) -> bool {
        match self {
            Mistake::None => true,
            Mistake::SumStocks | Mistake::PreferOwn => uses_vectors(values),
            // Replacing all versions only makes a difference if a writer may not have read them
            // all. That happens with clerks, with writes that omit their context, and while
            // siblings await manual resolution. Otherwise a warehouse's own write has read every
            // version.
            Mistake::ReplaceAll => {
                let waits = values.choice::<Resolve>("resolve") == Resolve::KeepSiblings;
                let off = off::<Line>(&algorithm::RULES, values);
                let blind = values.choice::<CausalContext>("context") == CausalContext::Omit
                    || off.meets(Line::SayWhatYouRead.into());
                uses_vectors(values) && (blind || waits || values.count("clerks") > 0)
            }
            Mistake::CompareBySum => values.choice::<Scheme>("scheme") == Scheme::VersionVector,
        }
    }
}

const PRESET_TEXTS: Experiments = Experiments(EXPERIMENTS);

/// The experiments: links that demonstrate the pattern's numbered claims, in claim order, followed
/// by links that each break one rule.
const PRESETS: &[Preset] = &[
    PRESET_TEXTS.claim(
        1,
        "conflict",
        "sync=off&skip=all&do=10ms.receive.A.20~14ms.ship.B.40~18ms.receive.A.10~40ms.sync.A",
    ),
    PRESET_TEXTS.claim(
        1,
        "conflict-dotted",
        "scheme=dotted&sync=off&skip=all&do=10ms.receive.A.20~14ms.ship.B.40~18ms.receive.A.10~\
         40ms.sync.A",
    ),
    PRESET_TEXTS.claim(
        1,
        "parker",
        "warehouses=4&sync=off&skip=all&do=2ms.split.A,B.C,D~10ms.receive.A.20~20ms.receive.A.10~\
         30ms.sync.A~60ms.heal~61ms.split.A.B,C.D~70ms.sync.B~100ms.ship.C.40~110ms.receive.A.5~\
         130ms.heal~140ms.sync.A",
    ),
    PRESET_TEXTS.claim(
        2,
        "newer",
        "sync=off&skip=all&do=10ms.receive.A.20~14ms.ship.B.40~18ms.receive.A.10~40ms.sync.A~\
         70ms.sync.B~100ms.ship.C.25",
    ),
    PRESET_TEXTS.claim(
        2,
        "dynamo",
        "sync=off&skip=all&do=10ms.receive.A.20~20ms.receive.A.10~30ms.sync.A~60ms.ship.B.40~\
         62ms.ship.C.25~80ms.sync.B~82ms.sync.C~120ms.receive.A.5~140ms.sync.A",
    ),
    PRESET_TEXTS.claim(3, "merge", "scheme=dotted"),
    PRESET_TEXTS.claim(
        3,
        "merge-by-hand",
        "resolve=keep-siblings&skip=6~7~8&do=100ms.merge.C~120ms.sync.C",
    ),
    PRESET_TEXTS.claim(
        3,
        "count-shelves",
        "resolve=keep-siblings&skip=6~7~8&do=100ms.count.B.88~120ms.sync.B~150ms.receive.A.10~\
         170ms.sync.A",
    ),
    PRESET_TEXTS.claim(4, "priority", "resolve=priority"),
    PRESET_TEXTS.claim(4, "highest", "resolve=keep-highest"),
    PRESET_TEXTS.claim(
        4,
        "keep-one",
        "resolve=keep-siblings&skip=6~7~8&do=100ms.pick.B.B.1~120ms.sync.B",
    ),
    PRESET_TEXTS.claim(5, "clock-ahead", "scheme=last-writer-wins&do=1ms.clock.B.3600s,100%"),
    PRESET_TEXTS.claim(5, "clocks-right", "scheme=last-writer-wins"),
    PRESET_TEXTS.claim(
        6,
        "split",
        "warehouses=4&sync=200ms&skip=all&do=2ms.split.A,B.C,D~10ms.receive.A.20~14ms.ship.C.30~\
         60ms.receive.B.10~80ms.ship.D.5~600ms.heal",
    ),
    PRESET_TEXTS.claim(
        7,
        "clerks",
        "warehouses=2&clerks=2&sync=off&skip=all&do=10ms.look.K1.A~12ms.look.K2.A~\
         30ms.in.K1.A.20~44ms.out.K2.A.40~70ms.sync.A",
    ),
    PRESET_TEXTS.claim(
        7,
        "clerks-dotted",
        "scheme=dotted&warehouses=2&clerks=2&sync=off&skip=all&do=10ms.look.K1.A~12ms.look.K2.A~\
         30ms.in.K1.A.20~44ms.out.K2.A.40~70ms.sync.A",
    ),
    PRESET_TEXTS.claim(
        8,
        "blind",
        "scheme=dotted&warehouses=2&clerks=1&sync=off&skip=all&do=10ms.in.K1.A.10~30ms.in.K1.A.20~\
         50ms.out.K1.A.5~80ms.look.K1.A~100ms.out.K1.A.40",
    ),
    PRESET_TEXTS.claim(8, "no-context", "scheme=dotted&context=omit"),
    PRESET_TEXTS.claim(9, "seven-warehouses", "warehouses=7&workload=busy&sync=200ms"),
    PRESET_TEXTS.claim(
        9,
        "pruned",
        "prune=2&sync=off&skip=all&do=10ms.receive.A.20~20ms.sync.A~50ms.receive.B.10~60ms.sync.B~\
         90ms.ship.C.30~110ms.sync.C",
    ),
    PRESET_TEXTS.claim(10, "often", "warehouses=6&workload=busy&sync=100ms"),
    PRESET_TEXTS.claim(
        11,
        "last-piece",
        "opening=1&sync=200ms&skip=all&do=2ms.split.A.B,C~10ms.ship.A.1~14ms.ship.B.1~100ms.heal",
    ),
    PRESET_TEXTS.broken("movements-once", "mistake=sum-stocks"),
    PRESET_TEXTS.broken(
        "replace-what-was-read",
        "mistake=replace-all&scheme=dotted&warehouses=2&clerks=2&sync=off&skip=all&do=\
         10ms.look.K1.A~12ms.look.K2.A~30ms.in.K1.A.20~44ms.out.K2.A.40~70ms.sync.A",
    ),
    PRESET_TEXTS.broken("same-for-all", "mistake=prefer-own&skip=6~7~8"),
    PRESET_TEXTS.broken("by-entry", "mistake=compare-by-sum"),
];

const ABOUT: About = About {
    name: "version-vector",
    title: text::TITLE,
    scenario: text::SCENARIO,
    idea: text::IDEA,
    omitted: text::OMITTED,
    trade_offs: text::TRADE_OFFS,
    sources: &[
        cited(
            "Parker and others",
            "Detection of mutual inconsistency in distributed systems",
            1983,
        ),
        cited("Demers and others", "Epidemic algorithms for replicated database maintenance", 1987),
        cited("DeCandia and others", "Dynamo: Amazon's highly available key-value store", 2007),
        cited(
            "Preguiça, Baquero, Almeida, Fonte, Gonçalves",
            "Dotted version vectors: logical clocks for optimistic replication",
            2010,
        ),
        cited("Shapiro, Preguiça, Baquero, Zawirski", "Conflict-free replicated data types", 2011),
        cited(
            "Almeida, Baquero, Gonçalves, Preguiça, Fonte",
            "Scalable and accurate causality tracking for eventually consistent stores",
            2014,
        ),
    ],
};

/// Returns the command argument for the number of items in a movement. The command's form offers
/// `suggested` as the default.
const fn items(suggested: i64) -> ArgSpec {
    ArgSpec { label: text::ITEMS, kind: ArgKind::Number(1, 1_000, suggested) }
}

const WAREHOUSE_ARG: ArgSpec = ArgSpec { label: text::WAREHOUSE, kind: ArgKind::Node("warehouse") };
const VERSION: ArgSpec = ArgSpec { label: text::VERSION, kind: ArgKind::Row(text::VERSION, "A.2") };

/// Returns the command argument for the result of a stock count. The command's form offers
/// `suggested` as the default.
const fn counted(suggested: i64) -> ArgSpec {
    ArgSpec { label: text::COUNTED, kind: ArgKind::Number(0, 10_000, suggested) }
}

/// Command arguments whose suggested values suit the opening stock. Each row is (minimum opening
/// stock, the warehouse and amount of a movement, the result of a stock count). The first row whose
/// minimum is met applies.
static AMOUNTS: [(i64, [ArgSpec; 2], ArgSpec); 4] = [
    (90, [WAREHOUSE_ARG, items(20)], counted(90)),
    (20, [WAREHOUSE_ARG, items(5)], counted(20)),
    (5, [WAREHOUSE_ARG, items(1)], counted(5)),
    (0, [WAREHOUSE_ARG, items(1)], counted(1)),
];

impl Lesson for VersionVectors {
    fn about() -> About {
        ABOUT
    }

    fn params() -> Params {
        VersionVectors::settings()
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
        // In the busy workload every warehouse writes, so the vectors grow to their full size.
        Study { compare: Some("scheme"), measure: "workload=busy&sync=200ms" }
    }

    fn sweeps() -> &'static [Sweep] {
        measures::SWEEPS
    }

    fn checks() -> &'static [Check] {
        guarantees::CHECKS
    }

    fn checker_covers(&self, _guarantee: &str) -> bool {
        // Pruning and last-writer-wins both compare timestamps.
        let prunes = self.prune.is_some() || !self.is_enabled(Line::KeepEntries);
        self.scheme != Scheme::LastWriterWins && !prunes
    }

    fn new(values: &Values) -> VersionVectors {
        let set = VersionVectors::set(values);
        // Switching off the `keep-both` rule, which keeps concurrent versions as siblings, is
        // equivalent to selecting last-writer-wins.
        let scheme = match set.is_enabled(Line::KeepBoth) {
            true => set.scheme,
            false => Scheme::LastWriterWins,
        };
        VersionVectors { scheme, ..set }
    }

    fn looks_at_seed() -> bool {
        false
    }

    fn network(&self) -> Network {
        Network::calm(self.latency.around(self.delay))
    }

    fn settle(&self) -> Span {
        self.sync_period().map_or(Span(0), |period| period.times(u64::from(self.rounds)))
    }

    fn algorithm(&self) -> Algorithm {
        pseudocode::listing(self)
    }

    /// Clerks talk to warehouses, not to each other.
    fn linked(&self, a: NodeId, b: NodeId) -> bool {
        a.0 < self.warehouses || b.0 < self.warehouses
    }

    fn script(&self) -> Vec<Cue<Self>> {
        story::script(self)
    }

    fn beats(&self) -> Vec<Beat<Self>> {
        story::parts()
    }

    fn largest_number(&self, world: &World<Self>, node: NodeId, verb: &str) -> Option<i64> {
        let warehouse = world.node(node).as_warehouse().filter(|_| verb == "ship")?;
        self.value(node, &warehouse.record.versions()).map(|value| value.stock)
    }

    fn commands(&self) -> Vec<CommandSpec> {
        let warehouse = |verb, label, args| CommandSpec { verb, label, to: "warehouse", args };
        let clerk = |verb, label, args| CommandSpec { verb, label, to: "clerk", args };
        let amounts = AMOUNTS.iter().find(|(least, ..)| self.opening >= *least);
        let (_, clerk_args, stock) = amounts.unwrap_or(&AMOUNTS[0]);
        let amount = &clerk_args[1..];
        let mut all = vec![
            warehouse("receive", text::RECEIVE, amount),
            warehouse("ship", text::SHIP, amount),
            warehouse("read", text::READ, &[]),
            warehouse("sync", text::SYNC, &[]),
            warehouse("pick", text::PICK, &[VERSION]),
            warehouse("merge", text::MERGE, &[]),
            warehouse("count", text::COUNT, std::slice::from_ref(stock)),
        ];
        if self.clerks > 0 {
            all.extend([
                clerk("look", text::LOOK, &[WAREHOUSE_ARG][..]),
                clerk("in", text::RECEIVE, clerk_args),
                clerk("out", text::SHIP, clerk_args),
                clerk("forget", text::FORGET, &[]),
            ]);
        }
        all
    }

    fn command(&self, verb: &str, args: &[Arg]) -> Result<Command, String> {
        match (verb, args) {
            ("receive", [Arg::Number(amount)]) => Ok(Command::Receive(*amount)),
            ("ship", [Arg::Number(amount)]) => Ok(Command::Ship(*amount)),
            ("read", []) => Ok(Command::Read),
            ("sync", []) => Ok(Command::Sync),
            ("pick", [Arg::Word(name)]) => {
                let dot = version::parse_dot(name).ok_or(text::NO_VERSION)?;
                Ok(Command::Pick(dot))
            }
            ("merge", []) => Ok(Command::Merge),
            ("count", [Arg::Number(stock)]) => Ok(Command::Count(*stock)),
            ("look", [Arg::Node(at)]) => Ok(Command::Look(*at)),
            ("in", [Arg::Node(at), Arg::Number(amount)]) => Ok(Command::Book(*at, *amount)),
            ("out", [Arg::Node(at), Arg::Number(amount)]) => Ok(Command::Book(*at, -amount)),
            ("forget", []) => Ok(Command::Forget),
            _ => Err(text::no_command(verb)),
        }
    }

    fn look(message: &Message) -> MessageRole {
        match message {
            Message::Sync { .. } | Message::Book { .. } => MessageRole::Request,
            Message::Back { .. }
            | Message::Have { .. }
            | Message::Stock { .. }
            | Message::Booked { .. } => MessageRole::Answer,
            Message::Look { .. } => MessageRole::Question,
        }
    }

    fn bytes(message: &Message) -> u64 {
        message.bytes()
    }

    fn tell(&self, moment: &Moment<'_, Self>) -> Option<String> {
        story::caption(moment)
    }

    fn message_title(&self, _: &World<Self>, message: &Message) -> Option<String> {
        Some(text::message_title(message))
    }

    fn is_corrected(&self, moment: &Moment<'_, Self>) -> bool {
        writes::delivers_into_deficit(moment) && self.is_enabled(Line::CheckStock)
    }

    /// A warehouse's own write completes immediately. A clerk's write completes when it is
    /// acknowledged.
    fn milestone(&self, note: &Note) -> Option<Milestone> {
        match note {
            Note::Sends { op, .. } => Some(Milestone::Begins(*op)),
            Note::Confirmed { op, .. } => Some(Milestone::Completes(*op)),
            Note::Booked(write) if write.op.at.0 < self.warehouses => {
                Some(Milestone::Completes(write.op))
            }
            _ => None,
        }
    }

    fn fact(&self, note: &Note) -> &'static str {
        note.fact()
    }

    fn flag(&self, note: &Note) -> Option<String> {
        text::flag(note)
    }

    fn symbols(&self, note: &Note) -> &'static [Symbol] {
        match self.scheme {
            Scheme::LastWriterWins => &[],
            Scheme::VersionVector | Scheme::Dotted => text::symbols(note),
        }
    }

    fn badge(&self, world: &World<Self>, node: NodeId) -> (String, Tone) {
        cards::badge(self, world, node)
    }

    fn lasting(&self, world: &World<Self>, node: NodeId) -> Vec<Lasting> {
        cards::lasting(self, world, node)
    }

    fn card(&self, world: &World<Self>, node: NodeId) -> Card {
        cards::card(self, world, node)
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

    fn metrics(&self, run: &Run<'_, Self>) -> Vec<Metric> {
        measures::metrics(self, run)
    }

    fn theory(&self) -> Vec<Theory> {
        measures::theory(self)
    }
}
