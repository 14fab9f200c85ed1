//! The history's record of the entries that leaders append: whether two of them compete for an
//! index, whether a membership change is open, and which entries await their commit.

use crate::engine::log::{Entry, Payload, Position};
use lesson::kit::history::DisplayOnly;
use sim::sorted::SortedMap;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Appends {
    /// The highest index at which a leader has appended.
    end: u32,
    /// The first index that leaders have filled twice.
    pub(crate) contested: Option<u32>,
    /// The latest configuration entry, until it or a later entry is committed.
    pub(crate) open_change: Option<Position>,
    /// The uncommitted entries by index and term, each with an upper bound of the preceding term.
    uncommitted: DisplayOnly<SortedMap<(u32, u32), (Entry, u32)>>,
}

impl Appends {
    /// Records that a leader appended `entry` after `prev`, whose term may be an upper bound.
    pub(crate) fn record(&mut self, prev: Position, entry: Entry) {
        let index = prev.index + 1;
        if index <= self.end {
            self.contested.get_or_insert(index);
        }
        self.end = self.end.max(index);
        if matches!(entry.what, Payload::Voters(_)) {
            self.open_change = self.open_change.max(Some(Position::new(entry.term, index)));
        }
        self.uncommitted.0.insert((index, entry.term), (entry, prev.term));
    }

    pub(crate) fn record_commit(&mut self, position: Position) {
        self.open_change.take_if(|change| *change <= position);
        self.uncommitted.0.retain(|(index, _), _| *index > position.index);
    }

    /// Returns the uncommitted entries of the log that ends at `last`, oldest first.
    pub(crate) fn uncommitted_until(&self, mut last: Position) -> Vec<Entry> {
        let mut entries = Vec::new();
        for (&(index, term), &(entry, prev_term)) in self.uncommitted.0.iter().rev() {
            if index == last.index && term <= last.term {
                entries.push(entry);
                last = Position::new(prev_term, index - 1);
            }
        }
        entries.reverse();
        entries
    }
}
