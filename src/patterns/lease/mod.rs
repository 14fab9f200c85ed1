//! The lease pattern: only one node at a time may set the price of a stock.
//!
//! A lease is a right that expires (Gray and Cheriton 1989). Its holder may write, and may serve
//! its cached copy of the price, without further coordination. If the holder goes silent, the
//! others only have to wait.
//!
//! A node requests the lease from a server called the coordinator. The node then uses the lease for
//! the duration in the `deadline` setting, counted from its request. The coordinator reserves the
//! lease for the longer duration in the `lease` setting, counted from the grant.
//!
//! Each new lease comes with a higher number, called a fencing token. The price is kept in a store.
//! Once the store has seen a token, it rejects writes with lower ones.
//!
//! The holder and the coordinator each measure durations on their own clocks, so clock offsets do
//! not matter but clock rates do. The lease is safe if and only if `lease` / `deadline` ≥ fastest
//! coordinator clock rate / slowest holder clock rate.
//!
//! A holder checks that its lease is valid and then writes. No clock can protect against a pause
//! between the check and the write. To be safe from such a pause, the store must compare fencing
//! tokens (Kleppmann 2016; called sequencers in Burrows 2006).
//!
//! The model leaves out multiple leases, shared read leases, and a limit on concurrent requesters.
//! It also leaves out a forced wait between two holders, which would protect a store that cannot
//! compare tokens (the lock-delay of Burrows 2006).
//!
//! The `work` setting adds a delay between the lease check and the write, so that a pause can
//! visibly fall between them.
//!
//! Request numbers, update numbers and tokens survive every crash, because they are assumed to be
//! reserved on disk in advance, in batches. The fsyncs for those reservations take no time and are
//! not counted in the costs, for any kind of coordinator.
//!
//! With the setting `coordinator=replicated`, there are three coordinators, which do not
//! communicate with each other. A node needs two of them to hold the lease. A new lease also takes
//! a second round of messages, which makes its token higher than all earlier ones. This is not
//! state machine replication: there is no leader and no log, membership is fixed, and the nodes
//! contact all three coordinators themselves.

pub mod algorithm;
mod cards;
mod chapters;
pub mod client;
mod compat;
pub mod coordinator;
mod fingerprint;
pub mod guarantees;
pub(super) mod guide;
pub mod history;
mod measures;
pub mod message;
mod message_names;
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

#[doc(hidden)]
pub use compat::*;

use crate::draw::{Item, Room, Scene};
use crate::lesson::algorithm::off;
use crate::lesson::choice;
use crate::lesson::phrase::phrase_by_id;
use crate::lesson::statement::Statements;
use crate::lesson::storyboard::Storyboard;
use crate::lesson::{
    About, Algorithm, Arg, ArgKind, ArgSpec, Beat, Card, Check, Checking, Choice, CommandSpec, Cue,
    Group, Lasting, Latency, Lesson, MessageRole, Metric, Milestone, Moment, Param, Params, Phrase,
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
        /// How long a coordinator reserves the lease for its holder, on the coordinator's own
        /// clock.
        lease: Span, range(|_| (500_000, 60_000_000)), default(|_| Value::Span(Span::seconds(5)));
        /// The renewal interval, measured from one request to the next.
        renew: Span, range(within_the_lease),
            default(|it| Value::Span(percent_of(it, "lease", 40))),
            when(leased);
        /// How long a holder uses its lease, on its own clock, counted from just before its
        /// request.
        deadline: Span, range(within_the_lease),
            default(|it| Value::Span(percent_of(it, "lease", 66))),
            when(leased);
        /// The timeout before a request is retried.
        retry: Span, group(Group::More), range(retry_range), default(default_retry), when(leased);
        /// Number of nodes that serve the price.
        nodes: u16, range(|_| (2, 5)), default(|_| Value::Number(2));
        /// Whether the store rejects lower tokens.
        fencing: bool, default(|_| Value::Choice(Switch::On.word())), when(leased);
        /// The kind of coordinator.
        keeping as coordinator: Keeping, when(leased);
        /// The time between the lease check and the write.
        work: Span, group(Group::More), range(|_| (0, 1_000_000)),
            default(|_| Value::Span(Span::ms(20))), when(leased);
        /// The events that happen without user input: the story's script, or a random crash.
        workload: Workload, group(Group::More), when(leased);
        /// The latency of an fsync.
        force: Span, group(Group::More), range(|_| (0, 1_000_000)),
            default(|_| Value::Span(Span::ms(10))), when(durable);
    }
    and {
        /// The drift of Node A's clock, in parts per million. Positive is fast.
        skew_ppm: i32 = clock_param("skew", 4, "%", |_| (-500_000, 500_000)),
            |it: &Values| it.number("skew") as i32;
        /// The offset of Node A's clock, in microseconds. Positive is ahead.
        offset_us: i64 = clock_param("offset", 3, "s", |_| (-10_000, 10_000)),
            |it: &Values| it.number("offset") * 1_000;
        /// The distribution of network delays.
        latency: Latency = Param::latency::<Latency>(), |it: &Values| it.choice("latency");
        /// The mean one-way network delay.
        delay: Span = Param::delay(|_| Value::Span(Span::ms(20))), |it: &Values| it.span("delay");
        /// A rule to switch off, given by the name that links from the first release use. `off` is
        /// the general form.
        mistake: Mistake = Param::mistake::<Mistake>().when(leased).offering(is_applicable),
            |it: &Values| it.choice("mistake");
        /// Lines of the algorithm that are switched off.
        off: Lines = Param::off(algorithm::OFF_VALUES).when(leased),
            |it| off::<Line>(&algorithm::RULES, it);
    }
}

