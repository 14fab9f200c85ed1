//! What doctors asked and what they were told, in order: the material of the guarantees.

use super::message::{Ask, Note};
use super::record::{Copy, OPENING, Version};
use super::{Conflict, text};
use crate::lesson::text::{no_order, too_long};
use crate::patterns::kit::history::{JUDGED, SHORT, Shown, judged, unexplained};
use crate::sim::linearizable::{Operation, Register, RegisterCall};
use crate::sim::sorted::SortedMap;
use crate::sim::sorted::sort_by_key;
use crate::sim::{NodeId, OpId, Span, Time};
use std::rc::Rc;

/// How an operation ended.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Ended {
    /// The write was confirmed.
    Saved,
    /// The read was answered with this; the newest among its answers was that.
    Answered { copy: Copy, newest: Copy },
    /// It was given up. A write may have taken effect all the same.
    Refused,
}

/// One operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Entry {
    /// Read or write.
    pub ask: Ask,
    /// For a write, what.
    pub value: String,
    /// For a write that has left, its version.
    pub version: Option<Version>,
    /// Its place in the order of all beginnings and endings.
    pub began: u32,
    /// When it began.
    pub began_at: Time,
    /// Its ending: place, time, how.
    pub ended: Option<(u32, Time, Ended)>,
}

/// Every operation.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct History {
    entries: SortedMap<OpId, Rc<Entry>>,
    /// Confirmed writes in the order of confirmation: version and place.
    saved: Vec<(Version, u32)>,
    /// Those writes themselves, in the same order: every read looks at all of them.
    writers: Vec<Rc<Entry>>,
    /// The first write that was given another time than the true one: by whom.
    skewed: Option<NodeId>,
    /// The highest of them.
    highest: Option<Version>,
    /// The operation that has just ended, if the latest announcement was an ending.
    ended: Option<OpId>,
    /// Who answered the read that ended last, and what, until the next request begins.
    answers: Shown<Vec<(NodeId, Copy)>>,
    clock: u32,
}

/// An operation as the judge knows it: versions are numbers.
type Judged = Operation<RegisterCall<u32>, Option<u32>>;
/// The number that stands for the record as it was at the start.
const OPENING_NAME: u32 = 0;

impl History {
    pub(super) fn record(&mut self, now: Time, who: NodeId, note: &Note) {
        match note {
            Note::Reading { op, .. } => self.begin(*op, now, Ask::Read, ""),
            Note::Asking { op, value, .. } => self.begin(*op, now, Ask::Write, value),
            Note::Writing { op, version, value, .. } => {
                self.begin(*op, now, Ask::Write, value);
                let entry = Rc::make_mut(self.entries.get_mut(op).expect("just begun"));
                entry.version = Some(*version);
                if version.time.is_some_and(|time| i128::from(time.0) != i128::from(now.0)) {
                    self.skewed.get_or_insert(who);
                }
            }
            Note::Saved { op, .. } => self.end(*op, now, Ended::Saved),
            Note::Answered { op, copy, newest, heard, .. } => {
                let (copy, newest) = (copy.clone(), newest.clone());
                self.end(*op, now, Ended::Answered { copy, newest });
                self.answers = Shown(heard.clone());
            }
            Note::Refused { op, .. } => self.end(*op, now, Ended::Refused),
            Note::WritingBack { .. }
            | Note::Stale { .. }
            | Note::Hinted { .. }
            | Note::HandedOver { .. } => {}
        }
    }

    /// A write with `write_back` is announced twice: as a question and as a version.
    fn begin(&mut self, op: OpId, now: Time, ask: Ask, value: &str) {
        self.clock += 1;
        self.ended = None;
        self.answers = Shown::default();
        let clock = self.clock;
        self.entries.entry(op).or_insert_with(|| {
            Rc::new(Entry {
                ask,
                value: value.to_string(),
                version: None,
                began: clock,
                began_at: now,
                ended: None,
            })
        });
    }

