//! The breadth-first search that both model checkers use to find the shortest counterexample. This
//! file decides in which states each guarantee is checked. The search stops when it finds a
//! violation or reaches the maximum number of states.
//!
//! `Search` takes its initial states from a `Space`, and asks the `Space` which moves (transitions)
//! are enabled in each state. Both model checkers implement `Space`:
//!
//! - `Checker` is untimed. Messages arrive in any order, and timers fire at any moment.
//! - `TimedChecker` counts time in ticks. Messages arrive and timers fire when they are due.

mod describe;
pub(super) mod in_flight;
mod interning;
mod memoize;
pub(super) mod reduction;
mod state;
#[cfg(not(target_arch = "wasm32"))]
pub mod tree;
#[cfg(not(target_arch = "wasm32"))]
mod wide_hash;
#[cfg(not(target_arch = "wasm32"))]
pub mod worker;

pub use interning::FastHasher;
pub use interning::hash;
pub(super) use memoize::compute_successors;
pub use memoize::{MemoizableSpace, Memoized};
pub use state::{SearchState, State};

use super::protocol::{GuaranteeCheck, GuaranteeScope, Protocol, When};
use super::sorted::SortedMap;
use super::time::{NodeId, Time};
use super::world::Event;
use interning::{Index, hash_key, keys_equal};
use reduction::Reduction;
use state::InternedStateParts;
use std::cell::LazyCell;
use std::hash::Hash;

pub use reduction::oracle::assert_symmetric;

/// An initial state, with the moves that led to it.
pub type InitialState<S> = (Vec<Move<<S as Space>::Protocol>>, State<S>);

/// A state space: initial states and the moves between states.
pub trait Space: Sized {
    /// The protocol under test.
    type Protocol: Protocol;
    /// The messages in flight.
    type Mail: Clone + Eq + Hash;
    /// The remaining state: the number of commands and faults used so far, and anything else that
    /// distinguishes two states.
    type Rest: Clone + Eq + Hash;

    /// Returns the protocol.
    fn protocol(&self) -> &Self::Protocol;
    /// Returns the initial states, in which every node has booted, each with the moves that led to
    /// it.
    fn initial_states(&self) -> Vec<InitialState<Self>>;
    /// Returns the enabled moves, without duplicates. The result and its order must be
    /// deterministic.
    fn moves(&self, state: &State<Self>) -> Vec<Move<Self::Protocol>>;
    /// Returns every state that the move `mv` can lead to, one for each sequence of random values
    /// (rolls) that the node can draw.
    fn successors(&self, state: &State<Self>, mv: &Move<Self::Protocol>) -> Vec<State<Self>>;
    /// Adds all successors of a state to `next`, and returns whether all its moves are idle. `key`
    /// lists the ids of the state's components in `parts`.
    fn add_successors(
        &self,
        parts: &mut InternedStateParts<Self>,
        key: &[u32],
        next: &mut Successors,
    ) -> bool {
        let state = parts.state(key);
        let moves = self.moves(&state);
        for (number, mv) in (0..).zip(&moves) {
            for after in self.successors(&state, mv) {
                next.add(number, &parts.intern(&after, Some(key)));
            }
        }
        moves.iter().all(|mv| self.is_waiting_move(mv))
    }
    /// Whether a move is mere waiting, such as a clock tick or a periodic timer. A state is
    /// quiescent if all of its moves are idle.
    fn is_waiting_move(&self, mv: &Move<Self::Protocol>) -> bool;
    /// Returns the maximum number of distinct states to explore.
    fn states_max(&self) -> u32;
}

/// The successors of a state. Holds their keys, concatenated, and the index of the move that leads
/// to each successor.
#[derive(Default)]
pub struct Successors {
    moves: Vec<u32>,
    keys: Vec<u32>,
}

impl Successors {
    /// Adds a successor as a copy of `key`, and returns the copy for the caller to modify.
    fn add(&mut self, mv: u32, key: &[u32]) -> &mut [u32] {
        let from = self.keys.len();
        self.moves.push(mv);
        self.keys.extend(key);
        &mut self.keys[from..]
    }
}

/// A transition between two states.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Move<P: Protocol> {
    /// An event of the cluster.
    Event(Event<P>),
    /// A message is lost. The fields are its sender, its receiver and the message.
    Drop(NodeId, NodeId, P::Message),
    /// A message is duplicated. The fields are its sender, its receiver and the message.
    Duplicate(NodeId, NodeId, P::Message),
    /// Time advances to this value.
    Tick(Time),
}

/// The result of a search.
#[derive(Debug)]
pub struct SearchOutcome<P: Protocol> {
    /// Number of distinct states visited.
    pub states: u32,
    /// Greatest search depth reached, in moves.
    pub depth: u32,
    /// Whether every state within the bounds was visited.
    pub complete: bool,
    /// The first violation found, with a shortest path to it.
    pub violation: Option<Violation<P>>,
    /// The `Sometimes` guarantees that some state satisfies.
    pub reached_sometimes_guarantees: Vec<&'static str>,
}

