//! A warehouse's stock record under each of the three versioning schemes, and its size in bytes.
//! Last-writer-wins is implemented here, including the tie-break between equal timestamps. The
//! other two schemes write and merge in `vectors.rs` and `dvvset.rs`.
//!
//! Suppose that warehouse A's second write sets the stock to 130. Concurrently, warehouse B's first
//! write sets it to 60. A record that has received both writes holds the following:
//!
//! - With `last-writer-wins`, it holds only the version with the later timestamp.
//! - With `version-vector`, it holds both versions as *siblings*, each with its own vector: 130
//!   with `[2, 0, 0]`, and 60 with `[0, 1, 0]`.
//! - With `dotted`, it holds both siblings under one vector. Each sibling also has a *dot*, which
//!   identifies its write: `A.2` for 130, and `B.1` for 60. `A.2` means the second write that
//!   warehouse A accepted (coordinated).

use super::dvvset::DvvSet;
use super::vectors::{self, Compare, Pruning, Sibling};
use super::version::{Value, Vector, Version, dotted};
use crate::Scheme;
use sim::sorted::sort_by_key;
use sim::{Dot, LexicographicClock, LocalTime, NodeId, SortedMap, VectorClock};
use std::fmt;

/// A version with a timestamp from the clock of the warehouse that coordinated the write.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Stamped {
    /// The timestamp.
    pub(crate) at: LocalTime,
    /// The version. If timestamps are equal, the higher dot counts as later.
    pub(crate) version: Version,
}

/// The contents of a record under each scheme.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Kind {
    /// Last-writer-wins: the version with the latest timestamp.
    Newest(Option<Stamped>),
    /// Plain version vectors: the versions that have no descendant, sorted by dot.
    Vectors(Vec<Sibling>),
    /// Dotted version vectors: all concurrent versions under one vector.
    Dotted(DvvSet<NodeId, Version>),
}

/// A warehouse's replica of the stock record.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Record {
    /// Number of warehouses.
    pub(crate) warehouses: u16,
    /// The versions.
    pub(crate) kind: Kind,
    /// The local time of each warehouse's last write. Used only for pruning vector entries.
    pub(crate) ages: SortedMap<NodeId, LocalTime>,
}

/// The metadata that orders a version, or a whole record, relative to others.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Tag {
    /// The timestamp of the write.
    Time(LocalTime),
    /// The version vector.
    Vector(Vector),
    /// The dot of the write. The dotted scheme uses this, because all of its versions share one
    /// vector.
    Dot(Dot),
}

impl fmt::Display for Tag {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Tag::Time(at) => at.fmt(f),
            Tag::Vector(vector) => vector.fmt(f),
            Tag::Dot(dot) => f.write_str(&dotted(*dot)),
        }
    }
}

/// A write to apply to a record.
#[derive(Clone, Debug)]
pub(crate) struct Write {
    /// The new version.
    pub(crate) version: Version,
    /// The causal context that the writer had read, or `None` for a blind write.
    pub(crate) context: Option<VectorClock>,
    /// The local time at the warehouse that accepts the write.
    pub(crate) at: LocalTime,
}

impl Record {
    /// Creates a record with no writes.
    pub(crate) fn new(warehouses: u16, scheme: Scheme) -> Record {
        let kind = match scheme {
            Scheme::LastWriterWins => Kind::Newest(None),
            Scheme::VersionVector => Kind::Vectors(Vec::new()),
            Scheme::Dotted => Kind::Dotted(DvvSet::default()),
        };
        Record { warehouses, kind, ages: SortedMap::new() }
    }

    /// Returns the versions, sorted by dot.
    pub(crate) fn versions(&self) -> Vec<&Version> {
        let mut all: Vec<&Version> = match &self.kind {
            Kind::Newest(newest) => newest.iter().map(|stamped| &stamped.version).collect(),
            Kind::Vectors(siblings) => siblings.iter().map(|one| &one.version).collect(),
            Kind::Dotted(set) => set.values().collect(),
        };
        sort_by_key(&mut all, |version| version.dot);
        all
    }

