//! The story's titles and captions for runs that do not follow the chapters.

pub(crate) mod ending;
pub(crate) mod questions;

use crate::Execution;
use crate::text::{are, bytes, money, short_duration};
use lesson::kit::words::{capitalize, english_list, pluralize};
use lesson::{Phrase, phrase};
use sim::Span;

// The story parts: a title, and a hint on how to trigger the part if it did not occur. A part
// without a hint is listed only in runs in which it occurs.

pub(crate) const PARTS: &[Phrase] = &[
    phrase("copied", "The engine copies the tables", "It takes a copy that is finished."),
    phrase("query", "One query, several systems", "Ask the portfolio manager to send the query."),
    phrase(
        "from-copy",
        "The engine reads its own copy",
        "It takes a query after the first copy is finished.",
    ),
    phrase("split", "The engine splits the query", "It takes a query that reaches the engine."),
    phrase("queue", "Queries wait for a worker", ""),
    phrase("cache", "The engine uses its cache", ""),
    phrase("rejects", "A sub-query is rejected", ""),
    phrase("hedge", "A slow sub-query is sent twice", ""),
    phrase("next-replica", "The engine asks another node", ""),
    phrase("doubled", "The rows of two replicas are counted", ""),
    phrase("late", "More rows arrive", ""),
    phrase("missing", "A source is missing", ""),
    phrase("result", "The result arrives", "It takes a result that the manager still waits for."),
    phrase(
        "rule-off",
        "The effect of the broken rule",
        "It takes a guarantee that breaks because a rule is off.",
    ),
    phrase("update-lost", "A replica misses an update", ""),
    phrase("jump", "Prices change suddenly", ""),
    phrase(
        "old-prices",
        "The next result",
        "It takes a result with prices from before a sudden change.",
    ),
    phrase("sells", "The manager sells", ""),
    phrase("pays", "The manager is paid", ""),
    phrase("catches-up", "The replica catches up", ""),
    phrase("again", "The same query again", ""),
    phrase("all-results", "All results have arrived", "It takes a result for every query."),
    phrase("bound", "The query has a freshness bound", ""),
    phrase("over-bound", "A result is compared with the bound", ""),
    phrase("within-bound", "The bound lets old prices through", ""),
    phrase("new-prices", "The next result", ""),
    phrase("file", "One source is a CSV file", ""),
    phrase("whole-file", "The rows of the file arrive", ""),
    phrase("cents", "A feed replies in cents", ""),
    phrase("adapter", "The adapter reads the prices", ""),
    phrase("misread", "The engine combines the rows", ""),
    phrase("asks-again", "The manager asks again", ""),
];

// The query.

/// Describes a table's content in plain language.
pub(crate) fn content(table: &str) -> &'static str {
    match table {
        "positions" => "positions (shares per client)",
        "clients" => "clients",
        "profiles" => "risk profiles",
        "quotes" => "prices",
        "ticks" => "earlier prices",
        "sectors" => "sectors",
        _ => "rows",
    }
}

/// How much of the query's data is in the engine's central copy before the query.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum CopyCoverage {
    /// No data, because the engine keeps no central copy.
    NoCopy,
    /// A copy of everything that the query needs.
    Complete,
    /// An incomplete copy.
    Partial,
}

