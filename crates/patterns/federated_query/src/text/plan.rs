//! The text of the **Plan** panel: operator names, column headings, sub-query statuses and labels
//! of alternative plans. Also explains the planner's decisions, with estimated times and sizes, and
//! words the manager's query for the panel and the story. The query's title in the scene is in
//! `scene/screen.rs`.

use super::{are, money};
use crate::Join;
use crate::engine::plan::{Estimate, Plan};
use crate::engine::queries::Question;
use crate::engine::relation::{Expr, Name};
use lesson::Switch;
use lesson::kit::words::{english_list, pluralize};

// The planner's decisions.

/// The catalog's layout version and the newest one. A layout says which source holds which rows.
pub(crate) type Layouts = (u32, u32);

/// Returns the singular or plural verb to agree with the number of `names`.
fn verb<T>(names: &[T], one: &'static str, several: &'static str) -> &'static str {
    if names.len() == 1 { one } else { several }
}

pub(crate) fn trusts_stale((version, newest): Layouts) -> String {
    format!(
        "The engine trusts layout {version} of its catalog, although there is a layout {newest}, \
         because that rule is off."
    )
}

pub(crate) fn proves_nothing((version, newest): Layouts, table: &Name) -> String {
    format!(
        "The catalog has layout {version}, but there is a layout {newest}. Its ranges prove \
         nothing, so every source of {table} is queried."
    )
}

pub(crate) fn pruned(source: &Name, table: &Name, range: &str, proof: &Expr) -> String {
    format!("{source} is not asked for {table}: it has only {range}, and the query needs {proof}.")
}

pub(crate) fn filter(names: &[Name], condition: &Expr) -> String {
    let filter = verb(names, "filters", "filter");
    format!("{} {filter} by {condition}.", english_list(names))
}

pub(crate) fn cannot_filter(names: &[Name], condition: &Expr) -> String {
    format!("{} cannot filter by {condition}, so the engine does.", english_list(names))
}

pub(crate) fn engine_filters(condition: &Expr) -> String {
    format!("The engine filters by {condition}, because pushdown is off.")
}

pub(crate) fn columns(table: &Name, columns: &str) -> String {
    format!("Of {table}, only these columns are sent: {columns}.")
}

pub(crate) fn groups_whole(names: &[Name]) -> String {
    match names {
        [one] => format!("{one} groups the rows itself."),
        _ => {
            format!("No group has rows at two sources, so {} group their own.", english_list(names))
        }
    }
}

pub(crate) const COUNT_DISTINCT: &str =
    "The engine counts the different values itself, because two sources may have the same one.";

pub(crate) fn engine_groups(partials: u64, rows: u64) -> String {
    format!(
        "The engine groups the rows itself. The rows take {}, and partial groups would take {}.",
        size(rows),
        size(partials)
    )
}

pub(crate) fn partial_aggregates(names: &[Name]) -> String {
    let group = verb(names, "works out its", "work out their");
    format!("{} {group} share of every group, and the engine combines them.", english_list(names))
}

pub(crate) const SUMS_AND_COUNTS: &str =
    "An average is sent as a sum and a count, because an average of averages can be wrong.";

pub(crate) const AVERAGES_AVERAGED: &str =
    "The averages of the sources are averaged, because that rule is off.";

pub(crate) fn distinct(names: &[Name]) -> String {
    format!("{} {} each different row once.", english_list(names), verb(names, "sends", "send"))
}

pub(crate) fn limits_itself(names: &[Name]) -> String {
    format!("{} {} the limit.", english_list(names), verb(names, "applies", "apply"))
}

fn first_rows(names: &[Name], take: u64, is_sorted: bool) -> String {
    let first = if is_sorted { "their first" } else { "any" };
    format!("{} send {first} {take} rows", english_list(names))
}

pub(crate) fn limits_again(names: &[Name], take: u64, is_sorted: bool) -> String {
    format!("{}, and the engine applies the limit again.", first_rows(names, take, is_sorted))
}

pub(crate) fn limits_once(names: &[Name], take: u64, is_sorted: bool) -> String {
    let rows = first_rows(names, take, is_sorted);
    format!("{rows}, and the engine takes all of them, because that rule is off.")
}

pub(crate) fn becomes_inner(condition: &Expr) -> String {
    format!("{condition} is never true of NULL, so the left join becomes an inner join.")
}

pub(crate) fn above_left_join(condition: &Expr) -> String {
    format!("{condition} may be true of NULL, so it is applied above the left join.")
}

