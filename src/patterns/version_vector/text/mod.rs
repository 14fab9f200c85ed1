//! Text that this pattern shows to learners.
//!
//! Fixed text is stored in tables. Code refers to it by a stable id, so its wording can change.
//! Text that depends on a run is built by functions that take the facts as arguments. Nothing here
//! decides when a text is shown.
//!
//! A *write* creates a new version of the record. A *movement* is a write that records a delivery
//! or a shipment. The writer of a version is called its *author*.

pub mod card;
mod events;
mod experiments;
mod guarantees;
pub mod story;

use super::message::ShownStock;
use super::record::Tag;
use super::stock_counts::ExpectedStock;
use super::version::{Vector, dots, dotted, letter, number, signed, versions, warehouse};
use crate::lesson::{Phrase, Phrases, TradeOff, phrase};
use crate::patterns::kit::tables::{bad, good};
use crate::patterns::kit::words::{listed, pluralize};
use crate::sim::{Dot, NodeId};
use std::fmt;

pub use events::{command_caption, flag, message_name, message_title, symbols};
pub use experiments::{
    CHECKS, EXPERIMENTS, METRICS, SWEEPS, TIMESTAMP_SIZE_SOURCE, TOPICS, VECTOR_SIZE_SOURCE, check,
};
pub use guarantees::{EXPORTED, GUARANTEES, RULES, broken, unless};

// The pattern.

pub const TITLE: &str = "Version vectors";
pub const SCENARIO: &str = "Warehouse stock";
pub const IDEA: &str = "\
Two warehouses change the stock of the same item, and neither knows about the other's change. See \
how they detect the conflict when their records meet, and how to resolve it without losing a \
delivery.";
pub const OMITTED: &str = "\
There is one item, and the set of warehouses is fixed. People at a warehouse have always read all \
that its record holds; only clerks may write without that. A record is on disk as soon as it \
changes, and no disk is lost. Movements are kept forever and never folded into the opening stock. \
A clerk whose write is lost does not send it again.";

pub const TRADE_OFFS: &[TradeOff] = &[
    good(1, "Conflicts are detected, whatever the clocks say"),
    good(2, "A write on top of an earlier one is no conflict"),
    good(3, "Merging movements loses none of them"),
    good(6, "Every warehouse can write while it is cut off"),
    good(7, "With dots, two clerks can write through one warehouse"),
    bad(4, "A rule that prefers one version drops the others"),
    bad(5, "With clocks instead, confirmed writes are lost"),
    bad(8, "Writes without the vector that was read pile up as siblings"),
    bad(9, "Vectors grow with the warehouses, and pruned ones report false conflicts"),
    bad(10, "Records are sent again and again"),
    bad(11, "Vectors cannot stop two warehouses from selling the last item"),
];

// Settings: labels and descriptions.

pub const SETTINGS: &[Phrase] = &[
    phrase("warehouses", "Warehouses", "How many warehouses keep a record of the item's stock"),
    phrase("scheme", "Versions by", "How a warehouse tells which version of the record is newer"),
    phrase("resolve", "On conflict", "Which stock is shown while versions are in conflict"),
    phrase("sync", "Sync", "How often a warehouse sends its record to those that lack it"),
    phrase("context", "Context", "Whether a write says what its author had read"),
    phrase("prune", "Entries kept", "How many entries a vector keeps; the oldest are dropped"),
    phrase("clerks", "Clerks", "How many clerks read and write the record through a warehouse"),
    phrase("opening", "Opening stock", "How many items there are at the start"),
    phrase("workload", "Workload", "What happens by itself"),
];

pub const SCHEME: &[(&str, &str)] = &[
    ("last-writer-wins", "by timestamp: the last write wins (LWW)"),
    ("version-vector", "by vectors: each version has one, with an entry for each warehouse"),
    ("dotted", "by one vector for all versions, and a dot that names each of them (DVVSet)"),
];

pub const RESOLVE: &[(&str, &str)] = &[
    ("merge-movements", "the opening stock with every movement of every version"),
    ("priority", "the version of the first warehouse: A before B before C"),
    ("keep-highest", "the highest stock"),
    ("keep-siblings", "all siblings are shown until a person decides"),
];