/// A pair of lists: descriptions of tables that the query needs, and the names of the sources that
/// have those tables.
pub(crate) type TableLocation = (Vec<&'static str>, Vec<String>);

pub(crate) fn query(question: &str, locations: &[TableLocation], coverage: CopyCoverage) -> String {
    let describe = |(tables, sources): &TableLocation| {
        format!("{} from {}", english_list(tables), english_list(sources))
    };
    let locations: Vec<String> = locations.iter().map(describe).collect();
    let needs = match &locations[..] {
        [all @ .., last] if !all.is_empty() => format!("{}, and {last}", all.join(", ")),
        _ => english_list(&locations),
    };
    let then = match coverage {
        CopyCoverage::NoCopy => "It must fetch all this now",
        CopyCoverage::Complete => "It has a copy of all this",
        CopyCoverage::Partial => "Its copy does not have all this yet",
    };
    format!("The portfolio manager asks: {question}? The engine needs {needs}. {then}.")
}

pub(crate) fn asks_again(number: u32, timeout: Span) -> String {
    let timeout = short_duration(timeout);
    format!("Query {number} has had no result for {timeout}, so the manager sends it again.")
}

pub(crate) const FORGOTTEN: &str = " The engine has forgotten it in a crash.";

// Query execution.

/// The state of the catalog, and whether the planner relied on it.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum CatalogState {
    /// The catalog is up to date.
    Fresh,
    /// The catalog is stale, so the planner does not use it to prune (skip) sources.
    Stale,
    /// The catalog is stale, but is used for pruning anyway.
    Trusted,
}

/// The facts for the caption about splitting a query.
pub(crate) struct SplitFacts<'s> {
    /// Number of sub-queries.
    pub(crate) count: usize,
    /// The sources that are queried.
    pub(crate) queried: &'s [String],
    /// The sources that are pruned.
    pub(crate) pruned: &'s [String],
    /// Whether pushdown is on.
    pub(crate) has_pushdown: bool,
    /// The state of the catalog.
    pub(crate) catalog: CatalogState,
}

pub(crate) fn split(
    SplitFacts { count, queried, pruned, has_pushdown, catalog }: &SplitFacts<'_>,
) -> String {
    let count = match count {
        1 => "1 sub-query".to_string(),
        count => format!("{count} sub-queries"),
    };
    let mut text = match queried {
        [] => "The query needs no sub-query.".to_string(),
        _ => format!("The query becomes {count}, for {}.", english_list(queried)),
    };
    if !has_pushdown {
        text += " Without pushdown, sources send whole tables unless asked for certain keys.";
    }
    text += match catalog {
        CatalogState::Fresh => "",
        CatalogState::Stale => {
            " The catalog of what each source has is out of date, so no source is skipped."
        }
        CatalogState::Trusted => {
            " The catalog of what each source has is out of date, but the engine trusts it."
        }
    };
    if !pruned.is_empty() {
        let is = if pruned.len() == 1 { "it is" } else { "they are" };
        let pruned = english_list(pruned);
        text += &format!(" The catalog lists none of the rows at {pruned}, so {is} skipped.");
    }
    text + " Plan, under Algorithm, shows the SQL of each."
}

pub(crate) const FROM_COPY: &str = "\
No source is queried. All rows are in the engine's copy, so the result is ready at once.";

/// Describes a finished central copy of `count` bytes. `missing` names any sources that were not
/// copied completely.
pub(crate) fn copied(count: u64, missing: &[String], execution: Execution) -> String {
    let what = match missing {
        [] => format!("every table of every source, {}", bytes(count)),
        _ => format!("{}, but not every table of {}", bytes(count), english_list(missing)),
    };
    let order = match execution {
        Execution::Parallel => "",
        Execution::Sequential => ", one table after another",
    };
    format!(
        "The engine has copied {what}{order}. Until the next copy it reads from this one, which \
         only gets older."
    )
}

pub(crate) fn queue(workers: u32, waiting: usize) -> String {
    let wait = if waiting == 1 { "1 query waits" } else { &format!("{waiting} queries wait") };
    format!(
        "The engine has {}, and a worker takes one query at a time. {wait} in the queue.",
        pluralize(workers, "worker")
    )
}

/// Describes cache hits for these sources. If `is_data_age` is true, `age` counts from the data's
/// timestamp. Otherwise it counts from when the rows were read or arrived at the engine.
pub(crate) fn cache(sources: &[String], age: Span, is_data_age: bool) -> String {
    let is = if sources.len() == 1 { "this source is" } else { "these sources are" };
    let (sources, age) = (english_list(sources), short_duration(age));
    let old = if is_data_age {
        format!("These rows are up to {age} old.")
    } else {
        format!("These rows came up to {age} ago, and the engine takes that for their age.")
    };
    format!("The engine reuses the rows that {sources} sent before, so {is} not queried. {old}")
}

