//! The ground truth for the guarantees and metrics: what the writer of each version had really
//! read. It yields the true stock and the number of conflicts, and reveals lost writes, false
//! conflicts and version vectors that go backward.
//!
//! The history uses plain sets of write ids, and no version vectors.
//!
//! Each write creates one version, and the same id (a `Dot`) identifies the write and the version.
//!
//! A version's *past* consists of the version itself, the versions that its writer had read, and
//! the pasts of those versions.
//!
//! A warehouse has *seen* every version that was in its own stock record or in a record that it
//! received. The warehouse has also seen the past of each such version.
//!
//! The history checks the same condition under every versioning scheme. Take the versions that a
//! warehouse has seen, and remove each version that is in the past of another version. The
//! warehouse's record must hold exactly the remaining versions.

use super::dot_ranges::DotRanges;
use super::lineage::{Anomalies, Lineage};
use super::reused_dots::ReusedDots;
use super::stock_counts::{ExpectedStock, StockCount, items_counted};
use crate::engine::message::{
    Comparison, Note, Read, RecordSummary, ShownStock, StoredWrite, WriteKind,
};
use crate::engine::version::Vector;
use sim::{Dot, NodeId, OpId, SortedMap, SortedSet, Time};

/// A set of writes.
pub(crate) type Dots = SortedSet<Dot>;

/// The acknowledged writes of a run, their causal pasts, and the anomalies found so far.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct History {
    lineage: Lineage,
    /// Takes over the checks from `lineage` once two writes share a dot.
    reused: Option<ReusedDots>,
    deltas: SortedMap<Dot, i64>,
    /// The sum of `deltas`.
    total: i64,
    /// The write requests that a warehouse has stored. A request counts toward the correct stock
    /// only once, even if a duplicate of it was stored again.
    requests: SortedSet<OpId>,
    reads: SortedMap<OpId, Vec<Dot>>,
    stock_counts: Vec<StockCount>,
    /// The stock that each warehouse last reported. Every step that changes a record reports it.
    shown: SortedMap<NodeId, ShownStock>,
    vectors: SortedMap<NodeId, Vector>,
    first_lost_update: Option<(NodeId, Dot)>,
    false_conflict: Option<(NodeId, Dot, Dot)>,
    first_regression: Option<(NodeId, Vector, Vector)>,
    /// The writes that some warehouse lost.
    losses: DotRanges,
    /// The false conflicts, as pairs of an old and a new version. In a false conflict, a record
    /// holds both versions side by side although the new version's writer had read the old version.
    false_conflict_pairs: SortedSet<(Dot, Dot)>,
    picks: u32,
    conflicts: u32,
    max_versions: u32,
    last_write_at: Option<Time>,
    last_change_at: Option<Time>,
}

impl History {
    /// Records a note that `who` emitted at `now`.
    pub(crate) fn record(&mut self, now: Time, who: NodeId, note: &Note) {
        match note {
            Note::Sends { op, read, .. } => {
                self.reads.insert(*op, read.clone());
            }
            Note::Booked(write) => self.record_write(now, who, write),
            Note::Compared(comparison) => self.record_comparison(now, who, comparison),
            Note::HasRead { at, held } => {
                if let Some(reused) = &mut self.reused {
                    reused.record_read(who, *at, &held.dots);
                }
            }
            Note::Pruned { vector, .. } => self.record_vector(who, vector),
            _ => {}
        }
    }

    fn record_write(&mut self, now: Time, who: NodeId, write: &StoredWrite) {
        let StoredWrite { op, what, dot, read, held, .. } = write;
        let read = match read {
            Read::Nothing => Vec::new(),
            Read::Here(dots) => dots.clone(),
            Read::Before => self.reads.get(op).cloned().unwrap_or_default(),
        };
        if self.reused.is_none() && self.lineage.pasts.contains_key(dot) {
            self.reused = Some(ReusedDots::new(self.lineage.clone()));
        }
        self.lineage.add_write(*dot, &read);
        match what {
            WriteKind::Movement(delta) | WriteKind::Counted(delta) => {
                if self.requests.insert(*op) {
                    // Add instead of replacing, because a warehouse can reuse a dot if the
                    // `number-once` rule is off.
                    let total = self.deltas.entry(*dot).or_insert(0);
                    *total = total.saturating_add(*delta);
                    self.total = self.total.saturating_add(*delta);
                    self.add_to_counts(*op, *dot, *delta);
                }
            }
            WriteKind::Picked(_) => self.picks += 1,
            WriteKind::Merged => {}
        }
        if let Some(stock) = items_counted(write) {
            self.record_stock_count(*dot, stock);
        }
        self.last_write_at = Some(now);
        self.last_change_at = Some(now);
        let mut anomalies = self.lineage.observe(who, &[*dot], &held.dots);
        if let Some(reused) = &mut self.reused {
            anomalies = reused.record_write(write, &read);
        }
        self.record_state(who, held, anomalies);
    }

