//! Leases, on the price of a stock that one node at a time may set.
//!
//! ```text
//! Node A   asks ├──────── deadline ────────┤                    A counts from before it asks
//! L             grants ├──────────────── lease ─────────────────┤    L counts from its grant
//! Node B                                                          asks, and is granted token 34
//! Store         33 … 34: from now on 33 is rejected
//! ```
//!
//! A lease is a right with an end (Gray and Cheriton 1989). Its holder needs no leave to write or
//! to show its own copy; when it falls silent, waiting is enough to be rid of it. Both sides
//! measure durations, each on its own clock: offsets do not matter, rates do. It is safe if and
//! only if lease / deadline ≥ fastest rate / slowest rate. A pause between the look at the lease
//! and the write is beyond any clock: the store must compare fencing tokens (Kleppmann 2016; the
//! sequencers of Burrows 2006).
//!
//! Left out: more than one lease, and leases that are shared by readers; a limit on how many ask at
//! once; a delay between two holders, which protects a store that cannot compare tokens (the
//! lock-delay of Burrows 2006). The pause is made visible by a stated time of work between look and
//! write. Numbers of requests, updates and tokens survive every crash, because they are reserved
//! ahead of their use, many at a time. Those forced writes are left out: they take no time, and the
//! costs do not count them, whatever the coordinator is made of.
//!
//! The replicated coordinator is three coordinators that do not talk to each other: a lease needs
//! two of them, and a new one a second round that makes its token higher than any before. What it
//! leaves out is everything that state machine replication is for: there is no leader and no log,
//! the three are fixed, and the nodes do the work of asking all of them.

pub mod algorithm;
mod cards;
mod chapters;
pub mod client;
mod compat;
pub mod coordinator;
pub mod guarantees;
pub mod history;
mod measures;
pub mod message;
mod names;
mod price;
mod pseudocode;
pub mod roles;
mod scene;
pub mod store;
#[doc(hidden)]
pub mod story;
#[cfg(test)]
mod tests;
mod text;
pub mod timing;
pub mod trader;
mod verdicts;

use crate::draw::{Item, Room, Scene};
use crate::lesson::algorithm::off;
use crate::lesson::choice;
use crate::lesson::phrase::said_of;
use crate::lesson::statement::Statements;
use crate::lesson::storyboard::Storyboard;
use crate::lesson::{
    About, Algorithm, Arg, ArgKind, ArgSpec, Beat, Card, Check, Checking, Choice, CommandSpec, Cue,
    Group, Lasting, Latency, Lesson, Look, Metric, Milestone, Moment, Param, Params, Phrase,
    Phrases, Preset, Run, Shot, Study, Sweep, Switch, Theory, Tone, Value, Values,
};
use crate::patterns::kit::settings::settings;
use crate::patterns::kit::tables::{Experiments, cited};
use crate::sim::{Delay, Lines, Network, NodeId, Span, World};
use algorithm::Line;
use message::{Command, Message, Note, Tenure, Timer};
use text::{COORDINATION, COORDINATOR, EXPERIMENTS, MISTAKE, SETTINGS, WORKLOAD};

