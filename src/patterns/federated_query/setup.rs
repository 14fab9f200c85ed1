//! Builds a `Federation`, this pattern's main type, from its settings. It generates the tables and
//! the catalog, plans the query, and determines which sources are relevant to the query.

use super::algorithm::Line;
use super::data::{Data, Generator, SECTORS, Setup};
use super::plan::{self, Catalog, Federated, JoinChoice, Options};
use super::queries::Question;
use super::relation::{Name, Row, Tables, Value};
use super::source::BYTES_PER_US;
use super::split::SplitQuery;
use super::tables::cents;
use super::{Asked, Execution, Federation, Join, Known, Risk, Sector, text};
use crate::lesson::{Choice, Switch, Values};
use crate::run::in_slices;
use crate::sim::Span;
use crate::sim::sorted::SortedMap;
use std::cell::RefCell;
use std::rc::Rc;

/// Start of the period that the movers query (largest price changes) covers: 30 seconds before the
/// run begins.
const MOVERS_SINCE_US: i64 = -30_000_000;

/// Returns the selected query in the planner's terms.
pub(super) fn question(values: &Values) -> Question {
    let client = values.number("client");
    let (sector, risk) = (values.choice::<Sector>("sector"), values.choice::<Risk>("risk"));
    let limit = u64::from(values.count("top"));
    match values.choice("query") {
        Asked::Holdings => Question::Portfolio { client },
        Asked::Sectors => Question::Exposure { sector: sector.table_value() },
        Asked::Limits => Question::OverLimit { risk: risk.word().into() },
        Asked::Movers => Question::Movers { since_us: MOVERS_SINCE_US, limit },
        Asked::Largest => Question::Largest { limit },
        Asked::Crowded => Question::Crowded { limit },
    }
}

/// Builds the pattern for these settings.
pub(super) fn federation(values: &Values) -> Federation {
    let mut it = Federation::set(values);
    if it.replicas == 1 {
        // Without replicas there is no replication lag.
        it.lag = Span(0);
    }
    let setup = Setup {
        seed: it.seed,
        rows: it.rows,
        sources: it.sources.into(),
        replicas: it.replicas.into(),
        lag_us: it.lag.0,
        now_us: 0,
    };
    (it.data, it.known) = cached_sources(DataKey(setup, it.catalog, it.delay.0 * 2 + it.work.0));
    if let Some(plan) = it.federated(&it.options()) {
        it.split = Rc::new(SplitQuery::new(plan, &it.known));
    }
    it.shown = it.all_sources().map(|source| it.displayed_symbol(source)).collect();
    it
}

/// The inputs that determine the tables and the catalog: the data generator's settings, whether the
/// catalog is fresh or stale, and the expected sub-query latency in microseconds.
#[derive(Copy, Clone, PartialEq)]
struct DataKey(Setup, Known, u64);

/// The tables and the engine's catalog.
type Sources = (Rc<Data>, Rc<Catalog>);

thread_local! {
    /// The most recently generated data set. It is cached because the page builds the pattern
    /// several times for one link, and generating large tables takes milliseconds. The data depends
    /// only on the key, so the cache never changes a result.
    static LAST: RefCell<Option<(DataKey, Sources)>> = const { RefCell::new(None) };
    /// A data generator that ran out of its time slice. The next call with the same setup resumes
    /// it.
    static GENERATOR: RefCell<Option<(Setup, Generator)>> = const { RefCell::new(None) };
}

