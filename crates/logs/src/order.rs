//! Sorts a log's events so that every cause comes before its effects, and breaks ties between
//! concurrent events. If arrows form a cycle, one of them is dropped and reported.
//!
//! This is a topological sort with Kahn's algorithm. Concurrent events are ordered by the caller's
//! keys, which are usually timestamps. Without keys, they are ordered by depth: the length of the
//! longest causal chain that leads to an event.

use super::edge::Edge;
use super::entry::Entry;
use super::notes::Notes;
use super::time_slices::yield_now;
use sim::sorted::sort_by_key;
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// Returns the entry indexes in topological order. `lanes` lists each host's entries in order.
/// `keys` has a sort key for each entry, which breaks ties.
///
/// Whenever a cycle blocks the sort, one of its edges is removed from `edges` and reported.
/// Duplicate edges are removed silently.
pub(super) async fn topological_sort(
    entries: &[Entry],
    lanes: &[Vec<u32>],
    edges: &mut Vec<Edge>,
    keys: Option<&[i64]>,
    notes: &mut Notes,
) -> Vec<u32> {
    sort_by_key(edges, |edge| (edge.to, !edge.is_arrow(), edge.from));
    edges.dedup_by_key(|edge| (edge.to, edge.from));
    let mut sorter = Sorter::new(entries.len(), lanes, edges, keys);
    let files = notes.files.clone();
    loop {
        yield_now().await;
        sorter.run(edges);
        let Some(at) = sorter.edge_on_cycle(lanes, edges) else { break };
        let Edge { from, to, .. } = edges[at];
        sorter.drop_edge(at, to);
        notes.add_contradiction(entries[to as usize].line, || {
            format!(
                "this line and {} each seem to happen before the other, so one arrow between \
                 them is left out.",
                files.describe_line(entries[from as usize].line)
            )
        });
    }
    let mut at = 0;
    edges.retain(|_| {
        at += 1;
        !sorter.dropped[at - 1]
    });
    sorter.done
}

struct Sorter<'k> {
    keys: Option<&'k [i64]>,
    /// Length of the longest path to each entry.
    depth: Vec<i64>,
    /// For each entry, the number of its predecessors that have not been emitted yet.
    in_degree: Vec<u32>,
    /// For each entry, the next entry at the same host.
    next: Vec<Option<u32>>,
    /// For each entry, the index of its host's lane.
    lane: Vec<usize>,
    /// The indexes of all edges, sorted by the entry at which they start.
    outgoing: Vec<u32>,
    ready: BinaryHeap<Reverse<(i64, u32)>>,
    dropped: Vec<bool>,
    is_done: Vec<bool>,
    done: Vec<u32>,
    /// For each lane, the position of its first entry that has not been emitted. Updated by
    /// `blocked_entry`.
    heads: Vec<usize>,
}

