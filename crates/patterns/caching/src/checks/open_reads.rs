//! Follows each open read through the cache and the database, so that a timeout can be explained.

use crate::engine::message::Note;
use sim::{NodeId, OpId, SortedMap, Time};

/// The steps of a read so far.
#[derive(Copy, Clone, Debug, Default)]
pub(crate) struct Journey {
    pub(crate) began: Time,
    pub(crate) last_wait: Option<Wait>,
    pub(crate) has_lease: bool,
    /// The time at which its query reached the database, and its place in line.
    pub(crate) queued: Option<(Time, u32)>,
}

/// The cache's reply that another reader has the lease.
#[derive(Copy, Clone, Debug)]
pub struct Wait {
    pub(crate) time: Time,
    /// The time at which that lease was granted.
    pub(crate) granted: Time,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct OpenReads {
    all: SortedMap<OpId, Journey>,
    pub(crate) last_grant: Time,
    /// The latest read that timed out, and the time at which it did.
    pub(crate) timeout: Option<(Journey, Time)>,
}

impl OpenReads {
    pub(crate) fn record(&mut self, now: Time, note: Note) {
        match note {
            Note::Reads(read, _) => {
                self.all.insert(read, Journey { began: now, ..Journey::default() });
            }
            Note::Leased(read, _) => {
                self.last_grant = now;
                self.update(read, |it| it.has_lease = true);
            }
            Note::Waits(read) => {
                let wait = Wait { time: now, granted: self.last_grant };
                self.update(read, |it| it.last_wait = Some(wait));
            }
            Note::Queued(read, place) => self.update(read, |it| it.queued = Some((now, place))),
            Note::Shown(read, ..) => _ = self.all.remove(&read),
            Note::Failed(read) => self.timeout = self.all.remove(&read).map(|it| (it, now)),
            _ => {}
        }
    }

    /// A message can arrive after its read has ended.
    fn update(&mut self, read: OpId, change: impl FnOnce(&mut Journey)) {
        if let Some(journey) = self.all.get_mut(&read) {
            change(journey);
        }
    }

    /// Removes the reads of a crashed node, and returns their number.
    pub(crate) fn forget(&mut self, node: NodeId) -> u32 {
        let before = self.all.len();
        self.all.retain(|read, _| read.node != node);
        (before - self.all.len()) as u32
    }

    pub(crate) fn ids(&self) -> impl Iterator<Item = OpId> {
        self.all.keys().copied()
    }
}
