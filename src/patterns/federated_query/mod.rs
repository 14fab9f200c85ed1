//! Federated queries: a query engine answers questions about clients' stock portfolios from data
//! that stays in several autonomous systems, the sources.
//!
//! The manager sends a query (ASK) to the engine. The engine sends sub-queries (QUERY) to the
//! sources, combines their ROWS, and returns the result (ANSWER). There are three kinds of source:
//!
//! - The portfolio databases hold the clients' positions.
//! - Feed A and Feed B hold prices.
//! - Analytics holds risk profiles.
//!
//! Each source has a primary and replicas, and one of these nodes is queried.
//!
//! The engine is a mediator in the sense of Wiederhold (1992). Its catalog says which source holds
//! which rows. It uses the catalog to split a query into sub-queries, sends each to one replica of
//! one source, and combines the rows (Sheth and Larson 1990; Kossmann 2000).
//!
//! No part of a result is faked: a sub-query is a real query plan, which the source evaluates on
//! the current version of its tables. For every sub-query, the result records which replica
//! answered, which version it read, and when that version was current. Every result is checked
//! against a single database that holds the same versions.
//!
//! The result equals that of a single database, no matter how the data is distributed. This example
//! plans a query across six sources, executes it, and compares the two:
//!
//! ```
//! use patternscope::patterns::federated_query::data::{Data, Setup};
//! use patternscope::patterns::federated_query::plan::{Options, evaluate, federate};
//! use patternscope::patterns::federated_query::queries::Question;
//! use patternscope::patterns::federated_query::sql::sql;
//!
//! let data = Data::generate(&Setup { sources: 6, ..Setup::default() });
//! let query = Question::Holdings { client: 7 }.plan().unwrap();
//! let how = federate(&query, &data.catalog, &Options::default()).unwrap();
//!
//! assert_eq!(sql(&how.parts[0].plan), "SELECT *\nFROM positions AS p\nWHERE p.client_id = 7");
//! assert_eq!(
//!     how.decisions[1].text.to_string(),
//!     "Portfolio DB 2 is not asked for positions: it has only client_id 26–50, and the query \
//!      needs p.client_id = 7."
//! );
//! let result = how.execute(&data).unwrap();
//! assert_eq!(result, evaluate(&query, &data.centralised()).unwrap());
//! ```
//!
//! The modules `relation`, `plan`, `sql`, `data` and `queries` form a self-contained database that
//! is independent of simulated time. `split` turns the database's plans into sub-queries that can
//! be sent as messages. `cast`, `manager`, `engine`, `failover`, `cache` and `source` implement the
//! protocol.
//!
//! The planner does not reorder joins. The query language omits INTERSECT ALL, EXCEPT ALL,
//! SUM(DISTINCT), AVG(DISTINCT), GROUPING SETS, window functions, LIKE and string functions. A
//! correlated SQL subquery must be written as a join.
//!
//! The protocol is simplified. Only prices ever change, so selling shares does not change a
//! portfolio. The time to transfer rows (at 10 MB/s) counts as work of the source, not as network
//! delay. The engine's own work takes no time.

pub mod algorithm;
mod answer;
mod cache;
mod cards;
mod cast;
mod compat;
mod oracle;
mod chapters;
pub mod data;
mod engine;
mod plan_cache;
mod fingerprint;
pub mod guarantees;
pub(super) mod guide;
mod history;
mod manager;
mod measures;
mod message;
pub mod plan;
pub mod queries;
pub mod relation;
mod failover;
mod scene;
mod setup;
mod source;
mod split;
pub mod sql;
mod story;
mod tables;
#[cfg(test)]
mod tests;
mod text;
mod tree;
mod verdicts;

#[doc(hidden)]
pub use compat::*;

