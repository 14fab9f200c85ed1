//! All learner-facing text of the federated query pattern.
//!
//! Fixed text is in tables keyed by stable ids. Other code refers only to the ids, so the wording
//! is free to change. Text that depends on a run is built by pure functions. Nothing here decides
//! when text is shown.
//!
//! The submodule `story` has the text for story parts, `events` for the event list, `messages` for
//! message labels, `cards` for badges and inspector cards, and `plan` for the plan tree.

pub mod cards;
mod events;
mod messages;
pub mod plan;
mod story;

pub use events::{command_caption, flag, note, timer};
pub use messages::{capsule, message_title, table};
pub use plan::alternative_label;
pub use story::*;

use crate::lesson::phrase::phrase_by_id;
use crate::lesson::{Phrase, Phrases, Switch, TradeOff, phrase};
use crate::patterns::kit::tables::{bad, good};
use crate::patterns::kit::words::dollars;
use crate::sim::Span;

// The pattern.

pub const TITLE: &str = "Federated queries";
pub const SCENARIO: &str = "Financial portfolio";
pub const IDEA: &str = "\
What is this client's portfolio worth right now, when four systems each hold a part of the data? \
Query them all at once, cut one off, and see how a total can look perfect and still cost you \
money.";
pub const OMITTED: &str = "\
A sale does not change what a client holds, and only prices change during a run. A source sends \
10\u{a0}MB of rows a second, and the network adds no time for long messages. The engine's own work \
takes no time. You can read the SQL, but not write your own.";

pub const TRADE_OFFS: &[TradeOff] = &[
    good(2, "Data stays where it is, and nothing is copied beforehand"),
    good(3, "Sources work at the same time, not in turn"),
    good(4, "Only the rows and columns that a query needs are sent"),
    good(6, "If a replica fails, another one or the primary takes over"),
    good(6, "A result names the sources that are missing from it"),
    bad(1, "A result is as old as its stalest source"),
    bad(8, "A result is as late as its slowest source"),
    bad(5, "A cache is fast, but its rows are older"),
    bad(9, "One slow source holds up all queries"),
    bad(11, "The prices in a result come from different moments"),
];

/// The title of the plan tree.
pub const PLAN: &str = "Plan";

// Settings: each has a label and a description.

pub const SETTINGS: &[Phrase] = &[
    phrase("query", "Query", "What the portfolio manager wants to know"),
    phrase("client", "Client", "Which client's holdings are valued"),
    phrase("sector", "Sector", "Which holdings are added up"),
    phrase("risk", "Risk profile", "Which clients are checked"),
    phrase("top", "Rows at most", "How many rows the result has at most"),
    phrase("freshness", "Freshness bound", "How old data may be when a source reads it"),
    phrase("moment", "Moment of prices", "Whether all prices must be from the same moment"),
    phrase(
        "execution",
        "Sub-queries",
        "Whether sub-queries that do not need each other run at the same time",
    ),
    phrase(
        "pushdown",
        "Pushdown",
        "Whether sources filter, drop columns and add up before they send rows",
    ),
    phrase("join", "Join", "What is sent when tables of two sources are joined"),
    phrase(
        "centralised",
        "Central copy",
        "Whether the engine copies all tables now and then and reads from that copy",
    ),
    phrase("cache", "Cache", "How long the engine may reuse the rows of a sub-query"),
    phrase("workers", "Workers", "How many queries the engine works on at the same time"),
    phrase("sources", "Sources", "How many databases and price feeds hold the data"),
    phrase(
        "replicas",
        "Nodes per source",
        "How many nodes each source has: the primary and its replicas",
    ),
    phrase("lag", "Replication lag", "How long an update takes from a primary to its replicas"),
    phrase("hedge", "Hedging", "Whether a slow sub-query is sent to another node as well"),
    phrase(
        "rows",
        "Rows per source",
        "How many positions each portfolio database has, and how many prices each feed has",
    ),
    phrase("catalog", "Catalog", "Whether the engine's list of the sources' data is up to date"),
    phrase("service", "Service time", "How much a source's time for a sub-query varies"),
    phrase("work", "Mean service time", "How long a source works on a sub-query on average"),
    phrase("timeout", "Timeout", "How long the engine waits before it asks another node"),
    phrase(
        "tick",
        "Update interval",
        "How often a feed has new prices and a primary updates its replicas",
    ),
    phrase("workload", "Workload", "What happens by itself"),
    phrase("asks", "Queries measured", "How many queries are sent to be measured"),
];