settings! {
    /// The pattern with its settings.
    pub struct Lease with SETTINGS {
        /// Whether there are leases.
        coordination: Coordination;
        /// How long a coordinator keeps a lease, on its own clock.
        lease: Span, range(|_| (500_000, 60_000_000)), default(|_| Value::Span(Span::seconds(5)));
        /// How long after a request the holder sends the next one.
        renew: Span, range(within_the_lease), default(|it| Value::Span(part(it, "lease", 40))),
            when(leased);
        /// How long a holder uses its lease, on its own clock, counted from before it asked.
        deadline: Span, range(within_the_lease), default(|it| Value::Span(part(it, "lease", 66))),
            when(leased);
        /// How long to wait for an answer before asking again.
        retry: Span, group(Group::More), range(retries), default(usual_retry), when(leased);
        /// How many nodes show the price.
        nodes: u16, range(|_| (2, 5)), default(|_| Value::Number(2));
        /// Whether the store rejects lower tokens.
        fencing: bool, default(|_| Value::Choice(Switch::On.word())), when(leased);
        /// What the coordinator is made of.
        keeping as coordinator: Keeping, when(leased);
        /// The work between a look at the lease and the write.
        work: Span, group(Group::More), range(|_| (0, 1_000_000)),
            default(|_| Value::Span(Span::ms(20))), when(leased);
        /// What happens by itself.
        workload: Workload, group(Group::More), when(leased);
        /// How long a forced write takes.
        force: Span, group(Group::More), range(|_| (0, 1_000_000)),
            default(|_| Value::Span(Span::ms(10))), when(durable);
    }
    and {
        /// By how much Node A's clock runs too fast, in parts per million.
        skew_ppm: i32 = clock("skew", 4, "%", |_| (-500_000, 500_000)),
            |it: &Values| it.number("skew") as i32;
        /// By how much Node A's clock is ahead, in microseconds.
        offset_us: i64 = clock("offset", 3, "s", |_| (-10_000, 10_000)),
            |it: &Values| it.number("offset") * 1_000;
        /// The distribution of delays.
        latency: Latency = Param::latency::<Latency>(), |it: &Values| it.choice("latency");
        /// The mean one-way delay.
        delay: Span = Param::delay(|_| Value::Span(Span::ms(20))), |it: &Values| it.span("delay");
        /// A rule left out on purpose, by the words of the first version.
        mistake: Mistake = Param::mistake::<Mistake>().when(leased).offering(does_something),
            |it: &Values| it.choice("mistake");
        /// Lines of the algorithm that are switched off.
        off: Lines = Param::off(algorithm::WORDS).when(leased),
            |it| off::<Line>(&algorithm::RULES, it);
    }
}

/// Whether there are leases; most settings are about them.
fn leased(values: &Values) -> bool {
    values.choice::<Coordination>("coordination") == Coordination::Lease
}

/// Whether leases are forced to a disk.
fn durable(values: &Values) -> bool {
    leased(values) && values.choice::<Keeping>("coordinator") == Keeping::Durable
}

/// Whether the rule that is broken by this word is in use.
fn does_something(values: &Values, mistake: &str) -> bool {
    match Mistake::read(mistake) {
        Some(Mistake::NoWait) => !durable(values),
        Some(Mistake::LowerTokens) => values.is_on("fencing"),
        _ => true,
    }
}

/// A share of a length of time declared before, in hundredths.
fn part(values: &Values, of: &str, hundredths: u64) -> Span {
    Span((values.span(of).0 * hundredths / 100).max(1))
}

fn within_the_lease(values: &Values) -> (i64, i64) {
    (part(values, "lease", 2).0 as i64, values.span("lease").0 as i64)
}

/// The longest retry by the rule of client-go: deadline > 1.2 · retry.
fn longest_retry(values: &Values) -> u64 {
    (values.span("deadline").0 * 5 - 1) / 6
}

fn retries(values: &Values) -> (i64, i64) {
    (part(values, "lease", 1).0 as i64, longest_retry(values) as i64)
}

fn usual_retry(values: &Values) -> Value {
    let (least, most) = (part(values, "lease", 1).0, longest_retry(values));
    Value::Span(Span((values.span("renew").0 / 4).clamp(least, most)))
}

/// A setting of Node A's clock.
fn clock(id: &str, decimals: u8, unit: &'static str, range: fn(&Values) -> (i64, i64)) -> Param {
    let phrase = said_of(id, SETTINGS);
    let param = Param::number(phrase.id, phrase.title, decimals, unit).about(phrase.text);
    param.range(range).default(|_| Value::Number(0)).when(leased)
}

choice! {
    /// Whether there are leases.
    pub enum Coordination with COORDINATION {
        Lease = "lease";
        None = "none";
    }
}

choice! {
    /// What the coordinator is made of.
    pub enum Keeping with COORDINATOR {
        Single = "single";
        Durable = "durable";
        Replicated = "replicated";
    }
}

choice! {
    /// What happens by itself.
    pub enum Workload with WORKLOAD {
        Story = "story";
        Crash = "crash";
    }
}

