//! Phrases that several texts share, such as "ships 40 items", "60 or 130" and shortened lists of
//! versions. One phrase states the correct stock. Another explains why a delivery or shipment
//! applied twice after a stock count.
//!
//! A *movement* is a delivery or a shipment. In a *stock count*, a person counts the items on the
//! shelves.

use crate::checks::stock_counts::ExpectedStock;
use crate::engine::message::ShownStock;
use crate::engine::record::Tag;
use crate::engine::version::{Vector, dots, dotted, letter, number, signed, versions, warehouse};
use lesson::Caption;
use lesson::kit::words::{english_list, pluralize};
use sim::{Dot, NodeId};
use std::fmt;

/// Formats an item count, such as "1 item" or "−2 items".
pub(crate) fn items(count: i64) -> String {
    let sign = if count < 0 { "−" } else { "" };
    format!("{sign}{}", pluralize(count.unsigned_abs(), "item"))
}

/// Describes a movement, such as "receives 20 items" or "ships 40 items".
pub(crate) fn describe_movement(delta: i64) -> String {
    let verb = if delta < 0 { "ships" } else { "receives" };
    format!("{verb} {}", pluralize(delta.unsigned_abs(), "item"))
}

/// Describes a shipment, such as "a shipment of 40 items".
pub(crate) fn shipment(asked: i64) -> String {
    format!("a shipment of {}", items(asked))
}

/// States the correct stock, such as "the movements make 90" or "the latest count found 77".
pub(crate) fn describe_correct_stock(expected: &ExpectedStock) -> String {
    let stock = number(expected.stock);
    match expected.count {
        None => format!("the movements make {stock}"),
        Some((_, found)) if found == expected.stock => format!("the latest count found {stock}"),
        Some((_, found)) => {
            format!("the latest count, {}, and the movements since make {stock}", number(found))
        }
    }
}

/// Returns an extra sentence if a stock count made the shown stock wrong, or else an empty string.
///
/// That happens if the counting warehouse had not heard of an earlier movement. The counted items
/// already reflect that movement, and a later merge applies it again.
///
/// The sentence starts with ". ", so that it can be appended to an unfinished one.
pub(crate) fn counted_twice(expected: &ExpectedStock, shows: &ShownStock) -> String {
    let Some((count, _)) = expected.count.filter(|_| expected.is_explained(shows)) else {
        return String::new();
    };
    let missed = match expected.missed.as_slice() {
        [(dot, delta)] => format!("the {} of {}", signed(*delta), dotted(*dot)),
        all => format!("{} earlier writes", all.len()),
    };
    format!(
        ". Count {} already includes {missed}, which its warehouse had not heard of, so the merge \
         applies that change twice",
        dotted(count)
    )
}

/// Lists up to three versions, such as "A.2 and B.1". For more, returns only their number.
pub(crate) fn short_list(all: &[Dot]) -> String {
    if all.len() > 3 { versions(all.len()) } else { dots(all) }
}

/// Returns a suffix such as " at [2, 1, 0]". Under last-writer-wins the vector has no entries, and
/// the suffix is empty.
pub(crate) fn vector_suffix(vector: &Vector) -> String {
    if vector.warehouses == 0 { String::new() } else { format!(" at {vector}") }
}

pub(crate) fn tag_label(tag: Option<&Tag>) -> String {
    tag.map_or_else(|| "the opening stock".to_string(), Tag::to_string)
}

/// Returns a warehouse's name in a caption.
pub(super) fn actor(id: NodeId) -> Caption {
    Caption::node(id, warehouse(id))
}

/// Lists warehouses by name, such as "Warehouses B and C".
pub(crate) fn warehouses(ids: &[NodeId]) -> String {
    match ids {
        [only] => warehouse(*only),
        _ => format!("Warehouses {}", letters(ids)),
    }
}

/// Lists warehouses by letter, such as "A and B".
pub(crate) fn letters(ids: &[NodeId]) -> String {
    english_list(&ids.iter().map(|id| letter(*id).to_string()).collect::<Vec<String>>())
}

impl fmt::Display for ShownStock {
    /// Formats as "90" or "60 or 130". A stock that several versions share is listed once.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ShownStock::One(stock) => f.write_str(&number(*stock)),
            ShownStock::Open(stocks) => {
                let first =
                    stocks.iter().enumerate().filter(|(at, it)| !stocks[..*at].contains(it));
                let all: Vec<String> = first.map(|(_, stock)| number(*stock)).collect();
                f.write_str(&all.join(" or "))
            }
        }
    }
}
