//! Defines `Version`, one version of the stock record, and `Vector`, a version vector, with their
//! sizes in bytes. Also formats vectors, signed amounts, and the names of warehouses, clerks and
//! versions ("A.2"), and parses version names.
//!
//! A version records who wrote it and how many items are in stock. It also lists the *movements*
//! (deliveries and shipments) that led to that number.
//!
//! Every write has an id called a *dot*. For example, `A.2` is the second write that Warehouse A
//! accepted (coordinated). A movement is stored under the dot of the write that recorded it. This
//! lets a merge count each movement exactly once, even if two versions contain it.

use lesson::kit::names;
pub(crate) use lesson::kit::words::english_list;
use lesson::kit::words::pluralize;
use sim::vector::{format_counters_short, row};
use sim::{Dot, LexicographicClock, NodeId, SortedMap, VectorClock};
use std::fmt;

/// The stock of the item, and the movements that produced it.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Value {
    /// Number of items in stock.
    pub(crate) stock: i64,
    /// Deliveries (positive) and shipments (negative), keyed by the write that recorded each.
    pub(crate) movements: SortedMap<Dot, i64>,
}

/// The writer of a version.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Writer {
    /// The warehouse itself.
    Warehouse(NodeId),
    /// A clerk that writes through a warehouse. Clerks are numbered from 1.
    Clerk(u16),
}

/// A version of the record.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Version {
    /// The id of the write: the coordinating warehouse, and the write's sequence number there.
    pub(crate) dot: Dot,
    /// The writer.
    pub(crate) by: Writer,
    /// The stock and its movements.
    pub(crate) value: Value,
}

impl Value {
    /// Creates the initial value, with no movements.
    pub(crate) fn opening(stock: i64) -> Value {
        Value { stock, movements: SortedMap::new() }
    }

    /// Returns this value with the movement `delta` applied, as recorded by the write `dot`.
    pub(crate) fn moved(mut self, dot: Dot, delta: i64) -> Value {
        self.stock = self.stock.saturating_add(delta);
        self.movements.insert(dot, delta);
        self
    }

    /// Returns the wire size in bytes: 8 for the stock and 20 per movement.
    pub(crate) fn bytes(&self) -> u64 {
        8 + 20 * self.movements.len() as u64
    }
}

impl Version {
    /// Returns the wire size in bytes: 4 for the writer, plus the value.
    pub(crate) fn bytes(&self) -> u64 {
        4 + self.value.bytes()
    }
}

/// A version vector: the number of writes seen from each warehouse.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Vector {
    /// Number of warehouses.
    pub(crate) warehouses: u16,
    /// The nonzero entries.
    pub(crate) counts: LexicographicClock,
}

impl Vector {
    /// Creates a vector from `counts` for the given number of warehouses.
    pub(crate) fn new(warehouses: u16, counts: VectorClock) -> Vector {
        Vector { warehouses, counts: LexicographicClock(counts) }
    }

    /// Returns the entries in warehouse order.
    pub(crate) fn entries(&self) -> Vec<u64> {
        (0..self.warehouses).map(|id| self.counts.0.get(NodeId(id))).collect()
    }

    /// Formats the vector compactly: `[2, 0, 1]`, or `2·0·1·0` for four or more entries.
    pub(crate) fn short(&self) -> String {
        format_counters_short(&self.entries())
    }

    /// Returns the wire size in bytes. Each nonzero entry takes 4 for the warehouse id and 8 for
    /// the counter.
    pub(crate) fn bytes(&self) -> u64 {
        12 * self.counts.0.len() as u64
    }
}

impl fmt::Display for Vector {
    /// Formats as `[2, 0, 1]`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&row(self.entries()))
    }
}

/// Returns a warehouse's letter, such as "A".
pub(crate) fn letter(id: NodeId) -> char {
    names::letter(id.0)
}

/// Returns a warehouse's display name, such as "Warehouse A".
pub(crate) fn warehouse(id: NodeId) -> String {
    names::named("Warehouse", id)
}

/// Formats a dot. For example, "A.2" is the second write that Warehouse A coordinated.
pub(crate) fn dotted(dot: Dot) -> String {
    format!("{}.{}", letter(dot.participant), dot.sequence_number)
}

/// Parses a dot in the format of [`dotted`].
pub(crate) fn parse_dot(text: &str) -> Option<Dot> {
    let (letter, sequence_number) = text.split_once('.')?;
    let [letter @ b'A'..=b'Z'] = letter.as_bytes() else { return None };
    let sequence_number =
        sequence_number.parse().ok().filter(|sequence_number| *sequence_number > 0)?;
    Some(Dot { participant: NodeId(u16::from(letter - b'A')), sequence_number })
}

/// Lists dots, such as "A.1, A.2 and B.1".
pub(crate) fn dots(all: &[Dot]) -> String {
    let all: Vec<String> = all.iter().copied().map(dotted).collect();
    english_list(&all)
}

/// Formats a number of versions, such as "1 version" or "2 versions".
pub(crate) fn versions(count: usize) -> String {
    pluralize(count as u64, "version")
}

/// Formats a stock with a typographic minus sign, such as "130" or "−1".
pub(crate) fn number(stock: i64) -> String {
    let sign = if stock < 0 { "−" } else { "" };
    format!("{sign}{}", stock.unsigned_abs())
}

/// Formats a movement with an explicit sign, such as "+20" or "−40".
pub(crate) fn signed(delta: i64) -> String {
    let sign = if delta < 0 { '−' } else { '+' };
    format!("{sign}{}", delta.unsigned_abs())
}

impl fmt::Display for Writer {
    /// Formats as "Warehouse A" or "Clerk 2".
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Writer::Warehouse(id) => f.write_str(&warehouse(*id)),
            Writer::Clerk(number) => write!(f, "Clerk {number}"),
        }
    }
}