choice! {
    /// A rule left out on purpose; every line of the algorithm can be, by `off`.
    pub enum Mistake with MISTAKE {
        None = "none";
        FromAnswer = "from-answer";
        WallClock = "wall-clock";
        NoWait = "no-wait";
        RenewExpired = "renew-expired";
        LowerTokens = "lower-tokens";
        SameToken = "same-token";
    }
}

const WORDS: Experiments = Experiments(EXPERIMENTS);

/// Every claim and every broken rule as a link, in the order of the claims.
///
/// With constant delays of 20 ms the default lease keeps this time: Node A asks at 0, is granted
/// the lease at 20 ms and holds it at 40 ms, until 3.3 s on its own clock; the coordinator keeps it
/// until 5.02 s. When it is not renewed, Node B hears of that at 5.04 s and holds at 5.08 s.
const PRESETS: &[Preset] = &[
    WORDS.claim(1, "one-sets", "latency=constant&skip=5~6~7~8"),
    WORDS.claim(2, "renews", "latency=constant&skip=all&do=11s.update.A.95"),
    WORDS.claim(3, "crashes", "latency=constant"),
    WORDS.claim(4, "no-leases", "coordination=none&latency=constant&skip=4~5~6"),
    WORDS.claim(
        5,
        "paused",
        "fencing=off&latency=constant&skip=all&do=1s.update.A.95~1.01s.pause.A~6s.update.B.96~\
         8s.resume.A~9s.read.T1.B",
    ),
    WORDS.claim(
        5,
        "paused-fenced",
        "latency=constant&skip=all&do=1s.update.A.95~1.01s.pause.A~6s.update.B.96~8s.resume.A~\
         9s.read.T1.B",
    ),
    WORDS.claim(
        5,
        "slow-write",
        "latency=constant&skip=all&do=1s.update.A.95~0.delay.A-S.2.7s~0.drop.A-S.3~0.drop.A-S.4~\
         1.5s.cut.A-L~6s.update.B.96",
    ),
    WORDS.claim(
        6,
        "slow-clock",
        "skew=-40%&latency=constant&skip=all&do=1s.cut.A-L~5.15s.update.B.97~5.35s.read.T1.A",
    ),
    WORDS.claim(6, "fast-coordinator", "latency=constant&skip=all&do=0.clock.L.0,170%~1s.cut.A-L"),
    WORDS.claim(6, "within-ratio", "skew=-30%&latency=constant&skip=all&do=1s.cut.A-L"),
    WORDS.claim(
        6,
        "offset",
        "offset=-10s&latency=constant&skip=all&do=1s.cut.A-L~2s.clock.A.7s,100%",
    ),
    WORDS.claim(7, "short", "lease=1s&workload=crash"),
    WORDS.claim(7, "long", "lease=20s&workload=crash"),
    WORDS.claim(
        8,
        "coordinator-down",
        "latency=constant&skip=all&do=1s.crash.L~4s.update.A.95~4.5s.update.B.96",
    ),
    WORDS.claim(9, "one-of-three", "coordinator=replicated&latency=constant&do=1s.crash.L1"),
    WORDS.claim(
        9,
        "two-of-three",
        "coordinator=replicated&latency=constant&skip=all&do=1s.crash.L1~1.5s.crash.L2",
    ),
    WORDS.claim(
        10,
        "forgets",
        "latency=constant&skip=all&do=50ms.crash.B~1s.crash.L~1.5s.restart.L~1.6s.restart.B",
    ),
    WORDS.claim(
        10,
        "reads-disk",
        "coordinator=durable&latency=constant&skip=all&do=50ms.crash.B~1s.crash.L~1.5s.restart.L~\
         1.6s.restart.B",
    ),
    WORDS.claim(11, "stops-first", "latency=constant&skip=all&do=1s.cut.A-L~4s.update.A.95"),
    WORDS.broken(
        "count-from-request",
        "mistake=from-answer&latency=constant&skip=all&do=0.delay.L-A.1.2.5s~30ms.cut.A-L",
    ),
    WORDS.broken(
        "own-clock",
        "mistake=wall-clock&offset=-3s&latency=constant&skip=all&do=1s.cut.A-L",
    ),
    WORDS.broken(
        "wait-after-crash",
        "mistake=no-wait&latency=constant&skip=all&do=50ms.crash.B~1s.crash.L~1.5s.restart.L~\
         1.6s.restart.B",
    ),
    WORDS.broken(
        "no-late-renewal",
        "mistake=renew-expired&renew=3s&retry=2.7s&latency=constant&skip=all&do=0.delay.A-L.2.2.5s~\
         0.drop.A-L.3",
    ),
    WORDS.broken(
        "reject-lower",
        "mistake=lower-tokens&latency=constant&skip=all&do=1s.update.A.95~1.01s.pause.A~\
         6s.update.B.96~8s.resume.A~9s.read.T1.B",
    ),
    WORDS.broken(
        "growing-token",
        "mistake=same-token&latency=constant&skip=all&do=1s.update.A.95~1.01s.pause.A~\
         6s.update.B.96~8s.resume.A~9s.read.T1.B",
    ),
];