/// Whether the settings use leases. Most other settings apply only if they do.
fn leased(values: &Values) -> bool {
    values.choice::<Coordination>("coordination") == Coordination::Lease
}

/// Whether leases are written to disk with fsync.
fn durable(values: &Values) -> bool {
    leased(values) && values.choice::<Keeping>("coordinator") == Keeping::Durable
}

/// Whether `mistake` breaks a rule that these settings use.
fn is_applicable(values: &Values, mistake: &str) -> bool {
    match Mistake::read(mistake) {
        Some(Mistake::NoWait) => !durable(values),
        Some(Mistake::LowerTokens) => values.is_on("fencing"),
        _ => true,
    }
}

/// Returns `percent` percent of the duration setting named `of`. That setting must be declared
/// before any setting that is computed from it.
fn percent_of(values: &Values, of: &str, percent: u64) -> Span {
    Span((values.span(of).0 * percent / 100).max(1))
}

fn within_the_lease(values: &Values) -> (i64, i64) {
    (percent_of(values, "lease", 2).0 as i64, values.span("lease").0 as i64)
}

/// Returns the longest retry interval, in microseconds, that satisfies the rule of Kubernetes'
/// client-go library: deadline > 1.2 · retry.
fn longest_retry(values: &Values) -> u64 {
    (values.span("deadline").0 * 5 - 1) / 6
}

fn retry_range(values: &Values) -> (i64, i64) {
    (percent_of(values, "lease", 1).0 as i64, longest_retry(values) as i64)
}

fn default_retry(values: &Values) -> Value {
    let (least, most) = (percent_of(values, "lease", 1).0, longest_retry(values));
    Value::Span(Span((values.span("renew").0 / 4).clamp(least, most)))
}

/// Creates a parameter for Node A's clock.
fn clock_param(
    id: &str,
    decimals: u8,
    unit: &'static str,
    range: fn(&Values) -> (i64, i64),
) -> Param {
    let phrase = phrase_by_id(id, SETTINGS);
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
    /// The kind of coordinator: in memory, on disk or replicated.
    pub enum Keeping with COORDINATOR {
        Single = "single";
        Durable = "durable";
        Replicated = "replicated";
    }
}

choice! {
    /// The events that happen without user input: the story's script, or a crash of the holder at a
    /// random moment.
    pub enum Workload with WORKLOAD {
        Story = "story";
        Crash = "crash";
    }
}

