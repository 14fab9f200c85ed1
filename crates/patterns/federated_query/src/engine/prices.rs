//! Simulates stock prices, which move in small random updates and sudden jumps. Also evaluates a
//! sub-query as of a given update, and computes a result's total value.
//!
//! Tables are not part of a node's state. A source stores only its price updates. On every read,
//! the source's tables are derived from those updates and the run's random seed.

use super::data::Data;
use super::evaluation_cache::{concatenated, evaluate};
use super::message::Tick;
use super::plan::Plan;
use super::relation::{Decimal, Relation, Row, Schema, Snapshot, Tables, Value};
use super::split::Request;
use crate::Federation;
use sim::random::{StreamPurpose, uniform_below};
use sim::{Random, SortedMap};
use std::cell::RefCell;
use std::rc::Rc;

/// A cache of each feed's prices after each update, so that two reads of the same version share
/// their rows. It covers only the most recently read data set. The prices depend only on the data
/// and the updates, so the cache never changes a result.
#[derive(Default)]
struct PriceCache {
    data: Option<Rc<Data>>,
    feeds: SortedMap<u8, Feed>,
}

#[derive(Default)]
struct Feed {
    ticks: Vec<Tick>,
    /// The prices before the first update and after each update.
    versions: Vec<Relation>,
}

thread_local! {
    static PRICE_CACHE: RefCell<PriceCache> = RefCell::default();
}

/// One cent in the units of `Decimal`, which are millionths of a dollar.
const CENT: i64 = 10_000;

impl Federation {
    /// Evaluates a sub-query on a source's tables as of the price updates in `ticks`. Returns the
    /// result and the number of rows scanned.
    pub(crate) fn read(&self, source: u8, ticks: &[Tick], query: &Request) -> (Relation, u64) {
        let tables = self.tables(source, ticks, &query.plan);
        let scanned = tables.iter().map(|(_, table)| table.rows().len() as u64).sum();
        let rows = evaluate(&query.plan, &tables);
        (rows.unwrap_or_else(|_| Relation::empty(Schema::new(&[]))), scanned)
    }

    /// Returns the tables that `plan` reads from a source, as of the price updates in `ticks`.
    pub(crate) fn tables(&self, source: u8, ticks: &[Tick], plan: &Plan) -> Snapshot {
        let base = &self.data.sources[source as usize];
        let mut tables = Snapshot::new();
        for name in plan.tables() {
            let Some(table) = base.table(&name) else { continue };
            let quotes = base.table("quotes").filter(|_| self.is_feed(source));
            let current = match (&*name, quotes) {
                ("quotes", Some(quotes)) => self.quotes(source, quotes, ticks),
                ("ticks", Some(quotes)) => self.price_history(source, quotes, table, ticks),
                _ => table.clone(),
            };
            tables.set(&name, current);
        }
        tables
    }

    /// Returns a feed's prices after all updates in `ticks`.
    fn quotes(&self, source: u8, base: &Relation, ticks: &[Tick]) -> Relation {
        self.versions(source, base, ticks, |all| all[all.len() - 1].clone())
    }

    /// Returns the full price history of a feed: the rows in `old`, which predate the updates,
    /// followed by the prices after each update. `base` holds the initial prices.
    fn price_history(
        &self,
        source: u8,
        base: &Relation,
        old: &Relation,
        ticks: &[Tick],
    ) -> Relation {
        let mut parts = vec![old.clone()];
        self.versions(source, base, ticks, |all| parts.extend_from_slice(&all[1..]));
        concatenated(old.schema().clone(), &parts)
    }

    /// Calls `inspect` with all versions of a feed's prices: the initial ones, followed by those
    /// after each update in `ticks`.
    fn versions<T>(
        &self,
        source: u8,
        base: &Relation,
        ticks: &[Tick],
        inspect: impl FnOnce(&[Relation]) -> T,
    ) -> T {
        // Skip the first tick. It changes no price, and only gives the initial prices a timestamp.
        let updates = ticks.get(1..).unwrap_or_default();
        PRICE_CACHE.with_borrow_mut(|cache| {
            let is_cached = cache.data.as_ref().is_some_and(|data| Rc::ptr_eq(data, &self.data));
            if !is_cached {
                *cache = PriceCache { data: Some(self.data.clone()), feeds: SortedMap::new() };
            }
            let feed = cache.feeds.entry(source).or_default();
            let same = feed.ticks.iter().zip(updates).take_while(|(a, b)| a == b).count();
            if same < updates.len() || feed.versions.is_empty() {
                feed.ticks.truncate(same);
                feed.versions.truncate(same + 1);
                if feed.versions.is_empty() {
                    feed.versions.push(base.clone());
                }
                for tick in &updates[same..] {
                    let next = self.next_prices(source, &feed.versions, tick);
                    feed.ticks.push(*tick);
                    feed.versions.push(next);
                }
            }
            inspect(&feed.versions[..=updates.len()])
        })
    }

    /// Returns the prices after one more update. Each price moves randomly by up to 1%, and then
    /// all prices change by `tick.jump` percent.
    fn next_prices(&self, source: u8, before: &[Relation], tick: &Tick) -> Relation {
        let (number, last) = (before.len() as u64, &before[before.len() - 1]);
        let mut rng =
            Random::stream(self.seed, StreamPurpose::Test, [7, u64::from(source), number]);
        let one = |row: &Row| {
            let Some(price) = cents(&row[1]) else { return row.clone() };
            let max_step = price / 100;
            let step = uniform_below(&mut rng, 2 * max_step.unsigned_abs() + 1) as i64 - max_step;
            quote(row, ((price + step) * i64::from(100 + tick.jump) / 100).max(1), tick)
        };
        Relation::new_unchecked(last.schema().clone(), last.rows().iter().map(one).collect())
    }

    /// Returns the price of a symbol at a feed, in cents.
    pub(crate) fn price(&self, source: u8, symbol: &str, ticks: &[Tick]) -> Option<i64> {
        let base = self.data.sources.get(source as usize)?.table("quotes")?;
        let has_symbol = |row: &Row| matches!(&row[0], Value::Text(text) if **text == *symbol);
        let at = base.rows().iter().position(has_symbol)?;
        self.versions(source, base, ticks, |all| cents(&all[all.len() - 1].rows()[at][1]))
    }
}

fn quote(row: &Row, cents: i64, tick: &Tick) -> Row {
    let price = Value::Decimal(Decimal::cents(cents));
    [row[0].clone(), price, Value::Time(tick.at.0)].into()
}

/// Converts a numeric value in dollars to cents.
pub(crate) fn cents(value: &Value) -> Option<i64> {
    match value {
        Value::Decimal(Decimal(millionths)) => Some(millionths / CENT),
        Value::Integer(whole) => whole.checked_mul(100),
        _ => None,
    }
}

/// Returns the sum of the `value` column in cents, if there is such a column.
pub(crate) fn total(rows: &Relation) -> Option<i64> {
    let at = rows.schema().find("value").ok()?;
    Some(rows.rows().iter().filter_map(|row| cents(&row[at])).sum())
}