use crate::draw::{Item, Room, Scene};
use crate::lesson::algorithm::off;
use crate::lesson::choice;
use crate::lesson::inspect::Lasting;
use crate::lesson::statement::Statements;
use crate::lesson::storyboard::Storyboard;
use crate::lesson::{
    About, Algorithm, Arg, ArgKind, ArgSpec, Beat, Card, Check, Checking, Choice, CommandSpec, Cue,
    Detail, Group, Latency, Lesson, MessageRole, Metric, Milestone, Param, Params, Phrase, Phrases,
    Preset, Run, Shot, Study, Sweep, Switch, Theory, Tone, Tree, Value, Values,
};
use crate::patterns::kit::settings::settings;
use crate::patterns::kit::tables::{Experiments, cited};
use crate::sim::{Delay, Lines, Network, NodeId, Span, Time, World};
use algorithm::Line;
use data::Data;
use message::{Command, Message, Note};
use plan::Catalog;
use queries::Question;
use relation::Name;
use split::SplitQuery;
use std::rc::Rc;
use text::{
    ASKED, EXECUTION, EXPERIMENTS, HEDGE, JOIN, KNOWN, MISTAKE, MOMENT, RISK, SECTOR, SERVICE,
    SETTINGS, WORKLOAD,
};

/// With at least this many rows per source, a query can take longer than one animation frame.
const SLOW_ROWS: u32 = 1_000;

settings! {
    /// The pattern with its settings.
    pub struct Federation with SETTINGS {
        /// The portfolio manager's query.
        query: Asked;
        /// The client whose holdings are valued.
        client: u32, range(|_| (1, 4)), default(|_| Value::Number(1)),
            when(|values| selected_query(values) == Asked::Holdings);
        /// The sector whose holdings are summed.
        sector: Sector, when(|values| selected_query(values) == Asked::Sectors);
        /// The risk profile of the clients to check.
        risk: Risk, when(|values| selected_query(values) == Asked::Limits);
        /// Maximum number of rows in a result.
        top: u32, range(|_| (2, 20)), default(|_| Value::Number(5)),
            when(|values| selected_query(values).has_limit());
        /// Maximum age of data when it is read.
        freshness: Option<Span>, range(|_| (0, 60_000_000)), default(|_| Value::Off);
        /// Whether all prices must come from one consistent snapshot.
        cut as moment: Moment;
        /// Whether sub-queries run in parallel or sequentially.
        execution: Execution;
        /// Whether filters, projections and aggregates are pushed down to the sources.
        pushdown: Switch;
        /// The join strategy.
        join: Join;
        /// Whether results come from a central copy.
        centralised: Switch, default(|_| Value::Choice(Switch::Off.word()));
        /// The TTL of cached rows.
        cache: Option<Span>, range(|_| (0, 60_000_000)), default(|_| Value::Off),
            when(|values| !values.is_on("centralised"));
        /// Number of queries that the engine runs concurrently.
        workers: u32, range(|_| (1, 8)), default(|_| Value::Number(1));
        /// Number of sources.
        sources: u16, range(|_| (2, 8)), default(|_| Value::Number(4));
        /// Number of nodes per source, including the primary.
        replicas: u16, range(|_| (1, 3)), default(|_| Value::Number(2));
        /// The replication lag.
        lag: Span, range(|_| (0, 60_000_000)), default(|_| Value::Span(Span::ms(300))),
            when(is_replicated);
        /// The policy for hedged requests.
        hedge: Hedge, when(is_replicated);
        /// Number of rows per source.
        rows: u32, range(|_| (10, 10_000)), default(|_| Value::Number(200));
        /// Whether the catalog is up to date.
        catalog: Known;
        /// The distribution of service times.
        service: Service, group(Group::More);
        /// The mean service time.
        work: Span, group(Group::More), range(|_| (100, 1_000_000)),
            default(|_| Value::Span(Span::ms(10)));
        /// The engine's timeout for a replica.
        timeout: Span, group(Group::More), range(|_| (10_000, 10_000_000)),
            default(|_| Value::Span(Span::ms(500)));
        /// The interval between two updates of a primary.
        tick: Span, group(Group::More), range(|_| (100_000, 10_000_000)),
            default(|_| Value::Span(Span::ms(2_000)));
        /// The workload that runs without user input.
        workload: Workload, group(Group::More);
        /// Number of queries in the `probe` or `burst` workload.
        asks: u32, group(Group::More), range(|values| (1, asks_max(values))),
            default(|values| Value::Number(asks_max(values).min(40))),
            when(|values| values.choice::<Workload>("workload") != Workload::Story);
    }
    and {
        /// The distribution of network delays.
        latency: Latency = Param::latency::<Latency>(), |it: &Values| it.choice("latency");
        /// The mean one-way delay.
        delay: Span = Param::delay(|_| Value::Span(Span::ms(10))).range(|_| (10, 1_000_000)),
            |it: &Values| it.span("delay");
        /// A rule to break on purpose. This setting is older than the more general `off`, and its
        /// values keep their names from the first release.
        mistake: Mistake = Param::mistake::<Mistake>().offering(mistake_applies),
            |it: &Values| it.choice("mistake");
        /// Lines of the algorithm that are switched off.
        off: Lines = Param::off(algorithm::OFF_VALUES), |it| off::<Line>(&algorithm::RULES, it);
    }
    so {
        /// The seed of the generated data.
        seed: u64 = |it: &Values| it.number("seed").unsigned_abs();
        /// The query in the planner's terms.
        question: Question = setup::question;
        /// The sources' initial tables. This field and the next three start as placeholders, which
        /// `setup::federation` replaces once all settings are known.
        data: Rc<Data> = |_| Rc::new(Data::empty());
        /// The engine's catalog, which may be stale.
        known: Rc<Catalog> = |_| Rc::default();
        /// The query, split into sub-queries.
        split: Rc<SplitQuery> = |_| Rc::new(SplitQuery::empty());
        /// For each feed, the symbol whose price appears on its card.
        shown: Rc<[Option<Name>]> = |_| Rc::new([]);
    }
}