    /// Returns the dots of the versions in ascending order.
    pub(crate) fn dots(&self) -> Vec<Dot> {
        self.versions().into_iter().map(|version| version.dot).collect()
    }

    /// Returns the causal context: the record's version vector, which a reader passes with its next
    /// write. Last-writer-wins keeps no vector, so its context is an empty vector with `warehouses`
    /// set to 0.
    pub(crate) fn context(&self) -> Vector {
        let counts = match &self.kind {
            Kind::Newest(_) => return Vector::default(),
            Kind::Vectors(siblings) => vectors::join(siblings),
            Kind::Dotted(set) => set.join(),
        };
        Vector::new(self.warehouses, counts)
    }

    /// Returns the timestamp, vector or dot of the version `dot`. Only plain version vectors check
    /// that the record holds that version. Last-writer-wins returns the timestamp of whichever
    /// version it holds.
    pub(crate) fn tag(&self, dot: Dot) -> Option<Tag> {
        match &self.kind {
            Kind::Newest(newest) => newest.as_ref().map(|stamped| Tag::Time(stamped.at)),
            Kind::Vectors(siblings) => {
                let one = siblings.iter().find(|one| one.version.dot == dot)?;
                Some(Tag::Vector(self.vector(&one.vector.0)))
            }
            Kind::Dotted(_) => Some(Tag::Dot(dot)),
        }
    }

    /// Returns the timestamp or vector of the record as a whole.
    pub(crate) fn record_tag(&self) -> Option<Tag> {
        match &self.kind {
            Kind::Newest(newest) => newest.as_ref().map(|stamped| Tag::Time(stamped.at)),
            Kind::Vectors(_) | Kind::Dotted(_) => Some(Tag::Vector(self.context())),
        }
    }

    /// Wraps `counts` in a vector with this record's number of warehouses.
    pub(crate) fn vector(&self, counts: &VectorClock) -> Vector {
        Vector::new(self.warehouses, counts.clone())
    }

    /// Stores a write. Under last-writer-wins, the write is discarded unless it is later than the
    /// stored version (see `is_later`).
    pub(crate) fn write(&mut self, write: Write) {
        let Write { version, context, at } = write;
        let Dot { participant, sequence_number } = version.dot;
        let context = context.unwrap_or_default();
        match &mut self.kind {
            Kind::Newest(newest) => {
                let stamped = Stamped { at, version };
                if newest.as_ref().is_none_or(|held| is_later(&stamped, held)) {
                    *newest = Some(stamped);
                }
            }
            Kind::Vectors(siblings) => vectors::write(siblings, version, &context),
            Kind::Dotted(set) => {
                let known = sequence_number - 1;
                if set.join().get(participant) < known {
                    // The writing warehouse's own entry was pruned. Restore it from the warehouse's
                    // write count, so that `update_at` gives the new version the right dot.
                    let own: VectorClock = [(participant, known)].into_iter().collect();
                    *set = set.sync(&DvvSet::with_context_list(&own, Vec::new()));
                }
                *set = DvvSet::with_context(&context, version).update_at(set, participant);
            }
        }
    }

    /// Merges `other` into this record. `compare` orders two vectors, and is only used by the plain
    /// version vector scheme.
    pub(crate) fn sync(&mut self, other: &Record, compare: Compare) {
        for (who, age) in &other.ages {
            let local = self.ages.entry(*who).or_insert(*age);
            *local = (*local).max(*age);
        }
        match (&mut self.kind, &other.kind) {
            (Kind::Newest(local), Kind::Newest(Some(remote)))
                if local.as_ref().is_none_or(|local| is_later(remote, local)) =>
            {
                *local = Some(remote.clone());
            }
            (Kind::Vectors(local), Kind::Vectors(remote)) => {
                *local = vectors::sync(local, remote, compare);
            }
            (Kind::Dotted(local), Kind::Dotted(remote)) => *local = local.sync(remote),
            _ => {}
        }
    }

