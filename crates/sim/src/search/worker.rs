//! Runs one thread's share of a parallel search in the model checker.
//!
//! A protocol's states need not be `Send`, so they never leave their thread. Each thread's `Worker`
//! stores its own states and caches its own transitions. It reports only hashes to the shared
//! [`VisitedTree`] of visited states.
//!
//! The search runs in rounds. In a round, each worker expands some states, and collects the
//! successors that may be new (*candidates*) in a `WorkerRoundResults`. The batches are then
//! *merged* into the tree, which gives each new state an id.
//!
//! A worker stores a state as a *key*: the ids of the state's interned parts. The state's
//! *position* is the index of that key among the worker's own keys.
//!
//! A worker may have to expand a state that another worker generated. It then rebuilds that state
//! by replaying the moves from the nearest ancestor that it holds.

use super::interning::{Index, Interner, keys_equal};
use super::tree::{
    Candidate, SearchEndReason, TransitionOrder, VisitedTree, WorkerRoundResults, WorkerViolation,
    bucket_hash,
};
use super::wide_hash::{append, wide_hash};
use super::{Move, Search, SearchOutcome, Space, Successors, Violation};
use crate::protocol::{GuaranteeScope, When};
use std::hash::Hash;

/// The position of a state that a worker does not hold.
const ABSENT: u32 = u32::MAX;

/// Expands states for a parallel search.
pub struct Worker<S: Space> {
    /// A search that has visited only the initial states. The worker appends to its `keys`.
    search: Search<S>,
    /// For each state id, the position of its key in `search.keys`, or `ABSENT`.
    positions: Vec<u32>,
    /// The position of the key of each candidate in the current batch.
    pending: Vec<u32>,
    /// Finds the candidates in the current batch by hash.
    reported: Index,
    /// The hash of each interned part, by id. There is one list each for node slots, histories,
    /// messages in flight and the remaining state.
    part_hashes: [Vec<u128>; 4],
}

impl<S: Space> Worker<S> {
    /// Creates a worker from a new search. Returns `None` if the search has already expanded a
    /// state, or if an initial state violates a guarantee.
    pub fn new(search: Search<S>) -> Option<Self> {
        (search.next == 0 && search.outcome_so_far.violation.is_none()).then(|| Worker {
            positions: (0..search.index.len()).collect(),
            search,
            pending: Vec::new(),
            reported: Index::default(),
            part_hashes: Default::default(),
        })
    }

    /// Returns a tree of the initial states.
    pub fn initial_tree(&mut self) -> VisitedTree {
        let roots = 0..self.search.index.len();
        let keys: Vec<Vec<u32>> = roots.map(|id| self.search.key(id).to_vec()).collect();
        VisitedTree::new(keys.iter().map(|key| self.hash(key)).collect())
    }

    /// Records the ids that the merge has given to the candidates in `batch`, and empties the batch
    /// for the next round.
    pub fn begin_round(&mut self, tree: &VisitedTree, batch: &mut WorkerRoundResults) {
        self.positions.resize(tree.state_count() as usize, ABSENT);
        for (candidate, position) in batch.candidates.drain(..).zip(self.pending.drain(..)) {
            if let Some(id) = candidate.id {
                self.positions[id as usize] = position;
            }
        }
        self.reported.clear();
        batch.expanded.clear();
        batch.is_reduced = self.search.reduction.is_some();
    }

    /// Expands state `id`, and adds its successors and any violation to `batch`.
    pub fn expand(&mut self, tree: &VisitedTree, id: u32, batch: &mut WorkerRoundResults) {
        let position = self.replay(tree, id);
        let first = batch.candidates.len() as u32;
        let (next, is_quiescent) = self.follow(position);
        let finding = |successor, (guarantee, why)| WorkerViolation {
            parent_state_id: id,
            successor,
            guarantee,
            why,
        };
        let finally = is_quiescent
            .then(|| self.search.violated(When::Finally, GuaranteeScope::World, position))
            .flatten();
        let found = finally.map(|violated| finding(None, violated)).or_else(|| {
            (0..).zip(next.keys.chunks(self.search.parts.width())).find_map(|(successor, key)| {
                if keys_equal(self.search.key(position), key) {
                    return None;
                }
                let violated =
                    self.visit(tree, key, TransitionOrder { parent: id, successor }, batch)?;
                Some(finding(Some(successor), violated))
            })
        });
        self.search.successors = next;
        batch.expanded.push((id, first..batch.candidates.len() as u32));
        if found.is_some() {
            batch.violation = batch.violation.take().into_iter().chain(found).min();
        }
    }

