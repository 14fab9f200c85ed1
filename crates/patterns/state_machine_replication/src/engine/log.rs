//! The replicated log. Each entry records the term in which it was created. The oldest entries may
//! be compacted, which means that a snapshot replaces them.
//!
//! In this example, each column is one entry, and the snapshot covers entries 1 to 3:
//!
//! ```text
//!         in the snapshot │ still in the log
//! index     1    2    3   │   4    5    6    7
//! term      1    1    2   │   2    3    3    3
//! ```
//!
//! `base` is the position of the snapshot's last entry: term 2, index 3. `last` returns the
//! position of the log's last entry: term 3, index 7.

use super::machine::Request;
use super::voters::Voters;
use lesson::kit::history::DisplayOnly;
use std::fmt;

/// The term and 1-based index of a log entry. Positions are ordered by term, then by index, which
/// is the "at least as up-to-date" relation (Ongaro and Ousterhout 2014, 5.4.1).
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Position {
    /// The term; 0 before the first entry.
    pub(crate) term: u32,
    /// The index; 0 before the first entry.
    pub(crate) index: u32,
}

impl Position {
    /// Creates a position.
    pub(crate) const fn new(term: u32, index: u32) -> Position {
        Position { term, index }
    }
}

/// Formats entry 3 of term 2 as "3@T2", and the position before the first entry as "0".
impl fmt::Display for Position {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.index {
            0 => f.write_str("0"),
            index => write!(f, "{index}@T{}", self.term),
        }
    }
}

/// The payload of a log entry.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Payload {
    /// A no-op, which a new leader appends first.
    Noop,
    /// A client request to apply.
    Apply(Request),
    /// A configuration: the voters from this entry on.
    Voters(Voters),
}

/// A log entry.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Entry {
    /// The term of the leader that created the entry.
    pub(crate) term: u32,
    /// The payload.
    pub(crate) what: Payload,
}

/// A log. `base` stands in for the compacted prefix. So even an empty log has a last position, and
/// the term that precedes the first stored entry is always known.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Log {
    pub(crate) base: Position,
    pub(crate) entries: Vec<Entry>,
    /// Cached index of the last configuration entry, or 0 if there is none.
    last_config: DisplayOnly<u32>,
}

impl Log {
    /// Creates a log that is compacted up to `base` and continues with `entries`.
    #[cfg(test)]
    pub(crate) fn new(base: Position, entries: Vec<Entry>) -> Log {
        let mut log = Log { base, entries, ..Log::default() };
        log.update_last_config();
        log
    }

    /// Recomputes `last_config`.
    fn update_last_config(&mut self) {
        let is_config = |entry: &Entry| matches!(entry.what, Payload::Voters(_));
        let at = self.entries.iter().rposition(is_config);
        self.last_config = DisplayOnly(at.map_or(0, |at| self.first() + at as u32));
    }

    /// Returns the index and the voters of the last configuration entry, or `None` if there is none
    /// after the snapshot.
    pub(crate) fn voters(&self) -> Option<(u32, Voters)> {
        match self.get(self.last_config.0)?.what {
            Payload::Voters(voters) => Some((self.last_config.0, voters)),
            Payload::Noop | Payload::Apply(_) => None,
        }
    }

    /// Creates a log of no-op entries with the given terms, starting at index 1.
    #[cfg(test)]
    pub(crate) fn of_terms(terms: &[u32]) -> Log {
        let entry = |term: &u32| Entry { term: *term, what: Payload::Noop };
        Log::new(Position::default(), terms.iter().map(entry).collect())
    }

    /// Returns the last position included in the snapshot, or (0, 0) without a snapshot.
    pub(crate) fn base(&self) -> Position {
        self.base
    }

    /// Returns the first index after the snapshot, whether or not it holds an entry yet.
    pub(crate) fn first(&self) -> u32 {
        self.base.index + 1
    }

    /// Returns the entries after the snapshot.
    pub(crate) fn entries(&self) -> &[Entry] {
        &self.entries
    }

    /// Returns the position of the last entry, or the base if there are no entries.
    pub(crate) fn last(&self) -> Position {
        match self.entries.last() {
            Some(entry) => Position::new(entry.term, self.base.index + self.entries.len() as u32),
            None => self.base,
        }
    }

    /// Returns the term at `index`, or `None` if `index` is before the base or past the end.
    pub(crate) fn term(&self, index: u32) -> Option<u32> {
        match index.checked_sub(self.base.index)? {
            0 => Some(self.base.term),
            at => self.entries.get(at as usize - 1).map(|entry| entry.term),
        }
    }

    /// Returns the entry at `index`, unless it is compacted or past the end.
    pub(crate) fn get(&self, index: u32) -> Option<&Entry> {
        let at = index.checked_sub(self.base.index + 1)?;
        self.entries.get(at as usize)
    }

    /// Returns at most `max_count` entries starting at `from`, or none if `from` is out of range.
    pub(crate) fn slice(&self, from: u32, max_count: u32) -> &[Entry] {
        let Some(at) = from.checked_sub(self.base.index + 1) else { return &[] };
        let rest = self.entries.get(at as usize..).unwrap_or_default();
        &rest[..rest.len().min(max_count as usize)]
    }

    /// Appends `entry` and returns its index.
    pub(crate) fn push(&mut self, entry: Entry) -> u32 {
        self.entries.push(entry);
        let index = self.last().index;
        if matches!(entry.what, Payload::Voters(_)) {
            self.last_config = DisplayOnly(index);
        }
        index
    }

    /// Replaces all entries from index `from` on with `entries`. The compacted prefix is
    /// unaffected.
    pub(crate) fn replace(&mut self, from: u32, entries: &[Entry]) {
        let compacted = (self.base.index + 1).saturating_sub(from);
        self.entries.truncate((from.max(self.first()) - self.first()) as usize);
        self.entries.extend_from_slice(entries.get(compacted as usize..).unwrap_or_default());
        self.update_last_config();
    }

    /// Discards the entries that a snapshot up to `base` covers. Later entries are kept if the log
    /// matches `base`, and discarded otherwise.
    pub(crate) fn compact(&mut self, base: Position) {
        if base.index <= self.base.index {
            return;
        }
        if self.term(base.index) == Some(base.term) {
            drop(self.entries.drain(..(base.index - self.base.index) as usize))
        } else {
            self.entries.clear()
        }
        self.base = base;
        self.update_last_config();
    }
}
