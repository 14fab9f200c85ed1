//! A set of writes, stored as ranges of consecutive writes at one warehouse. The causal past of a
//! version is usually one range for each warehouse, however long the run is.

use sim::Dot;
use sim::sorted::sort_by_key;

/// A set of dots. Its ranges are inclusive, sorted, and neither overlap nor touch, so equal sets
/// have equal representations.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct DotRanges(Vec<(Dot, u64)>);

impl DotRanges {
    pub(crate) fn of(dot: Dot) -> DotRanges {
        DotRanges(vec![(dot, dot.count)])
    }

    pub(crate) fn len(&self) -> u64 {
        self.0.iter().map(|(first, last)| last - first.count + 1).sum()
    }

    pub(crate) fn contains(&self, dot: Dot) -> bool {
        let before = &self.0[..self.0.partition_point(|(first, _)| *first <= dot)];
        before.last().is_some_and(|(first, last)| first.who == dot.who && dot.count <= *last)
    }

    /// Iterates over the dots in ascending order.
    pub(crate) fn iter(&self) -> impl Iterator<Item = Dot> {
        self.0.iter().flat_map(|&(first, last)| {
            (first.count..=last).map(move |count| Dot { count, ..first })
        })
    }

    /// Adds the dots of `other`.
    pub(crate) fn add(&mut self, other: &DotRanges) {
        self.0.extend(&other.0);
        sort_by_key(&mut self.0, |(first, _)| *first);
        self.0.dedup_by(|(next, next_last), (first, last)| {
            let touches = next.who == first.who && next.count <= *last + 1;
            if touches {
                *last = (*last).max(*next_last);
            }
            touches
        });
    }

    /// Returns the dots that are not in `other`.
    pub(crate) fn without(&self, other: &DotRanges) -> DotRanges {
        let mut left = Vec::new();
        for &(mut first, last) in &self.0 {
            let who = first.who;
            let from = other.0.partition_point(|(it, end)| (it.who, *end) < (who, first.count));
            let overlapping = other.0[from..].iter();
            for (it, end) in overlapping.take_while(|(it, _)| it.who == who && it.count <= last) {
                if first.count < it.count {
                    left.push((first, it.count - 1));
                }
                first.count = end + 1;
            }
            if first.count <= last {
                left.push((first, last));
            }
        }
        DotRanges(left)
    }

    /// Returns the lowest dot that is not in `other`.
    pub(crate) fn first_not_in(&self, other: &DotRanges) -> Option<Dot> {
        self.without(other).iter().next()
    }
}
