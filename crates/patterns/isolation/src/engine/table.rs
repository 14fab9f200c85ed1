//! The multi-version store (MVCC): the versions of each row, and which of them a transaction sees.

use super::conflicts::{Tick, Transaction};
use super::message::TxId;
use super::note::Write;
use super::rows::{Change, Counts, Row, RowSet};
use crate::settings::Level;

#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Version {
    /// Greater for later versions, and never used again. Every row starts with version 0.
    pub(crate) number: u32,
    /// `None` while the row is absent.
    pub(crate) value: Option<u8>,
    /// `None` for version 0.
    pub(crate) writer: Option<TxId>,
    pub(crate) committed: Option<Tick>,
}

impl Version {
    pub(crate) fn first(row: Row) -> Version {
        Version { number: 0, value: row.first_value(), writer: None, committed: Some(0) }
    }

    pub(crate) fn count(self) -> u8 {
        self.value.unwrap_or(0)
    }

    fn is_in(self, snapshot: Tick) -> bool {
        self.committed.is_some_and(|tick| tick < snapshot)
    }
}

/// The version that a statement has found of each of its rows.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Reading {
    pub(crate) versions: [Option<Version>; 4],
}

impl Reading {
    pub(crate) fn iter(self) -> impl Iterator<Item = (Row, Version)> {
        Row::ALL.into_iter().filter_map(move |row| Some((row, self.versions[row.index()]?)))
    }

    /// Returns the rows that are not absent.
    pub(crate) fn present(self) -> RowSet {
        RowSet::ALL.filter(|row| self.versions[row.index()].is_some_and(|it| it.value.is_some()))
    }

    pub(crate) fn counts(self) -> Counts {
        Counts { values: self.versions.map(|version| version.map(Version::count)) }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Table {
    /// Oldest first. A row's first version is committed, and is in every open snapshot.
    pub(crate) rows: [Vec<Version>; 4],
    pub(crate) last_number: u32,
}

impl Default for Table {
    fn default() -> Table {
        Table { rows: Row::ALL.map(|row| vec![Version::first(row)]), last_number: 0 }
    }
}

impl Table {
    /// Returns the reader's own version of each row, or else the one that the level allows.
    pub(crate) fn find(&self, rows: RowSet, reader: &Transaction, level: Level) -> Reading {
        let is_allowed = |version: Version| match level {
            Level::ReadUncommitted => true,
            Level::ReadCommitted => version.committed.is_some(),
            Level::Snapshot | Level::Serializable => version.is_in(reader.snapshot),
        };
        let mut reading = Reading::default();
        for row in rows.iter() {
            let found = self.newest_if(row, |it| it.writer == Some(reader.id) || is_allowed(it));
            reading.versions[row.index()] = Some(found);
        }
        reading
    }

    pub(crate) fn newest(&self, row: Row) -> Version {
        self.newest_if(row, |_| true)
    }

    pub(crate) fn newest_committed(&self, row: Row) -> Version {
        self.newest_if(row, |version| version.committed.is_some())
    }

    pub(crate) fn has_changed_since(&self, row: Row, snapshot: Tick) -> bool {
        !self.newest_committed(row).is_in(snapshot)
    }

    fn newest_if(&self, row: Row, is_wanted: impl Fn(Version) -> bool) -> Version {
        *self.rows[row.index()].iter().rfind(|it| is_wanted(**it)).expect("the first version")
    }

    /// Adds an uncommitted version. The writer must hold the row's lock.
    pub(crate) fn append(&mut self, writer: TxId, row: Row, change: Change) -> Write {
        self.last_number += 1;
        let old = self.newest(row);
        let value = Some(change.apply(old.count()));
        let new =
            Version { number: self.last_number, value, writer: Some(writer), committed: None };
        self.rows[row.index()].push(new);
        Write { row, change, old, new }
    }

    pub(crate) fn commit(&mut self, writer: TxId, now: Tick) {
        for version in self.rows.iter_mut().flatten().filter(|it| it.writer == Some(writer)) {
            version.committed = Some(now);
        }
    }

    pub(crate) fn discard(&mut self, writer: TxId) {
        for versions in &mut self.rows {
            versions.retain(|version| version.writer != Some(writer));
        }
    }

    /// Drops the versions that no transaction can read anymore.
    pub(crate) fn prune(&mut self, oldest_snapshot: Tick) {
        for versions in &mut self.rows {
            let needed = versions.iter().rposition(|version| version.is_in(oldest_snapshot));
            versions.drain(..needed.unwrap_or(0));
        }
    }
}