fn cached_sources(data_key: DataKey) -> Sources {
    let known = LAST.with_borrow(|last| last.clone().filter(|(key, _)| *key == data_key));
    if let Some((_, sources)) = known {
        return sources;
    }
    let generator = GENERATOR.take().filter(|(setup, _)| *setup == data_key.0);
    let mut generator =
        generator.map_or_else(|| Generator::new(&data_key.0), |(_, generator)| generator);
    if !in_slices(u64::from(data_key.0.rows), || generator.advance()) {
        GENERATOR.set(Some((data_key.0, generator)));
        return (Rc::new(Data::empty()), Rc::default());
    }
    let mut data = generator.data;
    for source in &mut data.catalog.sources {
        // Give the catalog the speeds that the simulated sources really have. The time to read a
        // row is negligible, so it is entered as 0.
        (source.row_us, source.bytes_per_ms) = (0, BYTES_PER_US * 1_000);
        source.replicas.iter_mut().for_each(|replica| replica.latency_us = data_key.2);
    }
    let known = Federation::planning_catalog(&mut data, data_key.1);
    let sources = (Rc::new(data), Rc::new(known));
    LAST.set(Some((data_key, sources.clone())));
    sources
}

impl Sector {
    /// Returns the name used in the `sectors` table, or `None` for all sectors.
    fn table_value(self) -> Option<Name> {
        let is_match = |name: &&&str| name.eq_ignore_ascii_case(self.word());
        SECTORS.iter().find(is_match).map(|name| (*name).into())
    }
}

// Planning.

impl Federation {
    /// Returns the planner options for these settings, including the disabled rules.
    pub(super) fn options(&self) -> Options {
        let rules = [
            (Line::ProveFirst, plan::Mistake::StaleCatalog),
            (Line::FilterAboveLeftJoin, plan::Mistake::OuterFilter),
            (Line::LimitAgain, plan::Mistake::LimitOnce),
            (Line::SumAndCount, plan::Mistake::AverageOfAverages),
        ];
        let off = rules.into_iter().filter(|(line, _)| !self.is_enabled(*line));
        Options {
            pushdown: self.pushdown,
            join: match self.join {
                Join::Bind => JoinChoice::Bind,
                Join::Hash => JoinChoice::Hash,
                Join::Cheapest => JoinChoice::Cheapest,
            },
            execution: match self.execution {
                Execution::Parallel => plan::Execution::Parallel,
                Execution::Sequential => plan::Execution::Sequential,
            },
            // The planner does not filter replicas by lag. Each replica knows its own lag best, and
            // rejects a sub-query if its data is too old.
            lag_us: None,
            mistake: off.fold(plan::Mistake::None, |all, (_, one)| all.and(one)),
        }
    }

    /// Plans the query with these options. This always succeeds for the predefined queries.
    pub(super) fn federated(&self, options: &Options) -> Option<Federated> {
        plan::federate(&self.question.plan().ok()?, &self.known, options).ok()
    }

    /// Returns the alternative plans that the user can compare: every combination of bind or hash
    /// join with pushdown on or off. Each tuple holds a label, the planner options, and the link
    /// parameters that select the plan (always both `join` and `pushdown`).
    pub(super) fn alternative_plans(&self) -> Vec<(String, Options, String)> {
        let joins = [(JoinChoice::Bind, Join::Bind), (JoinChoice::Hash, Join::Hash)];
        let mut all = Vec::new();
        for (join, choice) in joins {
            for pushdown in [Switch::On, Switch::Off] {
                let options = Options { join, pushdown, ..self.options() };
                let link = format!("join={}&pushdown={}", choice.word(), pushdown.word());
                all.push((text::alternative_label(choice, pushdown), options, link));
            }
        }
        all
    }

    /// Returns whether several sources each send their top rows, so that the engine must reapply
    /// the limit.
    pub(super) fn is_limited_twice(&self) -> bool {
        self.pushdown == Switch::On && self.query.is_limited_twice(self.sources.into())
    }

    /// Returns whether an average is merged from several sources.
    pub(super) fn averages_sources(&self) -> bool {
        self.pushdown == Switch::On && self.query.averages_sources(self.sources.into())
    }

    /// Returns whether the query filters on a column that a left join pads with NULL.
    pub(super) fn filters_left_join(&self) -> bool {
        matches!(self.question, Question::Exposure { sector: Some(_) })
    }
}

// The data that is relevant to the query.

impl Federation {
    /// Returns whether the query reads prices.
    pub(super) fn reads_prices(&self) -> bool {
        let tables = self.split.plan.query.tables();
        tables.iter().any(|table| matches!(&**table, "quotes" | "ticks"))
    }