pub const ASKED: &[(&str, &str)] = &[
    ("holdings", "the value of a client's holdings, with the client's risk profile"),
    ("sectors", "what all clients hold, by sector"),
    ("limits", "the clients who hold more than their risk limit"),
    ("movers", "the prices that moved most"),
    ("largest", "the positions with the most shares"),
    ("crowded", "the shares that are held most often, and the average holding"),
];

pub const SECTOR: &[(&str, &str)] = &[
    ("all", "all sectors, with a row for each"),
    ("banks", "banks only"),
    ("energy", "energy only"),
    ("food", "food only"),
    ("health", "health only"),
    ("software", "software only"),
    ("travel", "travel only"),
];

pub const RISK: &[(&str, &str)] = &[
    ("bold", "clients who take high risks"),
    ("balanced", "clients who take some risk"),
    ("cautious", "clients who take little risk"),
];

pub const MOMENT: &[(&str, &str)] = &[
    ("latest", "the latest prices of each source; the result says how far apart they are"),
    ("common", "prices from the same moment at every source, a little earlier"),
];

pub const EXECUTION: &[(&str, &str)] = &[
    ("parallel", "at the same time, where that is possible"),
    ("sequential", "one after another"),
];

pub const JOIN: &[(&str, &str)] = &[
    ("cheapest", "whatever is estimated to take less time"),
    ("bind", "the keys of one side go to the other, which sends only matching rows"),
    ("hash", "both sides send all their rows, and the engine joins them"),
];

pub const HEDGE: &[(&str, &str)] = &[
    ("off", "the engine waits for the timeout"),
    ("p95", "when it takes longer than 95 of 100 did before"),
];

pub const KNOWN: &[(&str, &str)] = &[
    ("fresh", "it knows which shares each feed has prices for"),
    ("stale", "some shares have moved to another feed since it was written"),
];

pub const SERVICE: &[(&str, &str)] = &[
    ("constant", "always the mean"),
    ("exponential", "exponential around the mean"),
    ("tail", "1 of 50 takes ten times as long as the others"),
];

pub const WORKLOAD: &[(&str, &str)] = &[
    ("story", "the story"),
    ("probe", "one query after another, to be measured"),
    ("burst", "many queries at once, to be measured"),
];

pub const MISTAKE: &[(&str, &str)] = &[
    ("none", "every rule is kept"),
    ("double", "the rows of a second replica are counted as well"),
    ("silent", "a result does not say what is missing"),
    ("prune", "a stale catalog decides which sources are queried"),
    ("age-of-request", "the age of data counts from its arrival"),
    ("limit-once", "the sources apply the limit, and the engine does not"),
    ("averages", "the averages of the sources are averaged"),
    ("moments", "a result always claims that its prices are from the same moment"),
];

// Experiments: each has a title and a hint on what to watch.

