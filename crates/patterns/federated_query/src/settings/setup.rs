//! Builds `Federation`, the pattern's main type, from the settings. It picks the predefined query
//! and sets the time window of `movers`. It generates the tables, or reuses the last ones. It also
//! tells the planner how fast the sources are.
//!
//! The tables and the catalog come from `engine/data.rs`. The call to the query planner is in
//! `engine/planner_options.rs`.

use crate::engine::data::{Data, Generator, SECTORS, Setup};
use crate::engine::formats::{Formats, turn_into_files};
use crate::engine::plan::Catalog;
use crate::engine::queries::Question;
use crate::engine::relation::Name;
use crate::engine::source::BYTES_PER_US;
use crate::engine::split::SplitQuery;
use crate::{Asked, Federation, Known, Risk, Sector, settings};
use lesson::run::in_slices;
use lesson::{Choice, Values};
use sim::Span;
use std::cell::RefCell;
use std::rc::Rc;

/// The movers query finds the largest price changes since this time, 30 seconds before the run.
const MOVERS_SINCE_US: i64 = -30_000_000;

/// Returns the selected query in the planner's terms.
pub(crate) fn question(values: &Values) -> Question {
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
pub(crate) fn federation(values: &Values) -> Federation {
    let mut it = settings::read(values);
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
    let latency_us = it.delay.0 * 2 + it.work.0;
    (it.data, it.known) = cached_sources(DataKey(setup, it.catalog, latency_us, it.formats));
    if let Some(plan) = it.federated(&it.options()) {
        it.split = Rc::new(SplitQuery::new(plan, &it.known));
    }
    it.shown = it.all_sources().map(|source| it.displayed_symbol(source)).collect();
    it
}

/// The inputs that determine the tables and the catalog: the data generator's settings, whether the
/// catalog is fresh or stale, the expected sub-query latency in microseconds, and the formats.
#[derive(Copy, Clone, PartialEq)]
struct DataKey(Setup, Known, u64, Formats);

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
    let cached = LAST.with_borrow(|last| last.clone().filter(|(key, _)| *key == data_key));
    if let Some((_, sources)) = cached {
        return sources;
    }
    let generator = GENERATOR.take().filter(|(setup, _)| *setup == data_key.0);
    let mut generator =
        generator.map_or_else(|| Generator::new(&data_key.0), |(_, generator)| generator);
    if !in_slices(u64::from(data_key.0.rows), || generator.advance()) {
        GENERATOR.set(Some((data_key.0, generator)));
        // The time slice is over. `retry_until_complete` discards this placeholder and tries again.
        return (Rc::new(Data::empty()), Rc::default());
    }
    let mut data = generator.data;
    for source in &mut data.catalog.sources {
        // Give the catalog the speeds that the simulated sources really have. The time to read a
        // row is negligible, so it is entered as 0.
        (source.row_us, source.bytes_per_ms) = (0, BYTES_PER_US * 1_000);
        source.replicas.iter_mut().for_each(|replica| replica.latency_us = data_key.2);
    }
    if data_key.3 != Formats::Same {
        turn_into_files(&mut data);
    }
    let catalog = Federation::planning_catalog(&mut data, data_key.1);
    let sources = (Rc::new(data), Rc::new(catalog));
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
