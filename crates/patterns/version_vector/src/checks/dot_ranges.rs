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
        DotRanges(vec![(dot, dot.sequence_number)])
    }

    pub(crate) fn len(&self) -> u64 {
        self.0.iter().map(|(first, last)| last - first.sequence_number + 1).sum()
    }

    pub(crate) fn contains(&self, dot: Dot) -> bool {
        let before = &self.0[..self.0.partition_point(|(first, _)| *first <= dot)];
        before.last().is_some_and(|(first, last)| {
            first.participant == dot.participant && dot.sequence_number <= *last
        })
    }

    /// Iterates over the dots in ascending order.
    pub(crate) fn iter(&self) -> impl Iterator<Item = Dot> {
        self.0.iter().flat_map(|&(first, last)| {
            (first.sequence_number..=last)
                .map(move |sequence_number| Dot { sequence_number, ..first })
        })
    }

    /// Adds the dots of `other`.
    pub(crate) fn add(&mut self, other: &DotRanges) {
        self.0.extend(&other.0);
        sort_by_key(&mut self.0, |(first, _)| *first);
        self.0.dedup_by(|(next, next_last), (first, last)| {
            let touches =
                next.participant == first.participant && next.sequence_number <= *last + 1;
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
            let who = first.participant;
            let from = other
                .0
                .partition_point(|(it, end)| (it.participant, *end) < (who, first.sequence_number));
            let overlapping = other.0[from..].iter();
            for (it, end) in overlapping
                .take_while(|(it, _)| it.participant == who && it.sequence_number <= last)
            {
                if first.sequence_number < it.sequence_number {
                    left.push((first, it.sequence_number - 1));
                }
                first.sequence_number = end + 1;
            }
            if first.sequence_number <= last {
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