pub const EXPERIMENTS: &[Phrase] = &[
    phrase(
        "stale-replica",
        "An old price in a result costs the manager money",
        "Watch the query at 6.4\u{a0}s. The replica of Feed B still has its prices from \
         1.2\u{a0}s. The manager trusts them and sells, but is paid 9% less.",
    ),
    phrase(
        "bound",
        "A freshness bound keeps the stale replica out",
        "Watch the query at 6.4\u{a0}s. The replica rejects it, because its data is 5.2\u{a0}s \
         old, and the primary takes over. The sale brings what the result showed.",
    ),
    phrase(
        "bound-missing",
        "If only stale data is left, the source is missing",
        "Watch the second result. The primary of Feed B is down, and the data of its replica is \
         too old. So Feed B is named as missing, and there is no price to sell at.",
    ),
    phrase(
        "in-place",
        "A query moves only the rows that it needs",
        "Nothing was copied before the query at 14\u{a0}s. Open Plan to see how few bytes \
         each source sends.",
    ),
    phrase(
        "central-copy",
        "A central copy is faster, but its data is older",
        "The engine copied all tables at 10\u{a0}s. Watch the query at 14\u{a0}s: the result is \
         there at once, but its prices are several seconds older.",
    ),
    phrase(
        "at-once",
        "Queried at once, four sources take as long as the slowest",
        "Look at the time of a result under Measure. On average the slowest of four sources takes \
         about twice their mean time, not four times.",
    ),
    phrase(
        "in-turn",
        "Queried in turn, four sources take the sum of their times",
        "These are the sub-queries of the experiment before, but each waits until the one before \
         it is done. Compare the times of a result.",
    ),
    phrase(
        "pushdown",
        "Sources that add up first send far fewer bytes",
        "Sources filter, drop columns and group their rows. Watch how few rows come \
         back.",
    ),
    phrase(
        "whole-tables",
        "Without pushdown, whole tables travel to the engine",
        "The result is the same, but the engine gets every row and has to filter and add up \
         itself.",
    ),
    phrase(
        "cache",
        "A cached result is there at once, but it is older",
        "Watch the query at 7\u{a0}s. It goes to no source, so its prices are those of the first \
         result.",
    ),
    phrase(
        "cache-bound",
        "A freshness bound limits how old cached rows may be",
        "Watch the query at 7\u{a0}s. The cached rows are too old for a bound of 3\u{a0}s, so the \
         sources are queried again.",
    ),
    phrase(
        "fail-over",
        "When a replica is down, the primary takes over",
        "The replica of Feed B is down. After the timeout of 500\u{a0}ms the engine asks the \
         primary, so the result is complete and half a second late.",
    ),
    phrase(
        "partial",
        "Without a replica, the result is partial and says so",
        "Feed B is down and has no replica. Watch the result: it arrives all the same and names \
         Feed B as missing.",
    ),
    phrase(
        "only-needed",
        "The catalog proves which sources are not needed",
        "Clients are spread over three portfolio databases. The catalog lists what each one has. \
         Client 1 is in the first, so the other two are not queried.",
    ),
    phrase(
        "stale-catalog",
        "A stale catalog proves nothing, so all sources are queried",
        "The engine knows that its catalog is out of date. Watch the query at 2\u{a0}s: it goes to \
         all three portfolio databases.",
    ),
    phrase(
        "tail",
        "If 1 sub-query in 50 is slow, 1 result in 13 is slow",
        "A result needs four sub-queries and waits for the slowest. Look at the slowest results \
         under Measure.",
    ),
    phrase(
        "hedged",
        "Sending slow sub-queries twice cuts the longest waits",
        "A sub-query that takes longer than 95 of 100 others also goes to another node, and the \
         first rows count. Compare the slowest results with the experiment before.",
    ),
    phrase(
        "one-worker",
        "With one worker, queries wait while sources work",
        "40 queries are sent at once, and a worker takes one at a time. Look at the results per \
         second under Measure.",
    ),
    phrase(
        "four-workers",
        "Four workers more than double the results per second",
        "While one query waits for its rows, others are sent. Compare the results per second with \
         the experiment before.",
    ),
    phrase(
        "eight-workers",
        "Eight workers do not help, because the sources are busy",
        "Every replica works without a pause now, so the queries wait there. Compare the results \
         per second with the experiment before.",
    ),
    phrase(
        "few-rows",
        "With few rows, both sides of a join are fetched at once",
        "Look at the remarks under the plan. Another round trip would cost more than the rows that \
         it saves.",
    ),
    phrase(
        "many-rows",
        "With many rows, the keys of one side are sent first",
        "Look at the remarks under the plan. Sending all positions would take longer than another \
         round trip.",
    ),
    phrase(
        "apart",
        "The prices in a result come from different moments",
        "Feed A had new prices at 4.8\u{a0}s and Feed B at 5.2\u{a0}s. Look at the rows of the \
         result under Plan: the column as_of has both times.",
    ),
    phrase(
        "common-moment",
        "All prices can be from one moment, but then they are older",
        "Every source reads its data as it was 2.3\u{a0}s before the query, because all replicas \
         have that by now. Watch the result: its prices are from one moment, but they are older.",
    ),
    phrase(
        "count-once",
        "Broken rule: one source counts twice",
        "The replica of Feed B is slow, so the primary gets the sub-query as well. The rows of \
         both are counted. Look at the guarantees that break.",
    ),
    phrase(
        "say-missing",
        "Broken rule: a missing source is not named",
        "Feed B is down. The result looks complete, but it lacks every share that is traded there.",
    ),
    phrase(
        "prove-first",
        "Broken rule: a stale catalog is trusted",
        "Some shares have moved from Feed B to Feed A, and the old catalog does not list them \
         there. So Feed A is not asked for them, and they are missing from the result.",
    ),
    phrase(
        "age-of-data",
        "Broken rule: age counts from the arrival of the rows",
        "Watch the query at 3.5\u{a0}s. The cached rows came 1.5\u{a0}s ago, so they count as \
         fresh. But they were already old when they came.",
    ),
    phrase(
        "limit-again",
        "Broken rule: the engine does not apply the limit again",
        "Each of two portfolio databases sends its 5 largest positions. The result should have 5 \
         rows, and it has 10.",
    ),
    phrase(
        "sum-and-count",
        "Broken rule: averages are averaged",
        "One database may have many positions in a share and another only a few, but both averages \
         have the same weight in the result.",
    ),
    phrase(
        "one-moment",
        "Broken rule: all prices are said to be from the same moment",
        "Watch the second result, at 6.4\u{a0}s. It claims prices from the same moment, but those \
         of Feed B are from 1.2\u{a0}s and those of Feed A from 4.8\u{a0}s.",
    ),
];

