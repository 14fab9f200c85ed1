//! The sentences that describe a violation of a guarantee, or say why it does not apply.

use crate::text::{money, short_duration};

/// Reasons why a guarantee does not apply.
pub(crate) mod unless {
    pub(crate) const NO_BOUND: &str = "there is no freshness bound";
    pub(crate) const READS_THE_PAST: &str =
        "sources read the data of one past moment, however old it is";
    pub(crate) const COPIES_ANY_AGE: &str = "the central copy takes data of any age";
    pub(crate) const STALE_CATALOG: &str = "a stale catalog proves nothing";
    pub(crate) const CHANGED_UNIT: &str =
        "a feed has switched to cents, and its adapter expects dollars";
    pub(crate) const SKEWED: &str =
        "a clock was set, and the age of data is measured with two clocks";
}

/// Descriptions of guarantee violations.
pub(crate) mod broken {
    use super::{money, short_duration};
    use crate::engine::relation::{Error, Value};
    use lesson::kit::words::pluralize;
    use sim::{LocalTime, Span};

    /// A query result's row count, and its total in cents if it has a `value` column.
    pub type Sum = (u64, Option<i64>);

    fn describe_sum((rows, total): Sum) -> String {
        let rows = pluralize(rows, "row");
        total.map_or(rows.clone(), |cents| format!("{rows} worth {}", money(cents)))
    }

    pub(crate) fn no_evaluation(why: &Error) -> String {
        format!("a single database cannot evaluate the query: {why}")
    }

    pub(crate) fn equal(number: u32, got: Sum, expected: Sum) -> String {
        let (got, expected) = (describe_sum(got), describe_sum(expected));
        format!("the result of query {number} has {got}, but a single database gives {expected}")
    }

    pub(crate) fn rows(number: u32) -> String {
        format!("the result of query {number} has other rows than a single database gives")
    }

    /// Describes a wrong value in the result of query `number`. `cell` holds the name of its column
    /// and the key of its row, if they are known.
    pub(crate) fn value(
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

    pub(crate) fn other_version(source: &str) -> String {
        format!("rows of {source} are from a version that it never had")
    }

    pub(crate) fn other_time(source: &str, claimed: LocalTime, until: LocalTime) -> String {
        format!(
            "the result says that the rows of {source} were current at {claimed}, but newer ones \
             came at {until}"
        )
    }

    pub(crate) fn no_origin(row: usize) -> String {
        format!("row {row} of the result does not say where it is from")
    }

    pub(crate) fn bound(source: &str, age: Span, bound: Span) -> String {
        format!(
            "rows of {source} are {} old, and the bound is {}",
            short_duration(age),
            short_duration(bound)
        )
    }

    pub(crate) fn once(number: u32, rows: u64) -> String {
        format!("query {number} also counts {} of a second replica", pluralize(rows, "row"))
    }

    pub(crate) fn unreported_missing(number: u32, source: &str) -> String {
        format!("the result of query {number} lacks the rows of {source} and does not say so")
    }

    pub(crate) fn overlooked(number: u32, source: &str) -> String {
        format!(
            "the result of query {number} lacks rows that {source} was not asked for, and does not \
             say so"
        )
    }

    pub(crate) fn needed(source: &str) -> String {
        format!("{source} is queried, but it has none of the rows")
    }

    pub(crate) fn moment(number: u32) -> String {
        format!(
            "the result of query {number} says that its prices are from the same moment, but they \
             are not"
        )
    }

    pub(crate) const WHOLE: &str = "no result is complete";

    pub(crate) fn tried(source: &str, node: &str) -> String {
        format!("{source} counts as missing, but {node} was not asked")
    }

    pub(crate) fn served_stale(node: &str, age: Span) -> String {
        format!("{node} reads data that is {} old", short_duration(age))
    }

    pub(crate) fn forward(node: &str) -> String {
        format!("{node} has gone back to older data")
    }

    pub(crate) fn order(node: &str) -> String {
        format!("{node} has executed an order twice")
    }
}
