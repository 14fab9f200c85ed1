//! The sample data, generated from a seed: clients, holdings, initial prices, risk profiles and
//! sectors. This file names the sources, clients and stock symbols, and sets the number of price
//! feeds. It also builds the catalog of each source's rows and supported operations.
//!
//! The overview below lists each source's tables. "Split by" names the key by which a table is
//! partitioned across sources of the same kind.
//!
//! ```text
//! Source          Table      Columns                        Split by
//! Portfolio DBs   clients    client_id, name                client_id
//!                 positions  client_id, symbol, quantity    client_id
//! Feed A, Feed B  quotes     symbol, price, as_of           symbol
//!                 ticks      symbol, price, as_of           symbol
//! Analytics       profiles   client_id, risk, value_limit   (not split)
//!                 sectors    symbol, sector                 (not split)
//! ```
//!
//! A *tick* is one recorded price of a stock symbol. `ticks` holds the ticks of the last minute,
//! and `quotes` holds the latest tick for each symbol. A profile's `value_limit` may be NULL.
//!
//! Some clients have no profile and some symbols have no sector, so that outer joins have unmatched
//! rows. All numbers are integers or exact decimals, so a seed gives the same tables on every
//! platform. Prices move in quarters of a dollar, which SQLite's floats also represent exactly.

use super::plan::{
    Abilities, Catalog, Fragment, Operation, Range, Replica, Source, SourceId, Sources, Statistics,
    Table,
};
use super::relation::{Decimal, Name, Relation, Row, Schema, Snapshot, Tables, Type, Value};
use rand_pcg::Pcg32;
use sim::Random;
use sim::random::{StreamPurpose, uniform_below};

/// For each kind of source, its latency in microseconds and its bandwidth in bytes per millisecond.
/// A feed has low latency and low bandwidth.
const FEED: (u64, u64) = (2_000, 200);
const PORTFOLIOS: (u64, u64) = (4_000, 1_000);
const ANALYTICS: (u64, u64) = (12_000, 1_000);

/// Parameters of the generated data.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Setup {
    /// The random seed.
    pub seed: u64,
    /// Number of `positions` rows per portfolio database and of `ticks` rows per feed, 10 to
    /// 10,000.
    pub rows: u32,
    /// Number of sources, 2 to 8. With 2 sources, there is only one feed. With fewer than 4, the
    /// portfolio database also holds profiles and sectors. With 5 or more, the portfolio database
    /// is sharded.
    pub sources: u32,
    /// Number of replicas per source, including the primary, 1 to 3.
    pub replicas: u32,
    /// Lag of each replica behind the previous one, in microseconds.
    pub lag_us: u64,
    /// The time of the newest tick, in microseconds since the start of the run.
    pub now_us: i64,
}

impl Default for Setup {
    fn default() -> Setup {
        Setup { seed: 1, rows: 200, sources: 4, replicas: 2, lag_us: 0, now_us: 0 }
    }
}

/// Every source's tables, and the catalog.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Data {
    /// The catalog, which describes the generated tables accurately.
    pub catalog: Catalog,
    /// The tables of each source, in the order of the catalog.
    pub sources: Vec<Snapshot>,
}

/// The clients' risk profiles, which are also the values that a query can filter by.
pub const RISKS: [&str; 3] = ["cautious", "balanced", "bold"];
/// The companies' sectors.
pub const SECTORS: [&str; 6] = ["Banks", "Energy", "Food", "Health", "Software", "Travel"];

const SYMBOLS: [&str; 26] = [
    "ARLO", "BRIM", "CORA", "DUNE", "ECHO", "FERN", "GALE", "HALO", "IRIS", "JADE", "KITE", "LUNA",
    "MESA", "NOVA", "ONYX", "PINE", "QUAY", "REEF", "SAGE", "TIDE", "UMBA", "VALE", "WREN", "XENO",
    "YARN", "ZEAL",
];
const NAMES: [&str; 16] = [
    "Adeyemi",
    "Baker",
    "Costa",
    "Dubois",
    "Eriksen",
    "Fischer",
    "Garcia",
    "Haddad",
    "Ito",
    "Jansen",
    "Kowalski",
    "Lindqvist",
    "Moreau",
    "Novak",
    "Okafor",
    "Petrov",
];

