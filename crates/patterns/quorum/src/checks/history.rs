//! The record of the doctors' requests and their results, for checking the guarantees. Decides when
//! two writes are concurrent, and when a read is stale because it missed a confirmed write. The
//! linearizability check is in `linearizability.rs`.

use crate::Conflict;
use crate::engine::chart::is_chart;
use crate::engine::message::{Note, OpKind};
use crate::engine::record::{Copy, Version};
use lesson::kit::history::DisplayOnly;
use sim::sorted::{SortedMap, SortedSet, sort_by_key};
use sim::{NodeId, OpId, Span, Time};
use std::rc::Rc;

/// The outcome of an operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Outcome {
    /// The write was confirmed.
    Saved,
    /// The read returned `copy`; `newest` is the newest copy among its replies.
    Answered { copy: Copy, newest: Copy },
    /// Timeout. A write may still have taken effect.
    Refused,
}

/// One operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Entry {
    /// Kind of operation: read or write.
    pub(crate) ask: OpKind,
    /// The value, if this is a write.
    pub value: String,
    /// The version, if this is a write that has been sent.
    pub(crate) version: Option<Version>,
    /// The logical time of the invocation: its position among all invocations and completions.
    pub(crate) began: u32,
    /// The simulated time of the invocation.
    pub(crate) began_at: Time,
    /// The completion: logical time, simulated time and outcome.
    pub(crate) ended: Option<(u32, Time, Outcome)>,
}

/// A read that has its result. It is a doctor's read, or the first step of an add.
#[derive(Copy, Clone)]
pub(crate) struct Read<'h> {
    pub(crate) op: OpId,
    pub(crate) request: &'h Entry,
    pub(crate) copy: &'h Copy,
}

impl Read<'_> {
    pub(crate) fn is_in_add(&self) -> bool {
        is_chart(&self.request.value)
    }
}

/// The history of all operations.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct History {
    pub(crate) entries: SortedMap<OpId, Rc<Entry>>,
    /// The confirmed writes, in order of confirmation. Each has its version and the logical time at
    /// which it was confirmed.
    saved: Vec<(Version, u32)>,
    /// The `Entry` of each write in `saved`, in the same order. They are cached here because every
    /// read scans them all.
    confirmed_writes: Vec<Rc<Entry>>,
    /// The first clinic that gave a write a timestamp other than the true (simulated) time.
    skewed: Option<NodeId>,
    /// The highest confirmed version.
    highest: Option<Version>,
    /// The versions that were given to more than one write.
    reused: SortedSet<Version>,
    /// The operation that just ended. It is reset to `None` when the next invocation is recorded.
    pub(crate) just_ended: Option<OpId>,
    /// The copy that each add has read.
    pub(crate) read_by_adds: SortedMap<OpId, Copy>,
    /// The add whose read just ended. The next invocation or completion resets it to `None`.
    just_read: Option<OpId>,
    /// The replies to the most recently completed read. Cleared when the next request begins.
    last_replies: DisplayOnly<Vec<(NodeId, Copy)>>,
    clock: u32,
}

impl History {
    pub(crate) fn record(&mut self, now: Time, node: NodeId, note: &Note) {
        match note {
            Note::Reading { op, .. } => self.begin(*op, now, OpKind::Read, ""),
            Note::Asking { op, value, .. } => self.begin(*op, now, OpKind::Write, value),
            Note::Writing { op, version, value, .. } => {
                self.begin(*op, now, OpKind::Write, value);
                if self.entries.values().any(|entry| entry.version == Some(*version)) {
                    self.reused.insert(*version);
                }
                let entry =
                    Rc::make_mut(self.entries.get_mut(op).expect("the operation was just added"));
                entry.version = Some(*version);
                entry.value.clone_from(value);
                if version.time.is_some_and(|time| i128::from(time.0) != i128::from(now.0)) {
                    self.skewed.get_or_insert(node);
                }
            }
            Note::Saved { op, .. } => self.end(*op, now, Outcome::Saved),
            Note::Answered { op, copy, newest, heard, .. } => {
                let (copy, newest) = (copy.clone(), newest.clone());
                self.end(*op, now, Outcome::Answered { copy, newest });
                self.last_replies = DisplayOnly(heard.clone());
            }
            Note::Refused { op, .. } => self.end(*op, now, Outcome::Refused),
            Note::WritingBack { op, copy, needs: 0 } => {
                self.read_by_adds.insert(*op, copy.clone());
                self.just_read = Some(*op);
            }
            Note::WritingBack { .. }
            | Note::Stale { .. }
            | Note::Hinted { .. }
            | Note::HandedOver { .. } => {}
        }
    }

