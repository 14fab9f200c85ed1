//! The tree of visited states that all threads of a parallel model check share. Merging their
//! results into it decides when the search stops: at a violation, at the state limit, or when no
//! state is left to explore.
//!
//! The result of the search must not depend on which thread expanded which state. To ensure this,
//! the search proceeds in rounds. In a round, each [`Worker`](super::worker::Worker) expands some
//! states and reports their successors in a [`WorkerRoundResults`]. The merge then numbers the new
//! states in the order in which a sequential search would visit them.

use super::interning::Index;
use std::ops::Range;

/// The position of a transition in the order of a sequential search.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct TransitionOrder {
    /// The id of the expanded state.
    pub(super) parent: u32,
    /// The index among that state's successors.
    pub(super) successor: u32,
}

/// A successor that was not in the tree when the round began.
pub(super) struct Candidate {
    pub(super) hash: u128,
    pub(super) origin: TransitionOrder,
    /// The state's id, assigned by the merge.
    ///
    /// With symmetry reduction, a duplicate gets no id. It may be only a permutation of the visited
    /// state, so it must not be expanded in that state's place.
    pub(super) id: Option<u32>,
}

/// A violation that a worker has found.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct WorkerViolation {
    /// The id of the expanded state.
    pub parent_state_id: u32,
    /// The index of the violating successor, or `None` if the expanded state itself violates a
    /// `Finally` guarantee.
    pub(super) successor: Option<u32>,
    pub(super) guarantee: &'static str,
    pub(super) why: String,
}

/// One worker's results in one round.
#[derive(Default)]
pub struct WorkerRoundResults {
    pub(super) candidates: Vec<Candidate>,
    /// Each expanded state, with its range of `candidates`.
    pub(super) expanded: Vec<(u32, Range<u32>)>,
    /// The earliest violation.
    pub violation: Option<WorkerViolation>,
    /// Whether the search uses symmetry reduction. If so, two states with equal hashes are
    /// symmetric, but not necessarily equal.
    pub(super) is_reduced: bool,
}

/// The reason that a parallel search has ended.
pub enum SearchEndReason {
    /// Every reachable state was visited.
    Complete,
    /// The state limit was reached.
    StateLimit,
    /// The state with this id violates a guarantee.
    Violated(u32, WorkerViolation),
}

/// The visited states, without their contents: a hash and an origin for each.
pub struct VisitedTree {
    index: Index,
    hashes: Vec<u128>,
    /// Number of initial states. They have the lowest ids, and no origin.
    roots: u32,
    origins: Vec<TransitionOrder>,
}

impl VisitedTree {
    /// Creates a tree from the hashes of the distinct initial states.
    pub(super) fn new(hashes: Vec<u128>) -> VisitedTree {
        let mut index = Index::default();
        for hash in &hashes {
            index.add(bucket_hash(*hash));
        }
        VisitedTree { roots: index.len(), index, hashes, origins: Vec::new() }
    }

    /// Returns the number of states.
    pub fn state_count(&self) -> u32 {
        self.index.len()
    }

    /// Returns the id of the state with this hash.
    #[inline]
    pub(super) fn find(&self, hash: u128) -> Option<u32> {
        self.index.find(bucket_hash(hash), |id| self.hashes[id as usize] == hash)
    }

    /// Returns the transition that first led to state `id`, or `None` if it is an initial state.
    pub(super) fn origin(&self, id: u32) -> Option<TransitionOrder> {
        self.origins.get(id.checked_sub(self.roots)? as usize).copied()
    }

    /// Iterates over the states that were first reached from `parent`. Yields each state's id and
    /// its index among the successors of `parent`. `child` must be one of these states. They have
    /// consecutive ids, so the others are found by scanning in both directions from `child`.
    pub(super) fn children(&self, parent: u32, child: u32) -> impl Iterator<Item = (u32, u32)> {
        let successor = move |id: u32| {
            self.origin(id).filter(|it| it.parent == parent).map(|it| (id, it.successor))
        };
        (0..child).rev().map_while(successor).chain((child..).map_while(successor))
    }

    /// Adds the successors of the states in `round`, given one batch per worker. Stops where a
    /// sequential search would stop, and returns the reason if the search is over.
    pub fn merge(
        &mut self,
        round: Range<u32>,
        batches: &mut [WorkerRoundResults],
        states_max: u32,
    ) -> Option<SearchEndReason> {
        let finding = batches.iter().filter_map(|batch| batch.violation.as_ref()).min().cloned();
        let mut sources = vec![(0, 0..0); round.len()];
        for (worker, batch) in batches.iter().enumerate() {
            for (parent, range) in &batch.expanded {
                sources[(parent - round.start) as usize] = (worker, range.clone());
            }
        }
        for (parent, (worker, range)) in round.clone().zip(sources) {
            if self.state_count() >= states_max {
                return Some(SearchEndReason::StateLimit);
            }
            let batch = &mut batches[worker];
            for candidate in &mut batch.candidates[range.start as usize..range.end as usize] {
                candidate.id = match self.find(candidate.hash) {
                    Some(id) => (!batch.is_reduced).then_some(id),
                    None => Some(self.add(candidate)),
                };
            }
            // A worker reports no successors after a violation, so the violating one is the last.
            if let Some(finding) =
                finding.as_ref().filter(|finding| finding.parent_state_id == parent)
            {
                let id = finding.successor.map_or(parent, |_| self.state_count() - 1);
                return Some(SearchEndReason::Violated(id, finding.clone()));
            }
        }
        match self.state_count() {
            states if states == round.end => Some(SearchEndReason::Complete),
            states => (states >= states_max).then_some(SearchEndReason::StateLimit),
        }
    }

    fn add(&mut self, candidate: &Candidate) -> u32 {
        self.hashes.push(candidate.hash);
        self.origins.push(candidate.origin);
        self.index.add(bucket_hash(candidate.hash))
    }
}

/// Returns the bits of a state's `hash` that select a bucket. It takes the high bits, because those
/// depend on every bit of the hash's input.
#[inline]
pub(super) fn bucket_hash(hash: u128) -> u64 {
    (hash >> 96) as u64
}
