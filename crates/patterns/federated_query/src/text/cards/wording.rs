//! The labels and values on a node's badge and on its card in the inspector.

use crate::engine::answer::Answer;
use crate::engine::message::SubId;
use crate::text::sub_queries_are;
use crate::text::{money, short_duration};
use lesson::Picture;
use lesson::kit::words::{listed, pluralize};
use sim::Span;

// The manager.

pub const SENT: &str = "queries sent";
pub const WAITS_FOR: &str = "waits for";
pub const RESULT: &str = "result";
pub const PREVIOUS: &str = "previous result";
pub const WAITING: &str = "waiting";
pub const TOOK: &str = "the engine took";
pub const OLDEST: &str = "oldest part";
pub const MISSING: &str = "missing";
pub const OVER_BOUND: &str = "older than the bound";
pub const LOST: &str = "lost by trading on results";
pub const NO_RESULT: &str = "no result yet";

/// Returns the badge of a manager who has a result.
pub fn badge(result: &Answer) -> String {
    if result.is_complete() {
        result.total.map_or_else(|| "complete".to_string(), money)
    } else if result.missing.is_empty() {
        "stale".to_string()
    } else {
        "partial".to_string()
    }
}

pub fn query(number: u32) -> String {
    format!("query {number}")
}

pub fn queries(numbers: impl Iterator<Item = u32>) -> String {
    let numbers: Vec<String> = numbers.map(|number| number.to_string()).collect();
    let queries = if numbers.len() == 1 { "query" } else { "queries" };
    format!("{queries} {}", listed(&numbers))
}

pub fn result(result: &Answer) -> String {
    if result.reads.is_empty() {
        "no data".to_string()
    } else {
        format!("data up to {} old", short_duration(result.age()))
    }
}

// The engine.

pub const WORKERS: &str = "workers";
pub const QUEUE: &str = "queue";
pub const CACHE: &str = "cache";
pub const COPY: &str = "central copy";
pub const COPYING: &str = "copying";
pub const IDLE: &str = "idle";

/// Returns the engine's badge, such as "2 busy, 3 wait": its busy workers and its queued queries.
pub fn busy(busy: usize, waiting: usize, workers: u32) -> String {
    match (busy, waiting) {
        (0, 0) => IDLE.to_string(),
        (1, 0) if workers == 1 => "busy".to_string(),
        (_, 0) => format!("{busy} busy"),
        (_, waiting) => format!("{busy} busy, {waiting} wait"),
    }
}

pub fn adapter_for(feed: &str) -> String {
    format!("adapter for {feed}")
}

pub fn at_work(busy: usize, workers: u32) -> String {
    format!("{busy} of {workers} at work")
}

pub fn with_queue(at_work: &str, waiting: usize) -> String {
    format!("{at_work}, {waiting} wait")
}

pub fn works_on(number: u32) -> String {
    format!("works on query {number}")
}

pub fn waiting(count: usize) -> String {
    if count == 1 { "1 query".to_string() } else { format!("{count} queries") }
}

pub fn cached(count: usize) -> String {
    if count == 1 { "1 sub-query".to_string() } else { format!("{count} sub-queries") }
}

pub fn progress(done: usize, all: usize) -> String {
    format!("{} back", sub_queries_are(done, all))
}

pub const WAITS: &str = "waits";
pub const ASKED: &str = "asked";
pub const CACHED: &str = "cached";
pub const NO_KEYS: &str = "no keys";

pub fn rows(count: usize) -> String {
    pluralize(count as u64, "row")
}

// Sources.

pub const FORMAT: &str = "format";
pub const TABLES: &str = "tables";
pub const UPDATES: &str = "updates";
pub const AS_OF: &str = "data of";
pub const LAST_UPDATE: &str = "last update";
pub const PENDING: &str = "sub-queries here";
pub const SERVED: &str = "sub-queries finished";
pub const SPEED: &str = "speed";
pub const SLOW: &str = "slow";
pub const DOWN: &str = "down";
pub const STALE: &str = "stale";
pub const PRIMARY: &str = "primary";
pub const REPLICA: &str = "replica";

/// Returns the badge of a feed: its number of price updates.
pub fn version(updates: usize) -> String {
    format!("#{updates}")
}

pub fn price_of(symbol: &str) -> String {
    format!("price of {symbol}")
}

/// A table's name and row count.
pub type Table<'t> = (&'t str, usize);

pub fn tables(all: &[Table<'_>]) -> String {
    let table = |(name, count): &Table<'_>| format!("{name} ({})", rows(*count));
    listed(&all.iter().map(table).collect::<Vec<String>>())
}

pub fn serves(id: SubId) -> String {
    if id.query == 0 {
        return "works on a copy".to_string();
    }
    format!("works on query {}", id.query)
}

pub fn percent(speed: i32) -> String {
    format!("{speed}%")
}

/// Returns the picture of a source's data. `age_behind` is the data's age, or `None` if it is up to
/// date.
pub fn picture(value: String, age_behind: Option<Span>) -> Picture {
    let about = match age_behind {
        None => "up to date".to_string(),
        Some(age) => format!("{} old", short_duration(age)),
    };
    Picture::Data { value, about }
}

/// Returns a one-word description of a database's content.
pub fn content(tables: &[Table<'_>]) -> &'static str {
    let has = |name: &&str| tables.iter().any(|(table, _)| table == name);
    ["positions", "profiles"].into_iter().find(has).unwrap_or("data")
}