/// Headings for groups of experiments, each keyed by the id of the group's first experiment.
pub const TOPICS: &[Phrase] = &[
    phrase("stale-replica", "Stale data", "A replica falls behind, and a bound keeps it out."),
    phrase("in-place", "Copy or fetch", "A central copy against reading the sources each time."),
    phrase("at-once", "Faster queries", "Parallel sub-queries, pushdown and caching save time."),
    phrase("fail-over", "A source is down", "Another node answers, or the result is partial."),
    phrase("only-needed", "Skipping sources", "The catalog lists which source has which rows."),
    phrase("tail", "Slow sources and heavy load", "Hedged requests and more workers cut waiting."),
    phrase("few-rows", "Joining two sources", "The planner picks the cheaper way to join."),
    phrase("apart", "Prices from different moments", "Sources share no common snapshot."),
    phrase("count-once", "Broken rules", "Each run leaves out one line of the algorithm."),
];

// User commands.

pub const PERCENT: &str = "percent";
pub const AT: &str = "at";
pub const ASK: &str = "Send the query";
pub const SELL: &str = "Trade on the result";
pub const MOVE_PRICES: &str = "Move all prices";
pub const CHANGE_SPEED: &str = "Change the speed";

pub fn no_command(verb: &str) -> String {
    format!("“{verb}” is not understood")
}

// Names.

pub const MANAGER: &str = "Portfolio manager";
/// The placeholder for a missing name.
pub const NO_NAME: &str = "–";

/// Returns the display name of the engine: "Central database" if it keeps a central copy, and
/// "Query engine" otherwise.
pub fn engine(centralised: Switch) -> &'static str {
    match centralised {
        Switch::On => "Central database",
        Switch::Off => "Query engine",
    }
}

/// Returns the name of node number `replica` of a source that has `nodes` nodes in total. The
/// primary (number 0) has the name of the source, and replicas are numbered only if there are
/// several.
pub fn replica(source: &str, replica: u16, nodes: u16) -> String {
    match (replica, nodes) {
        (0, _) => source.to_string(),
        (_, 2) => format!("{source} replica"),
        _ => format!("{source} replica {replica}"),
    }
}

/// Returns the name of a source's node, worded for use in a sentence.
pub fn replica_in_sentence(source: &str, replica: u16, nodes: u16) -> String {
    match (replica, nodes) {
        (0, _) => format!("the primary of {source}"),
        (_, 2) => format!("the replica of {source}"),
        _ => format!("replica {replica} of {source}"),
    }
}

// Number formats.