/// Returns the selected query.
fn selected_query(values: &Values) -> Asked {
    values.choice("query")
}

/// Returns whether sources have replicas.
fn is_replicated(values: &Values) -> bool {
    values.count("replicas") > 1
}

/// Returns whether the mistake named `word` can have an effect under these settings.
fn mistake_applies(values: &Values, word: &str) -> bool {
    Mistake::read(word).is_some_and(|it| it.has_effect(values))
}

/// Returns the maximum of the `asks` setting. It shrinks as `rows` grows, because many queries over
/// many rows would take too long to simulate.
fn asks_max(values: &Values) -> i64 {
    (40_000 / values.number("rows")).clamp(1, 200)
}

choice! {
    /// The query to run.
    pub enum Asked with ASKED {
        Holdings = "holdings";
        Sectors = "sectors";
        Limits = "limits";
        Movers = "movers";
        Largest = "largest";
        Crowded = "crowded";
    }
}

choice! {
    /// The sector whose holdings are summed.
    pub enum Sector with SECTOR {
        All = "all";
        Banks = "banks";
        Energy = "energy";
        Food = "food";
        Health = "health";
        Software = "software";
        Travel = "travel";
    }
}

choice! {
    /// The risk profile of the clients to check.
    pub enum Risk with RISK {
        Bold = "bold";
        Balanced = "balanced";
        Cautious = "cautious";
    }
}

choice! {
    /// Whether all prices must come from one consistent snapshot.
    pub enum Moment with MOMENT {
        Latest = "latest";
        Common = "common";
    }
}

choice! {
    /// Whether sub-queries run in parallel or sequentially.
    pub enum Execution with EXECUTION {
        Parallel = "parallel";
        Sequential = "sequential";
    }
}

choice! {
    /// The join strategy.
    pub enum Join with JOIN {
        Cheapest = "cheapest";
        Bind = "bind";
        Hash = "hash";
    }
}

