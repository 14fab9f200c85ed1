//! The text of each guarantee: its statement, its explanation, its name in exports, why it may not
//! apply, and the message for a violation. The titles of the model checks are here too.

use super::{money, short_duration};
use crate::lesson::phrase::phrase_by_id;
use crate::lesson::{Phrase, phrase};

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
pub(super) const EXPORTED: &[(&str, &str)] = &[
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
    pub const CHANGED_UNIT: &str = "a feed has switched to cents, and its adapter expects dollars";
    pub const SKEWED: &str = "a clock was set, and the age of data is measured with two clocks";
}

/// Descriptions of guarantee violations.
pub mod broken {
    use super::{money, short_duration};
    use crate::engine::relation::{Error, Value};
    use crate::kit::words::pluralize;
    use crate::sim::{LocalTime, Span};

    /// A query result's row count, and its total in cents if it has a `value` column.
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

    /// Describes a wrong value in the result of query `number`. `cell` holds the name of its column
    /// and the key of its row, if they are known.
    pub fn value(
        number: u32,
        cell: Option<(&str, &Value)>,
        got: &Value,
        expected: &Value,
    ) -> String {
        let subject = match cell {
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

// Titles of the model checks. Each names the faults, then the property that is checked.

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
