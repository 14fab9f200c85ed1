//! The writes at a warehouse: deliveries, shipments, stock counts, and picking or merging
//! conflicting versions (siblings). A shipment beyond the stock is rejected. A clerk's duplicate
//! request counts once. With pruning, a write also limits the number of version vector entries.
//!
//! A movement is a delivery or a shipment. It is entered either by the warehouse's own workers or
//! by a clerk, which is a remote client.
//!
//! A warehouse accepts a movement immediately and without coordination. The new version replaces
//! the versions that its writer had read. Its id is called a dot: `A.2` is the second write at A.

use super::algorithm::Line;
use super::message::{Message, Note, Read, ShownStock, StoredWrite, WriteKind};
use super::record::Write;
use super::resolve::merge_movements;
use super::vectors::Pruning;
use super::version::{Value, Vector, Version, Writer};
use super::warehouse::Warehouse;
use crate::{Scheme, VersionVectors};
use lesson::Moment;
use sim::{Context, Dot, NodeId, OpId, VectorClock};

/// Maximum number of vector entries if the rule `keep-entries` is off and the `prune` setting gives
/// no limit.
const DEFAULT_MAX_ENTRIES: u16 = 2;

/// A write that has not been assigned a dot yet.
struct Draft {
    op: OpId,
    what: WriteKind,
    by: Writer,
    read: Read,
    /// The vector that covers the versions that the writer had read. `None` for a blind write.
    context: Option<VectorClock>,
    base: Value,
}

impl VersionVectors {
    /// Records a movement by the warehouse's own workers, on top of its current record.
    pub(crate) fn record_movement(
        &self,
        warehouse: &mut Warehouse,
        delta: i64,
        io: &mut Context<'_, Self>,
    ) {
        io.line(Line::OnMovement);
        let versions = warehouse.record.versions();
        let seen = if self.is_enabled(Line::SayWhatYouRead) {
            self.value(io.me(), &versions)
        } else {
            None
        };
        // `seen` is `None` if the siblings await manual resolution, or if `say-what-you-read` is
        // off. The movement is then a blind write: it starts from the opening stock and does not
        // claim to have read any version.
        let (read, base) = match seen {
            Some(value) => (Read::Here(warehouse.record.dots()), value),
            None => (Read::Nothing, Value::opening(self.opening)),
        };
        if let Some(rejection) = reject_shortage(&base, delta, io) {
            io.note(rejection);
            return;
        }
        if matches!(read, Read::Here(_)) {
            io.line(Line::SayWhatYouRead);
        }
        self.store(warehouse, WriteKind::Movement(delta), read, base, io);
    }

    /// Resolves a conflict manually by keeping one sibling.
    pub(crate) fn pick(&self, warehouse: &mut Warehouse, wanted: Dot, io: &mut Context<'_, Self>) {
        let versions = warehouse.record.versions();
        if versions.len() < 2 {
            io.note(Note::NoConflict { has: versions.len() });
            return;
        }
        let Some(kept) = versions.iter().find(|version| version.dot == wanted) else {
            io.note(Note::NoSuch { wanted, has: warehouse.record.dots() });
            return;
        };
        let (kind, base) = (WriteKind::Picked(wanted), kept.value.clone());
        self.store(warehouse, kind, Read::Here(warehouse.record.dots()), base, io);
    }

    /// Resolves a conflict manually by merging the movements of all siblings.
    pub(crate) fn merge(&self, warehouse: &mut Warehouse, io: &mut Context<'_, Self>) {
        let versions = warehouse.record.versions();
        if versions.len() < 2 {
            io.note(Note::NoConflict { has: versions.len() });
            return;
        }
        let base = merge_movements(self.opening, &versions);
        self.store(warehouse, WriteKind::Merged, Read::Here(warehouse.record.dots()), base, io);
    }

    /// Records that `stock` items were counted on the shelves. The count is stored as a correcting
    /// movement. If all known movements leave 10 items and the count is 8, the correction is −2.
    pub(crate) fn count(&self, warehouse: &mut Warehouse, stock: i64, io: &mut Context<'_, Self>) {
        let versions = warehouse.record.versions();
        let base = merge_movements(self.opening, &versions);
        let delta = stock.saturating_sub(base.stock);
        self.store(
            warehouse,
            WriteKind::Counted(delta),
            Read::Here(warehouse.record.dots()),
            base,
            io,
        );
    }

    fn store(
        &self,
        warehouse: &mut Warehouse,
        kind: WriteKind,
        read: Read,
        base: Value,
        io: &mut Context<'_, Self>,
    ) {
        warehouse.asked = warehouse.asked.saturating_add(1);
        let op = OpId { node: io.me(), number: warehouse.asked };
        let context = match read {
            Read::Here(_) => Some(warehouse.record.context().counts.0),
            Read::Nothing | Read::Before => None,
        };
        let by = Writer::Warehouse(io.me());
        self.write(warehouse, Draft { op, what: kind, by, read, context, base }, io);
    }