    /// Returns a copy whose versions list no movements, so its size does not grow with the run.
    pub(crate) fn without_movements(&self) -> Record {
        let bare = |it: &Version| Version { value: Value::opening(it.value.stock), ..*it };
        let kind = match &self.kind {
            Kind::Newest(newest) => Kind::Newest(
                newest.as_ref().map(|it| Stamped { version: bare(&it.version), ..*it }),
            ),
            Kind::Vectors(siblings) => {
                let one = |it: &Sibling| Sibling {
                    vector: it.vector.clone(),
                    version: bare(&it.version),
                };
                Kind::Vectors(siblings.iter().map(one).collect())
            }
            Kind::Dotted(set) => {
                let entries = set.entries().iter();
                let entries =
                    entries.map(|it| (it.id, it.count, it.values.iter().map(bare).collect()));
                Kind::Dotted(DvvSet::of(entries, Vec::new()))
            }
        };
        Record { warehouses: self.warehouses, kind, ages: self.ages.clone() }
    }

    /// Records, for pruning, that `who` wrote at its local time `at`.
    pub(crate) fn note_write_time(&mut self, who: NodeId, at: LocalTime) {
        self.ages.insert(who, at);
    }

    /// Prunes vector entries by `rule`, and returns the warehouses whose entries were removed. An
    /// entry is kept if its warehouse wrote one of the remaining versions, because that version's
    /// dot refers to the entry.
    pub(crate) fn prune(&mut self, rule: Pruning, now: LocalTime) -> Vec<NodeId> {
        let ages = (&self.ages, now);
        let mut pruned = match &mut self.kind {
            Kind::Newest(_) => Vec::new(),
            Kind::Vectors(siblings) => vectors::prune_all(siblings, ages, rule),
            Kind::Dotted(set) => {
                let has_version = |who: NodeId| {
                    set.entries().iter().any(|entry| entry.id == who && !entry.values.is_empty())
                };
                let mut all = set.join();
                let pruned = vectors::prune(&mut all, ages, rule, has_version);
                let kept = set.entries().iter().filter(|entry| !pruned.contains(&entry.id));
                let kept = kept.map(|entry| (entry.id, entry.count, entry.values.clone()));
                *set = DvvSet::of(kept, Vec::new());
                pruned
            }
        };
        let left = self.context().counts.0;
        self.ages.retain(|who, _| left.get(*who) > 0);
        sort_by_key(&mut pruned, |who| *who);
        pruned.dedup();
        pruned
    }

    /// Returns the size of the version metadata in bytes: 12 for a timestamp and its writer, 12 per
    /// vector entry, and 8 per time in `ages`. Dots are left out, because `Version::bytes` counts
    /// them as the ids of stock changes.
    pub(crate) fn vector_bytes(&self) -> u64 {
        let entries = |vector: &LexicographicClock| 12 * vector.0.len() as u64;
        let tags = match &self.kind {
            Kind::Newest(None) => 0,
            Kind::Newest(Some(_)) => 12,
            Kind::Vectors(siblings) => siblings.iter().map(|one| entries(&one.vector)).sum(),
            Kind::Dotted(set) => 12 * set.entries().len() as u64,
        };
        tags + 8 * self.ages.len() as u64
    }

    /// Returns the total size in bytes, including the vectors and the versions.
    pub(crate) fn bytes(&self) -> u64 {
        let versions = self.versions().into_iter().map(Version::bytes);
        self.vector_bytes() + versions.sum::<u64>()
    }
}

/// Whether `one` was written later than `other`. The higher dot breaks ties.
fn is_later(one: &Stamped, other: &Stamped) -> bool {
    (one.at, one.version.dot) > (other.at, other.version.dot)
}
