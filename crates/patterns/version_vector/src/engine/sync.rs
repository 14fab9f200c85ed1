//! Syncs the stock record between warehouses. If periodic syncs are on, a warehouse resends its
//! record on a timer with random jitter until each peer sends an ACK. `record.rs` merges the
//! records, and `warehouse.rs` picks the reply.

use super::algorithm::Line;
use super::message::{CompareBy, Comparison, Message, Note, Revision, Timer};
use super::record::{Kind, Record, Stamped, Tag};
use super::vectors::{CausalOrder, Compare, by_sum, causal_order};
use super::warehouse::{Round, Warehouse};
use crate::{Scheme, VersionVectors};
use sim::{Context, NodeId, Span};
use std::cmp::Ordering;

impl VersionVectors {
    /// Returns the interval between periodic syncs, or `None` if the `sync` setting or the rule
    /// `send-again` is off.
    pub(crate) fn sync_period(&self) -> Option<Span> {
        self.sync.filter(|_| self.is_enabled(Line::SendAgain))
    }

    /// Returns the warehouses that are not known to have the current record.
    pub(crate) fn stale_peers(&self, warehouse: &Warehouse, me: NodeId) -> Vec<NodeId> {
        let current = warehouse.revision();
        self.others(me).filter(|id| warehouse.known.get(id) != Some(&current)).collect()
    }

    pub(crate) fn push(&self, warehouse: &Warehouse, to: Vec<NodeId>, io: &mut Context<'_, Self>) {
        io.note(Note::Pushed { to: to.clone(), held: self.summary(warehouse, io.me()) });
        for id in to {
            io.send(
                id,
                Message::Sync { record: warehouse.record.clone(), revision: warehouse.revision() },
            );
        }
    }

    /// Sends an ACK if periodic syncs are on. ACKs only serve to stop retransmission, so none is
    /// needed otherwise.
    pub(crate) fn acknowledge(&self, from: NodeId, revision: Revision, io: &mut Context<'_, Self>) {
        if self.sync_period().is_some() {
            io.line(Line::SendAck);
            io.send(from, Message::Have { revision });
        }
    }

    /// Keeps the sync timer armed while any peer is not known to have the current record, and
    /// disarms it otherwise.
    pub(crate) fn update_sync_timer(&self, warehouse: &mut Warehouse, io: &mut Context<'_, Self>) {
        let Some(period) = self.sync_period() else { return };
        let next = if self.stale_peers(warehouse, io.me()).is_empty() {
            Round::Idle
        } else {
            Round::Armed
        };
        match (warehouse.round, next) {
            (Round::Idle, Round::Armed) => {
                io.arm_between(Timer::Sync, Span(period.0 / 2), Span(period.0 * 3 / 2));
            }
            (Round::Armed, Round::Idle) => io.disarm(Timer::Sync),
            _ => {}
        }
        warehouse.round = next;
    }

    /// Merges a record received from another warehouse.
    pub(crate) fn merge_record(
        &self,
        warehouse: &mut Warehouse,
        from: NodeId,
        received: &Record,
        io: &mut Context<'_, Self>,
    ) {
        io.line(Line::OnRecord);
        let (before, had) = (warehouse.record.clone(), warehouse.record.dots());
        let by = self.comparison_basis(io);
        warehouse.record.sync(received, by.order());
        let pruned = self.prune_vectors(warehouse, None, io);
        if warehouse.record != before {
            warehouse.changes += 1;
        }
        if warehouse.record == *received {
            warehouse.known.insert(from, warehouse.revision());
        }
        let comparison = Comparison {
            from,
            found: compare_records(received, &before, by),
            by,
            mine: before.record_tag(),
            theirs: received.record_tag(),
            came: received.dots(),
            had,
            held: self.summary_with_highlight(warehouse, io),
        };
        self.highlight_merge_lines(&comparison, io);
        io.note(Note::Compared(comparison));
        if warehouse.record != before {
            pruned.into_iter().for_each(|note| io.note(note));
        }
    }

    /// Returns how the current scheme compares two records, and highlights the pseudocode line that
    /// does so.
    fn comparison_basis(&self, io: &mut Context<'_, Self>) -> CompareBy {
        match self.scheme {
            Scheme::LastWriterWins => {
                io.line(Line::LaterTime);
                CompareBy::Time
            }
            Scheme::VersionVector if !io.line(Line::ByEntry) => CompareBy::Sum,
            Scheme::VersionVector => CompareBy::Vector,
            Scheme::Dotted => {
                io.line(Line::LargerEntries);
                CompareBy::Vector
            }
        }
    }

    /// Highlights the pseudocode lines that decided which versions survived the merge.
    fn highlight_merge_lines(&self, comparison: &Comparison, io: &mut Context<'_, Self>) {
        let Comparison { found, mine, theirs, came, had, held, .. } = comparison;
        match (self.scheme, found) {
            (_, CausalOrder::Same) => {}
            (Scheme::LastWriterWins, _) => {
                if matches!(mine, Some(Tag::Time(_))) && mine == theirs {
                    io.line(Line::BreakTies);
                }
            }
            (Scheme::VersionVector, CausalOrder::Concurrent) => {
                io.line(Line::KeepBoth);
            }
            (Scheme::VersionVector, _) => {
                io.line(Line::KeepNewer);
            }
            (Scheme::Dotted, _) => {
                if came.iter().chain(had).any(|dot| !held.dots.contains(dot)) {
                    io.line(Line::DropReplaced);
                }
                if comparison.is_conflict() {
                    io.line(Line::KeepBoth);
                }
            }
        }
    }
}

/// Returns the received record's relation to the local one.
fn compare_records(received: &Record, local: &Record, by: CompareBy) -> CausalOrder {
    let (Kind::Newest(received), Kind::Newest(local)) = (&received.kind, &local.kind) else {
        return by.order()(&received.context().counts.0, &local.context().counts.0);
    };
    let key = |one: &Option<Stamped>| one.as_ref().map(|stamped| (stamped.at, stamped.version.dot));
    match key(received).cmp(&key(local)) {
        Ordering::Less => CausalOrder::Before,
        Ordering::Equal => CausalOrder::Same,
        Ordering::Greater => CausalOrder::After,
    }
}

impl CompareBy {
    /// Returns the function that compares two vectors. For `Time` it is only a placeholder, because
    /// last-writer-wins compares timestamps.
    fn order(self) -> Compare {
        match self {
            CompareBy::Time | CompareBy::Vector => causal_order,
            CompareBy::Sum => by_sum,
        }
    }
}