/// Formats cents as dollars: `$1,234.50`.
pub fn money(cents: i64) -> String {
    let sign = if cents < 0 { "−" } else { "" };
    let (whole, rest) = (cents.unsigned_abs() / 100, cents.unsigned_abs() % 100);
    let whole = dollars(i64::try_from(whole).unwrap_or(i64::MAX));
    match rest {
        0 => format!("{sign}{whole}"),
        _ => format!("{sign}{whole}.{rest:02}"),
    }
}

/// Formats a duration in seconds with at most one decimal, or in milliseconds if it is below a
/// second.
pub fn short_duration(span: Span) -> String {
    let ms = (span.0 + 500) / 1_000;
    match ms {
        0..1_000 => format!("{ms}\u{a0}ms"),
        _ => {
            let tenths = (ms + 50) / 100;
            match tenths % 10 {
                0 => format!("{}\u{a0}s", tenths / 10),
                rest => format!("{}.{rest}\u{a0}s", tenths / 10),
            }
        }
    }
}

/// Formats a size: `950 bytes`, `12.3 kB`.
pub fn bytes(count: u64) -> String {
    match count {
        1 => "1\u{a0}byte".to_string(),
        0..10_000 => format!("{count}\u{a0}bytes"),
        _ => format!("{}.{}\u{a0}kB", count / 1_000, count % 1_000 / 100),
    }
}

/// Returns "is" or "are" to agree with the number of `things`.
pub fn are<T>(things: &[T]) -> &'static str {
    if things.len() == 1 { "is" } else { "are" }
}

// Guarantees: each has a statement and an explanation.

pub const GUARANTEES: &[Phrase] = &[
    phrase(
        "equal",
        "The result equals that of a single database with the same data",
        "To check this, the query is evaluated again in a single database, with exactly the data \
         that the sources had read.",
    ),
    phrase(
        "traced",
        "Every row names its source and the time of its data",
        "A row names the sub-queries that it is made from. Each of those names a replica, a \
         version that its source really had, and a time at which that version was current.",
    ),
    phrase(
        "bound",
        "No data is older than the bound, unless the result says so",
        "Age counts from when data was known to be true at its source, not from when it was \
         requested or arrived.",
    ),
    phrase(
        "once",
        "No source is counted twice",
        "Two replicas of a source may send rows for the same sub-query. The result has the rows of \
         only one of them.",
    ),
    phrase(
        "said",
        "The result names everything that is missing from it",
        "For every sub-query the result has rows, or it names the source as missing, or there was \
         nothing to ask for.",
    ),
    phrase(
        "needed",
        "Only sources that can contribute are queried",
        "A source is left out when the catalog proves that it has none of the rows.",
    ),
    phrase(
        "moment",
        "A result claims prices from the same moment only if that is true",
        "There must be a moment at which each of these prices was the latest one of its feed.",
    ),
    phrase(
        "whole",
        "A query gets a complete result",
        "The result has rows from every source that is needed, and none of its data is older than \
         the bound.",
    ),
    phrase(
        "tried",
        "A source is missing only after all its replicas were asked",
        "The primary counts as one of them. Each has until the timeout to send its rows.",
    ),
    phrase(
        "young",
        "No source reads data that is older than the bound",
        "A replica knows when it last heard from its primary. If that is too long ago, it rejects \
         the sub-query.",
    ),
    phrase(
        "forward",
        "No replica goes back to older data",
        "Updates may overtake each other on their way.",
    ),
    phrase(
        "order",
        "No order is executed twice",
        "The network may deliver an order twice. The exchange recognizes it by its number.",
    ),
];

/// The guarantees' names in exports, unchanged since the first release.
const EXPORTED: &[(&str, &str)] = &[
    ("equal", "An answer is what one database would say of the same snapshots"),
    ("traced", "Every row says which source it is from and as of when"),
    ("bound", "No row is older than the bound, or the answer says so"),
    ("once", "Every source's rows are counted once"),
    ("said", "What is missing from an answer is said in it"),
    ("needed", "Only sources that can contribute are asked"),
    ("moment", "An answer whose prices are of one moment is the only one to say so"),
    ("whole", "A question is answered in full"),
    ("tried", "A source is missing only after all its replicas were asked"),
    ("young", "No source reads data that is older than the bound"),
    ("forward", "No replica goes back to older data"),
    ("order", "No order is executed twice"),
];

