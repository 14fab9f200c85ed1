//! The past of each write, and the writes that each warehouse has seen. Together they reveal the
//! lost writes and false conflicts in a record. `history.rs` defines these terms.

use super::dot_ranges::DotRanges;
use sim::{Dot, NodeId, SortedMap};
use std::rc::Rc;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Lineage {
    /// The past of each version. The sets are shared, so that copying a long history stays cheap.
    pub(crate) pasts: SortedMap<Dot, Rc<DotRanges>>,
    pub(crate) seen: SortedMap<NodeId, DotRanges>,
}

/// The errors in one record.
#[derive(Default)]
pub(super) struct Anomalies {
    pub(crate) lost: DotRanges,
    /// Pairs of siblings, of which the second descends from the first.
    pub(crate) false_conflicts: Vec<(Dot, Dot)>,
}

impl Lineage {
    pub(crate) fn add_write(&mut self, dot: Dot, read: &[Dot]) {
        let mut past = self.past_of(read);
        past.add(&DotRanges::of(dot));
        self.pasts.insert(dot, Rc::new(past));
    }

    /// Notes that `who` has seen `received`, and checks the versions that it now holds.
    pub(crate) fn observe(&mut self, who: NodeId, received: &[Dot], held: &[Dot]) -> Anomalies {
        let received = self.past_of(received);
        let covered = self.past_of(held);
        let seen = self.seen.entry(who).or_default();
        seen.add(&received);
        let lost = seen.without(&covered);
        let with_descendant = |old: &Dot| {
            let new = held.iter().find(|new| *new != old && self.is_past(*old, **new))?;
            Some((*old, *new))
        };
        Anomalies { lost, false_conflicts: held.iter().filter_map(with_descendant).collect() }
    }

    pub(crate) fn past_of(&self, dots: &[Dot]) -> DotRanges {
        let mut all = DotRanges::default();
        dots.iter().filter_map(|dot| self.pasts.get(dot)).for_each(|past| all.add(past));
        all
    }

    pub(crate) fn is_past(&self, old: Dot, new: Dot) -> bool {
        self.pasts.get(&new).is_some_and(|past| past.contains(old))
    }

    pub(crate) fn has_seen_all(&self, who: NodeId) -> bool {
        self.seen.get(&who).map_or(0, DotRanges::len) == self.pasts.len() as u64
    }
}