pub(crate) fn below_left_join(condition: &Expr) -> String {
    format!("{condition} is applied below the left join, because that rule is off.")
}

pub(crate) fn inferred(one: &Name, other: &Name, condition: &Expr) -> String {
    format!("{one} = {other}, so {condition} is applied, too.")
}

pub(crate) fn colocated_join(names: &[Name], [left, right]: [&Name; 2]) -> String {
    let join = verb(names, "joins", "join");
    format!(
        "{} {join} {left} and {right}, because matching rows are at the same source.",
        english_list(names)
    )
}

pub(crate) fn bind_join(keys: &Expr, names: &[Name], cost: &Estimate, hash: &Estimate) -> String {
    format!(
        "The values of {keys} are sent to {}, and only matching rows come back. That takes about \
         {}; fetching both sides at once would take {}.",
        english_list(names),
        cost_of(cost),
        cost_of(hash)
    )
}

pub(crate) fn hash_join([left, right]: &[Vec<Name>; 2], cost: &Estimate) -> String {
    format!(
        "To join {} with {}, the engine fetches both sides at once. That takes about {}.",
        english_list(left),
        english_list(right),
        cost_of(cost)
    )
}

/// Compares the estimated costs of three plans: full pushdown (`maximal`), fetching whole tables
/// (`no_pushdown`), and the `chosen` plan.
pub(crate) fn cost_comparison(
    maximal: &Estimate,
    no_pushdown: &Estimate,
    chosen: &Estimate,
) -> String {
    format!(
        "If sources did all that they can, the query would take about {}. Whole tables would take \
         {}, and this plan takes {}.",
        cost_of(maximal),
        cost_of(no_pushdown),
        cost_of(chosen)
    )
}

fn lag_clause(lag_us: Option<u64>) -> String {
    lag_us.map_or_else(String::new, |max_lag| format!(" at most {} behind", ms(max_lag)))
}

pub(crate) fn no_replica(source: &Name, lag_us: Option<u64>) -> String {
    format!("No replica of {source} is{}.", lag_clause(lag_us))
}

pub(crate) fn one_replica(source: &Name) -> String {
    format!("{source} has one replica.")
}

/// Explains that `replica` was chosen as the fastest. `eligible` is the number of candidates.
pub(crate) fn fastest_replica(
    source: &Name,
    replica: u32,
    eligible: usize,
    latency_us: u64,
    lag_us: Option<u64>,
) -> String {
    format!(
        "Replica {replica} of {source} is asked. Of {eligible} replicas{} it is the fastest, with \
         {}.",
        lag_clause(lag_us),
        ms(latency_us)
    )
}

fn cost_of(estimate: &Estimate) -> String {
    format!("{} and {}", ms(estimate.time_us), size(estimate.bytes))
}

/// Formats microseconds: `2.6 ms`.
fn ms(us: u64) -> String {
    format!("{}.{}\u{a0}ms", us / 1_000, us % 1_000 / 100)
}

/// Formats a size: `1.2 kB`.
fn size(bytes: u64) -> String {
    match bytes {
        0..1_000 => format!("{bytes}\u{a0}B"),
        _ => format!("{}.{}\u{a0}kB", bytes / 1_000, bytes % 1_000 / 100),
    }
}

// The tree.

pub(crate) const COLUMNS: [&str; 4] = ["rows", "bytes", "time", "age"];
pub(crate) const AT_ENGINE: &str = "engine";
pub(crate) const FROM: &str = "from";
pub(crate) const AGE: &str = "age";

pub(crate) const REPLICAS_TAKE_TURNS: &str =
    "Replicas take turns, and the primary is asked last, to spare it.";

/// Returns the short name of an operator. Its columns and conditions appear in its detail view.
pub(crate) fn operator(plan: &Plan) -> String {
    match plan {
        Plan::Scan(scan) => format!("Scan {}", scan.table),
        Plan::Nothing(_) => "No rows".to_string(),
        Plan::Filter(..) => "Filter".to_string(),
        Plan::Project(..) => "Pick columns".to_string(),
        Plan::Join(join) => join.kind.to_string(),
        Plan::Aggregate(..) => "Aggregate".to_string(),
        Plan::Sort(..) => "Sort".to_string(),
        Plan::Union(_) => "Union".to_string(),
        Plan::Limit(..) | Plan::Distinct(_) => plan.to_string(),
    }
}