const ABOUT: About = About {
    name: "lease",
    title: text::TITLE,
    scenario: text::SCENARIO,
    idea: text::IDEA,
    omitted: text::OMITTED,
    trade_offs: text::TRADE_OFFS,
    sources: &[
        cited(
            "Gray, Cheriton",
            "Leases: an efficient fault-tolerant mechanism for distributed file cache consistency",
            1989,
        ),
        cited("Burrows", "The Chubby lock service for loosely-coupled distributed systems", 2006),
        cited("Kleppmann", "How to do distributed locking", 2016),
        cited("The Kubernetes authors", "client-go, package leaderelection", 2016),
        cited("Lampson", "How to build a highly available system using consensus", 1996),
    ],
};

impl Lesson for Lease {
    fn about() -> About {
        ABOUT
    }

    fn params() -> Params {
        Lease::settings()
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
        Study { compare: Some("coordinator"), measure: "workload=crash" }
    }

    fn sweeps() -> &'static [Sweep] {
        measures::SWEEPS
    }

    fn rests_on_time() -> bool {
        true
    }

    fn checks() -> &'static [Check] {
        guarantees::CHECKS
    }

    fn begin_check(check: &Check) -> Box<dyn Checking> {
        crate::check::begin_counted::<Lease>(check)
    }

    fn new(values: &Values) -> Lease {
        Lease::set(values)
    }

    fn looks_at_seed() -> bool {
        false
    }

    fn network(&self) -> Network {
        Network {
            force: Delay::Constant(self.force),
            ..Network::calm(self.latency.around(self.delay))
        }
    }

    /// Long enough for a lease to expire, or to be waited for, and to be taken over.
    fn settle(&self) -> Span {
        let answers = self.delay.0 * 10;
        match self.coordination {
            Coordination::Lease => Span(self.lease.0 + self.renew.0 + answers),
            Coordination::None => Span(answers),
        }
    }

    /// Nodes talk to all others; no other talks to any but nodes.
    fn linked(&self, a: NodeId, b: NodeId) -> bool {
        let is_client = |id: NodeId| id.0 < self.nodes;
        is_client(a) != is_client(b)
    }

    /// Nodes and coordinators count leases.
    fn keeps_time(&self, node: NodeId) -> bool {
        self.is_leased() && node < self.store()
    }

    fn algorithm(&self) -> Algorithm {
        pseudocode::listing(self)
    }

    fn script(&self) -> Vec<Cue<Self>> {
        story::script(self)
    }

    fn beats(&self) -> Vec<Beat<Self>> {
        story::parts()
    }

    fn commands(&self) -> Vec<CommandSpec> {
        const PRICE: &[ArgSpec] =
            &[ArgSpec { label: text::PRICE, kind: ArgKind::Number(1, 1_000_000, 95) }];
        const AT: &[ArgSpec] = &[ArgSpec { label: text::AT, kind: ArgKind::Node("node") }];
        let spec = |verb, label, to, args| CommandSpec { verb, label, to, args };
        let mut all =
            vec![spec("update", text::SET, "node", PRICE), spec("read", text::BUY, "trader", AT)];
        if self.is_leased() {
            all.insert(1, spec("release", text::GIVE_BACK, "node", &[]));
        }
        all
    }

    fn command(&self, verb: &str, args: &[Arg]) -> Result<Command, String> {
        match (verb, args) {
            ("update", [Arg::Number(price)]) => Ok(Command::Update(*price)),
            ("release", []) => Ok(Command::Release),
            ("read", [Arg::Node(at)]) => Ok(Command::Read(*at)),
            _ => Err(text::no_command(verb)),
        }
    }

    fn look(message: &Message) -> Look {
        match message {
            Message::Acquire { .. }
            | Message::Renew { .. }
            | Message::Confirm { .. }
            | Message::Release { .. }
            | Message::Write { .. } => Look::Request,
            Message::Promise { .. }
            | Message::Grant { .. }
            | Message::Refuse { .. }
            | Message::Free
            | Message::Loaded { .. }
            | Message::Wrote { .. }
            | Message::Reject { .. }
            | Message::Fetched { .. }
            | Message::Price { .. } => Look::Answer,
            Message::Load { .. } | Message::Ask { .. } | Message::Fetch { .. } => Look::Question,
        }
    }

    /// A header of 20 bytes (from, to, kind, number), 8 for a price or a time, 4 for a token, 2 for
    /// a name.
    fn bytes(message: &Message) -> u64 {
        20 + match message {
            Message::Acquire { .. }
            | Message::Release { .. }
            | Message::Free
            | Message::Wrote { .. }
            | Message::Ask { .. } => 0,
            Message::Renew { .. }
            | Message::Promise { .. }
            | Message::Confirm { .. }
            | Message::Load { .. }
            | Message::Grant { until: None, .. } => 4,
            Message::Grant { until: Some(_), .. }
            | Message::Loaded { .. }
            | Message::Write { .. } => 12,
            Message::Reject { .. } | Message::Price { .. } => 8,
            Message::Refuse { .. } | Message::Fetch { .. } => 2,
            Message::Fetched { .. } => 10,
        }
    }

    fn tell(&self, moment: &Moment<'_, Self>) -> Option<String> {
        story::tell(moment)
    }

    fn message_title(&self, _: &World<Self>, message: &Message) -> Option<String> {
        Some(names::title(message))
    }

    /// An update is done when its node knows that it is set, a trade when it is made.
    fn milestone(&self, note: &Note) -> Option<Milestone> {
        match note {
            Note::Checked { op, .. } | Note::Unchecked { op, .. } | Note::Asked { op, .. } => {
                Some(Milestone::Begins(*op))
            }
            Note::Changed { op, .. } | Note::Updated { op, .. } | Note::Traded { op, .. } => {
                Some(Milestone::Completes(*op))
            }
            _ => None,
        }
    }

    fn fact(&self, note: &Note) -> &'static str {
        match note {
            Note::Holds { tenure: Tenure::New, .. } => "holds",
            Note::Holds { tenure: Tenure::Renewed, .. } => "is-renewed",
            Note::TooLate { .. } => "granted-too-late",
            Note::Lost { .. } => "stops",
            Note::Denied { .. } => "denied",
            Note::Renewing { .. } => "asks-to-renew",
            Note::Granted { .. } => "grants",
            Note::Extended { .. } => "renews",
            Note::Promised { .. } => "promises",
            Note::Refused { .. } => "rejects-request",
            Note::RanOut { .. } => "expired",
            Note::Freed { .. } => "given-back",
            Note::Back { .. } => "restarts",
            Note::Checked { .. } => "starts-update",
            Note::Unchecked { .. } => "starts-unchecked",
            Note::NotHolder { .. } => "has-no-lease",
            Note::NothingToRelease => "nothing-to-give-back",
            Note::Finishes => "finishes-first",
            Note::Dropped { .. } => "drops-update",
            Note::Writing { .. } => "writes",
            Note::Changed { .. } => "changes-copy",
            Note::Accepted { .. } | Note::Stored { .. } => "accepts",
            Note::Rejected { .. } => "rejects-write",
            Note::Fenced { .. } => "learns-token",
            Note::Updated { .. } => "confirmed",
            Note::Failed { .. } => "write-fails",
            Note::Unknown { .. } => "outcome-unknown",
            Note::Shown { .. } => "shows-copy",
            Note::Asked { .. } => "asks-for-price",
            Note::Traded { .. } => "trades",
            Note::Unanswered { .. } => "unanswered",
            Note::Fails => "fails",
        }
    }

    fn flag(&self, note: &Note) -> Option<String> {
        text::flag(note)
    }

    fn flag_tone(&self, note: &Note) -> Tone {
        match note {
            Note::Rejected { .. } => Tone::Bad,
            Note::NotHolder { .. } | Note::Lost { .. } => Tone::Warn,
            _ => Tone::Plain,
        }
    }

    fn badge(&self, world: &World<Self>, node: NodeId) -> (String, Tone) {
        cards::badge(self, world, node)
    }

    fn lasting(&self, world: &World<Self>, node: NodeId) -> Vec<Lasting> {
        cards::lasting(self, world, node)
    }

    /// How much of the lease is left, as its holder counts and as the coordinator does.
    fn awaits(&self, world: &World<Self>, node: NodeId) -> Option<Timer> {
        cards::awaits(world, node)
    }

    fn card(&self, world: &World<Self>, node: NodeId) -> Card {
        cards::card(self, world, node)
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

    fn metrics(&self, run: &Run<'_, Self>) -> Vec<Metric> {
        measures::metrics(self, run)
    }

    fn theory(&self) -> Vec<Theory> {
        measures::theory(self)
    }
}

