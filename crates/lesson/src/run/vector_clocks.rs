//! Looks up and formats the vector clocks of a trace's events.

use super::trace::Trace;
use sim::sorted::SortedSet;
use sim::time::NodeId;
use sim::vector::row;

impl Trace {
    /// Whether `node` keeps a vector clock.
    pub fn keeps_vector_clock(&self, node: NodeId) -> bool {
        self.cache.vector_clock_nodes.contains(&node)
    }

    /// Returns the nodes that have an entry in this run's vector clocks, in order of ids, or in the
    /// order that an imported run gives. Empty if the pattern has no clocks.
    pub fn clock_nodes(&self) -> &[NodeId] {
        self.cache.clock_entry_nodes.get_or_init(|| {
            let mut all: SortedSet<NodeId> =
                self.cache.vector_clock_nodes.iter().copied().collect();
            let clocks = self.records.iter().filter_map(|record| record.clock.as_ref());
            all.extend(clocks.flat_map(|clock| clock.entries()).map(|(node, _)| node));
            let given = &self.cache.vector_clock_nodes;
            if all.len() == given.len() { given.clone() } else { all.into_iter().collect() }
        })
    }

    /// Returns the vector clock after event `at`, in the order of [`Trace::clock_nodes`], with 0
    /// for missing entries. Returns `None` if the event has no clock.
    pub fn clock_entries(&self, at: u32) -> Option<Vec<u64>> {
        let clock = self.record(at).clock.as_ref()?;
        Some(self.clock_nodes().iter().map(|node| clock.get(*node)).collect())
    }

    /// Formats the vector clock after event `at`: `[2, 0, 1]`.
    pub fn clock_text(&self, at: u32) -> Option<String> {
        Some(row(self.clock_entries(at)?))
    }
}