impl<'k> Sorter<'k> {
    fn new(
        count: usize,
        lanes: &[Vec<u32>],
        edges: &[Edge],
        keys: Option<&'k [i64]>,
    ) -> Sorter<'k> {
        let mut out: Vec<u32> = (0..edges.len() as u32).collect();
        sort_by_key(&mut out, |at| edges[*at as usize].from);
        let mut sorter = Sorter {
            keys,
            depth: vec![0; count],
            in_degree: vec![0; count],
            next: vec![None; count],
            lane: vec![0; count],
            outgoing: out,
            ready: BinaryHeap::new(),
            dropped: vec![false; edges.len()],
            is_done: vec![false; count],
            done: Vec::with_capacity(count),
            heads: vec![0; lanes.len()],
        };
        for pair in lanes.iter().flat_map(|lane| lane.windows(2)) {
            sorter.next[pair[0] as usize] = Some(pair[1]);
            sorter.in_degree[pair[1] as usize] += 1;
        }
        for (index, lane) in lanes.iter().enumerate() {
            lane.iter().for_each(|at| sorter.lane[*at as usize] = index);
        }
        for edge in edges {
            sorter.in_degree[edge.to as usize] += 1;
        }
        let roots = (0..count as u32).filter(|at| sorter.in_degree[*at as usize] == 0);
        let roots: Vec<u32> = roots.collect();
        roots.into_iter().for_each(|at| sorter.mark_ready(at));
        sorter
    }

    fn key(&self, at: u32) -> i64 {
        self.keys.map_or(self.depth[at as usize], |keys| keys[at as usize])
    }

    fn mark_ready(&mut self, at: u32) {
        self.ready.push(Reverse((self.key(at), at)));
    }

    /// Emits entries whose predecessors have all been emitted, until there are no more such
    /// entries.
    fn run(&mut self, edges: &[Edge]) {
        while let Some(Reverse((_, at))) = self.ready.pop() {
            self.is_done[at as usize] = true;
            self.done.push(at);
            let from = |index: &u32| edges[*index as usize].from;
            let first = self.outgoing.partition_point(|index| from(index) < at);
            let last = self.outgoing.partition_point(|index| from(index) <= at);
            for index in first..last {
                let edge = self.outgoing[index] as usize;
                if !self.dropped[edge] {
                    self.release(edges[edge].to, at);
                }
            }
            if let Some(next) = self.next[at as usize] {
                self.release(next, at);
            }
        }
    }

    fn release(&mut self, at: u32, predecessor: u32) {
        let depth = self.depth[predecessor as usize] + 1;
        self.depth[at as usize] = self.depth[at as usize].max(depth);
        self.in_degree[at as usize] -= 1;
        if self.in_degree[at as usize] == 0 {
            self.mark_ready(at);
        }
    }

    /// Returns the index of an edge that is part of a cycle, or `None` if all entries have been
    /// emitted. Of the cycle's edges, it chooses the one whose target has the lowest key.
    fn edge_on_cycle(&mut self, lanes: &[Vec<u32>], edges: &[Edge]) -> Option<usize> {
        // A blocked entry may only be waiting for a cycle elsewhere. To find that cycle, go from
        // each lane to a lane that it waits for, until a lane repeats.
        let blocked = self.blocked_entry(lanes)?;
        let mut lane = self.lane[blocked as usize];
        let mut path = Vec::new();
        let mut position_in_path = vec![None; lanes.len()];
        let cycle_start = loop {
            if let Some(position) = position_in_path[lane].replace(path.len()) {
                break position;
            }
            let edge = self
                .incoming(edges, lanes[lane][self.heads[lane]])
                .find(|at| !self.dropped[*at] && !self.is_done[edges[*at].from as usize])
                .expect("only an edge can block the first remaining entry of a lane");
            path.push(edge);
            lane = self.lane[edges[edge].from as usize];
        };
        path.drain(cycle_start..).min_by_key(|at| (self.key(edges[*at].to), edges[*at].to))
    }

    /// Looks at the first remaining entry of each lane, and returns the one with the lowest key.
    /// Returns `None` if all entries have been emitted.
    fn blocked_entry(&mut self, lanes: &[Vec<u32>]) -> Option<u32> {
        if self.done.len() == self.is_done.len() {
            return None;
        }
        for (lane, head) in lanes.iter().zip(&mut self.heads) {
            while lane.get(*head).is_some_and(|at| self.is_done[*at as usize]) {
                *head += 1;
            }
        }
        let heads = lanes.iter().zip(&self.heads).filter_map(|(lane, head)| lane.get(*head));
        heads.copied().min_by_key(|at| (self.key(*at), *at))
    }

    /// Returns the indexes of the edges that end at entry `at`.
    fn incoming(&self, edges: &[Edge], at: u32) -> std::ops::Range<usize> {
        edges.partition_point(|edge| edge.to < at)..edges.partition_point(|edge| edge.to <= at)
    }

    fn drop_edge(&mut self, edge: usize, to: u32) {
        self.dropped[edge] = true;
        self.in_degree[to as usize] -= 1;
        if self.in_degree[to as usize] == 0 {
            self.mark_ready(to);
        }
    }
}
