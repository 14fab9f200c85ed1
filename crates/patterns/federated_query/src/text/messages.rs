//! The names of messages. The scene uses labels such as "all prices" and "Partial result". The
//! diagram and captions use titles such as "Sub-query" and "Retry". Both use short table names.

use super::money;
use crate::Federation;
use crate::engine::message::Message;
use crate::engine::plan::Plan;
use crate::engine::queries::Question;
use crate::engine::relation::{Comparison, Expr, unqualified};
use crate::engine::split::Request;
use lesson::kit::words::pluralize;

/// Returns a one-word description of a table's content.
fn table(name: &str) -> &str {
    match name {
        "quotes" => "prices",
        "ticks" => "history",
        other => other,
    }
}

/// Returns the scene's word for a table's content. The scene calls positions "holdings".
pub(crate) fn table_in_scene(name: &str) -> &str {
    if name == "positions" { "holdings" } else { table(name) }
}

/// Returns the long and the short label for the rows that a sub-query requests.
fn request_labels(lesson: &Federation, query: &Request, table: &str) -> (String, String) {
    let both = |label: String| (label.clone(), label);
    let has = |is_match: fn(&Plan) -> bool| query.plan.operators().into_iter().any(is_match);
    match (query.keys, &lesson.question) {
        (Some(keys), _) => both(pluralize(keys, "key")),
        (None, Question::Portfolio { client }) if has(selects_one_client) => {
            (format!("client {client} only"), format!("client {client}"))
        }
        _ if has(|it| matches!(it, Plan::Limit(..))) => both(format!("top {}", lesson.top)),
        _ if has(|it| matches!(it, Plan::Aggregate(_, keys, _) if !keys.is_empty())) => {
            ("subtotals".to_string(), "sums".to_string())
        }
        _ if has(|it| matches!(it, Plan::Filter(..) | Plan::Nothing(_))) => {
            (format!("some {table}"), table.to_string())
        }
        _ => (format!("all {table}"), table.to_string()),
    }
}

/// Whether `operator` is a filter with an equality condition on the client's ID.
fn selects_one_client(operator: &Plan) -> bool {
    let Plan::Filter(_, predicate) = operator else { return false };
    predicate.conjuncts().iter().any(|condition| {
        let Expr::Compare(Comparison::Equal, left, _) = condition else { return false };
        matches!(&**left, Expr::Column(label) if unqualified(label) == "client_id")
    })
}

/// Returns the long and the short label of a message in the scene. Both are empty for an update
/// from a primary to a replica.
pub(crate) fn capsule(lesson: &Federation, message: &Message) -> (String, String) {
    labels(lesson, message, table_in_scene)
}

/// Returns the long and the short label of a message, in which `table_word` names the tables.
fn labels(
    lesson: &Federation,
    message: &Message,
    table_word: fn(&str) -> &str,
) -> (String, String) {
    let pair = |long: String, short: &str| (long, short.to_string());
    match message {
        Message::Ask { .. } => pair("Query".into(), "Query"),
        Message::Query { id, query, .. } => {
            let table = query.tables.last().map_or("rows", |name| table_word(name));
            // Query number 0 marks a request that fills the central copy.
            if id.query == 0 {
                pair(format!("Copy {table}"), "Copy")
            } else {
                request_labels(lesson, query, table)
            }
        }
        Message::Rows { rows, .. } => {
            let rows = pluralize(rows.rows().len() as u64, "row");
            (rows.clone(), rows)
        }
        Message::TooOld { .. } => pair("too old".into(), "too old"),
        Message::Answer(answer) if answer.missing.is_empty() => pair("Result".into(), "Result"),
        Message::Answer(_) => pair("Partial result".into(), "Partial"),
        Message::Replicate { .. } => Default::default(),
        Message::Sell { symbol, shares, .. } => pair(format!("Sell {shares} {symbol}"), "Sell"),
        Message::Sold { paid, .. } => pair(format!("Sold at {}", money(*paid)), "Sold"),
    }
}

/// Returns the name of a message in the diagram and the captions.
pub(crate) fn message_title(lesson: &Federation, message: &Message) -> String {
    let (label, _) = labels(lesson, message, table);
    match message {
        Message::Ask { number } => format!("{label} {number}"),
        Message::Answer(answer) => format!("{label} {}", answer.number),
        Message::Query { id, .. } if id.attempt > 1 => format!("Retry ({label})"),
        Message::Query { id, .. } if id.query > 0 => format!("Sub-query ({label})"),
        Message::TooOld { .. } => format!("Rejection ({label})"),
        Message::Replicate { as_of, .. } => format!("Update (as of {as_of})"),
        _ => label,
    }
}
