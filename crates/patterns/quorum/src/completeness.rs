//! Decides which confirmed entries a chart lacks, and which add left them out. The guarantee
//! `complete`, the story, the scene and free play all rely on this.

use super::chart::{self, ChartEntry};
use super::history::{Entry, History, Outcome};
use super::message::OpKind;
use super::record::{Copy, Version};
use super::{Conflict, Quorum};
use crate::sim::{NodeId, World};

/// An add that has been sent to the replicas.
#[derive(Copy, Clone)]
pub(crate) struct Add<'h> {
    /// The entry that it adds.
    pub(crate) entry: ChartEntry<'h>,
    pub(crate) version: Version,
    /// Its request, whose value is the whole chart.
    pub(crate) request: &'h Entry,
}

impl<'h> Add<'h> {
    pub(crate) fn of(request: &'h Entry) -> Option<Add<'h>> {
        Some(Add { entry: chart::added(&request.value)?, version: request.version?, request })
    }

    pub(crate) fn clinic(&self) -> NodeId {
        NodeId(self.version.clinic - 1)
    }

    pub(crate) fn is_confirmed(&self) -> bool {
        matches!(self.request.ended, Some((_, _, Outcome::Saved)))
    }

    /// Whether it was confirmed before the logical time `position`.
    pub(crate) fn is_confirmed_before(&self, position: u32) -> bool {
        matches!(self.request.ended, Some((at, _, Outcome::Saved)) if at < position)
    }
}

impl History {
    /// Whether an add has begun.
    pub(crate) fn has_add(&self) -> bool {
        self.entries().any(|(_, request)| chart::is_chart(&request.value))
    }

    pub(crate) fn adds(&self) -> impl Iterator<Item = Add<'_>> {
        self.entries().filter_map(|(_, request)| Add::of(request))
    }

    /// Returns one add for each entry that was confirmed before the logical time `position`, and
    /// that `copy` lacks. A plain write replaces the chart on purpose, so the entries that it has
    /// superseded do not count.
    pub(crate) fn missing(&self, copy: &Copy, position: u32, conflict: Conflict) -> Vec<Add<'_>> {
        let is_replaced = |add: &Add| {
            let is_plain = |it: &&Entry| it.ask == OpKind::Write && !chart::is_chart(&it.value);
            let writes = self.entries().map(|(_, it)| it).filter(is_plain);
            // A version is always higher than those that it supersedes.
            let mut later = writes.filter_map(|it| it.version).filter(|it| *it > add.version);
            copy.covers(add.version, conflict) && later.any(|it| copy.covers(it, conflict))
        };
        let (shown, mut missing) = (chart::union(copy), Vec::<Add>::new());
        for add in self.confirmed().filter_map(Add::of) {
            if add.is_confirmed_before(position)
                && !shown.contains(&add.entry)
                && !missing.iter().any(|it| it.entry == add.entry)
                && !is_replaced(&add)
            {
                missing.push(add);
            }
        }
        missing
    }

    /// Returns the first add that wrote a newer chart without the entry of `lost`, up to `copy`.
    pub(crate) fn overwriter(&self, lost: &Add<'_>, copy: &Copy) -> Option<Add<'_>> {
        let newer = self.adds().filter(|it| lost.version < it.version);
        let lacking = newer.filter(|it| !chart::contains(&it.request.value, lost.entry));
        lacking.min_by_key(|it| it.version).filter(|it| it.version <= copy.newest())
    }
}

/// Returns the confirmed entries that newer charts have overwritten, so that even a read of all
/// replicas would lack them. Each comes with the add that left it out.
pub(crate) fn lost<'w>(quorum: &Quorum, world: &'w World<Quorum>) -> Vec<(Add<'w>, Add<'w>)> {
    let (history, mut merged) = (world.history(), Copy::default());
    for id in quorum.replicas() {
        merged.merge(&world.node(id).copy, quorum.conflict);
    }
    let missing = history.missing(&merged, u32::MAX, quorum.conflict).into_iter();
    let overwritten = missing.filter(|add| merged.covers(add.version, quorum.conflict));
    overwritten.filter_map(|add| Some((add, history.overwriter(&add, &merged)?))).collect()
}