/// Describes how node `who` rejects a sub-query because its data is too old. `bound` is the maximum
/// age that the query allows. It is `None` if the query instead asks for a moment that the node has
/// not caught up to.
pub(crate) fn rejects(who: &str, age: Span, bound: Option<Span>) -> String {
    let who = capitalize(who);
    match bound {
        Some(bound) => format!(
            "{who} has data that is {} old, but the freshness bound is {}. So it rejects the \
             sub-query.",
            short_duration(age),
            short_duration(bound)
        ),
        None => format!(
            "The query asks every source for its data from the same moment. {who} has none from \
             that moment yet, so it rejects the sub-query."
        ),
    }
}

pub(crate) fn times_out(timeout: Span, next: &str) -> String {
    format!("No rows have come within {}, so the engine asks {next}.", short_duration(timeout))
}

pub(crate) fn asks_for_newer(next: &str) -> String {
    format!("The engine asks {next} for newer data.")
}

pub(crate) fn hedges(source: &str, next: &str) -> String {
    format!("The sub-query to {source} takes longer than most, so {next} gets it as well.")
}

/// Describes a late reply from node `who`. `had_rows` is true if the sub-query already had its
/// rows, and false if the engine had given up on it.
pub(crate) fn late_reply(who: &str, had_rows: bool) -> String {
    let who = capitalize(who);
    if had_rows {
        format!(
            "{who} sends rows for a sub-query that already has its rows, so the engine ignores \
             them."
        )
    } else {
        format!(
            "{who} sends its rows, but the engine has given up on that sub-query. They are not in \
             the result."
        )
    }
}

pub(crate) fn counted_twice(who: &str) -> String {
    format!(
        "{} sends rows, too, and they are added to those of another replica. The rule that counts \
         each source only once is off.",
        capitalize(who)
    )
}

pub(crate) fn missing(source: &str, is_reported: bool) -> String {
    if is_reported {
        format!(
            "The engine gets no rows from {source}, so it goes on without them and marks that \
             source as missing."
        )
    } else {
        format!(
            "The engine gets no rows from {source}, so it goes on without them. The rule that \
             marks a missing source is off."
        )
    }
}

// Results.

/// Whether a result's prices form a consistent snapshot, meaning that all of them were current at
/// one moment.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum PriceConsistency {
    /// The result has no prices, or prices from only one feed.
    AtMostOneFeed,
    /// The prices form a consistent snapshot.
    Consistent,
    /// The result wrongly claims a consistent snapshot.
    FalselyConsistent,
    /// The prices come from different moments, up to this far apart.
    Skewed(Span),
}

/// The caption's remark on how the sub-queries were scheduled.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum Parallelism {
    /// No remark.
    NoRemark,
    /// The sub-queries ran sequentially. Holds the sum of their latencies.
    Sequential(Span),
    /// The sub-queries ran in parallel. The first field is the sum of their latencies. The second
    /// estimates the latency of the whole query with sequential sub-queries.
    Parallel(Span, Span),
}

/// The facts for the caption about a result that the manager has received.
pub(crate) struct ResultFacts {
    /// Number of rows.
    pub(crate) rows: u64,
    /// The total, in cents.
    pub(crate) total: Option<i64>,
    /// The query's latency.
    pub(crate) latency: Span,
    /// The remark on how the sub-queries were scheduled.
    pub(crate) parallelism: Parallelism,
    /// The age of the oldest input; `None` if nothing was read.
    pub(crate) age: Option<Span>,
    /// The verb for the age, which depends on whether the engine can know it.
    pub(crate) age_verb: &'static str,
    /// The snapshot consistency of the prices.
    pub(crate) prices: PriceConsistency,
    /// Sources that the result reports as missing.
    pub(crate) missing: Vec<String>,
    /// Whether the result reports a source as older than the bound.
    pub(crate) is_stale: bool,
}

