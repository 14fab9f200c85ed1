//! Decides which confirmed entries a chart lacks, and which add left them out. The guarantee
//! `complete`, the story, the scene and free play all rely on this.

use super::history::{Entry, History, Outcome, Read};
use crate::engine::chart::{self, ChartEntry};
use crate::engine::message::OpKind;
use crate::engine::record::{Copy, Version};
use crate::{Conflict, Quorum};
use sim::{NodeId, World};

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

    /// Like `of`, but takes a plain write as the add of its allergy to an empty chart.
    fn of_any(request: &'h Entry) -> Option<Add<'h>> {
        let entry =
            chart::added(&request.value).or_else(|| chart::entries(&request.value).next())?;
        Some(Add { entry, version: request.version?, request })
    }

    pub(crate) fn is_plain_write(&self) -> bool {
        !chart::is_chart(&self.request.value)
    }

    /// Whether its doctor sent the whole chart, without a read.
    pub(crate) fn is_whole(&self) -> bool {
        chart::is_whole(&self.request.value)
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

    /// Whether it began after `other` was confirmed.
    pub(crate) fn began_after(&self, other: &Add<'_>) -> bool {
        other.is_confirmed_before(self.request.began)
    }
}

impl History {
    /// Whether an add, or the write of a whole chart, has begun.
    pub(crate) fn has_add(&self) -> bool {
        self.entries().any(|(_, request)| chart::is_chart(&request.value))
    }

    pub(crate) fn adds(&self) -> impl Iterator<Item = Add<'_>> {
        self.entries().filter_map(|(_, request)| Add::of(request))
    }

    /// Returns one add for each entry that was confirmed before the logical time `position`, and
    /// that `copy` lacks. A plain write replaces the chart on purpose, so the entries that it has
    /// superseded do not count. Its own allergy counts only if an add has superseded it.
    pub(crate) fn missing(&self, copy: &Copy, position: u32, conflict: Conflict) -> Vec<Add<'_>> {
        if !self.has_add() {
            return Vec::new();
        }
        let replacement = self.last_replacement(copy, conflict);
        let is_due = |add: &Add| {
            let is_covered = copy.covers(add.version, conflict);
            // A version is always higher than those that it supersedes. A wrong clock can also give
            // an earlier write the higher version, which is not on purpose.
            let replaces = |it: &Entry| it.version > Some(add.version) && !it.precedes(add.request);
            let is_replaced = is_covered && replacement.is_some_and(replaces);
            !is_replaced && (!add.is_plain_write() || is_covered && chart::has_chart(copy))
        };
        let (shown, mut missing) = (chart::union(copy), Vec::<Add>::new());
        for add in self.confirmed().filter_map(Add::of_any) {
            if add.is_confirmed_before(position)
                && is_due(&add)
                && !shown.contains(&add.entry)
                && !missing.iter().any(|it| it.entry == add.entry)
            {
                missing.push(add);
            }
        }
        missing
    }

    /// Returns the highest plain write that `copy` holds or supersedes. An unconfirmed write that
    /// has left no trace in `copy` has replaced nothing.
    fn last_replacement(&self, copy: &Copy, conflict: Conflict) -> Option<&Entry> {
        let shown = chart::union(copy);
        let has_replaced = |write: &&Entry| {
            matches!(write.ended, Some((_, _, Outcome::Saved)))
                || chart::entries(&write.value).all(|entry| shown.contains(&entry))
        };
        let is_plain = |it: &&Entry| it.ask == OpKind::Write && !chart::is_chart(&it.value);
        let writes = self.entries().map(|(_, it)| it).filter(is_plain).filter(has_replaced);
        writes.filter(|it| self.includes(copy, it, conflict)).max_by_key(|it| it.version)
    }

    /// Whether `read` has missed a confirmed write, or lacks an entry because an add has.
    pub(crate) fn is_outdated(&self, read: &Read<'_>, conflict: Conflict) -> bool {
        let was_missed = |lost: &Add| {
            self.overwriter(lost, read.copy)
                .is_some_and(|by| !by.is_whole() && by.began_after(lost))
        };
        !self.missed_by(read, conflict).is_empty()
            || self.missing(read.copy, read.request.began, conflict).iter().any(was_missed)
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