    fn record_stock_count(&mut self, dot: Dot, stock: i64) {
        let earlier = self.deltas.iter().map(|(dot, delta)| (*dot, *delta));
        let missed = earlier.filter(|(old, delta)| *delta != 0 && !self.is_past(*old, dot));
        let in_flight = self.reads.keys().filter(|op| !self.requests.contains(op));
        let (missed, in_flight) = (missed.collect(), in_flight.copied().collect());
        self.stock_counts.push(StockCount {
            dot,
            stock,
            included: self.deltas.clone(),
            missed,
            in_flight,
        });
    }

    /// Adds a delivery or shipment to every stock count that was made while its request was in
    /// flight. The items had already moved, so counting the shelves included the change.
    fn add_to_counts(&mut self, op: OpId, dot: Dot, delta: i64) {
        for count in self.stock_counts.iter_mut().filter(|count| count.in_flight.contains(&op)) {
            *count.included.entry(dot).or_insert(0) += delta;
            count.missed.push((dot, delta));
        }
    }

    fn record_comparison(&mut self, now: Time, who: NodeId, comparison: &Comparison) {
        let Comparison { came, had, held, .. } = comparison;
        if held.dots != *had {
            self.last_change_at = Some(now);
            if held.dots.len() > 1 && had.len() <= 1 {
                self.conflicts += 1;
            }
        }
        let mut anomalies = self.lineage.observe(who, came, &held.dots);
        if let Some(reused) = &mut self.reused {
            anomalies = reused.record_sync(who, comparison);
        }
        self.record_state(who, held, anomalies);
    }

    pub(crate) fn past_of(&self, dots: &[Dot]) -> DotRanges {
        self.lineage.past_of(dots)
    }

    /// Whether `write` is in the past of any of `versions`.
    pub(crate) fn includes(&self, versions: &[Dot], write: Dot) -> bool {
        versions.iter().any(|version| self.is_past(write, *version))
    }

    /// Records what `who` now holds, and what is wrong with that.
    fn record_state(&mut self, who: NodeId, held: &RecordSummary, anomalies: Anomalies) {
        let Anomalies { lost, false_conflicts } = anomalies;
        if let Some(dot) = lost.iter().next() {
            self.losses.add(&lost);
            self.first_lost_update.get_or_insert((who, dot));
        }
        self.shown.insert(who, held.shows.clone());
        for (old, new) in false_conflicts {
            self.false_conflict_pairs.insert((old, new));
            self.false_conflict.get_or_insert((who, old, new));
        }
        self.max_versions = self.max_versions.max(held.dots.len() as u32);
        self.record_vector(who, &held.vector);
    }

    fn record_vector(&mut self, who: NodeId, vector: &Vector) {
        if let Some(before) = self.vectors.insert(who, vector.clone())
            && self.first_regression.is_none()
            && !vector.counts.0.covers(&before.counts.0)
        {
            self.first_regression = Some((who, before, vector.clone()));
        }
    }

    /// Whether `old` is in the past of `new`. A version is in its own past.
    pub(crate) fn is_past(&self, old: Dot, new: Dot) -> bool {
        self.lineage.is_past(old, new)
    }

    /// Returns the writes that `who` has seen.
    pub(crate) fn seen_by(&self, who: NodeId) -> Dots {
        self.lineage.seen.get(&who).into_iter().flat_map(DotRanges::iter).collect()
    }

    /// Whether `who` has seen every acknowledged write.
    pub(crate) fn has_seen_all(&self, who: NodeId) -> bool {
        self.reused.as_ref().map_or(&self.lineage, |it| &it.lineage).has_seen_all(who)
    }

    /// Returns a write that `who` has seen, but that is not in the past of any of `versions`.
    pub(crate) fn first_missing(&self, who: NodeId, versions: &[Dot]) -> Option<Dot> {
        self.lineage.seen.get(&who)?.first_not_in(&self.past_of(versions))
    }

    /// Returns a write that `who` has seen and `other` has not.
    pub(crate) fn seen_only_by(&self, who: NodeId, other: NodeId) -> Option<Dot> {
        let seen = &self.lineage.seen;
        seen.get(&who)?.first_not_in(seen.get(&other).unwrap_or(&DotRanges::default()))
    }

    /// Returns the stock that `who` shows, or `None` if its record has never been touched.
    pub(crate) fn shown(&self, who: NodeId) -> Option<&ShownStock> {
        self.shown.get(&who)
    }

    /// Whether `who` has seen the write `dot`.
    pub(crate) fn has_seen(&self, who: NodeId, dot: Dot) -> bool {
        self.lineage.seen.get(&who).is_some_and(|seen| seen.contains(dot))
    }

