//! From settings to the pattern: the data, what the engine's catalog says of it, the query split;
//! and which sources that query concerns.

use super::algorithm::Line;
use super::data::{Data, Making, SECTORS, Setup};
use super::plan::{self, Catalog, Federated, JoinChoice, Options};
use super::queries::Question;
use super::relation::{Name, Row, Tables, Value};
use super::source::BYTES_PER_US;
use super::split::Split;
use super::tables::cents;
use super::{Asked, Execution, Federation, Join, Known, Risk, Sector, text};
use crate::lesson::{Choice, Switch, Values};
use crate::run::in_slices;
use crate::sim::Span;
use crate::sim::sorted::SortedMap;
use std::cell::RefCell;
use std::rc::Rc;

/// Prices of the last half minute count among the movers.
const MOVERS_SINCE_US: i64 = -30_000_000;

/// What is asked under these values, in the terms of the planner.
pub(super) fn question(values: &Values) -> Question {
    let client = values.number("client");
    let (sector, risk) = (values.choice::<Sector>("sector"), values.choice::<Risk>("risk"));
    let limit = u64::from(values.count("top"));
    match values.choice("query") {
        Asked::Holdings => Question::Portfolio { client },
        Asked::Sectors => Question::Exposure { sector: sector.named() },
        Asked::Limits => Question::OverLimit { risk: risk.word().into() },
        Asked::Movers => Question::Movers { since_us: MOVERS_SINCE_US, limit },
        Asked::Largest => Question::Largest { limit },
        Asked::Crowded => Question::Crowded { limit },
    }
}

/// The pattern under these values.
pub(super) fn federation(values: &Values) -> Federation {
    let mut it = Federation::set(values);
    if it.replicas == 1 {
        // Without replicas nothing lags.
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
    (it.data, it.known) = made(Made(setup, it.catalog, it.delay.0 * 2 + it.work.0));
    if let Some(plan) = it.federated(&it.options()) {
        it.split = Rc::new(Split::new(plan, &it.known));
    }
    it.shown = it.all_sources().map(|source| it.shown_at(source)).collect();
    it
}

/// What tables and catalog are made from: the setup, what the catalog knows, and the microseconds
/// that it expects of a sub-query.
#[derive(Copy, Clone, PartialEq)]
struct Made(Setup, Known, u64);

/// The tables, and what the engine's catalog says of them.
type Sources = (Rc<Data>, Rc<Catalog>);

thread_local! {
    /// A page asks for the pattern of one link several times, and large tables take milliseconds.
    /// They follow from what they are made from, so that nobody can tell that they are kept.
    static LAST: RefCell<Option<(Made, Sources)>> = const { RefCell::new(None) };
    /// Tables that are being made.
    static MAKING: RefCell<Option<(Setup, Making)>> = const { RefCell::new(None) };
}

fn made(from: Made) -> Sources {
    let known = LAST.with_borrow(|last| last.clone().filter(|(made, _)| *made == from));
    if let Some((_, sources)) = known {
        return sources;
    }
    let making = MAKING.take().filter(|(setup, _)| *setup == from.0);
    let mut making = making.map_or_else(|| Making::new(&from.0), |(_, making)| making);
    if !in_slices(u64::from(from.0.rows), || making.go_on()) {
        MAKING.set(Some((from.0, making)));
        return (Rc::new(Data::empty()), Rc::default());
    }
    let mut data = making.data;
    for source in &mut data.catalog.sources {
        // The engine knows how fast sources are; a row that is read takes next to nothing.
        (source.row_us, source.bytes_per_ms) = (0, BYTES_PER_US * 1_000);
        source.replicas.iter_mut().for_each(|replica| replica.latency_us = from.2);
    }
    let known = Federation::catalog_of(&mut data, from.1);
    let sources = (Rc::new(data), Rc::new(known));
    LAST.set(Some((from, sources.clone())));
    sources
}

impl Sector {
    /// As the table of sectors calls it; `None` for all of them.
    fn named(self) -> Option<Name> {
        let is = |name: &&&str| name.eq_ignore_ascii_case(self.word());
        SECTORS.iter().find(is).map(|name| (*name).into())
    }
}

// The plan.

impl Federation {
    /// What the settings let the planner do, and which of its rules are off.
    pub(super) fn options(&self) -> Options {
        let rules = [
            (Line::ProveFirst, plan::Mistake::StaleCatalog),
            (Line::FilterAboveLeftJoin, plan::Mistake::OuterFilter),
            (Line::LimitAgain, plan::Mistake::LimitOnce),
            (Line::SumAndCount, plan::Mistake::AverageOfAverages),
        ];
        let off = rules.into_iter().filter(|(line, _)| !self.keeps(*line));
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
            // Replicas know best how far they are behind, and reject what they cannot answer.
            lag_us: None,
            mistake: off.fold(plan::Mistake::None, |all, (_, one)| all.and(one)),
        }
    }

    /// How the query is carried out under these options. Those that are shipped always can be.
    pub(super) fn federated(&self, options: &Options) -> Option<Federated> {
        plan::federate(&self.question.plan().ok()?, &self.known, options).ok()
    }

    /// The choices that can be compared: how tables are joined, and what sources do. The links of
    /// all say both.
    pub(super) fn choices(&self) -> Vec<(String, Options, String)> {
        let joins = [(JoinChoice::Bind, Join::Bind), (JoinChoice::Hash, Join::Hash)];
        let mut all = Vec::new();
        for (join, choice) in joins {
            for pushdown in [Switch::On, Switch::Off] {
                let options = Options { join, pushdown, ..self.options() };
                let link = format!("join={}&pushdown={}", choice.word(), pushdown.word());
                all.push((text::choice(choice, pushdown), options, link));
            }
        }
        all
    }

    /// Whether several sources each send their first rows, so that the engine limits them again.
    pub(super) fn is_limited_twice(&self) -> bool {
        self.pushdown == Switch::On && self.query.is_limited_twice(self.sources.into())
    }

    /// Whether averages are made of what several sources send.
    pub(super) fn averages_sources(&self) -> bool {
        self.pushdown == Switch::On && self.query.averages_sources(self.sources.into())
    }

    /// Whether rows are chosen by a column that a left join fills with NULL where there is no
    /// partner.
    pub(super) fn filters_left_join(&self) -> bool {
        matches!(self.question, Question::Exposure { sector: Some(_) })
    }
}

