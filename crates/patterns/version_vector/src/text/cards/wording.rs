//! The text on the card of a warehouse or a clerk in **State**: labels, values and the summary
//! line. Includes how siblings (conflicting versions) are written in a badge, as in "130 | 60", and
//! on a warehouse's lane in the diagram.

use crate::engine::message::ShownStock;
use crate::engine::record::Tag;
use crate::engine::version::{Value, Version, dotted, number, signed, versions, warehouse};
use crate::text::VERSION;
use lesson::kit::words::pluralize;
use sim::{Dot, NodeId, SortedMap};

pub(crate) const STOCK: &str = "stock";
pub(crate) const UNCOUNTED: &str = "known, but not counted";
pub(crate) const VECTOR: &str = "vector";
pub(crate) const MOVEMENTS: &str = "movements";
pub(crate) const WRITES: &str = "writes of its own";
pub(crate) const KNOWN: &str = "known to have this record";
pub(crate) const NONE: &str = "none";
pub(crate) const HAS_READ: &str = "has read";
pub(crate) const HAS_READ_NOTHING: &str = "has read nothing";
pub(crate) const WHAT_IT_READ: &str = "these writes";
pub(crate) const REPLACES: &str = "the next write replaces";
pub(crate) const WHAT_WAS_READ: &str = "what was read";
pub(crate) const NOTHING: &str = "nothing";
pub(crate) const NOTHING_YET: &str = "nothing, until a person decides";
pub(crate) const UNREAD: &str = "not read";
pub(crate) const OPENING: &str = "opening";

/// Describes one entry of a vector: the vector includes `count` writes made at warehouse `who`.
pub(crate) fn entry(who: NodeId, count: u64) -> String {
    format!("{} made at {} counted here", pluralize(count, "write"), warehouse(who))
}

pub(crate) fn stock(shown: &ShownStock, version_count: usize) -> String {
    match (version_count, shown) {
        (0, _) => format!("{shown}, as at the start"),
        (1, _) => shown.to_string(),
        (_, ShownStock::One(_)) => format!("{shown}, from {}", versions(version_count)),
        (_, ShownStock::Open(_)) if shown.agreed().is_some() => {
            format!("{shown} in each of {}", versions(version_count))
        }
        (_, ShownStock::Open(_)) => format!("{shown}, until a person decides"),
    }
}

/// Returns a card's summary line, which has room for about 18 characters. `missing` lists the known
/// changes to the stock that `shown` leaves out.
pub(crate) fn line(shown: &ShownStock, missing: &[Dot], version_count: usize) -> String {
    match (missing, shown) {
        ([only], _) => format!("{shown}, without {}", dotted(*only)),
        ([_, ..], _) => format!("{shown}, {} missing", missing.len()),
        ([], _) if shown.agreed().is_none() => shown.to_string(),
        ([], _) if version_count > 1 => format!("{shown}, {}", versions(version_count)),
        ([], _) => format!("stock {shown}"),
    }
}

/// Formats the candidate stocks of unresolved siblings, such as "130 | 60".
pub(crate) fn stocks(stocks: &[i64]) -> String {
    match stocks.len() {
        0..=3 => stocks.iter().copied().map(number).collect::<Vec<String>>().join(" | "),
        more => versions(more),
    }
}

/// Formats changes to the stock, such as "A.1 +20, B.1 −40". Each follows its dot, the id of its
/// write: "A.1" is the first write at warehouse A.
pub(crate) fn movements(all: &SortedMap<Dot, i64>) -> String {
    let one = |(dot, delta): (&Dot, &i64)| format!("{} {}", dotted(*dot), signed(*delta));
    let all: Vec<String> = all.iter().map(one).collect();
    if all.is_empty() { NONE.to_string() } else { all.join(", ") }
}

/// Returns the label of a version's row. Commands and forms look versions up by this label.
pub(crate) fn version_name(dot: Dot) -> String {
    format!("{VERSION} {}", dotted(dot))
}

pub(crate) fn version(version: &Version, tag: Option<&Tag>) -> String {
    let (stock, by) = (number(version.value.stock), version.by);
    match tag {
        // The row's label already shows the dot.
        Some(Tag::Dot(_)) | None => format!("{stock}, by {by}"),
        Some(tag) => format!("{stock}, by {by}, at {tag}"),
    }
}

/// Returns the label of one sibling on its warehouse's lane in the diagram.
pub(crate) fn strand(version: &Version, tag: Option<&Tag>) -> String {
    let (stock, by, name) = (number(version.value.stock), version.by, dotted(version.dot));
    match tag {
        Some(Tag::Dot(_)) | None => format!("{stock} by {by}: {name}"),
        Some(tag) => format!("{stock} by {by}: {name} {tag}"),
    }
}

pub(crate) fn read(value: Option<&Value>) -> String {
    value.map_or("versions in conflict".to_string(), |value| number(value.stock))
}

pub(crate) fn read_at(stock: &str, from: NodeId) -> String {
    format!("{stock} at {}", warehouse(from))
}

pub(crate) fn has_read(stock: &str) -> String {
    format!("has read {stock}")
}