/// The modules of the first version, under their old names.
#[deprecated(note = "now called `guarantees`")]
pub mod properties {
    pub use super::guarantees::{COVERED, FRESH, HIGHEST, ONE, ORDER, TAKEOVER, TOKENS, holders};
}

/// What is in `lease` itself now.
#[deprecated(note = "now in `lease` itself")]
pub mod params {
    pub use super::{Coordination, Keeping, Mistake, Workload};
}

/// What is in `roles` now.
#[deprecated(note = "now called `roles`")]
pub mod protocol {
    pub use super::Lease;
    pub use super::roles::{A, B, FIRST_PRICE, FIRST_TOKEN};
}

/// What a [`Lesson`] says itself now.
#[deprecated(note = "ask `Lesson::presets`")]
pub mod presets {
    use crate::lesson::Preset;

    /// All of them.
    pub const ALL: &[Preset] = super::PRESETS;
}

/// What is in `timing` now, but for tokens.
#[deprecated(note = "now in `timing`, `store` and `coordinator`")]
pub mod rules {
    pub use super::coordinator::next_token;
    pub use super::store::admits;
    pub use super::timing::{Window, drift_safe, effective_term, margin_us, settings, true_span};
}

/// What each participant knows is beside what it does now.
#[deprecated(note = "now in `client`, `coordinator`, `store`, `trader` and `roles`")]
pub mod state {
    pub use super::client::{Asking, Client as Shop, Copied, Holding, Leaving, Stage, Writing};
    pub use super::coordinator::{Coordinator as Registry, Kept, Known, Table};
    pub use super::roles::{Boot, Node};
    pub use super::store::Store;
    pub use super::trader::Trader;
}

/// Names and sums as all patterns write them.
#[deprecated(note = "now in `kit::names` and `kit::words`")]
pub mod words {
    use crate::patterns::kit::{names, words};
    use crate::sim::NodeId;

    /// The letter of a node.
    pub fn letter(id: NodeId) -> char {
        names::letter(id.0)
    }

    /// The name of a node: "Node A".
    pub fn node(id: NodeId) -> String {
        names::named("Node", id)
    }

    /// `$1,250`.
    pub fn price(amount: i64) -> String {
        words::dollars(amount)
    }
}

/// An empty module, kept so that imports of it compile.
#[deprecated(note = "it never exported anything; remove the import")]
pub mod inspect {}
