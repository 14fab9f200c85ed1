//! The sentences of a story's last part.

use crate::checks::stock_counts::ExpectedStock;
use crate::engine::message::ShownStock;
use crate::engine::record::{Record, Tag};
use crate::engine::version::{Writer, dotted, letter, number, signed, warehouse};
use crate::text::names::{describe_correct_stock, shipment};
use sim::{Dot, NodeId};

/// For runs in which a warehouse may show several stocks until a person decides.
pub(crate) const UNSETTLED: &str =
    "For a time, a warehouse knew every movement but did not show their total.";

/// Describes the rejected shipments, each given with its number of items.
pub(crate) fn rejected(all: &[(Writer, i64)]) -> Option<String> {
    Some(match all {
        [] => return None,
        [(who, asked)] => format!("{who} rejected {}.", shipment(*asked)),
        [(a, _), (b, _)] if a != b => format!("{a} and {b} each rejected a shipment."),
        _ => format!("{} shipments were rejected.", all.len()),
    })
}

/// Describes the requests of one `kind` that got no reply. `clerks` has the sender of each.
pub(crate) fn unanswered(clerks: &[Writer], kind: &str) -> Option<String> {
    Some(match clerks {
        [] => return None,
        [who] => format!("A {kind} by {who} has had no reply."),
        [a, b] if a != b => format!("A {kind} by {a} and one by {b} have had no reply."),
        _ => format!("{} {kind}s have had no reply.", clerks.len()),
    })
}

/// Describes the lost writes. The first is `dot`, which changed the stock by `delta`.
pub(crate) fn overwritten(dot: Dot, delta: Option<i64>, losses: u32) -> String {
    let delta = delta.map_or(String::new(), |delta| format!(" ({})", signed(delta)));
    match losses {
        ..=1 => format!("Write {}{delta} was overwritten unread.", dotted(dot)),
        _ => format!("{losses} writes were overwritten unread, first {}{delta}.", dotted(dot)),
    }
}

pub(crate) fn deficit(who: NodeId, stock: i64) -> String {
    format!("The stock at {} fell below zero, to {}.", warehouse(who), number(stock))
}

/// Names the difference between two records that show the same stock.
pub(crate) fn different_records(
    (a, of_a): (NodeId, &Record),
    (b, of_b): (NodeId, &Record),
) -> String {
    let [a, b] = [a, b].map(letter);
    let tag = |record: &Record| match record.record_tag() {
        Some(Tag::Time(time)) => format!("the timestamp {time}"),
        Some(vector) => format!("the vector {vector}"),
        None => "no write".to_string(),
    };
    let difference = if tag(of_a) == tag(of_b) {
        format!("{a} and {b} hold different versions")
    } else {
        format!("{a} has {}, but {b} has {}", tag(of_a), tag(of_b))
    };
    format!("Despite equal stocks, the warehouses ended up with different records: {difference}.")
}

/// Compares the stock in each warehouse's record with the correct one, if there is one.
pub(crate) fn stock(shown: &[ShownStock], expected: Option<&ExpectedStock>) -> String {
    let all = match shown.len() {
        2 => "Both records".to_string(),
        many => format!("All {many} records"),
    };
    let stocks = || shown.iter().flat_map(ShownStock::all).copied();
    let (least, most) = (stocks().min().unwrap_or(0), stocks().max().unwrap_or(0));
    let is_open = shown.iter().any(|it| matches!(it, ShownStock::Open(_)));
    let wait = if is_open { " until a person decides" } else { "" };
    let say = match shown {
        _ if least == most => format!("{all} say {}{wait}", number(least)),
        [first, others @ ..] if first.all().len() <= 3 && others.iter().all(|it| it == first) => {
            format!("{all} say {first}{wait}")
        }
        _ => format!("The records range from {} to {}{wait}", number(least), number(most)),
    };
    match expected {
        None => format!("{say}."),
        Some(it) if (least, most) != (it.stock, it.stock) => {
            format!("{say}, but {}.", describe_correct_stock(it))
        }
        Some(_) if least < 0 => format!("{say}, because more was shipped than there was."),
        Some(_) => format!("{say}, which is the right stock."),
    }
}