/// Returns the columns of a table. The module documentation lists the table names.
pub fn schema(table: &str) -> Schema {
    use Type::{Decimal, Integer, Text, Time};
    let columns: &[(&str, Type)] = match table {
        "clients" => &[("client_id", Integer), ("name", Text)],
        "positions" => &[("client_id", Integer), ("symbol", Text), ("quantity", Integer)],
        "quotes" | "ticks" => &[("symbol", Text), ("price", Decimal), ("as_of", Time)],
        "profiles" => &[("client_id", Integer), ("risk", Text), ("value_limit", Decimal)],
        _ => &[("symbol", Text), ("sector", Text)],
    };
    Schema::new(columns)
}

impl Data {
    /// Generates the tables and the catalog. Out-of-range parameters are clamped.
    pub fn generate(setup: &Setup) -> Data {
        let mut generator = Generator::new(setup);
        while !generator.advance() {}
        generator.data
    }

    pub(crate) fn empty() -> Data {
        let catalog = Catalog { version: 1, newest: 1, ..Catalog::default() };
        Data { catalog, sources: Vec::new() }
    }

    /// Returns all tables in one snapshot, as a central copy made now would hold them.
    pub fn centralised(&self) -> Snapshot {
        let mut all = Snapshot::new();
        for table in &self.catalog.tables {
            let held = |fragment: &Fragment| self.tables(fragment.source).table(&table.name);
            let rows: Vec<Row> =
                table.fragments.iter().filter_map(held).flat_map(|r| r.rows().to_vec()).collect();
            all.set(&table.name, Relation::new_unchecked(table.schema.clone(), rows));
        }
        all
    }
}

impl Sources for Data {
    fn tables(&self, source: SourceId) -> &dyn Tables {
        &self.sources[source.0 as usize]
    }
}

/// Returns the stock symbol at this index. Symbols at even indices start with A to M, and those at
/// odd indices with N to Z. With two feeds, one gets the even indices and the other the odd ones.
/// Each feed therefore covers its own part of the alphabet.
fn symbol(at: u32) -> Name {
    let letter = (at % 26) / 2 + 13 * (at % 2);
    match at / 26 {
        0 => SYMBOLS[letter as usize].into(),
        round => format!("{}{round}", SYMBOLS[letter as usize]).into(),
    }
}

/// Generates the data in small steps, because large tables take milliseconds. A step creates one
/// source, or computes the statistics of one fragment (the part of a table that one source holds).
pub(crate) struct Generator {
    pub(crate) data: Data,
    setup: Setup,
    /// The fragments that have no statistics yet, as (table index, fragment index).
    pending_statistics: Vec<(usize, usize)>,
}

impl Generator {
    /// Creates a generator that has no sources yet.
    pub(crate) fn new(setup: &Setup) -> Generator {
        let (rows, sources) = (setup.rows.clamp(10, 10_000), setup.sources.clamp(2, 8));
        let setup = Setup { rows, sources, ..*setup };
        Generator { data: Data::empty(), setup, pending_statistics: Vec::new() }
    }

    /// Computes one fragment's statistics or generates the next source. Returns whether all data is
    /// complete.
    pub(crate) fn advance(&mut self) -> bool {
        match self.pending_statistics.pop() {
            Some((table, fragment)) => {
                let table = &mut self.data.catalog.tables[table];
                let fragment = &mut table.fragments[fragment];
                let held = self.data.sources[fragment.source.0 as usize].table(&table.name);
                fragment.statistics = held.map(Statistics::of).unwrap_or_default();
            }
            None => self.next_source(),
        }
        self.pending_statistics.is_empty() && self.data.sources.len() as u32 == self.setup.sources
    }

