//! Tells writes apart once a warehouse has given one dot to two of them, as it does after a restart
//! without the rule `number-once`. A write's *id* is the dot that it would have with that rule.
//!
//! Notes name only dots. A dot in a message is taken for the write that its sender holds under that
//! dot when the message arrives, or else for the latest one that the sender has seen.

use super::dot_ranges::DotRanges;
use super::lineage::{Anomalies, Lineage};
use crate::engine::message::{Comparison, StoredWrite};
use sim::{Dot, NodeId, SortedMap};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct ReusedDots {
    /// The lineage of the ids.
    pub(crate) lineage: Lineage,
    /// The dot of each id since the first reuse. Until then, the two are equal.
    dots: SortedMap<Dot, Dot>,
    /// The ids in each warehouse's record, and in each clerk's last read.
    held: SortedMap<NodeId, Vec<Dot>>,
}

impl ReusedDots {
    /// Continues a `lineage` in which every dot is still unique.
    pub(crate) fn new(lineage: Lineage) -> ReusedDots {
        ReusedDots { lineage, dots: SortedMap::new(), held: SortedMap::new() }
    }

    /// Whether several writes have this dot.
    pub(crate) fn is_reused(&self, dot: Dot) -> bool {
        self.lineage.pasts.keys().filter(|id| self.dot(**id) == dot).count() > 1
    }

    pub(crate) fn record_read(&mut self, clerk: NodeId, warehouse: NodeId, read: &[Dot]) {
        self.held.insert(clerk, self.ids_at(warehouse, read));
    }

    pub(crate) fn record_write(&mut self, write: &StoredWrite, read: &[Dot]) -> Anomalies {
        let participant = write.dot.participant;
        let earlier = self.lineage.pasts.keys().filter(|id| id.participant == participant).count();
        let id = Dot { participant, sequence_number: earlier as u64 + 1 };
        self.lineage.add_write(id, &self.ids_at(write.op.node, read));
        self.dots.insert(id, write.dot);
        let mut candidates = vec![id];
        candidates.extend(self.ids_at(participant, &write.held.dots));
        self.observe(participant, &[id], &candidates, &write.held.dots)
    }

    pub(crate) fn record_sync(&mut self, who: NodeId, sync: &Comparison) -> Anomalies {
        let received = self.ids_at(sync.from, &sync.came);
        let own = self.ids_at(who, &sync.had);
        let is_beaten = |old: &Dot| received.iter().any(|new| self.beats_namesake(*new, *old));
        let (beaten, mut candidates): (Vec<Dot>, Vec<Dot>) = own.into_iter().partition(is_beaten);
        candidates.extend(&received);
        candidates.extend(beaten);
        self.observe(who, &received, &candidates, &sync.held.dots)
    }

    /// Checks the record of `who`. Each of its `dots` stands for the first such candidate.
    fn observe(
        &mut self,
        who: NodeId,
        received: &[Dot],
        candidates: &[Dot],
        dots: &[Dot],
    ) -> Anomalies {
        let held = self.identify(dots, candidates);
        let by_id = self.lineage.observe(who, received, &held);
        self.held.insert(who, held);
        let mut by_dot = Anomalies::default();
        for id in by_id.lost.iter() {
            by_dot.lost.add(&DotRanges::of(self.dot(id)));
        }
        for (old, new) in by_id.false_conflicts {
            by_dot.false_conflicts.push((self.dot(old), self.dot(new)));
        }
        by_dot
    }

    /// Whether both writes have one dot, and `new` has a larger entry of another warehouse.
    fn beats_namesake(&self, new: Dot, old: Dot) -> bool {
        let news = self.lineage.past_of(&[new]).without(&self.lineage.past_of(&[old]));
        self.dot(new) == self.dot(old) && news.iter().any(|id| id.participant != new.participant)
    }

    /// Returns the ids of the writes that `node` knows by these dots.
    fn ids_at(&self, node: NodeId, dots: &[Dot]) -> Vec<Dot> {
        let mut candidates = self.held.get(&node).cloned().unwrap_or_default();
        if let Some(seen) = self.lineage.seen.get(&node) {
            candidates.extend(self.dots.keys().rev().filter(|id| seen.contains(**id)));
        }
        self.identify(dots, &candidates)
    }

    /// Returns for each dot the first candidate that has it, and uses no candidate twice.
    fn identify(&self, dots: &[Dot], candidates: &[Dot]) -> Vec<Dot> {
        let mut ids = Vec::new();
        for dot in dots {
            let found = candidates.iter().find(|id| self.dot(**id) == *dot && !ids.contains(*id));
            ids.push(*found.unwrap_or(dot));
        }
        ids
    }

    fn dot(&self, id: Dot) -> Dot {
        self.dots.get(&id).copied().unwrap_or(id)
    }
}