// What the query concerns.

impl Federation {
    /// Whether the query is about prices.
    pub(super) fn is_priced(&self) -> bool {
        let tables = self.split.plan.query.tables();
        tables.iter().any(|table| matches!(&**table, "quotes" | "ticks"))
    }

    /// Whether a result shows holdings with their prices, so that one can be sold.
    pub(super) fn is_sellable(&self) -> bool {
        matches!(self.question, Question::Portfolio { .. })
    }

    /// The client whose holdings are asked for.
    fn asked_client(&self) -> Option<i64> {
        match &self.question {
            Question::Holdings { client } | Question::Portfolio { client } => Some(*client),
            _ => None,
        }
    }

    /// The feed that the story is about: the last one that the query concerns.
    pub(super) fn last_feed(&self) -> u8 {
        let mut feeds = self.feeds();
        feeds.retain(|feed| self.may_matter(*feed));
        feeds.last().copied().unwrap_or(1)
    }

    /// Whether a source has rows that the query may concern, as whoever sees everything knows.
    pub(super) fn may_matter(&self, source: u8) -> bool {
        let tables = self.split.plan.query.tables();
        tables.iter().filter(|table| self.has(source, table)).any(|table| {
            let Some(client) = self.asked_client() else { return true };
            match &**table {
                "positions" | "clients" => self.holdings(source, client).next().is_some(),
                "quotes" if self.by_keys(source) => {
                    let portfolios = self.portfolios();
                    let mut mine = portfolios.iter().flat_map(|it| self.holdings(*it, client));
                    mine.any(|(symbol, _)| self.price(source, symbol, &[]).is_some())
                }
                _ => true,
            }
        })
    }

    /// Whether prices of a feed are only asked for by their keys.
    fn by_keys(&self, source: u8) -> bool {
        let mut parts = self.split.parts.iter().filter(|part| part.query.source == source);
        parts.all(|part| !part.needs.is_empty())
    }

    /// The sources that the query concerns.
    pub(super) fn needed(&self) -> Vec<u8> {
        self.all_sources().filter(|source| self.may_matter(*source)).collect()
    }

    /// The symbols that a portfolio database has of a client, each with a number of shares.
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

    /// The symbol whose price stands on the cards of a feed: the largest holding that is asked for,
    /// or the first symbol that the feed has.
    fn shown_at(&self, feed: u8) -> Option<Name> {
        let quotes = self.data.sources.get(feed as usize)?.table("quotes")?;
        let mut held: SortedMap<&Name, i64> = SortedMap::new();
        let portfolios = self.portfolios();
        let client = self.asked_client();
        let all = client.into_iter().flat_map(|client| {
            portfolios.iter().flat_map(move |source| self.holdings(*source, client))
        });
        for (symbol, shares) in all {
            *held.entry(symbol).or_insert(0) += shares;
        }
        let is = |row: &&Row, symbol: &Name| matches!(&row[0], Value::Text(text) if text == symbol);
        let value = |(symbol, shares): (&&Name, &i64)| {
            let quote = quotes.rows().iter().find(|row| is(row, symbol))?;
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