pub const CONTEXT: &[(&str, &str)] = &[
    ("keep", "a write carries the vector of what its author had read"),
    ("omit", "it does not, so it should replace nothing"),
];

pub const WORKLOAD: &[(&str, &str)] = &[
    ("scenario", "the story"),
    ("busy", "every warehouse records three movements, then the first one records another"),
    ("empty", "nothing"),
];

pub const MISTAKE: &[(&str, &str)] = &[
    ("none", "every rule is kept"),
    ("sum-stocks", "in a conflict, the stocks of the versions are added"),
    ("replace-all", "a write replaces everything that is there, read or not"),
    ("prefer-own", "in a conflict, each warehouse shows its own version"),
    ("compare-by-sum", "vectors are compared by their sums"),
];

// Commands.

pub const ITEMS: &str = "items";
pub const WAREHOUSE: &str = "warehouse";
pub const VERSION: &str = "version";
pub const COUNTED: &str = "stock";
pub const RECEIVE: &str = "Receive";
pub const SHIP: &str = "Ship";
pub const READ: &str = "Read the record";
pub const SYNC: &str = "Sync";
pub const PICK: &str = "Keep one sibling";
pub const MERGE: &str = "Merge the siblings";
pub const COUNT: &str = "Enter a count";
pub const LOOK: &str = "Read the record";
pub const FORGET: &str = "Forget what was read";

pub const NO_VERSION: &str = "a version is named like A.2";

pub fn no_command(verb: &str) -> String {
    format!("“{verb}” is not understood")
}

// Amounts and names.

/// Formats an item count, such as "1 item" or "−2 items".
fn items(count: i64) -> String {
    let sign = if count < 0 { "−" } else { "" };
    format!("{sign}{}", pluralize(count.unsigned_abs(), "item"))
}

/// Describes a movement, such as "receives 20 items" or "ships 40 items".
fn describe_movement(delta: i64) -> String {
    let verb = if delta < 0 { "ships" } else { "receives" };
    format!("{verb} {}", pluralize(delta.unsigned_abs(), "item"))
}

/// Describes a shipment, such as "a shipment of 40 items".
fn shipment(asked: i64) -> String {
    format!("a shipment of {}", items(asked))
}

/// States the correct stock, such as "the movements make 90" or "the latest count found 77".
fn describe_correct_stock(expected: &ExpectedStock) -> String {
    let stock = number(expected.stock);
    match expected.count {
        None => format!("the movements make {stock}"),
        Some((_, found)) if found == expected.stock => format!("the latest count found {stock}"),
        Some((_, found)) => {
            format!("the latest count, {}, and the movements since make {stock}", number(found))
        }
    }
}

/// Returns an extra sentence if the shown stock is wrong because the latest stock count missed
/// earlier movements, which are then applied twice. Otherwise returns an empty string. The sentence
/// starts with ". ", so that it can be appended to an unfinished one.
fn counted_twice(expected: &ExpectedStock, shows: &ShownStock) -> String {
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
fn short_list(all: &[Dot]) -> String {
    if all.len() > 3 { versions(all.len()) } else { dots(all) }
}

/// Returns a suffix such as " at [2, 1, 0]". Under last-writer-wins the vector has no entries, and
/// the suffix is empty.
fn vector_suffix(vector: &Vector) -> String {
    if vector.warehouses == 0 { String::new() } else { format!(" at {vector}") }
}

fn tag_label(tag: Option<&Tag>) -> String {
    tag.map_or_else(|| "the opening stock".to_string(), Tag::to_string)
}

/// Lists warehouses by name, such as "Warehouses B and C".
fn warehouses(ids: &[NodeId]) -> String {
    match ids {
        [only] => warehouse(*only),
        _ => format!("Warehouses {}", letters(ids)),
    }
}

/// Lists warehouses by letter, such as "A and B".
fn letters(ids: &[NodeId]) -> String {
    listed(&ids.iter().map(|id| letter(*id).to_string()).collect::<Vec<String>>())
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

pub const PHRASES: Phrases = Phrases {
    guarantees: GUARANTEES,
    parts: story::PARTS,
    experiments: EXPERIMENTS,
    checks: CHECKS,
    exported: EXPORTED,
    elsewhere: &[],
};