/// Reasons why a guarantee does not apply.
pub mod unless {
    pub const NO_BOUND: &str = "there is no freshness bound";
    pub const STALE_CATALOG: &str = "a stale catalog proves nothing";
    pub const SKEWED: &str = "a clock was set, and the age of data is measured with two clocks";
}

/// Descriptions of guarantee violations.
pub mod broken {
    use super::{money, short_duration};
    use crate::patterns::federated_query::relation::{Error, Value};
    use crate::patterns::kit::words::pluralize;
    use crate::sim::{LocalTime, Span};

    /// A row count and, if there is one, the total in cents.
    pub type Sum = (u64, Option<i64>);

    fn describe_sum((rows, total): Sum) -> String {
        let rows = pluralize(rows, "row");
        total.map_or(rows.clone(), |cents| format!("{rows} worth {}", money(cents)))
    }

    pub fn no_evaluation(why: &Error) -> String {
        format!("a single database cannot evaluate the query: {why}")
    }

    pub fn equal(number: u32, got: Sum, expected: Sum) -> String {
        let (got, expected) = (describe_sum(got), describe_sum(expected));
        format!("the result of query {number} has {got}, but a single database gives {expected}")
    }

    pub fn rows(number: u32) -> String {
        format!("the result of query {number} has other rows than a single database gives")
    }

    /// Describes a wrong value in the result of query `number`. `of` holds the name of its column
    /// and the key of its row, if they are known.
    pub fn value(number: u32, of: Option<(&str, &Value)>, got: &Value, expected: &Value) -> String {
        let subject = match of {
            Some((column, key)) => format!("the {column} of {key}"),
            None => "a value".to_string(),
        };
        format!(
            "in the result of query {number}, {subject} is {got}, but a single database gives \
             {expected}"
        )
    }

    pub fn other_version(source: &str) -> String {
        format!("rows of {source} are from a version that it never had")
    }

    pub fn other_time(source: &str, claimed: LocalTime, until: LocalTime) -> String {
        format!(
            "the result says that the rows of {source} were current at {claimed}, but newer ones \
             came at {until}"
        )
    }

    pub fn no_origin(row: usize) -> String {
        format!("row {row} of the result does not say where it is from")
    }

    pub fn bound(source: &str, age: Span, bound: Span) -> String {
        format!(
            "rows of {source} are {} old, and the bound is {}",
            short_duration(age),
            short_duration(bound)
        )
    }

    pub fn once(number: u32, rows: u64) -> String {
        format!("query {number} also counts {} of a second replica", pluralize(rows, "row"))
    }

    pub fn unreported_missing(number: u32, source: &str) -> String {
        format!("the result of query {number} lacks the rows of {source} and does not say so")
    }

    pub fn needed(source: &str) -> String {
        format!("{source} is queried, but it has none of the rows")
    }

    pub fn moment(number: u32) -> String {
        format!(
            "the result of query {number} says that its prices are from the same moment, but they \
             are not"
        )
    }

    pub const WHOLE: &str = "no result is complete";

    pub fn tried(source: &str, node: &str) -> String {
        format!("{source} counts as missing, but {node} was not asked")
    }

    pub fn served_stale(node: &str, age: Span) -> String {
        format!("{node} reads data that is {} old", short_duration(age))
    }

    pub fn forward(node: &str) -> String {
        format!("{node} has gone back to older data")
    }

    pub fn order(node: &str) -> String {
        format!("{node} has executed an order twice")
    }
}

// Rules of the algorithm: why each line exists.