    fn end(&mut self, op: OpId, now: Time, ended: Ended) {
        self.clock += 1;
        self.ended = Some(op);
        let entry = self.entries.get_mut(&op).expect("what ends has begun");
        let saved = entry.version.filter(|_| ended == Ended::Saved);
        Rc::make_mut(entry).ended.get_or_insert((self.clock, now, ended));
        if let Some(version) = saved {
            self.saved.push((version, self.clock));
            self.writers.push(Rc::clone(entry));
            self.highest = self.highest.max(Some(version));
        }
    }

    /// Every operation, by name.
    pub fn entries(&self) -> impl Iterator<Item = (OpId, &Entry)> {
        self.entries.iter().map(|(id, entry)| (*id, &**entry))
    }

    /// The version of the write that was asked for last, once it is confirmed.
    pub(super) fn last_write(&self) -> Option<Version> {
        let writes = self.entries.values().filter(|entry| entry.ask == Ask::Write);
        let last = writes.max_by_key(|entry| entry.began)?;
        last.version.filter(|_| matches!(last.ended, Some((_, _, Ended::Saved))))
    }

    /// Who answered the read that ended last, and what, if nothing has been asked for since.
    pub(super) fn answers(&self) -> &[(NodeId, Copy)] {
        &self.answers.0
    }

    /// Answered reads, in the order in which they began: name, entry, what was returned, and the
    /// newest among the answers.
    pub fn reads(&self) -> Vec<(OpId, &Entry, &Copy, &Copy)> {
        let mut reads: Vec<_> = self
            .entries()
            .filter_map(|(id, entry)| match &entry.ended {
                Some((_, _, Ended::Answered { copy, newest })) => Some((id, entry, copy, newest)),
                _ => None,
            })
            .collect();
        sort_by_key(&mut reads, |(_, entry, ..)| entry.began);
        reads
    }

    /// Confirmed writes, in the order in which they were confirmed: version and place.
    pub fn saved(&self) -> &[(Version, u32)] {
        &self.saved
    }

    /// The highest confirmed version.
    pub fn highest(&self) -> Option<Version> {
        self.highest
    }

    /// The read that has just been answered: name, entry, what was returned, and the newest among
    /// the answers. Properties look at this one alone; earlier ones were looked at in their time.
    pub fn last_read(&self) -> Option<(OpId, &Entry, &Copy, &Copy)> {
        let op = self.ended?;
        let entry = &self.entries[&op];
        match &entry.ended {
            Some((_, _, Ended::Answered { copy, newest })) => Some((op, entry, copy, newest)),
            _ => None,
        }
    }

    /// The versions confirmed before `place`.
    pub fn saved_before(&self, place: u32) -> impl Iterator<Item = Version> {
        let saved = self.saved.iter();
        saved.take_while(move |(_, saved)| *saved < place).map(|(version, _)| *version)
    }

    /// The first clinic that wrote by a clock that was wrong, or that followed a wrong one.
    pub fn skewed(&self) -> Option<NodeId> {
        self.skewed
    }

    /// The write that was given this version; mostly it is one of the last that were confirmed.
    pub fn write_of(&self, version: Version) -> Option<&Entry> {
        let is_it = |entry: &&Entry| entry.version == Some(version);
        let known = self.confirmed().rev().find(is_it);
        known.or_else(|| self.entries.values().map(|entry| &**entry).find(is_it))
    }

    /// Confirmed writes, in the order in which they were confirmed.
    pub fn confirmed(&self) -> impl DoubleEndedIterator<Item = &Entry> {
        self.writers.iter().map(|entry| &**entry)
    }

    /// The versions that a read which began at `place` has missed when it returned `copy`: writes
    /// that were confirmed before it began, and that came after the one it returned. Which write
    /// came after which is told by true time, and by their versions only if they overlap.
    pub fn missed(&self, copy: &Copy, place: u32, conflict: Conflict) -> Vec<Version> {
        let returned = match conflict {
            Conflict::LastWriterWins => self.write_of(copy.newest()),
            Conflict::Siblings => None,
        };
        let later = |write: &&Entry| match (write.version, returned) {
            (Some(version), _) if copy.newest() == version => false,
            (_, Some(returned)) if returned.precedes(write) => true,
            (_, Some(returned)) if write.precedes(returned) => false,
            (version, _) => version.is_some_and(|version| !copy.covers(version, conflict)),
        };
        let before = self.saved.iter().take_while(|(_, saved)| *saved < place).count();
        self.confirmed().take(before).filter(later).filter_map(|write| write.version).collect()
    }