choice! {
    /// The policy for hedged requests.
    pub enum Hedge with HEDGE {
        Off = "off";
        P95 = "p95";
    }
}

choice! {
    /// Whether the catalog is up to date.
    pub enum Known with KNOWN {
        Fresh = "fresh";
        Stale = "stale";
    }
}

choice! {
    /// The distribution of service times.
    pub enum Service with SERVICE {
        Constant = "constant";
        Exponential = "exponential";
        Tail = "tail";
    }
}

choice! {
    /// The workload that runs without user input.
    pub enum Workload with WORKLOAD {
        Story = "story";
        Probe = "probe";
        Burst = "burst";
    }
}

choice! {
    /// A rule to break on purpose. Only some rules are listed here, whereas the `off` setting can
    /// switch off any rule of the algorithm.
    pub enum Mistake with MISTAKE {
        None = "none";
        Double = "double";
        Silent = "silent";
        Prune = "prune";
        AgeOfRequest = "age-of-request";
        LimitOnce = "limit-once";
        Averages = "averages";
        Moments = "moments";
    }
}

impl Asked {
    /// Returns whether the query has a LIMIT.
    fn has_limit(self) -> bool {
        matches!(self, Asked::Movers | Asked::Largest | Asked::Crowded)
    }

    /// Returns whether a result can contain prices from several feeds. With two sources there is
    /// only one feed.
    fn compares_prices(self, sources: u32) -> bool {
        sources > 2 && !matches!(self, Asked::Largest | Asked::Crowded)
    }

    /// Returns whether several sources each send their top rows, so that the engine must apply the
    /// LIMIT again. `Movers` reads the feeds, and there are two feeds if `sources` is at least 3.
    /// `Largest` reads the portfolio databases, and there are several if `sources` is at least 5.
    fn is_limited_twice(self, sources: u32) -> bool {
        match self {
            Asked::Movers => sources > 2,
            Asked::Largest => sources > 4,
            _ => false,
        }
    }

    /// Returns whether one average is computed from the positions of several sources.
    fn averages_sources(self, sources: u32) -> bool {
        self == Asked::Crowded && sources > 4
    }
}

impl Mistake {
    /// Returns whether this mistake can have an effect under these settings.
    fn has_effect(self, values: &Values) -> bool {
        let (query, sources) = (selected_query(values), values.count("sources"));
        let pushes = values.is_on("pushdown");
        match self {
            Mistake::None | Mistake::Silent => true,
            Mistake::Double => is_replicated(values),
            Mistake::Prune => values.choice::<Known>("catalog") == Known::Stale,
            Mistake::AgeOfRequest => {
                let caches = values.span_or_off("cache").is_some();
                values.span_or_off("freshness").is_some() || caches || values.is_on("centralised")
            }
            Mistake::LimitOnce => pushes && query.is_limited_twice(sources),
            Mistake::Averages => pushes && query.averages_sources(sources),
            Mistake::Moments => query.compares_prices(sources),
        }
    }
}

const WORDS: Experiments = Experiments(EXPERIMENTS);

