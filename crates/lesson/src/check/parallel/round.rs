//! One round of a parallel model check: how many states it covers, and how the worker threads
//! divide them.
//!
//! In a round, each worker gets a range of states to expand (to compute their successors). A worker
//! that runs out of states takes some from another worker (work stealing).
//!
//! The division of the states affects only the speed, not the result. States with adjacent ids
//! share ancestors, successors and memoized steps, so splitting them between workers would
//! duplicate work. Each worker therefore gets one contiguous range. The first worker always gets
//! the first range, and so on, so a worker tends to get the successors of its own earlier states.

use super::{AnyWorker, NO_PANIC};
use sim::search::tree::{SearchEndReason, VisitedTree, WorkerRoundResults};
use std::ops::Range;
use std::sync::atomic::{AtomicU32, Ordering::Relaxed};
use std::sync::{Mutex, MutexGuard};

/// Minimum number of states in a round, if that many are waiting. Without it, rounds would become
/// tiny near the state limit.
const ROUND_MIN: u32 = 256;
/// Number of states that a worker takes from its queue at a time.
const CHUNK: u32 = 8;

/// The data that the threads share.
pub(super) struct Round {
    tree: VisitedTree,
    /// Maximum number of states in `tree`, which holds all states found so far.
    states_max: u32,
    /// The ids of the states to expand.
    states: Range<u32>,
    /// The number of states in the tree when the round began.
    states_at_start: u32,
    /// The states that are left, by worker.
    queues: Vec<Queue>,
    /// The lowest id of a state whose expansion has found a violation. States with higher ids need
    /// not be expanded.
    cutoff: AtomicU32,
}

/// A worker's queue, aligned so that two locks never share a cache line.
#[repr(align(128))]
struct Queue(Mutex<Range<u32>>);

impl Round {
    /// Creates an empty round that precedes the first.
    pub(super) fn new(tree: VisitedTree, states_max: u32) -> Round {
        let cutoff = AtomicU32::new(u32::MAX);
        Round { tree, states_max, states: 0..0, states_at_start: 0, queues: Vec::new(), cutoff }
    }

    pub(super) fn tree(&self) -> &VisitedTree {
        &self.tree
    }

    /// Selects the unexpanded states for the next round, and returns their number.
    ///
    /// Near the state limit, the round shrinks so that the search does not overshoot by much. Its
    /// size is estimated from the last round's growth.
    pub(super) fn advance(&mut self) -> usize {
        let known = self.tree.state_count();
        let (remaining, found) =
            (self.states_max.saturating_sub(known), known - self.states_at_start);
        let needed = u64::from(remaining) * self.states.len() as u64 / u64::from(found.max(1));
        let needed = u32::try_from(needed).unwrap_or(u32::MAX).max(ROUND_MIN);
        self.states = self.states.end..known.min(self.states.end.saturating_add(needed));
        self.states_at_start = known;
        self.states.len()
    }

    /// Divides the states evenly among the given number of workers.
    pub(super) fn assign(&mut self, workers: usize) {
        let start = |worker| self.states.start + (self.states.len() * worker / workers) as u32;
        self.queues = (0..workers).map(|at| Queue(Mutex::new(start(at)..start(at + 1)))).collect();
    }

    /// Expands states as worker number `worker_index`, until none is left.
    pub(super) fn work(
        &self,
        worker: &mut dyn AnyWorker,
        worker_index: usize,
        batch: &mut WorkerRoundResults,
    ) {
        worker.begin_round(&self.tree, batch);
        loop {
            let mut queue = self.queue(worker_index);
            let chunk = queue.start..queue.end.min(queue.start.saturating_add(CHUNK));
            queue.start = chunk.end;
            drop(queue);
            if chunk.is_empty() && !self.steal(worker_index) {
                return;
            }
            chunk.for_each(|id| worker.expand(&self.tree, id, batch));
            if let Some(finding) = &batch.violation {
                self.cutoff.fetch_min(finding.parent_state_id, Relaxed);
            }
        }
    }

    /// Moves the later half of the longest queue to the empty queue of worker `worker_index`.
    /// Returns false if all queues are empty.
    fn steal(&self, worker_index: usize) -> bool {
        let lengths = (0..self.queues.len()).map(|worker| (self.queue(worker).len(), worker));
        let Some((1.., victim)) = lengths.max() else { return false };
        let mut queue = self.queue(victim);
        let stolen = queue.start.midpoint(queue.end)..queue.end;
        queue.end = stolen.start;
        drop(queue);
        *self.queue(worker_index) = stolen;
        true
    }

    /// Locks the queue of `worker`, and drops its states at or after the cutoff.
    fn queue(&self, worker: usize) -> MutexGuard<'_, Range<u32>> {
        let mut queue = self.queues[worker].0.lock().expect(NO_PANIC);
        queue.end = self.cutoff.load(Relaxed).clamp(queue.start, queue.end);
        queue
    }

    /// Adds the workers' results to the tree. Returns the reason if the search is over.
    pub(super) fn merge(&mut self, batches: &mut [WorkerRoundResults]) -> Option<SearchEndReason> {
        self.tree.merge(self.states.clone(), batches, self.states_max)
    }
}