/// A violated guarantee and its shortest counterexample.
#[derive(Debug)]
pub struct Violation<P: Protocol> {
    /// The guarantee's name.
    pub guarantee: &'static str,
    /// A description of the violation.
    pub why: String,
    /// The moves from the initial state, excluding the boot.
    pub path: Vec<Move<P>>,
}

/// A resumable search in progress.
pub struct Search<S: Space> {
    space: S,
    guarantee_checks: Vec<GuaranteeCheck<S::Protocol>>,
    parts: InternedStateParts<S>,
    index: Index,
    /// The symmetry reduction, if any.
    reduction: Option<Box<dyn Reduction<S>>>,
    /// The keys of all visited states, concatenated.
    keys: Vec<u32>,
    visited: Vec<Visited>,
    starts: SortedMap<u32, Vec<Move<S::Protocol>>>,
    /// The id of the next state to expand.
    next: u32,
    /// Number of distinct histories checked so far. History ids are assigned sequentially, so a
    /// history has been checked if its id is below this number.
    histories_checked: u32,
    /// Reused buffer for the successors of a state.
    successors: Successors,
    /// Maximum number of distinct states to explore.
    states_max: u32,
    /// The results so far.
    pub outcome_so_far: SearchOutcome<S::Protocol>,
}

/// A state's entry in the BFS tree.
struct Visited {
    /// The parent state's id and the index of the move from it; `None` for an initial state.
    from: Option<(u32, u32)>,
    depth: u32,
}

impl<S: Space> Search<S> {
    /// Starts a search of `space`. Checks the guarantees named in `only`. If `only` is empty,
    /// checks all guarantees that the protocol promises under its settings.
    pub fn new(space: S, only: &[&str]) -> Self {
        Search::reduced(space, only, None)
    }

    /// Like `new`, but skips a state if `reduction` finds it equivalent to a visited one.
    pub(super) fn reduced(
        space: S,
        only: &[&str],
        reduction: Option<Box<dyn Reduction<S>>>,
    ) -> Self {
        let mut guarantee_checks = space.protocol().guarantee_checks();
        guarantee_checks.retain(|guarantee| match only {
            [] => (guarantee.check_promised)(space.protocol()).is_ok(),
            _ => only.contains(&guarantee.name),
        });
        let outcome_so_far = SearchOutcome {
            states: 0,
            depth: 0,
            complete: true,
            violation: None,
            reached_sometimes_guarantees: Vec::new(),
        };
        let starts = space.initial_states();
        let mut search = Search {
            states_max: space.states_max(),
            parts: InternedStateParts::new(space.protocol()),
            space,
            guarantee_checks,
            index: Index::default(),
            reduction,
            keys: Vec::new(),
            visited: Vec::new(),
            starts: SortedMap::new(),
            next: 0,
            histories_checked: 0,
            successors: Successors::default(),
            outcome_so_far,
        };
        for (prefix, state) in starts {
            search.starts.insert(search.index.len(), prefix);
            let key = search.parts.intern(&state, None);
            search.visit(&key, None, 0);
        }
        search
    }

    /// Overrides the space's limit on distinct states.
    pub fn set_states_max(&mut self, states: u32) {
        self.states_max = states;
    }

    /// Runs the search to completion.
    pub fn finish(mut self) -> SearchOutcome<S::Protocol> {
        while !self.advance(u32::MAX) {}
        self.outcome_so_far
    }

    /// Continues until the number of visited states has grown by about `more`. Returns true if the
    /// search has finished.
    pub fn advance(&mut self, more: u32) -> bool {
        let target = self.outcome_so_far.states.saturating_add(more);
        while self.outcome_so_far.violation.is_none() {
            if self.outcome_so_far.states >= target {
                return false;
            }
            let done = self.next == self.index.len();
            if self.outcome_so_far.states >= self.states_max {
                self.outcome_so_far.complete = done;
                return true;
            }
            if done {
                return true;
            }
            self.next += 1;
            self.expand(self.next - 1);
        }
        true
    }

    fn expand(&mut self, id: u32) {
        let (width, depth) = (self.parts.width(), self.visited[id as usize].depth + 1);
        let mut next = std::mem::take(&mut self.successors);
        let key = &self.keys[id as usize * width..][..width];
        if self.space.add_successors(&mut self.parts, key, &mut next) {
            self.check_guarantees(When::Finally, GuaranteeScope::World, id);
        }
        for (number, key) in next.moves.drain(..).zip(next.keys.chunks(width)) {
            self.visit(key, Some((id, number)), depth);
        }
        next.keys.clear();
        self.successors = next;
    }