    /// Adds the successor `key` to `batch` if it may be new. If that successor violates a
    /// guarantee, returns the guarantee and a description.
    fn visit(
        &mut self,
        tree: &VisitedTree,
        key: &[u32],
        origin: TransitionOrder,
        batch: &mut WorkerRoundResults,
    ) -> Option<(&'static str, String)> {
        let hash = self.hash(key);
        // Skip a state that is already in the batch only if it came from an earlier parent. The
        // merge needs the earliest parent, and a worker may expand states out of order.
        let is_earlier = |at: u32| {
            let other = &batch.candidates[at as usize];
            other.hash == hash && other.origin < origin
        };
        if self.reported.find(bucket_hash(hash), is_earlier).is_some() || tree.find(hash).is_some()
        {
            return None;
        }
        self.reported.add(bucket_hash(hash));
        batch.candidates.push(Candidate { hash, origin, id: None });
        let position = self.store(key);
        self.pending.push(position);
        // This worker normally skips histories that it has already checked. Once it has found a
        // violation, it can no longer skip any, because one of them may be the violating history.
        let scope = if batch.violation.is_some() {
            GuaranteeScope::History
        } else {
            self.search.scope(key)
        };
        self.search.violated(When::Always, scope, position)
    }

    /// Returns the successors of the key at `position`, and whether that state is quiescent.
    fn follow(&mut self, position: u32) -> (Successors, bool) {
        let Search { space, parts, keys, successors: buffer, .. } = &mut self.search;
        let mut next = std::mem::take(buffer);
        next.moves.clear();
        next.keys.clear();
        let key = &keys[position as usize * parts.width()..][..parts.width()];
        let is_quiescent = space.add_successors(parts, key, &mut next);
        (next, is_quiescent)
    }

    /// Stores `key` and returns its position.
    fn store(&mut self, key: &[u32]) -> u32 {
        let position = self.search.keys.len() / key.len();
        self.search.keys.extend(key);
        position as u32
    }

    /// Returns the position of the key of state `id`. Generates the state first if necessary.
    fn replay(&mut self, tree: &VisitedTree, id: u32) -> u32 {
        let mut missing = Vec::new();
        let mut at = id;
        while self.positions[at as usize] == ABSENT {
            missing.push(at);
            at = tree.origin(at).expect("every worker holds the initial states").parent;
        }
        let width = self.search.parts.width();
        for child in missing.into_iter().rev() {
            let (next, _) = self.follow(self.positions[at as usize]);
            // Store the siblings of `child` too. They have adjacent ids, so they are probably
            // needed next.
            for (sibling, successor) in tree.children(at, child) {
                if self.positions[sibling as usize] == ABSENT {
                    let key = &next.keys[successor as usize * width..][..width];
                    self.positions[sibling as usize] = self.store(key);
                }
            }
            self.search.successors = next;
            at = child;
        }
        self.positions[id as usize]
    }

    /// Returns the hash of the state `key`, which is the same in every worker.
    fn hash(&mut self, key: &[u32]) -> u128 {
        let Search { parts, reduction, .. } = &mut self.search;
        let key = match reduction {
            Some(reduction) => reduction.canonical(parts, key),
            None => key,
        };
        let [slots, histories, mails, rests] = &mut self.part_hashes;
        let (nodes, &[history, mail, rest]) =
            key.split_last_chunk().expect("a key ends with three shared parts");
        let hash = nodes.iter().map(|id| part_hash(slots, &parts.slots, *id)).fold(0, append);
        let hash = append(hash, part_hash(histories, &parts.histories, history));
        let hash = append(hash, part_hash(mails, &parts.mails, mail));
        append(hash, part_hash(rests, &parts.rests, rest))
    }

    /// Returns the result of the search, which has ended with `ending`.
    pub fn conclude(
        &mut self,
        tree: &VisitedTree,
        ending: SearchEndReason,
    ) -> SearchOutcome<S::Protocol> {
        self.positions.resize(tree.state_count() as usize, ABSENT);
        let origins = |id| std::iter::successors(tree.origin(id), |it| tree.origin(it.parent));
        let complete = !matches!(ending, SearchEndReason::StateLimit);
        let violation = match ending {
            SearchEndReason::Complete | SearchEndReason::StateLimit => None,
            SearchEndReason::Violated(id, WorkerViolation { guarantee, why, .. }) => {
                let root = origins(id).last().map_or(id, |origin| origin.parent);
                let mut path: Vec<_> = origins(id).map(|it| self.move_of(tree, it)).collect();
                path.extend(self.search.starts.get(&root).into_iter().flatten().rev().cloned());
                path.reverse();
                Some(Violation { guarantee, why, path })
            }
        };
        let (states, depth) = (tree.state_count(), origins(tree.state_count() - 1).count() as u32);
        // `reached_sometimes_guarantees` stays empty: no worker sees all states, and checks do not
        // report `Sometimes` guarantees anyway.
        SearchOutcome {
            states,
            depth,
            complete,
            violation,
            reached_sometimes_guarantees: Vec::new(),
        }
    }

    fn move_of(&mut self, tree: &VisitedTree, origin: TransitionOrder) -> Move<S::Protocol> {
        let position = self.replay(tree, origin.parent);
        let number = self.follow(position).0.moves[origin.successor as usize];
        self.search.nth_move(position, number)
    }
}

/// Returns the hash of the part `id` of `parts`, which is memoized in `hashes`.
#[inline]
fn part_hash<T: Eq + Hash>(hashes: &mut Vec<u128>, parts: &Interner<T>, id: u32) -> u128 {
    while hashes.len() <= id as usize {
        hashes.push(wide_hash(&parts.get(hashes.len() as u32)));
    }
    hashes[id as usize]
}