/// The experiments for every claim and every broken rule, in the order of the claims.
///
/// Timing, for reading the links below: with constant delays of 10 ms and a service time of 10 ms,
/// parallel sub-queries take 30 ms. Each primary sends an update every 2 s, the first at 0.4 s
/// (portfolios), 0.8 s (Feed A), 1.2 s (Feed B) or 1.6 s (analytics). The replicas receive each
/// update 300 ms later.
const PRESETS: &[Preset] = &[
    WORDS.claim(1, "stale-replica", "latency=constant"),
    WORDS.claim(1, "bound", "freshness=3s&latency=constant"),
    WORDS.claim(1, "bound-missing", "freshness=3s&latency=constant&do=6s.crash.FB1"),
    WORDS.claim(2, "in-place", "latency=constant&skip=all&do=14s.ask.M"),
    WORDS.claim(2, "central-copy", "centralised=on&latency=constant&skip=all&do=14s.ask.M"),
    WORDS.claim(
        3,
        "at-once",
        "join=hash&latency=constant&service=exponential&rows=40&workload=probe",
    ),
    WORDS.claim(
        3,
        "in-turn",
        "join=hash&execution=sequential&latency=constant&service=exponential&rows=40&\
         workload=probe",
    ),
    WORDS.claim(4, "pushdown", "query=crowded&rows=2000&latency=constant&skip=all&do=2s.ask.M"),
    WORDS.claim(
        4,
        "whole-tables",
        "query=crowded&rows=2000&pushdown=off&latency=constant&skip=all&do=2s.ask.M",
    ),
    WORDS.claim(5, "cache", "cache=10s&latency=constant&skip=all&do=2s.ask.M~7s.ask.M"),
    WORDS.claim(
        5,
        "cache-bound",
        "cache=10s&freshness=3s&latency=constant&skip=all&do=2s.ask.M~7s.ask.M",
    ),
    WORDS.claim(6, "fail-over", "latency=constant&skip=all&do=1.9s.crash.FB2~2s.ask.M"),
    WORDS.claim(6, "partial", "replicas=1&latency=constant&skip=all&do=1.9s.crash.FB1~2s.ask.M"),
    WORDS.claim(7, "only-needed", "sources=6&latency=constant&skip=all&do=2s.ask.M"),
    WORDS.claim(
        7,
        "stale-catalog",
        "sources=6&catalog=stale&latency=constant&skip=all&do=2s.ask.M",
    ),
    WORDS.claim(
        8,
        "tail",
        "join=hash&service=tail&latency=constant&rows=40&workload=probe&asks=100",
    ),
    WORDS.claim(
        8,
        "hedged",
        "join=hash&service=tail&hedge=p95&latency=constant&rows=40&workload=probe&asks=100",
    ),
    WORDS.claim(9, "one-worker", "workload=burst&latency=constant&join=hash"),
    WORDS.claim(9, "four-workers", "workload=burst&latency=constant&join=hash&workers=4"),
    WORDS.claim(9, "eight-workers", "workload=burst&latency=constant&join=hash&workers=8"),
    WORDS.claim(
        10,
        "few-rows",
        "query=limits&rows=50&delay=2ms&work=2ms&latency=constant&skip=all&do=2s.ask.M",
    ),
    WORDS.claim(
        10,
        "many-rows",
        "query=limits&rows=10000&delay=2ms&work=2ms&latency=constant&skip=all&do=2s.ask.M",
    ),
    WORDS.claim(11, "apart", "latency=constant&skip=all&do=6s.ask.M"),
    WORDS.claim(11, "common-moment", "moment=common&latency=constant&skip=all&do=6s.ask.M"),
    WORDS.broken(
        "count-once",
        "mistake=double&hedge=p95&execution=sequential&join=hash&latency=constant&skip=all&\
         do=1s.slow.FB2.10~1s.speed.R2.10~2s.ask.M",
    ),
    WORDS.broken(
        "say-missing",
        "mistake=silent&replicas=1&latency=constant&skip=all&do=1.9s.crash.FB1~2s.ask.M",
    ),
    WORDS.broken(
        "prove-first",
        "mistake=prune&catalog=stale&client=3&join=bind&latency=constant&skip=all&do=2s.ask.M",
    ),
    WORDS.broken(
        "age-of-data",
        "mistake=age-of-request&freshness=2s&cache=10s&latency=constant&skip=all&\
         do=2s.ask.M~3.5s.ask.M",
    ),
    WORDS.broken(
        "limit-again",
        "mistake=limit-once&query=largest&sources=5&latency=constant&skip=all&do=2s.ask.M",
    ),
    WORDS.broken(
        "sum-and-count",
        "mistake=averages&query=crowded&sources=5&latency=constant&skip=all&do=2s.ask.M",
    ),
    WORDS.broken("one-moment", "mistake=moments&latency=constant"),
];