/// Returns the title of the plan tree. `number` is `None` if the query has not been sent.
pub(crate) fn title(number: Option<u32>, question: &str) -> String {
    match number {
        Some(number) => format!("Query {number}: {question}"),
        None => format!("Not sent yet: {question}"),
    }
}

/// Summarizes a result: its row count, its total (given in cents) if any, and the missing sources.
pub(crate) fn result(rows: usize, total: Option<i64>, missing: &[&str]) -> String {
    let mut text = pluralize(rows as u64, "row");
    if let Some(total) = total {
        text += &format!(", {} in all", money(total));
    }
    if !missing.is_empty() {
        text += &format!(", but {} {} missing", english_list(missing), are(missing));
    }
    text
}

/// Returns the label of an alternative plan, such as "bind join, pushdown".
pub(crate) fn alternative_label(join: Join, pushdown: Switch) -> String {
    let join = match join {
        Join::Bind => "bind join",
        Join::Hash => "hash join",
        Join::Cheapest => "cheapest join",
    };
    match pushdown {
        Switch::On => format!("{join}, pushdown"),
        Switch::Off => format!("{join}, no pushdown"),
    }
}

/// Returns the origin label for cached rows.
pub(crate) fn cached(source: &str) -> String {
    format!("{source}, from the cache")
}

/// The status of a sub-query, for display.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum SubQueryStatus<'s> {
    /// The query has not been sent yet.
    NotSent,
    /// The query has not been sent yet, and the engine will read its own copy of the source's
    /// tables.
    WillReadCopy,
    /// The sub-query is part of a bind join, and waits for the join's other side to supply the keys
    /// to look up.
    WaitingForKeys,
    /// The sub-query is ready, but execution is sequential and another one is running.
    WaitingForTurn,
    /// The sub-query has been sent to the source.
    Sent,
    /// No replica returned rows.
    Missing,
    /// The sub-query was skipped, because its bind join has no keys to look up.
    Skipped,
    /// The rows have arrived. Holds the name of their origin, and the formatted age of their data
    /// on arrival.
    Done(&'s str, &'s str),
}

pub(crate) fn status_text(source: &str, status: SubQueryStatus<'_>) -> String {
    match status {
        SubQueryStatus::NotSent => format!("This sub-query will go to {source}."),
        SubQueryStatus::WillReadCopy => {
            format!("The engine will read it from its copy of the tables of {source}.")
        }
        SubQueryStatus::WaitingForKeys => {
            format!("{source} is queried when the keys for it are known.")
        }
        SubQueryStatus::WaitingForTurn => {
            format!("{source} is queried when the earlier sub-queries have finished.")
        }
        SubQueryStatus::Sent => {
            format!("{source} has the sub-query and has not sent its rows yet.")
        }
        SubQueryStatus::Missing => format!("No replica of {source} has what is needed."),
        SubQueryStatus::Skipped => format!("There is no key to ask {source} for."),
        SubQueryStatus::Done(from, age) => {
            format!("The rows came from {from}. Their data was {age} old on arrival.")
        }
    }
}

pub(crate) fn attempts(count: u64) -> String {
    format!("It was sent to {count} replicas, and the rows of one count.")
}

pub(crate) fn keys(count: u32) -> String {
    format!("It was sent with {}.", pluralize(count, "key"))
}

pub(crate) const NO_ROWS_YET: &str = "There are no rows before the query is sent.";

/// Returns the portfolio manager's question, without a question mark.
pub(crate) fn question_text(question: &Question) -> String {
    match question {
        Question::Holdings { client } | Question::Portfolio { client } => {
            format!("what are the holdings of client {client} worth now")
        }
        Question::Exposure { sector: None } => "how much is invested in each sector".to_string(),
        Question::Exposure { sector: Some(sector) } => {
            format!("how much is invested in the sector “{sector}”")
        }
        Question::OverLimit { risk } => {
            format!("which clients with the risk profile “{risk}” hold more than their limit")
        }
        Question::Movers { limit: 1, .. } => "which price moved most".to_string(),
        Question::Largest { limit: 1 } => "which position is the largest".to_string(),
        Question::Crowded { limit: 1 } => {
            "which share is held most often, and what is the average holding".to_string()
        }
        Question::Movers { limit, .. } => format!("which {limit} prices moved most"),
        Question::Largest { limit } => format!("which {limit} positions are the largest"),
        Question::Crowded { limit } => {
            format!("which {limit} shares are held most often, and what is the average holding")
        }
    }
}