choice! {
    /// A rule to switch off, as named in the first release. The more general `off` setting can
    /// switch off any rule.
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

const EXPERIMENT: Experiments = Experiments(EXPERIMENTS);

/// An experiment for every claim, in claim order, and for every broken rule.
///
/// With constant delays of 20 ms, the default lease has this timeline. Node A asks at 0, the
/// coordinator grants at 20 ms, and Node A holds the lease from 40 ms until 3.3 s on its own clock.
/// The coordinator reserves it until 5.02 s. Without a renewal, Node B is notified at 5.04 s and
/// holds the lease at 5.08 s.
const PRESETS: &[Preset] = &[
    EXPERIMENT.claim(1, "one-sets", "latency=constant&skip=5~6~7~8"),
    EXPERIMENT.claim(2, "renews", "latency=constant&skip=all&do=11s.update.A.95"),
    EXPERIMENT.claim(3, "crashes", "latency=constant"),
    EXPERIMENT.claim(4, "no-leases", "coordination=none&latency=constant&skip=4~5~6"),
    EXPERIMENT.claim(
        5,
        "paused",
        "fencing=off&latency=constant&skip=all&do=1s.update.A.95~1.01s.pause.A~6s.update.B.96~\
         8s.resume.A~9s.read.T1.B",
    ),
    EXPERIMENT.claim(
        5,
        "paused-fenced",
        "latency=constant&skip=all&do=1s.update.A.95~1.01s.pause.A~6s.update.B.96~8s.resume.A~\
         9s.read.T1.B",
    ),
    EXPERIMENT.claim(
        5,
        "slow-write",
        "latency=constant&skip=all&do=1s.update.A.95~0.delay.A-S.2.7s~0.drop.A-S.3~0.drop.A-S.4~\
         1.5s.cut.A-L~6s.update.B.96",
    ),
    EXPERIMENT.claim(
        6,
        "slow-clock",
        "skew=-40%&latency=constant&skip=all&do=1s.cut.A-L~5.15s.update.B.97~5.35s.read.T1.A",
    ),
    EXPERIMENT.claim(
        6,
        "fast-coordinator",
        "latency=constant&skip=all&do=0.clock.L.0,170%~1s.cut.A-L",
    ),
    EXPERIMENT.claim(6, "within-ratio", "skew=-30%&latency=constant&skip=all&do=1s.cut.A-L"),
    EXPERIMENT.claim(
        6,
        "offset",
        "offset=-10s&latency=constant&skip=all&do=1s.cut.A-L~2s.clock.A.7s,100%",
    ),
    EXPERIMENT.claim(7, "short", "lease=1s&workload=crash"),
    EXPERIMENT.claim(7, "long", "lease=20s&workload=crash"),
    EXPERIMENT.claim(
        8,
        "coordinator-down",
        "latency=constant&skip=all&do=1s.crash.L~4s.update.A.95~4.5s.update.B.96",
    ),
    EXPERIMENT.claim(9, "one-of-three", "coordinator=replicated&latency=constant&do=1s.crash.L1"),
    EXPERIMENT.claim(
        9,
        "two-of-three",
        "coordinator=replicated&latency=constant&skip=all&do=1s.crash.L1~1.5s.crash.L2",
    ),
    EXPERIMENT.claim(
        10,
        "forgets",
        "latency=constant&skip=all&do=50ms.crash.B~1s.crash.L~1.5s.restart.L~1.6s.restart.B",
    ),
    EXPERIMENT.claim(
        10,
        "reads-disk",
        "coordinator=durable&latency=constant&skip=all&do=50ms.crash.B~1s.crash.L~1.5s.restart.L~\
         1.6s.restart.B",
    ),
    EXPERIMENT.claim(11, "stops-first", "latency=constant&skip=all&do=1s.cut.A-L~4s.update.A.95"),
    EXPERIMENT.broken(
        "count-from-request",
        "mistake=from-answer&latency=constant&skip=all&do=0.delay.L-A.1.2.5s~30ms.cut.A-L",
    ),
    EXPERIMENT.broken(
        "own-clock",
        "mistake=wall-clock&offset=-3s&latency=constant&skip=all&do=1s.cut.A-L",
    ),
    EXPERIMENT.broken(
        "wait-after-crash",
        "mistake=no-wait&latency=constant&skip=all&do=50ms.crash.B~1s.crash.L~1.5s.restart.L~\
         1.6s.restart.B",
    ),
    EXPERIMENT.broken(
        "no-late-renewal",
        "mistake=renew-expired&renew=3s&retry=2.7s&latency=constant&skip=all&do=0.delay.A-L.2.2.5s~\
         0.drop.A-L.3",
    ),
    EXPERIMENT.broken(
        "reject-lower",
        "mistake=lower-tokens&latency=constant&skip=all&do=1s.update.A.95~1.01s.pause.A~\
         6s.update.B.96~8s.resume.A~9s.read.T1.B",
    ),
    EXPERIMENT.broken(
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
        crate::check::begin_timed::<Lease>(check)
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

    /// Returns how long a run continues after the last intervention. This leaves time for a lease
    /// to expire, or for a restarted coordinator to finish waiting. It also leaves time for a
    /// takeover afterward.
    fn settle(&self) -> Span {
        let reply_time = self.delay.0 * 10;
        match self.coordination {
            Coordination::Lease => Span(self.lease.0 + self.renew.0 + reply_time),
            Coordination::None => Span(reply_time),
        }
    }

    /// Connections are drawn only between a client and a coordinator, the store or a trader.
    fn linked(&self, a: NodeId, b: NodeId) -> bool {
        let is_client = |id: NodeId| id.0 < self.nodes;
        is_client(a) != is_client(b)
    }

    /// Only clients and coordinators measure lease durations on their own clocks.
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
            all.insert(1, spec("release", text::RELEASE, "node", &[]));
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

    fn look(message: &Message) -> MessageRole {
        match message {
            Message::Acquire { .. }
            | Message::Renew { .. }
            | Message::Confirm { .. }
            | Message::Release { .. }
            | Message::Write { .. } => MessageRole::Request,
            Message::Promise { .. }
            | Message::Grant { .. }
            | Message::Refuse { .. }
            | Message::Free
            | Message::Loaded { .. }
            | Message::Wrote { .. }
            | Message::Reject { .. }
            | Message::Fetched { .. }
            | Message::Price { .. } => MessageRole::Answer,
            Message::Load { .. } | Message::Ask { .. } | Message::Fetch { .. } => {
                MessageRole::Question
            }
        }
    }

    /// Returns a message's size in bytes: a 20-byte header (sender, receiver, kind and number),
    /// plus 8 per price or time, 4 per token and 2 per node id.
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
        story::caption(moment)
    }

    fn message_title(&self, _: &World<Self>, message: &Message) -> Option<String> {
        Some(message_names::title(message))
    }

    /// An update completes when its node learns that the price is set. A read completes with the
    /// trade.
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

    /// Returns the timer that counts down the remaining lease at a holder or a coordinator.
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