const ABOUT: About = About {
    name: "federated-query",
    title: text::TITLE,
    scenario: text::SCENARIO,
    idea: text::IDEA,
    omitted: text::OMITTED,
    trade_offs: text::TRADE_OFFS,
    sources: &[
        cited(
            "Sheth, Larson",
            "Federated database systems for managing distributed, heterogeneous, and autonomous \
             databases",
            1990,
        ),
        cited("Wiederhold", "Mediators in the architecture of future information systems", 1992),
        cited(
            "Haas, Kossmann, Wimmers, Yang",
            "Optimizing queries across diverse data sources",
            1997,
        ),
        cited("Kossmann", "The state of the art in distributed query processing", 2000),
        cited(
            "Guo, Larson, Ramakrishnan, Goldstein",
            "Relaxed currency and consistency: how to say “good enough” in SQL",
            2004,
        ),
        cited("Dean, Barroso", "The tail at scale", 2013),
    ],
};

impl Lesson for Federation {
    fn about() -> About {
        ABOUT
    }

    fn params() -> Params {
        Federation::settings()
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

    fn storyboard() -> Option<&'static Storyboard> {
        Some(&chapters::STORYBOARD)
    }

    fn scene(&self, shot: &Shot<'_, Self>, room: Room) -> Option<Scene> {
        scene::draw(self, shot, room)
    }

    fn poster(&self, shot: &Shot<'_, Self>) -> Vec<Item> {
        scene::poster(shot)
    }

    fn study() -> Study {
        Study { compare: Some("execution"), measure: "workload=probe" }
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
        crate::check::begin_timed::<Federation>(check)
    }

    fn new(values: &Values) -> Federation {
        setup::federation(values)
    }

    fn network(&self) -> Network {
        let one = self.latency.around(self.delay);
        Network { legs: vec![one.clone(), Delay::Constant(self.lag)], ..Network::calm(one) }
    }

    fn settle(&self) -> Span {
        Span(self.tick.0 + self.lag.0 + self.delay.0 * 4)
    }

    fn is_slow(&self) -> bool {
        self.rows >= SLOW_ROWS
    }

    /// The engine is linked to every node, and each primary to its replicas. The manager is also
    /// linked to the feeds' primaries, which execute her sell orders.
    fn linked(&self, a: NodeId, b: NodeId) -> bool {
        let (low, high) = (a.min(b), a.max(b));
        let exchange = || self.feed_of(high).is_some() && self.replica_of(high) == 0;
        match low {
            cast::ENGINE => true,
            cast::MANAGER => high == cast::ENGINE || exchange(),
            _ => self.source_of(low) == self.source_of(high) && self.replica_of(low) == 0,
        }
    }

    fn algorithm(&self) -> Algorithm {
        algorithm::algorithm(self)
    }

    /// The page opens at the first story part, to skip the price updates that precede the first
    /// query.
    fn opens_with_story(&self) -> bool {
        true
    }

    fn script(&self) -> Vec<Cue<Self>> {
        story::script(self)
    }

    fn beats(&self) -> Vec<Beat<Self>> {
        story::parts(self)
    }

    fn commands(&self) -> Vec<CommandSpec> {
        const BY: ArgSpec = ArgSpec { label: text::PERCENT, kind: ArgKind::Number(-50, 50, -8) };
        const SPEED: ArgSpec = ArgSpec { label: text::PERCENT, kind: ArgKind::Number(1, 100, 5) };
        const AT: ArgSpec = ArgSpec { label: text::AT, kind: ArgKind::Node("feed") };
        let spec = |verb, label, to, args| CommandSpec { verb, label, to, args };
        vec![
            spec("ask", text::ASK, "manager", &[]),
            spec("sell", text::SELL, "manager", &[AT]),
            spec("tick", text::MOVE_PRICES, "feed", &[BY]),
            spec("slow", text::CHANGE_SPEED, "feed", &[SPEED]),
            spec("speed", text::CHANGE_SPEED, "database", &[SPEED]),
        ]
    }