    /// Records an invocation. If the operation is already recorded, its start is kept. A write is
    /// reported twice if it first asks the clinics for their versions: as `Note::Asking`, and then
    /// as `Note::Writing`.
    fn begin(&mut self, op: OpId, now: Time, kind: OpKind, value: &str) {
        self.clock += 1;
        self.just_ended = None;
        self.just_read = None;
        self.last_replies = DisplayOnly::default();
        let clock = self.clock;
        self.entries.entry(op).or_insert_with(|| {
            Rc::new(Entry {
                ask: kind,
                value: value.to_string(),
                version: None,
                began: clock,
                began_at: now,
                ended: None,
            })
        });
    }

    fn end(&mut self, op: OpId, now: Time, outcome: Outcome) {
        self.clock += 1;
        self.just_ended = Some(op);
        self.just_read = None;
        let entry = self.entries.get_mut(&op).expect("an operation starts before it ends");
        let saved = entry.version.filter(|_| outcome == Outcome::Saved);
        Rc::make_mut(entry).ended.get_or_insert((self.clock, now, outcome));
        if let Some(version) = saved {
            self.saved.push((version, self.clock));
            self.confirmed_writes.push(Rc::clone(entry));
            self.highest = self.highest.max(Some(version));
        }
    }

    /// Returns all operations, ordered by id.
    pub fn entries(&self) -> impl Iterator<Item = (OpId, &Entry)> {
        self.entries.iter().map(|(id, entry)| (*id, &**entry))
    }

    /// Returns the version of the most recently started write, if it is confirmed.
    pub(crate) fn last_write(&self) -> Option<Version> {
        let writes = self.entries.values().filter(|entry| entry.ask == OpKind::Write);
        let last = writes.max_by_key(|entry| entry.began)?;
        last.version.filter(|_| matches!(last.ended, Some((_, _, Outcome::Saved))))
    }

    /// Returns the replies to the most recently completed read, unless another request has begun
    /// since.
    pub(crate) fn last_replies(&self) -> &[(NodeId, Copy)] {
        &self.last_replies.0
    }

    /// Returns the completed reads in order of invocation: id, entry, returned copy, and newest
    /// copy among the replies.
    pub fn reads(&self) -> Vec<(OpId, &Entry, &Copy, &Copy)> {
        let mut reads: Vec<_> = self
            .entries()
            .filter_map(|(id, entry)| match &entry.ended {
                Some((_, _, Outcome::Answered { copy, newest })) => Some((id, entry, copy, newest)),
                _ => None,
            })
            .collect();
        sort_by_key(&mut reads, |(_, entry, ..)| entry.began);
        reads
    }