pub(crate) fn result(it: &ResultFacts) -> String {
    let rows = if it.rows == 0 { "no rows".to_string() } else { pluralize(it.rows, "row") };
    let total = it.total.map_or_else(String::new, |total| format!(", {} in all", money(total)));
    let mut text = format!(
        "The result arrives {} after the query: {rows}{total}.",
        short_duration(it.latency)
    );
    match it.parallelism {
        Parallelism::NoRemark => {}
        Parallelism::Sequential(sum) => {
            text += &format!(" Sent one by one, the sub-queries take {}.", short_duration(sum));
        }
        Parallelism::Parallel(parts, whole) => {
            let (parts, whole) = (short_duration(parts), short_duration(whole));
            text +=
                &format!(" One by one, the sub-queries would take {parts} and the result {whole}.");
        }
    }
    if let Some(age) = it.age {
        text += &format!(" The data in it {} up to {} old", it.age_verb, short_duration(age));
        text += &match it.prices {
            PriceConsistency::AtMostOneFeed => ".".to_string(),
            PriceConsistency::Consistent => {
                ", and all its prices are from the same moment.".to_string()
            }
            PriceConsistency::FalselyConsistent => {
                ". The result claims prices from the same moment, which is false.".to_string()
            }
            PriceConsistency::Skewed(span) => {
                let span = short_duration(span.max(Span::ms(1)));
                format!(", and its prices are from moments up to {span} apart.")
            }
        };
    }
    if !it.missing.is_empty() {
        let missing = english_list(&it.missing);
        let are = are(&it.missing);
        text += &format!(" The result is partial and says so: {missing} {are} missing.");
    }
    if it.is_stale {
        text += " It is marked as stale.";
    }
    text
}

pub(crate) fn rule_off(why: &str) -> String {
    format!("{}. A rule that prevents this is off.", capitalize(why))
}

pub(crate) fn rule_off_or_clock(why: &str) -> String {
    format!("{}. The cause is a rule that is off, or a changed clock.", capitalize(why))
}

/// Latency statistics of a measured workload.
pub(crate) struct LatencyStats {
    /// Number of answered queries.
    pub(crate) count: u64,
    /// Time from the first query to the last result.
    pub(crate) duration: Span,
    /// Results per second, for a burst.
    pub(crate) rate: Option<u64>,
    /// The mean latency.
    pub(crate) mean: Span,
    /// The maximum latency.
    pub(crate) longest: Span,
}

pub(crate) fn all_results(
    LatencyStats { count, duration, rate, mean, longest }: &LatencyStats,
) -> String {
    let rate = rate.map_or_else(String::new, |rate| format!(", {rate} in a second"));
    format!(
        "{} in {}{rate}. A result takes {} on average, and the slowest takes {}.",
        pluralize(*count, "result"),
        short_duration(*duration),
        short_duration(*mean),
        short_duration(*longest)
    )
}

// The market.

pub(crate) fn update_lost(feed: &str) -> String {
    format!(
        "{feed} has new prices, but the update to a replica is lost. The replica keeps running and \
         cannot know that it has missed something."
    )
}

pub(crate) fn jump(feed: &str, percent: i32) -> String {
    let direction = if percent > 0 { "rise" } else { "fall" };
    format!("All prices on {feed} {direction} by {}% at once.", percent.unsigned_abs())
}