    /// Records a clerk's movement. A duplicate request is acknowledged but not recorded again.
    pub(crate) fn record_clerk_write(
        &self,
        warehouse: &mut Warehouse,
        from: NodeId,
        (op, delta): (OpId, i64),
        base: Value,
        context: Option<Vector>,
        io: &mut Context<'_, Self>,
    ) {
        let stored = warehouse.done.get(&op).copied();
        let dot = match stored.filter(|_| io.line(Line::BookOnce)) {
            Some(dot) => {
                io.note(Note::Again { dot });
                dot
            }
            None => {
                let read = if context.is_some() { Read::Before } else { Read::Nothing };
                let context = context.map(|context| context.counts.0);
                let (kind, by) = (WriteKind::Movement(delta), self.writer(from));
                let dot =
                    self.write(warehouse, Draft { op, what: kind, by, read, context, base }, io);
                warehouse.done.insert(op, dot);
                dot
            }
        };
        io.send(from, Message::Booked { op, dot });
    }

    /// Assigns a dot to a write and stores it.
    fn write(&self, warehouse: &mut Warehouse, draft: Draft, io: &mut Context<'_, Self>) -> Dot {
        let Draft { op, what: kind, by, read, context, base } = draft;
        let uses_timestamps = self.scheme == Scheme::LastWriterWins;
        io.line(if uses_timestamps { Line::StampWrite } else { Line::CountWrite });
        // Only highlight the line here. Switching it off takes effect in `boot`, which then resets
        // the write counter after a crash.
        io.line(Line::NumberOnce);
        warehouse.counted += 1;
        let dot = Dot { participant: io.me(), sequence_number: warehouse.counted };
        let value = match kind {
            WriteKind::Movement(delta) | WriteKind::Counted(delta) => base.moved(dot, delta),
            WriteKind::Merged | WriteKind::Picked(_) => base,
        };
        let before = warehouse.record.dots();
        let version = Version { dot, by, value };
        let context = if io.line(Line::ReplaceWhatWasRead) {
            context
        } else {
            // The rule is off, so treat every existing version as read. The write replaces them
            // all.
            Some(warehouse.record.context().counts.0)
        };
        warehouse.record.write(Write { version, context, at: io.now() });
        warehouse.changes += 1;
        io.line(Line::KeepEntries);
        let pruned = self.prune_vectors(warehouse, Some(dot.participant), io);
        let held = self.summary_with_highlight(warehouse, io);
        let gone = before.into_iter().filter(|old| !held.dots.contains(old)).collect();
        let tag = warehouse.record.tag(dot).filter(|_| held.dots.contains(&dot));
        // With last writer wins, the new version is dropped at once if the stored one has a later
        // timestamp. It then has no tag.
        if tag.is_none() {
            io.line(Line::LaterTime);
        }
        io.note(Note::Booked(StoredWrite { op, what: kind, by, dot, tag, read, gone, held }));
        pruned.into_iter().for_each(|note| io.note(note));
        dot
    }

    /// Returns the policy by which warehouses prune their vectors, if they do.
    pub(crate) fn pruning(&self) -> Option<Pruning> {
        let max_entries = if self.is_enabled(Line::KeepEntries) {
            self.prune?
        } else {
            self.prune.unwrap_or(DEFAULT_MAX_ENTRIES)
        };
        (self.scheme != Scheme::LastWriterWins).then(|| Pruning::to(usize::from(max_entries)))
    }

    /// Prunes the vectors if pruning is enabled. Returns a note if any entries were removed.
    /// `writer` is the warehouse that has just written, if any. Its entry is marked as updated now.
    pub(crate) fn prune_vectors(
        &self,
        warehouse: &mut Warehouse,
        writer: Option<NodeId>,
        io: &Context<'_, Self>,
    ) -> Option<Note> {
        let rule = self.pruning()?;
        if let Some(who) = writer {
            warehouse.record.note_write_time(who, io.now());
        }
        let gone = warehouse.record.prune(rule, io.now());
        let vector = warehouse.record.context();
        (!gone.is_empty()).then_some(Note::Pruned { gone, vector })
    }
}

/// Returns the note that rejects a shipment (a negative `delta`) of more items than `base` has, or
/// `None` if the movement may proceed. A delivery is never rejected.
pub(crate) fn reject_shortage(
    base: &Value,
    delta: i64,
    io: &mut Context<'_, VersionVectors>,
) -> Option<Note> {
    let left = base.stock.saturating_add(delta);
    let is_rejected = delta < 0 && io.line(Line::CheckStock) && left < 0;
    is_rejected.then_some(Note::TooFew { asked: -delta, known: base.stock })
}

/// Whether this step accepts a delivery that leaves the stock below zero. Earlier releases had a
/// bug that rejected such a delivery as if it were a shipment. A run that was shared from those
/// releases therefore diverges at this step (see `Lesson::correction`).
pub(crate) fn delivers_into_deficit(now: &Moment<'_, VersionVectors>) -> bool {
    let mut sent = now.step.sent_envelopes.iter().map(|id| &now.envelopes[*id as usize].message);
    let by_clerk = sent.any(|message| {
        matches!(message, Message::Book { delta: delta @ 1.., base, .. } if base.stock + delta < 0)
    });
    by_clerk
        || now.notes().any(|(_, note)| match note {
            Note::Booked(StoredWrite { what: WriteKind::Movement(1..), held, .. }) => {
                matches!(held.shows, ShownStock::One(..0))
            }
            _ => false,
        })
}
