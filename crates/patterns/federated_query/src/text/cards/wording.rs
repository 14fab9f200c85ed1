//! The labels and values on a node's badge and on its card in the inspector.

use crate::engine::answer::Answer;
use crate::engine::message::SubId;
use crate::text::sub_queries_are;
use crate::text::{money, short_duration};
use lesson::Picture;
use lesson::kit::words::{english_list, pluralize};
use sim::Span;

// The manager.

pub(crate) const SENT: &str = "queries sent";
pub(crate) const WAITS_FOR: &str = "waits for";
pub(crate) const RESULT: &str = "result";
pub(crate) const PREVIOUS: &str = "previous result";
pub(crate) const WAITING: &str = "waiting";
pub(crate) const TOOK: &str = "the engine took";
pub(crate) const OLDEST: &str = "oldest part";
pub(crate) const MISSING: &str = "missing";
pub(crate) const OVER_BOUND: &str = "older than the bound";
pub(crate) const LOST: &str = "lost by trading on results";
pub(crate) const NO_RESULT: &str = "no result yet";

/// Returns the badge of a manager who has a result.
pub(crate) fn badge(result: &Answer) -> String {
    if result.is_complete() {
        result.total.map_or_else(|| "complete".to_string(), money)
    } else if result.missing.is_empty() {
        "stale".to_string()
    } else {
        "partial".to_string()
    }
}

pub(crate) fn query(number: u32) -> String {
    format!("query {number}")
}

pub(crate) fn queries(numbers: impl Iterator<Item = u32>) -> String {
    let numbers: Vec<String> = numbers.map(|number| number.to_string()).collect();
    let queries = if numbers.len() == 1 { "query" } else { "queries" };
    format!("{queries} {}", english_list(&numbers))
}

pub(crate) fn result(result: &Answer) -> String {
    if result.reads.is_empty() {
        "no data".to_string()
    } else {
        format!("data up to {} old", short_duration(result.age()))
    }
}

// The engine.

pub(crate) const WORKERS: &str = "workers";
pub(crate) const QUEUE: &str = "queue";
pub(crate) const CACHE: &str = "cache";
pub(crate) const COPY: &str = "central copy";
pub(crate) const COPYING: &str = "copying";
pub(crate) const IDLE: &str = "idle";

/// Returns the engine's badge, such as "2 busy, 3 wait": its busy workers and its queued queries.
pub(crate) fn busy(busy: usize, waiting: usize, workers: u32) -> String {
    match (busy, waiting) {
        (0, 0) => IDLE.to_string(),
        (1, 0) if workers == 1 => "busy".to_string(),
        (_, 0) => format!("{busy} busy"),
        (_, waiting) => format!("{busy} busy, {waiting} wait"),
    }
}

pub(crate) fn adapter_for(feed: &str) -> String {
    format!("adapter for {feed}")
}

pub(crate) fn at_work(busy: usize, workers: u32) -> String {
    format!("{busy} of {workers} at work")
}

pub(crate) fn with_queue(at_work: &str, waiting: usize) -> String {
    format!("{at_work}, {waiting} wait")
}

pub(crate) fn works_on(number: u32) -> String {
    format!("works on query {number}")
}

pub(crate) fn waiting(count: usize) -> String {
    if count == 1 { "1 query".to_string() } else { format!("{count} queries") }
}

pub(crate) fn cached(count: usize) -> String {
    if count == 1 { "1 sub-query".to_string() } else { format!("{count} sub-queries") }
}

pub(crate) fn progress(done: usize, all: usize) -> String {
    format!("{} back", sub_queries_are(done, all))
}

pub(crate) const WAITS: &str = "waits";
pub(crate) const ASKED: &str = "asked";
pub(crate) const CACHED: &str = "cached";
pub(crate) const NO_KEYS: &str = "no keys";

pub(crate) fn rows(count: usize) -> String {
    pluralize(count as u64, "row")
}

// Sources.

pub(crate) const FORMAT: &str = "format";
pub(crate) const TABLES: &str = "tables";
pub(crate) const UPDATES: &str = "updates";
pub(crate) const AS_OF: &str = "data of";
pub(crate) const LAST_UPDATE: &str = "last update";
pub(crate) const PENDING: &str = "sub-queries here";
pub(crate) const SERVED: &str = "sub-queries finished";
pub(crate) const SPEED: &str = "speed";
pub(crate) const SLOW: &str = "slow";
pub(crate) const DOWN: &str = "down";
pub(crate) const STALE: &str = "stale";
pub(crate) const PRIMARY: &str = "primary";
pub(crate) const REPLICA: &str = "replica";

/// Returns the badge of a feed: its number of price updates.
pub(crate) fn version(updates: usize) -> String {
    format!("#{updates}")
}

pub(crate) fn price_of(symbol: &str) -> String {
    format!("price of {symbol}")
}

/// A table's name and row count.
pub type Table<'t> = (&'t str, usize);

pub(crate) fn tables(all: &[Table<'_>]) -> String {
    let table = |(name, count): &Table<'_>| format!("{name} ({})", rows(*count));
    english_list(&all.iter().map(table).collect::<Vec<String>>())
}

pub(crate) fn serves(id: SubId) -> String {
    if id.query == 0 {
        return "works on a copy".to_string();
    }
    format!("works on query {}", id.query)
}

pub(crate) fn percent(speed: i32) -> String {
    format!("{speed}%")
}

/// Returns the picture of a source's data. `age_behind` is the data's age, or `None` if it is up to
/// date.
pub(crate) fn picture(value: String, age_behind: Option<Span>) -> Picture {
    let about = match age_behind {
        None => "up to date".to_string(),
        Some(age) => format!("{} old", short_duration(age)),
    };
    Picture::Data { value, about }
}

/// Returns a one-word description of a database's content.
pub(crate) fn content(tables: &[Table<'_>]) -> &'static str {
    let has = |name: &&str| tables.iter().any(|(table, _)| table == name);
    ["positions", "profiles"].into_iter().find(has).unwrap_or("data")
}