    /// Returns whether the result lists holdings with prices, so that the manager can sell one.
    pub(super) fn is_sellable(&self) -> bool {
        matches!(self.question, Question::Portfolio { .. })
    }

    /// Returns the client whose holdings are queried.
    fn queried_client(&self) -> Option<i64> {
        match &self.question {
            Question::Holdings { client } | Question::Portfolio { client } => Some(*client),
            _ => None,
        }
    }

    /// Returns the feed that the story follows: the last one that is relevant to the query.
    pub(super) fn last_feed(&self) -> u8 {
        let mut feeds = self.feeds();
        feeds.retain(|feed| self.is_relevant(*feed));
        feeds.last().copied().unwrap_or(1)
    }

    /// Returns whether a source has rows that may be relevant to the query, judged from the actual
    /// data.
    pub(super) fn is_relevant(&self, source: u8) -> bool {
        let tables = self.split.plan.query.tables();
        tables.iter().filter(|table| self.has_table(source, table)).any(|table| {
            let Some(client) = self.queried_client() else { return true };
            match &**table {
                "positions" | "clients" => self.holdings(source, client).next().is_some(),
                "quotes" if self.is_read_by_keys(source) => {
                    let portfolios = self.portfolios();
                    let mut holdings = portfolios.iter().flat_map(|it| self.holdings(*it, client));
                    holdings.any(|(symbol, _)| self.price(source, symbol, &[]).is_some())
                }
                _ => true,
            }
        })
    }

    /// Returns whether every sub-query to this source is the second half of a bind join, so that it
    /// fetches only the rows for given keys.
    fn is_read_by_keys(&self, source: u8) -> bool {
        let mut parts = self.split.parts.iter().filter(|part| part.query.source == source);
        parts.all(|part| !part.depends_on.is_empty())
    }

    /// Returns the sources that are relevant to the query.
    pub(super) fn relevant_sources(&self) -> Vec<u8> {
        self.all_sources().filter(|source| self.is_relevant(*source)).collect()
    }

    /// Returns a client's symbols and share counts in one portfolio database.
    fn holdings(&self, source: u8, client: i64) -> impl Iterator<Item = (&Name, i64)> {
        let table = self.data.sources[source as usize].table("positions");
        let rows = table.into_iter().flat_map(|table| table.rows());
        rows.filter_map(move |row: &Row| match (&row[0], &row[1], &row[2]) {
            (Value::Integer(id), Value::Text(symbol), Value::Integer(shares)) if *id == client => {
                Some((symbol, *shares))
            }
            _ => None,
        })
    }

    /// Returns the symbol whose price is displayed for a feed: the queried client's most valuable
    /// holding among the feed's symbols, or else the feed's first symbol.
    fn displayed_symbol(&self, feed: u8) -> Option<Name> {
        let quotes = self.data.sources.get(feed as usize)?.table("quotes")?;
        let mut held: SortedMap<&Name, i64> = SortedMap::new();
        let portfolios = self.portfolios();
        let client = self.queried_client();
        let all = client.into_iter().flat_map(|client| {
            portfolios.iter().flat_map(move |source| self.holdings(*source, client))
        });
        for (symbol, shares) in all {
            *held.entry(symbol).or_insert(0) += shares;
        }
        let has_symbol =
            |row: &&Row, symbol: &Name| matches!(&row[0], Value::Text(text) if text == symbol);
        let value = |(symbol, shares): (&&Name, &i64)| {
            let quote = quotes.rows().iter().find(|row| has_symbol(row, symbol))?;
            Some((cents(&quote[1])?.saturating_mul(*shares), (*symbol).clone()))
        };
        let largest = held.iter().filter_map(value).max_by_key(|(value, _)| *value);
        let first = || match quotes.rows().first().map(|row| &row[0]) {
            Some(Value::Text(symbol)) => Some(symbol.clone()),
            _ => None,
        };
        largest.map(|(_, symbol)| symbol).or_else(first)
    }
}
