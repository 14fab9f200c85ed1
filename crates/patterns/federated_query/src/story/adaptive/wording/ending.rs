//! The sentences of the story's last part. `adaptive/ending.rs` decides which ones are shown.

use crate::text::{money, short_duration};
use lesson::kit::words::{english_list, pluralize};
use sim::Span;

/// Returns the subject of a sentence about the queries with these numbers.
fn queries(numbers: &[u32]) -> Option<String> {
    Some(match numbers {
        [] => return None,
        [one] => format!("Query {one}"),
        [one, other] => format!("Queries {one} and {other}"),
        _ => format!("{} queries", numbers.len()),
    })
}

pub(crate) fn unanswered(numbers: &[u32]) -> Option<String> {
    Some(format!("{} got no result.", queries(numbers)?))
}

/// `sources` are those that any of these results lacks.
pub(crate) fn partial(numbers: &[u32], sources: &[String]) -> Option<String> {
    Some(format!(
        "{} got a partial result, with {} missing.",
        queries(numbers)?,
        english_list(sources)
    ))
}

pub(crate) fn stale(numbers: &[u32]) -> Option<String> {
    Some(format!("{} got a result marked as stale.", queries(numbers)?))
}

pub(crate) fn unconfirmed_orders(count: u32) -> Option<String> {
    (count > 0).then(|| format!("{} got no reply.", pluralize(count, "sell order")))
}

/// `loss` is in cents, and negative for a gain.
pub(crate) fn sales(loss: i64) -> String {
    match loss {
        0 => "Selling brought the expected amount.".to_string(),
        1.. => format!("Selling brought {} less than expected.", money(loss)),
        _ => format!("Selling brought {} more than expected.", money(-loss)),
    }
}

/// `is` is the verb for the age, which depends on whether the engine can know it.
pub(crate) fn last_result(is: &str, age: Span) -> String {
    format!("The last result’s data {is} up to {} old.", short_duration(age))
}

pub(crate) const NO_QUERY: &str = "The manager sent no query.";