    /// Whether some order of all operations explains what was seen; if not, the smallest set of
    /// operations that has none, in words. What could not be judged counts as explained here, and
    /// [`judged`](History::judged) says so.
    pub fn linearizable(&self) -> Result<(), String> {
        // A beginning cannot break what held before it, and a long history has been judged while
        // it was short.
        if self.ended.is_none() || self.entries.len() > JUDGED {
            return Ok(());
        }
        let (entries, ops) = self.operations();
        let set = unexplained(&Register { start: OPENING_NAME }, &ops);
        let words: Vec<String> = set.iter().map(|at| entries[*at].words()).collect();
        if words.is_empty() { Ok(()) } else { Err(no_order(&words)) }
    }

    /// Whether the whole history could be judged; if not, which bound was reached.
    pub fn judged(&self) -> Result<(), String> {
        match self.entries.len() {
            count if count <= SHORT => Ok(()),
            count if count > JUDGED => Err(too_long(JUDGED)),
            _ => judged(&Register { start: OPENING_NAME }, &self.operations().1),
        }
    }

    /// What the judge is given: the operations that say something, in order of their beginnings.
    fn operations(&self) -> (Vec<&Entry>, Vec<Judged>) {
        let mut entries: Vec<&Entry> = self.entries.values().map(|entry| &**entry).collect();
        sort_by_key(&mut entries, |entry| entry.began);
        entries.retain(|entry| match (&entry.ended, entry.ask) {
            // A read that was not answered and a write that never left say nothing.
            (None | Some((_, _, Ended::Refused)), Ask::Read) => false,
            (Some((_, _, Ended::Refused)), Ask::Write) => entry.version.is_some(),
            _ => true,
        });
        // Values may repeat; what a read saw is a set of versions. Numbers are quick to compare.
        let mut names = vec![vec![OPENING.name()]];
        let mut name = |versions: Vec<(u32, u16)>| {
            let known = names.iter().position(|name| *name == versions);
            known.unwrap_or_else(|| {
                names.push(versions);
                names.len() - 1
            }) as u32
        };
        let ops = entries.iter().map(|entry| entry.operation(&mut name)).collect();
        (entries, ops)
    }
}

impl Entry {
    /// Whether this write had been confirmed when `other` began. What happens in one microsecond
    /// happens at once: no clock can tell it apart.
    pub fn precedes(&self, other: &Entry) -> bool {
        match &self.ended {
            Some((place, at, Ended::Saved)) => *place < other.began && *at != other.began_at,
            _ => false,
        }
    }

    fn operation(&self, name: &mut impl FnMut(Vec<(u32, u16)>) -> u32) -> Judged {
        let call = match (self.ask, self.version) {
            (Ask::Write, Some(version)) => RegisterCall::Write(name(vec![version.name()])),
            // A write that has not left yet has no version, and nobody has read it.
            (Ask::Write, None) => RegisterCall::Write(u32::MAX),
            (Ask::Read, _) => RegisterCall::Read,
        };
        let returned = match &self.ended {
            Some((place, _, Ended::Saved)) => Some((*place, None)),
            Some((place, _, Ended::Answered { copy, .. })) => {
                let versions = copy.items().iter().map(|item| item.version.name());
                Some((*place, Some(name(versions.collect()))))
            }
            Some((_, _, Ended::Refused)) | None => None,
        };
        Operation { call, invoked: self.began, returned }
    }

    fn words(&self) -> String {
        let (saw, to) = match &self.ended {
            Some((_, at, Ended::Saved)) => (None, Some(*at)),
            Some((_, at, Ended::Answered { copy, .. })) => (Some(copy), Some(*at)),
            Some((_, _, Ended::Refused)) | None => (None, None),
        };
        text::broken::operation(saw, self.version, self.began_at, to)
    }

    /// How long it took, when it ended well.
    pub fn latency(&self) -> Option<Span> {
        match &self.ended {
            Some((_, at, Ended::Saved | Ended::Answered { .. })) => Some(at.since(self.began_at)),
            _ => None,
        }
    }
}