pub const RULES: &[(&str, &str)] = &[
    (
        "prove-first",
        "A source may be skipped only with a proof that it has none of the rows, and an old \
         catalog proves nothing.",
    ),
    (
        "filter-above-left-join",
        "A left join keeps rows without a partner. If it ran after the filter, rows whose partner \
         was filtered out would stay in the result (Galindo-Legaria and Rosenthal 1997).",
    ),
    (
        "next-replica",
        "A query over several sources fails as soon as one of them does, so it needs a second way \
         to each.",
    ),
    (
        "count-once",
        "A sub-query that is sent twice brings its rows twice, so only the first may count, as \
         with the backup tasks of MapReduce (Dean and Ghemawat 2004).",
    ),
    (
        "limit-again",
        "Each source sends its own first rows, and together these are too many. Trino applies a \
         limit again unless the source guarantees it (pull request 7490, 2021).",
    ),
    (
        "sum-and-count",
        "An average cannot be averaged, but its sum and its count can be added (Gray and others \
         1997).",
    ),
    (
        "say-missing",
        "A partial sum is a wrong number unless it says so. Elasticsearch returns partial results \
         by default, and lists the shards that failed.",
    ),
    (
        "age-of-data",
        "Rows from a replica are already old when they arrive. HTTP caches add up the age along \
         the way, too (Fielding, Nottingham and Reschke 2022).",
    ),
    (
        "one-moment",
        "Correct prices of different moments can add up to a value that never existed (Guo and \
         others 2004).",
    ),
    (
        "reject-old",
        "A replica that hears nothing does not know that it is behind. Only a bound on the age of \
         its data makes it reject a sub-query.",
    ),
    ("time-at-source", "Only the source knows how old its data is. The engine cannot find it out."),
    (
        "sell-once",
        "Networks deliver messages twice, so an order needs a number that the exchange remembers.",
    ),
    (
        "only-forward",
        "Messages overtake each other. Without this line a replica shows a price, and then an \
         older one.",
    ),
];

// Model checks: each title names the faults and the property that the check examines in every
// interleaving.

pub const CHECKS: &[Phrase] = &[
    phrase("equal-crashes", "Replicas crash: the result equals that of a single database", ""),
    phrase("said-crashes", "Replicas crash: the result names what is missing", ""),
    phrase("once-paused", "A replica pauses and is late: its source counts once", ""),
    phrase("say-missing", "Broken rule: a missing source is not named", ""),
    phrase("count-once", "Broken rule: the late rows of a replica count as well", ""),
];

/// Returns the title of the check with this id.
pub const fn check(id: &str) -> &'static str {
    phrase_by_id(id, CHECKS).title
}

// Metrics.

/// The metrics of a run: export name and label.
pub const METRICS: &[(&str, &str)] = &[
    ("latency_ms", "Time of a result, ms"),
    ("latency_p99_ms", "99 of 100 results within, ms"),
    ("bytes", "Bytes of rows per result"),
    ("age_ms", "Age of the oldest part, ms"),
    ("per_second", "Results per second"),
    ("answered", "Results"),
    ("partial", "Partial results"),
    ("stale", "Results that say they are stale"),
    ("one_moment", "Results with prices from the same moment"),
    ("sub_queries", "Sub-queries sent"),
    ("replies", "Replies with rows"),
    ("hedged", "Sub-queries sent twice because slow"),
    ("failed_over", "Sub-queries sent to the next replica"),
    ("remembered", "Sub-queries found in the cache"),
    ("copied_bytes", "Bytes of the central copy"),
    ("lost_dollars", "Lost by trading on results, $"),
];

pub const LONGEST: &str = "longest service time + 4 delays";
pub const SUM: &str = "all service times + 2 delays per query and sub-query";

/// The parameter sweeps, each with a hint on what to watch.
pub const SWEEPS: &[Phrase] = &[
    phrase(
        "sources",
        "What more sources cost",
        "Sub-queries that run at once take as long as the longest, which grows like the logarithm \
         of their number. One after another they take the sum. Hedging shortens the longest.",
    ),
    phrase(
        "pushdown",
        "What pushdown saves",
        "With pushdown a source groups its rows and sends one for every symbol. Without it, every \
         row of the table is sent.",
    ),
    phrase(
        "cache",
        "What a cache gains, and how old its rows are",
        "The longer rows may be reused, the sooner results come and the older they are. A \
         freshness bound limits their age.",
    ),
    phrase(
        "workers",
        "How many workers keep the sources busy",
        "60 queries are sent at once. More workers help until a replica works without a pause. \
         From then on only another replica helps.",
    ),
];

pub const PHRASES: Phrases = Phrases {
    guarantees: GUARANTEES,
    parts: PARTS,
    experiments: EXPERIMENTS,
    checks: CHECKS,
    exported: EXPORTED,
    elsewhere: &[],
};