    fn next_source(&mut self) {
        let Setup { rows, sources, .. } = self.setup;
        let shards = sources.saturating_sub(3).max(1);
        let feeds = if sources == 2 { 1 } else { 2 };
        let clients = (shards * rows / 8).clamp(4, 2_000);
        let symbols = (rows / 5).clamp(6, 400);
        let at = self.data.sources.len() as u32;
        if at < shards {
            let (first, last) = (at * clients / shards + 1, (at + 1) * clients / shards);
            self.add_portfolio_db(at, shards, (first, last), symbols, rows);
        } else if at < shards + feeds {
            self.add_feed(at - shards, feeds, symbols, rows);
        }
        // `profiles` and `sectors` come last. With fewer than four sources there is no analytics
        // source, so the first portfolio database holds them.
        if self.data.sources.len() as u32 == shards + feeds {
            let home = if sources < 4 {
                SourceId(0)
            } else {
                self.add_source("Analytics", ANALYTICS.0, ANALYTICS.1)
            };
            self.add_analytics_tables(home, clients, symbols);
        }
    }

    fn rng(&self, purpose: u64, index: u32) -> Pcg32 {
        Random::stream(self.setup.seed, StreamPurpose::Test, [purpose, u64::from(index), 0])
    }

    fn add_source(&mut self, name: &str, latency_us: u64, bytes_per_ms: u64) -> SourceId {
        let replicas = (0..self.setup.replicas.clamp(1, 3)).map(|at| {
            let behind = u64::from(at) * self.setup.lag_us;
            Replica { latency_us: latency_us + u64::from(at) * 1_000, lag_us: behind }
        });
        let replicas = replicas.collect();
        let row_us = 1;
        self.data.catalog.sources.push(Source {
            name: name.into(),
            replicas,
            row_us,
            bytes_per_ms,
        });
        self.data.sources.push(Snapshot::new());
        SourceId(self.data.sources.len() as u32 - 1)
    }

    /// Adds a table fragment to a source and to the catalog.
    fn add_fragment(
        &mut self,
        source: SourceId,
        name: &str,
        rows: Vec<Row>,
        range: Option<Range>,
        abilities: Abilities,
    ) {
        let relation = Relation::new_unchecked(schema(name), rows);
        let fragment = Fragment { source, abilities, range, statistics: Statistics::default() };
        self.data.sources[source.0 as usize].set(name, relation);
        let tables = &mut self.data.catalog.tables;
        let table = tables.iter().position(|table| *table.name == *name).unwrap_or(tables.len());
        if table == tables.len() {
            let (name, schema) = (name.into(), schema(name));
            tables.push(Table { name, schema, fragments: Vec::new() });
        }
        self.pending_statistics.push((table, tables[table].fragments.len()));
        tables[table].fragments.push(fragment);
    }

    fn add_portfolio_db(
        &mut self,
        shard: u32,
        shards: u32,
        (first, last): (u32, u32),
        symbols: u32,
        rows: u32,
    ) {
        let name = match shards {
            1 => "Portfolio DB".to_string(),
            _ => format!("Portfolio DB {}", shard + 1),
        };
        let source = self.add_source(&name, PORTFOLIOS.0, PORTFOLIOS.1);
        let range = Some(Range::new("client_id", i64::from(first), i64::from(last)));
        let client = |id: u32| -> Row {
            let family = NAMES[id as usize % NAMES.len()];
            let given = char::from(b'A' + (id / 16 % 26) as u8);
            [Value::from(i64::from(id)), Value::from(format!("{given}. {family}").as_str())].into()
        };
        let clients = (first..=last).map(client).collect();
        self.add_fragment(source, "clients", clients, range.clone(), Abilities::all());
        let names: Vec<Name> = (0..symbols).map(symbol).collect();
        let mut rng = self.rng(1, shard);
        let mut draw = |sides: u32| uniform_below(&mut rng, u64::from(sides)) as u32;
        let positions = (0..rows).map(|at| -> Row {
            // Every client gets one position, and the rest are assigned at random.
            let client_count = last - first + 1;
            let client = first + if at < client_count { at } else { draw(client_count) };
            let quantity = i64::from(draw(40) + 1) * 5;
            let symbol = names[draw(symbols) as usize].clone();
            [i64::from(client).into(), Value::Text(symbol), quantity.into()].into()
        });
        let positions = positions.collect();
        self.add_fragment(source, "positions", positions, range, Abilities::all());
    }