/// Returns the caption for a result that uses prices of `feed` from before a price jump.
///
/// - `total` is (the result's total, the total at current prices), in cents.
/// - `is_reported` is true if the result warns that its prices are older than the freshness bound.
pub(crate) fn old_prices(
    feed: &str,
    age: Span,
    total: Option<(i64, i64)>,
    is_reported: bool,
) -> String {
    let age = short_duration(age);
    let mut text = format!("The prices from {feed} are {age} old, from before the sudden change.");
    text += &match total {
        Some((reported, current)) if reported == current => {
            " This time the total is the same with current prices.".to_string()
        }
        Some((reported, current)) => format!(
            " The engine computes {}, but with current prices the total would be {}.",
            money(reported),
            money(current)
        ),
        None => String::new(),
    };
    if is_reported {
        text += " The result is marked as stale.";
    }
    text
}

pub(crate) const PRIMARY_DOWN: &str = " The feed's primary is down.";

pub(crate) fn unused_old_prices(feed: &str) -> String {
    format!("The prices from {feed} are from before the sudden change, but no row here uses them.")
}

pub(crate) fn new_prices(feed: &str, node: &str) -> String {
    format!("This result includes the sudden change on {feed}. Those prices come from {node}.")
}

/// Describes a sell order. `exchange` is the node that executes it.
pub(crate) fn sells(shares: i64, symbol: &str, price: i64, exchange: &str) -> String {
    format!(
        "The manager trusts the result and sells {} of {symbol}, expecting {} each. The order \
         goes to the exchange, which is {exchange}.",
        pluralize(shares.unsigned_abs(), "share"),
        money(price)
    )
}

pub(crate) const NOTHING_TO_SELL: &str = "\
The manager has no result that shows a price for shares of this feed, so nothing is sold.";

/// Describes the proceeds of a sale. `expected` and `paid` are the expected and the actual price
/// per share, in cents. `bound` is the age of the stale price. The text recommends a freshness
/// bound below that age. `None` omits this advice.
pub(crate) fn pays(shares: i64, expected: i64, paid: i64, bound: Option<Span>) -> String {
    let loss = (expected - paid) * shares;
    let (expected, paid) = (money(expected), money(paid));
    match loss {
        0 => format!("The exchange pays {paid} per share, as the result said."),
        1.. => {
            let hint = bound.map_or_else(String::new, |age| {
                let age = short_duration(age);
                format!(" A freshness bound below {age} would have kept this replica out.")
            });
            format!(
                "The exchange pays {paid} per share, not {expected}. The sale brings {} less \
                 than the manager expected.{hint}",
                money(loss)
            )
        }
        _ => format!(
            "The exchange pays {paid} per share, not {expected}. The sale brings {} more than \
             the manager expected.",
            money(-loss)
        ),
    }
}

pub(crate) fn catches_up(feed: &str) -> String {
    format!(
        "A replica of {feed} receives an update again. The update has everything that the replica \
         had missed."
    )
}

// The freshness bound.

pub(crate) fn bound(bound: Span) -> String {
    let bound = short_duration(bound);
    format!(
        "The query allows data that is at most {bound} old. A replica with older data rejects its \
         sub-query, while a primary always has the live data."
    )
}

/// The reason why a result has data that is older than the bound.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum Aging {
    /// The rows come from the central copy.
    InCopy,
    /// The rows met the bound at their source.
    OnTheWay,
    /// The sources do not enforce the bound.
    Unchecked,
}

pub(crate) fn over_bound(age: Span, bound: Span, aging: Aging) -> String {
    let cause = match aging {
        Aging::InCopy => " A bound cannot make the central copy any newer.",
        Aging::OnTheWay => " Even fresh rows get older while the query runs.",
        Aging::Unchecked => "",
    };
    let bound = short_duration(bound);
    let age = Some(short_duration(age)).filter(|age| *age != bound);
    let age = age.map_or_else(|| "slightly older".to_string(), |age| format!("{age} old"));
    format!(
        "The bound is {bound}, but the oldest data counts as {age}, so the engine marks the result \
         as stale.{cause}"
    )
}

pub(crate) fn within_bound(bound: Span) -> String {
    format!(
        "These prices are within the freshness bound of {}, so the result has no warning about \
         them. A bound limits the age of data, not how much it has changed.",
        short_duration(bound)
    )
}
