//! The four rows, each of which counts the tickets of one kind of passenger, from 0 to 9.

use lesson::pluralize;
use std::fmt::{self, Display};

pub(crate) const SEATS: u8 = 6;
pub(crate) const COUNT_MAX: u8 = 9;

#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Row {
    Adults,
    Kids,
    Dogs,
    Cats,
}

impl Row {
    /// Every row, in the order in which a read locks them.
    pub(crate) const ALL: [Row; 4] = [Row::Adults, Row::Kids, Row::Dogs, Row::Cats];
    pub(crate) const NAMES: [&str; 4] = ["adults", "kids", "dogs", "cats"];

    pub(crate) fn index(self) -> usize {
        self as usize
    }

    pub(crate) fn name(self) -> &'static str {
        Row::NAMES[self.index()]
    }

    /// Returns the value at the start, or `None` if the row is absent until it is written.
    pub(crate) fn first_value(self) -> Option<u8> {
        match self {
            Row::Adults => Some(3),
            Row::Kids => Some(1),
            Row::Dogs | Row::Cats => None,
        }
    }
}

impl Display for Row {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

/// A set of rows, with one bit for each.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RowSet {
    pub(crate) bits: u8,
}

impl RowSet {
    pub(crate) const ALL: RowSet = RowSet { bits: 0b1111 };

    pub(crate) fn of(row: Row) -> RowSet {
        RowSet { bits: 1 << row.index() }
    }

    pub(crate) fn union(self, other: RowSet) -> RowSet {
        RowSet { bits: self.bits | other.bits }
    }

    pub(crate) fn intersects(self, other: RowSet) -> bool {
        self.bits & other.bits != 0
    }

    pub(crate) fn is_empty(self) -> bool {
        self.bits == 0
    }

    pub(crate) fn iter(self) -> impl Iterator<Item = Row> {
        Row::ALL.into_iter().filter(move |row| self.intersects(RowSet::of(*row)))
    }

    pub(crate) fn filter(self, is_kept: impl Fn(Row) -> bool) -> RowSet {
        let kept = self.iter().filter(|row| is_kept(*row));
        kept.map(RowSet::of).fold(RowSet::default(), RowSet::union)
    }
}

impl Display for RowSet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if *self == RowSet::ALL {
            return f.write_str("all rows");
        }
        f.write_str(&self.iter().map(Row::name).collect::<Vec<_>>().join(", "))
    }
}

/// Passengers of one kind, such as "2 kids".
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Party {
    pub(crate) row: Row,
    pub(crate) size: u8,
}

impl Display for Party {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&pluralize(self.size, self.row.name().trim_end_matches('s')))
    }
}

/// The known values of some rows. An absent row counts as 0.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Counts {
    pub(crate) values: [Option<u8>; 4],
}

impl Counts {
    pub(crate) fn get(self, row: Row) -> u8 {
        self.values[row.index()].unwrap_or(0)
    }

    pub(crate) fn set(&mut self, row: Row, value: u8) {
        self.values[row.index()] = Some(value);
    }

    pub(crate) fn update(&mut self, newer: Counts) {
        for party in newer.parties() {
            self.set(party.row, party.size);
        }
    }

    pub(crate) fn unknown(self) -> RowSet {
        RowSet::ALL.filter(|row| self.values[row.index()].is_none())
    }

    pub(crate) fn total(self) -> u8 {
        self.values.iter().flatten().sum()
    }

    fn parties(self) -> impl Iterator<Item = Party> {
        let party = move |row: Row| Some(Party { row, size: self.values[row.index()]? });
        Row::ALL.into_iter().filter_map(party)
    }
}

/// Leaves out the empty rows, unless all are empty.
impl Display for Counts {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let shown = self.parties().filter(|party| party.size > 0 || self.total() == 0);
        f.write_str(&shown.map(|party| party.to_string()).collect::<Vec<_>>().join(", "))
    }
}

/// The effect of a write on its row.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Change {
    Set(u8),
    Add(i32),
}

impl Change {
    pub(crate) fn apply(self, old: u8) -> u8 {
        match self {
            Change::Set(value) => value,
            Change::Add(amount) => (i32::from(old) + amount).clamp(0, COUNT_MAX.into()) as u8,
        }
    }
}

/// Formats a number with a true minus sign.
pub(crate) fn signed(amount: i32) -> String {
    let sign = if amount < 0 { "−" } else { "" };
    format!("{sign}{}", amount.unsigned_abs())
}
