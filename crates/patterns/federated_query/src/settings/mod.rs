//! The settings, with their ranges, defaults and options. Also decides when the lab offers a
//! setting or a deliberate mistake. The limit on measured queries shrinks as tables get more rows.
//! Labels and help texts are in `text/settings.rs`.

pub(crate) mod setup;

use super::text::{
    ASKED, EXECUTION, HEDGE, JOIN, KNOWN, MISTAKE, MOMENT, RISK, SECTOR, SERVICE, SETTINGS,
    WORKLOAD,
};
use crate::engine::algorithm::{self, Line};
use crate::engine::data::Data;
use crate::engine::formats::Formats;
use crate::engine::plan::Catalog;
use crate::engine::queries::Question;
use crate::engine::relation::Name;
use crate::engine::split::SplitQuery;
use lesson::algorithm::off;
use lesson::kit::settings::settings;
use lesson::phrase::phrase_by_id;
use lesson::{Choice, Group, Latency, Param, Switch, Value, Values, choice};
use sim::{Lines, Span};
use std::rc::Rc;

settings! {
    /// The pattern with its settings.
    pub struct Federation with SETTINGS {
        /// The portfolio manager's query.
        query: Asked;
        /// The client whose holdings are valued.
        client: u32, range(|_| (1, 4)), default(|_| Value::Number(1)),
            applies_when(|values| selected_query(values) == Asked::Holdings);
        /// The sector whose holdings are summed.
        sector: Sector, applies_when(|values| selected_query(values) == Asked::Sectors);
        /// The risk profile of the clients to check.
        risk: Risk, applies_when(|values| selected_query(values) == Asked::Limits);
        /// Maximum number of rows in a result.
        top: u32, range(|_| (2, 20)), default(|_| Value::Number(5)),
            applies_when(|values| selected_query(values).has_limit());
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
            applies_when(|values| !values.is_on("centralised"));
        /// Number of queries that the engine runs concurrently.
        workers: u32, range(|_| (1, 8)), default(|_| Value::Number(1));
        /// Number of sources.
        sources: u16, range(|_| (2, 8)), default(|_| Value::Number(4));
        /// Number of nodes per source, including the primary.
        replicas: u16, range(|_| (1, 3)), default(|_| Value::Number(2));
        /// The replication lag.
        lag: Span, range(|_| (0, 60_000_000)), default(|_| Value::Span(Span::ms(300))),
            applies_when(is_replicated);
        /// The policy for hedged requests.
        hedge: Hedge, applies_when(is_replicated);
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
            applies_when(|values| values.choice::<Workload>("workload") != Workload::Story);
    }
    and {
        /// The distribution of network delays.
        latency: Latency = Param::latency::<Latency>(), |it: &Values| it.choice("latency");
        /// The mean one-way delay.
        delay: Span = Param::delay(|_| Value::Span(Span::ms(10))).range(|_| (10, 1_000_000)),
            |it: &Values| it.span("delay");
        /// The legacy way to break a rule, kept for old links. The `off` setting is more general.
        mistake: Mistake = Param::mistake::<Mistake>().options_available_when(mistake_applies),
            |it: &Values| it.choice("mistake");
        /// Lines of the algorithm that are switched off.
        off: Lines = Param::off(algorithm::OFF_VALUES), |it| off::<Line>(&algorithm::RULES, it);
        /// How the sources differ. It is declared last because exports list settings in this order.
        formats: Formats = formats_param(), |it: &Values| it.choice("formats");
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
        /// For each market feed, the stock whose price appears on the feed's card.
        shown: Rc<[Option<Name>]> = |_| Rc::new([]);
    }
}

fn formats_param() -> Param {
    let phrase = const { phrase_by_id("formats", SETTINGS) };
    Param::choice::<Formats>(phrase.id, phrase.title).about(phrase.text)
}

/// Reads the settings from the values of a link. `setup::federation` completes the result.
pub(super) fn read(values: &Values) -> Federation {
    Federation::set(values)
}

/// Returns the bounds that healthy replicas meet, in whole seconds. Their data ages until the next
/// update has arrived, and then while the engine waits for the other sources.
pub(super) fn working_freshness(values: &Values) -> (i64, i64) {
    let us = |name| values.span(name).0;
    let least = us("tick") + us("lag") + 4 * us("delay") + 2 * us("work");
    (least.next_multiple_of(Span::seconds(1).0).cast_signed(), i64::MAX)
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
    pub(crate) enum Sector with SECTOR {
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
    pub(crate) enum Risk with RISK {
        Bold = "bold";
        Balanced = "balanced";
        Cautious = "cautious";
    }
}

choice! {
    /// Whether all prices must come from one consistent snapshot.
    pub(crate) enum Moment with MOMENT {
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
    pub(crate) enum Known with KNOWN {
        Fresh = "fresh";
        Stale = "stale";
    }
}

choice! {
    /// The distribution of service times.
    pub(crate) enum Service with SERVICE {
        Constant = "constant";
        Exponential = "exponential";
        Tail = "tail";
    }
}

choice! {
    /// The workload that runs without user input.
    pub(crate) enum Workload with WORKLOAD {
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
    pub(super) fn compares_prices(self, sources: u32) -> bool {
        sources > 2 && !matches!(self, Asked::Largest | Asked::Crowded)
    }

    /// Returns whether several sources each send their top rows, so that the engine must apply the
    /// LIMIT again.
    ///
    /// `Movers` reads several feeds with more than 2 sources. `Largest` reads several portfolio
    /// databases with more than 4.
    pub(super) fn is_limited_twice(self, sources: u32) -> bool {
        match self {
            Asked::Movers => sources > 2,
            Asked::Largest => sources > 4,
            _ => false,
        }
    }

    /// Returns whether the query computes an average over rows from several portfolio databases.
    pub(super) fn averages_sources(self, sources: u32) -> bool {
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