    fn add_feed(&mut self, feed: u32, feeds: u32, symbols: u32, rows: u32) {
        let name = ["Feed A", "Feed B"][feed as usize];
        let source = self.add_source(name, FEED.0, FEED.1);
        let feed_symbols: Vec<Name> = (feed..symbols).step_by(feeds as usize).map(symbol).collect();
        let (least, greatest) = (feed_symbols.iter().min(), feed_symbols.iter().max());
        let bound =
            |name: Option<&Name>| name.map_or(Value::Null, |name| Value::Text(name.clone()));
        let nulls = super::relation::Nullable::WithoutNull;
        let range = Range {
            column: "symbol".into(),
            least: bound(least),
            greatest: bound(greatest),
            nulls,
        };
        let mut rng = self.rng(2, feed);
        let mut draw = |sides: u64| uniform_below(&mut rng, sides) as i64;
        let mut prices: Vec<i64> = feed_symbols.iter().map(|_| 20 + draw(1_980)).collect();
        // Ticks of the last minute, oldest first. Every symbol has at least one.
        let tick_interval_us = 60_000_000 / i64::from(rows);
        let mut as_of = vec![0; feed_symbols.len()];
        let mut ticks: Vec<Row> = Vec::new();
        for at in 0..rows as usize {
            let which =
                if at < feed_symbols.len() { at } else { draw(feed_symbols.len() as u64) as usize };
            let step = prices[which] / 50 + 1;
            prices[which] = (prices[which] + draw(2 * step as u64 + 1) - step).max(1);
            as_of[which] = self.setup.now_us - (i64::from(rows) - 1 - at as i64) * tick_interval_us;
            ticks.push(tick(&feed_symbols[which], prices[which], as_of[which]));
        }
        let quote = |at: usize| tick(&feed_symbols[at], prices[at], as_of[at]);
        let quotes = (0..feed_symbols.len()).map(quote).collect();
        self.add_fragment(
            source,
            "quotes",
            quotes,
            Some(range.clone()),
            Abilities::by_key("symbol"),
        );
        let operations = vec![Operation::Project, Operation::Aggregate, Operation::Limit];
        let archive = Abilities { operations, ..Abilities::all() };
        self.add_fragment(source, "ticks", ticks, Some(range), archive);
    }

    fn add_analytics_tables(&mut self, source: SourceId, clients: u32, symbols: u32) {
        let mut rng = self.rng(3, 0);
        let mut draw = |sides: u64| uniform_below(&mut rng, sides);
        let mut profiles: Vec<Row> = Vec::new();
        for id in 1..=clients {
            let risk = draw(3) as usize;
            let limit = i64::from([40, 80, 160][risk]) * (draw(10) as i64 + 5) * 20_000;
            let (profiled, limited) = (id % 9 != 8, draw(8) != 0);
            if profiled {
                let limit = limited.then_some(Decimal::cents(limit));
                profiles.push([i64::from(id).into(), RISKS[risk].into(), limit.into()].into());
            }
        }
        let sector =
            |at: u32| -> Row { [Value::Text(symbol(at)), SECTORS[draw(6) as usize].into()].into() };
        let sectors = (0..symbols).filter(|at| at % 11 != 10).map(sector).collect();
        self.add_fragment(source, "profiles", profiles, None, Abilities::all());
        self.add_fragment(source, "sectors", sectors, None, Abilities::all());
    }
}

fn tick(symbol: &Name, quarters: i64, as_of_us: i64) -> Row {
    let price = Value::Decimal(Decimal::cents(25 * quarters));
    [Value::Text(symbol.clone()), price, Value::Time(as_of_us)].into()
}