    fn key(&self, id: u32) -> &[u32] {
        let width = self.parts.width();
        &self.keys[id as usize * width..][..width]
    }

    fn visit(&mut self, key: &[u32], from: Option<(u32, u32)>, depth: u32) {
        // Many moves leave the state unchanged. Detect those first, to avoid hashing the key.
        let is_same = from.is_some_and(|(from, _)| keys_equal(self.key(from), key));
        if is_same || self.outcome_so_far.violation.is_some() {
            return;
        }
        let hash = hash_key(key);
        if self.index.find(hash, |id| keys_equal(self.key(id), key)).is_some() {
            return;
        }
        if self.reduction.as_mut().is_some_and(|it| !it.insert(&mut self.parts, key)) {
            return;
        }
        let id = self.index.add(hash);
        self.keys.extend(key);
        self.visited.push(Visited { from, depth });
        self.outcome_so_far.states += 1;
        self.outcome_so_far.depth = self.outcome_so_far.depth.max(depth);
        let scope = self.scope(key);
        self.check_guarantees(When::Always, scope, id);
    }

    /// Marks the history of the state `key` as checked. Returns `GuaranteeScope::History` if it is
    /// new, and otherwise `GuaranteeScope::World`. See `violated`.
    fn scope(&mut self, key: &[u32]) -> GuaranteeScope {
        // A key ends with the ids of the history, the messages and the remaining state.
        let history = key[key.len() - 3];
        let scope = if history < self.histories_checked {
            GuaranteeScope::World
        } else {
            GuaranteeScope::History
        };
        self.histories_checked = self.histories_checked.max(history + 1);
        scope
    }

    /// Records the violation in state `id`, if there is one.
    fn check_guarantees(&mut self, when: When, scope: GuaranteeScope, id: u32) {
        if let Some((guarantee, why)) = self.violated(when, scope, id) {
            self.outcome_so_far.violation = Some(Violation { guarantee, why, path: self.path(id) });
        }
    }

    /// Checks the guarantees of kind `when` in state `id`. Returns the first that is violated, with
    /// a description. With `When::Always`, also records which `Sometimes` guarantees hold.
    ///
    /// Guarantees that read only the history need checking once per distinct history. Pass
    /// `GuaranteeScope::History` to include them, or `GuaranteeScope::World` to skip them.
    /// `When::Finally` ignores `scope`.
    fn violated(
        &mut self,
        when: When,
        scope: GuaranteeScope,
        id: u32,
    ) -> Option<(&'static str, String)> {
        let width = self.parts.width();
        let key = &self.keys[id as usize * width..][..width];
        let world = LazyCell::new(|| self.parts.world(key));
        for guarantee in &self.guarantee_checks {
            let applies = match (guarantee.when, when) {
                (When::Finally, When::Finally) => true,
                (When::Finally, _) | (_, When::Finally) => false,
                (When::Sometimes, _)
                    if self
                        .outcome_so_far
                        .reached_sometimes_guarantees
                        .contains(&guarantee.name) =>
                {
                    false
                }
                _ => guarantee.scope == GuaranteeScope::World || scope == GuaranteeScope::History,
            };
            if !applies {
                continue;
            }
            match ((guarantee.holds)(self.space.protocol(), &world), guarantee.when) {
                (Ok(()), When::Sometimes) => {
                    self.outcome_so_far.reached_sometimes_guarantees.push(guarantee.name)
                }
                (Err(_), When::Always) if self.may_be_restored(guarantee.name, key) => {}
                (Err(why), When::Always | When::Finally) => return Some((guarantee.name, why)),
                _ => {}
            }
        }
        None
    }

    /// Whether delivering a message that is in flight in the state `key` could make the violated
    /// `guarantee` true again. For example, money in an undelivered message is not missing yet.
    fn may_be_restored(&self, guarantee: &'static str, key: &[u32]) -> bool {
        let state = self.parts.state(key);
        self.space.moves(&state).iter().any(|mv| match mv {
            Move::Event(Event::Deliver { to, message, .. }) => {
                self.space.protocol().message_may_restore(&state.world, guarantee, *to, message)
            }
            _ => false,
        })
    }

    /// Returns the move with index `number` among those that are enabled in state `id`.
    fn nth_move(&self, id: u32, number: u32) -> Move<S::Protocol> {
        let moves = self.space.moves(&self.parts.state(self.key(id)));
        moves.into_iter().nth(number as usize).expect("the same moves as before")
    }

    fn path(&self, mut id: u32) -> Vec<Move<S::Protocol>> {
        let mut path = Vec::new();
        while let Some((from, number)) = self.visited[id as usize].from {
            path.push(self.nth_move(from, number));
            id = from;
        }
        path.extend(self.starts.get(&id).into_iter().flatten().rev().cloned());
        path.reverse();
        path
    }
}
