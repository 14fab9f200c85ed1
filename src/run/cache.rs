//! Values derived from a trace, such as the maximum of a chart. Each is computed on first use and
//! then cached.

use super::trace::Trace;
use crate::lesson::inspect::Card;
use crate::sim::sorted::SortedSet;
use crate::sim::time::NodeId;
use crate::sim::time::Time;
use crate::sim::vector::row;
use std::cell::OnceCell;

/// The memoized values of one trace.
pub(crate) struct Cache {
    keepers: Vec<NodeId>,
    counters: OnceCell<Vec<NodeId>>,
    ends: OnceCell<[Vec<Card>; 2]>,
    reaches: OnceCell<Vec<f64>>,
    longest_badges: OnceCell<Vec<String>>,
}

impl Cache {
    /// Creates an empty cache for a run in which the nodes `keepers` keep vector clocks.
    pub(crate) fn new(keepers: Vec<NodeId>) -> Cache {
        Cache {
            keepers,
            counters: OnceCell::new(),
            ends: OnceCell::new(),
            reaches: OnceCell::new(),
            longest_badges: OnceCell::new(),
        }
    }
}

impl Trace {
    /// Whether `node` keeps a vector clock.
    pub fn keeps_clock(&self, node: NodeId) -> bool {
        self.cache.keepers.contains(&node)
    }

    /// Returns the nodes that have an entry in this run's vector clocks, in order of ids. Empty if
    /// the pattern has no clocks.
    pub fn counters(&self) -> &[NodeId] {
        self.cache.counters.get_or_init(|| {
            let mut all: SortedSet<NodeId> = self.cache.keepers.iter().copied().collect();
            let clocks = self.records.iter().filter_map(|record| record.clock.as_ref());
            all.extend(clocks.flat_map(|clock| clock.entries()).map(|(who, _)| who));
            all.into_iter().collect()
        })
    }

    /// Returns the vector clock after event `at`, in the order of [`Trace::counters`], with 0 for
    /// missing entries. Returns `None` if the event has no clock.
    pub fn counts(&self, at: u32) -> Option<Vec<u64>> {
        let clock = self.record(at).clock.as_ref()?;
        Some(self.counters().iter().map(|who| clock.get(*who)).collect())
    }

    /// Formats the vector clock after event `at`: `[2, 0, 1]`.
    pub fn clock_text(&self, at: u32) -> Option<String> {
        Some(row(self.counts(at)?))
    }

    /// Returns each node's longest badge in this run, in node id order. A badge is the short text
    /// that sums up a node's state.
    pub fn longest_badges(&self) -> &[String] {
        self.cache.longest_badges.get_or_init(|| {
            let first = self.stage.glances(0).into_iter().map(|card| card.badge);
            let mut longest: Vec<String> = first.collect();
            for record in &self.records {
                let (Some(node), Some((badge, _))) = (record.node, &record.chip) else { continue };
                let known = &mut longest[node.index()];
                if badge.chars().count() > known.chars().count() {
                    known.clone_from(badge);
                }
            }
            longest
        })
    }

    /// Returns two lists: every node's card as the stage shows it at the start of the run, and the
    /// same at the end. Layouts use them to reserve space.
    pub fn ends(&self) -> &[Vec<Card>; 2] {
        let cards = |at: u32| self.stage.glances(at);
        self.cache.ends.get_or_init(|| [cards(0), cards(self.last())])
    }

    /// Returns the largest sampled value of any line of the chart with index `chart`, over the
    /// whole run. The result is at least 0.
    pub fn reach(&self, chart: usize) -> f64 {
        const COLUMNS: u64 = 256;
        let reaches = self.cache.reaches.get_or_init(|| {
            let end = self.record(self.last()).time.0;
            let places = (0..COLUMNS).map(|k| end / COLUMNS * k).chain([end]);
            let grid: Vec<Time> = places.map(Time).collect();
            let greatest = |chart: usize| {
                let curves = self.curves(chart, &grid);
                let dots = curves.iter().flat_map(|curve| &curve.dots);
                dots.filter_map(|dot| dot.value).fold(0.0, f64::max)
            };
            (0..self.charts.len()).map(greatest).collect()
        });
        reaches.get(chart).copied().unwrap_or(0.0)
    }
}