    /// Returns the read of the operation `op`, if that is an answered read or an add that has read.
    pub(crate) fn read_of(&self, op: OpId) -> Option<Read<'_>> {
        let request = &*self.entries[&op];
        let copy = match &request.ended {
            Some((_, _, Outcome::Answered { copy, .. })) => copy,
            _ => self.read_by_adds.get(&op)?,
        };
        Some(Read { op, request, copy })
    }

    /// Like `reads`, but includes the reads inside adds.
    pub(crate) fn all_reads(&self) -> Vec<Read<'_>> {
        let mut reads: Vec<Read> = self.entries.keys().filter_map(|op| self.read_of(*op)).collect();
        sort_by_key(&mut reads, |read| read.request.began);
        reads
    }

    /// Like `last_read`, but includes the read inside an add.
    pub(crate) fn read_to_judge(&self) -> Option<Read<'_>> {
        let answered = self.last_read().map(|(op, ..)| op);
        self.read_of(self.just_read.or(answered)?)
    }

    /// Returns the confirmed writes that `read` has missed.
    pub(crate) fn missed_by(&self, read: &Read<'_>, conflict: Conflict) -> Vec<Version> {
        self.missed(read.copy, read.request.began, conflict)
    }

    /// Returns the version of each confirmed write and the logical time of its confirmation,
    /// earliest first.
    pub fn saved(&self) -> &[(Version, u32)] {
        &self.saved
    }

    /// The highest confirmed version.
    pub(crate) fn highest(&self) -> Option<Version> {
        self.highest
    }

    /// Returns the read that just completed: id, entry, returned copy, and newest copy among the
    /// replies. Guarantees check only this read, because earlier reads were checked when they
    /// completed.
    pub(crate) fn last_read(&self) -> Option<(OpId, &Entry, &Copy, &Copy)> {
        let op = self.just_ended?;
        let entry = &self.entries[&op];
        match &entry.ended {
            Some((_, _, Outcome::Answered { copy, newest })) => Some((op, entry, copy, newest)),
            _ => None,
        }
    }

    /// Returns the versions confirmed before the logical time `position`.
    pub(crate) fn saved_before(&self, position: u32) -> impl Iterator<Item = Version> {
        let saved = self.saved.iter();
        saved.take_while(move |(_, saved)| *saved < position).map(|(version, _)| *version)
    }

    /// Returns the first clinic to issue a timestamp other than the true time. Either its clock was
    /// skewed, or its timestamp had to exceed an earlier skewed one.
    pub(crate) fn skewed(&self) -> Option<NodeId> {
        self.skewed
    }

    /// Whether several writes have this version.
    pub(crate) fn is_reused(&self, version: Version) -> bool {
        self.reused.contains(&version)
    }

    /// Returns the write with this version. Searches recently confirmed writes first, as the
    /// likeliest match.
    pub(crate) fn write_of(&self, version: Version) -> Option<&Entry> {
        let has_version = |entry: &&Entry| entry.version == Some(version);
        let known = self.confirmed().rev().find(has_version);
        known.or_else(|| self.entries.values().map(|entry| &**entry).find(has_version))
    }

    /// Confirmed writes, in the order in which they were confirmed.
    pub(crate) fn confirmed(&self) -> impl DoubleEndedIterator<Item = &Entry> {
        self.confirmed_writes.iter().map(|entry| &**entry)
    }

    /// Returns the versions that a read missed. The read began at logical time `position` and
    /// returned `copy`. A write counts as missed if both conditions hold: it was confirmed before
    /// the read began, and it is later than the write that the read returned.
    ///
    /// Under last writer wins, "later" follows real time where possible: a write is later than
    /// another if it began after the other was confirmed. Only concurrent writes are compared by
    /// version.
    ///
    /// If conflicting writes are kept as siblings, a write is later unless `copy` holds or
    /// supersedes it.
    pub fn missed(&self, copy: &Copy, position: u32, conflict: Conflict) -> Vec<Version> {
        let returned = match conflict {
            Conflict::LastWriterWins => copy.items().last().and_then(|item| self.origin(item)),
            Conflict::Siblings => None,
        };
        let later = |write: &&Entry| match returned {
            Some(returned) if returned.precedes(write) => true,
            Some(returned) if write.precedes(returned) => false,
            _ => !self.includes(copy, write, conflict),
        };
        let before = self.saved.iter().take_while(|(_, saved)| *saved < position).count();
        self.confirmed().take(before).filter(later).filter_map(|write| write.version).collect()
    }
}

impl Entry {
    /// Whether this write was confirmed before `other` began. A confirmation and a start in the
    /// same microsecond count as concurrent, because no clock can order them.
    pub(crate) fn precedes(&self, other: &Entry) -> bool {
        match &self.ended {
            Some((position, at, Outcome::Saved)) => {
                *position < other.began && *at != other.began_at
            }
            _ => false,
        }
    }

    /// Returns the latency, if the operation succeeded.
    pub(crate) fn latency(&self) -> Option<Span> {
        match &self.ended {
            Some((_, at, Outcome::Saved | Outcome::Answered { .. })) => {
                Some(at.since(self.began_at))
            }
            _ => None,
        }
    }
}