    fn command(&self, verb: &str, args: &[Arg]) -> Result<Command, String> {
        match (verb, args) {
            ("ask", []) => Ok(Command::Ask),
            ("sell", [Arg::Node(at)]) => Ok(Command::Sell(*at)),
            ("tick", [Arg::Number(percent)]) => Ok(Command::Tick(*percent as i32)),
            ("slow" | "speed", [Arg::Number(percent)]) => Ok(Command::Speed(*percent as i32)),
            _ => Err(text::no_command(verb)),
        }
    }

    fn look(message: &Message) -> MessageRole {
        match message {
            Message::Ask { .. } | Message::Query { .. } => MessageRole::Question,
            Message::Sell { .. } | Message::Replicate { .. } => MessageRole::Request,
            Message::Rows { .. }
            | Message::TooOld { .. }
            | Message::Answer(_)
            | Message::Sold { .. } => MessageRole::Answer,
        }
    }

    /// Returns the modeled size of a message. Every message has a 20-byte header. A sub-query adds
    /// its SQL, including any join keys. A reply with rows adds their values, and 12 bytes for the
    /// version and timestamps. A time or a price takes 8 bytes. A result adds its rows, plus
    /// provenance of 16 bytes per sub-query and 4 per row. An update to a replica adds a fixed 20
    /// bytes, as if it carried only the latest change.
    fn bytes(message: &Message) -> u64 {
        20 + match message {
            Message::Ask { .. } => 0,
            Message::Query { query, .. } => query.text.len() as u64,
            Message::Rows { rows, .. } => 12 + rows.bytes(),
            Message::TooOld { .. } | Message::Sold { .. } => 8,
            Message::Answer(answer) => {
                let (reads, rows) = (answer.reads.len() as u64, answer.origins.len() as u64);
                answer.rows.bytes() + 16 * reads + 4 * rows
            }
            Message::Replicate { .. } => 20,
            Message::Sell { symbol, .. } => symbol.len() as u64 + 16,
        }
    }

    fn tell(&self, moment: &story::Now<'_>) -> Option<String> {
        story::tell(moment)
    }

    fn message_title(&self, _: &World<Self>, message: &Message) -> Option<String> {
        Some(text::message_title(self, message))
    }

    fn tell_note(&self, _: &World<Self>, note: &Note) -> String {
        text::note(self, note)
    }

    fn milestone(&self, note: &Note) -> Option<Milestone> {
        match note {
            Note::Asked { op } => Some(Milestone::Begins(*op)),
            Note::Received { op, .. } => Some(Milestone::Completes(*op)),
            _ => None,
        }
    }

    fn fact(&self, note: &Note) -> &'static str {
        note.fact()
    }

    fn flag(&self, note: &Note) -> Option<String> {
        text::flag(note)
    }

    fn badge(&self, world: &World<Self>, node: NodeId) -> (String, Tone) {
        cards::badge(self, world, node)
    }

    fn lasting(&self, world: &World<Self>, node: NodeId) -> Vec<Lasting> {
        cards::lasting(world, node)
    }

    fn tree_name(&self) -> Option<&'static str> {
        Some(text::PLAN)
    }

    fn tree(&self, world: &World<Self>, now: Time) -> Tree {
        tree::tree(self, world, now)
    }

    fn operator(&self, at: usize, world: &World<Self>, now: Time) -> Detail {
        tree::operator(self, at, world, now)
    }

    fn estimated(&self) -> &'static [&'static str] {
        &["latency_ms", "bytes"]
    }

    fn card(&self, world: &World<Self>, node: NodeId) -> Card {
        cards::card(self, world, node)
    }

    fn metrics(&self, run: &Run<'_, Self>) -> Vec<Metric> {
        measures::metrics(run)
    }

    fn theory(&self) -> Vec<Theory> {
        measures::theory(self)
    }
}