    /// Whether several writes have this dot.
    pub(crate) fn is_reused(&self, dot: Dot) -> bool {
        self.reused.as_ref().is_some_and(|it| it.is_reused(dot))
    }

    /// Whether some warehouse has lost the write `dot`.
    pub(crate) fn is_lost(&self, dot: Dot) -> bool {
        self.losses.contains(dot)
    }

    /// Returns every acknowledged write.
    pub(crate) fn acknowledged(&self) -> impl DoubleEndedIterator<Item = Dot> {
        self.lineage.pasts.keys().copied()
    }

    /// Returns every acknowledged movement (delivery, shipment or stock count correction) as its
    /// change in stock, keyed by its write.
    pub(crate) fn movements(&self) -> &SortedMap<Dot, i64> {
        &self.deltas
    }

    /// Returns the number of acknowledged movements, of which several can share a dot.
    pub(crate) fn movement_count(&self) -> u64 {
        self.requests.len() as u64
    }

    /// Returns the correct stock: the result of the latest stock count, or `opening` if there was
    /// none, plus every later movement.
    pub(crate) fn true_stock(&self, opening: i64) -> i64 {
        self.expected_stock(opening).stock
    }

    /// Returns the correct stock, with the stock count that it is based on.
    pub(crate) fn expected_stock(&self, opening: i64) -> ExpectedStock {
        if self.stock_counts.is_empty() {
            let stock = opening.saturating_add(self.total);
            return ExpectedStock { stock, count: None, missed: Vec::new() };
        }
        self.expected_stock_among(opening, &|_| true)
    }

    /// Returns the correct stock according to the writes that `who` has seen.
    pub(crate) fn expected_stock_at(&self, opening: i64, who: NodeId) -> ExpectedStock {
        self.expected_stock_among(opening, &|dot| self.has_seen(who, dot))
    }

    fn expected_stock_among(&self, opening: i64, is_known: &dyn Fn(Dot) -> bool) -> ExpectedStock {
        let count = self.stock_counts.iter().rfind(|count| is_known(count.dot));
        let included = |dot: &Dot| count.and_then(|it| it.included.get(dot)).copied().unwrap_or(0);
        let known = self.deltas.iter().filter(|(dot, _)| is_known(**dot));
        let since = known.map(|(dot, delta)| delta.saturating_sub(included(dot)));
        let missed = count.iter().flat_map(|count| &count.missed);
        ExpectedStock {
            stock: since.fold(count.map_or(opening, |count| count.stock), i64::saturating_add),
            count: count.map(|count| (count.dot, count.stock)),
            missed: missed.copied().filter(|(dot, _)| is_known(*dot)).collect(),
        }
    }

    /// Returns all stock counts in chronological order.
    pub(crate) fn stock_counts(&self) -> &[StockCount] {
        &self.stock_counts
    }

    /// Returns the first lost update, as a warehouse and a write. The warehouse had seen the write,
    /// but none of the warehouse's versions has that write in its past.
    pub(crate) fn first_lost_update(&self) -> Option<(NodeId, Dot)> {
        self.first_lost_update
    }

    /// Returns the first false conflict, as (warehouse, old version, new version). The warehouse
    /// held both versions as siblings, although the new version's writer had read the old one.
    pub(crate) fn false_conflict(&self) -> Option<(NodeId, Dot, Dot)> {
        self.false_conflict
    }

    /// Returns the first vector that went backward: the warehouse, and its old and new vectors.
    pub(crate) fn first_regression(&self) -> Option<&(NodeId, Vector, Vector)> {
        self.first_regression.as_ref()
    }

    /// Returns the number of writes that some warehouse lost.
    pub(crate) fn losses(&self) -> u32 {
        self.losses.len() as u32
    }

    /// Returns the number of version pairs that were in a false conflict at some warehouse.
    pub(crate) fn false_conflicts(&self) -> u32 {
        self.false_conflict_pairs.len() as u32
    }

    /// Returns the number of times that a user picked one of several siblings.
    pub(crate) fn picks(&self) -> u32 {
        self.picks
    }

    /// Returns the number of times that a sync created siblings at a warehouse that had none.
    pub(crate) fn conflicts(&self) -> u32 {
        self.conflicts
    }

    /// Returns the largest number of versions that a record ever held.
    pub(crate) fn max_versions(&self) -> u32 {
        self.max_versions
    }

    /// Returns the time at which the last write was acknowledged.
    pub(crate) fn last_write_at(&self) -> Option<Time> {
        self.last_write_at
    }

    /// Returns the time of the last change to any warehouse's versions.
    pub(crate) fn changed_at(&self) -> Option<Time> {
        self.last_change_at
    }
}
