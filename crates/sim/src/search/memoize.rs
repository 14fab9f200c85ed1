//! Memoizes the transitions of a state space, to speed up model checking.
//!
//! A state space is large because a few distinct steps interleave in many orders. So each step is
//! computed only once, and afterward looked up.
//!
//! A state consists of four kinds of parts, and each distinct part has an id. A *slot* is one
//! node's state. The *history* is the record that the checked guarantees read. The *mail* is the
//! messages in flight. The *rest* is everything else, such as the budget of faults.
//!
//! A *move* is one step from a state to the next. The cache has one table for each kind of part:
//!
//! - The slot table maps a slot and a move to every possible outcome of that move. An outcome is
//!   the node's next slot and its effects.
//! - The history table maps a history and an outcome to the next history.
//! - The tables for the mail and the rest work like the history table.
//!
//! A state's key is the list of its parts' ids. A step is looked up by the ids of the parts that it
//! affects, and the successor's key is assembled from the results.

use super::interning::{Index, PairMap};
use super::state::InternedStateParts;
use super::{InitialState, Move, Space, State, Successors, hash};
use crate::protocol::Protocol;
use crate::random::{Random, RollEnumerator};
use crate::time::Time;
use crate::world::{AppliedEvent, Outcome};
use std::cell::RefCell;
use std::ops::Range;

/// A state space whose moves can be memoized. A move may change only one node, the history,
/// `State::mail` and `State::rest`.
///
/// The new `mail` must depend only on the old `mail` and on the move, with its time and outcome.
/// The same holds for `rest`.
pub trait MemoizableSpace: Space {
    /// Returns the true time that the protocol sees during this move.
    fn time_of_move(&self, state: &State<Self>, mv: &Move<Self::Protocol>) -> Time;
    /// Whether the move `mv`, with the result `applied`, may change the `rest` of the state.
    fn changes_other_state(
        &self,
        mv: &Move<Self::Protocol>,
        applied: &AppliedEvent<Self::Protocol>,
    ) -> bool;
    /// Applies a move to the `mail` and `rest` fields of `state`. The move has already been applied
    /// to `state.world`.
    fn apply_outside_world(
        &self,
        state: &mut State<Self>,
        mv: &Move<Self::Protocol>,
        applied: &AppliedEvent<Self::Protocol>,
    );
}

/// Computes every state that the move can lead to, without memoization.
pub(crate) fn compute_successors<S: MemoizableSpace>(
    space: &S,
    state: &State<S>,
    mv: &Move<S::Protocol>,
) -> Vec<State<S>> {
    let now = space.time_of_move(state, mv);
    for_all_rolls(|random| {
        let mut next = state.clone();
        let applied = match mv {
            Move::Event(event) => next.world.apply(space.protocol(), event, now, random),
            _ => AppliedEvent::without_effects(Outcome::TookEffect),
        };
        debug_assert!(
            !matches!(applied.outcome, Outcome::NoEffect(_)),
            "only enabled moves are made"
        );
        space.apply_outside_world(&mut next, mv, &applied);
        next
    })
}

/// Calls `run` once for every sequence of random values that it can draw, and collects the results.
fn for_all_rolls<T>(mut run: impl FnMut(&mut Random) -> T) -> Vec<T> {
    let mut random = Random::Exhaustive(RollEnumerator::default());
    let mut all = Vec::new();
    loop {
        all.push(run(&mut random));
        let Random::Exhaustive(odometer) = &mut random else { unreachable!() };
        if !odometer.advance() {
            return all;
        }
    }
}

/// A wrapper that memoizes the transitions of a space, which makes the search faster.
pub struct Memoized<S: MemoizableSpace> {
    space: S,
    cache: RefCell<Cache<S::Protocol>>,
}

struct Cache<P: Protocol> {
    /// Every move seen so far with its time, indexed by id.
    moves: Vec<(Move<P>, Time)>,
    index: Index,
    outcomes: Vec<CachedOutcome<P>>,
    /// Maps (slot id, move id) to an index into `ranges`. That range locates the move's possible
    /// outcomes in `outcomes`.
    steps: PairMap,
    ranges: Vec<Range<u32>>,
    /// Maps (history id, outcome index) to the id of the next history. `mails` and `rests` work the
    /// same way.
    histories: PairMap,
    mails: PairMap,
    rests: PairMap,
}

/// One memoized outcome of a move.
struct CachedOutcome<P: Protocol> {
    /// The id of the node's slot after the move.
    slot: u32,
    applied: AppliedEvent<P>,
    affects_history: bool,
    affects_rest: bool,
}

/// Placeholder slot id for moves that affect no node.
const NO_SLOT: u32 = u32::MAX;

impl<S: MemoizableSpace> Memoized<S> {
    /// Wraps `space`, with an empty cache.
    pub fn new(space: S) -> Self {
        let cache = Cache {
            moves: Vec::new(),
            index: Index::default(),
            outcomes: Vec::new(),
            steps: PairMap::default(),
            ranges: Vec::new(),
            histories: PairMap::default(),
            mails: PairMap::default(),
            rests: PairMap::default(),
        };
        Memoized { space, cache: RefCell::new(cache) }
    }

    /// Computes every outcome of a move in the state `key`.
    fn outcomes(
        &self,
        parts: &mut InternedStateParts<Self>,
        key: &[u32],
        (mv, now): &(Move<S::Protocol>, Time),
    ) -> Vec<CachedOutcome<S::Protocol>> {
        let (Move::Event(event), Some(node)) = (mv, mv.node()) else {
            let applied = AppliedEvent::without_effects(Outcome::TookEffect);
            return vec![CachedOutcome {
                slot: NO_SLOT,
                applied,
                affects_history: false,
                affects_rest: true,
            }];
        };
        let (world, at) = (parts.world(key), node.index());
        for_all_rolls(|random| {
            let mut after = world.clone();
            let applied = after.apply_without_history(self.space.protocol(), event, *now, random);
            let slot = parts.slots.intern(&after.slots()[at], Some(key[at]));
            let (affects_history, affects_rest) =
                (applied.affects_history(event), self.space.changes_other_state(mv, &applied));
            CachedOutcome { slot, applied, affects_history, affects_rest }
        })
    }

    /// Updates `key` in place to the successor that this outcome of the move leads to.
    fn apply_outcome(
        &self,
        cache: &mut Cache<S::Protocol>,
        parts: &mut InternedStateParts<Self>,
        key: &mut [u32],
        (mv, outcome): (u32, u32),
    ) {
        let (mv, now) = &cache.moves[mv as usize];
        let CachedOutcome { slot, applied, affects_history, affects_rest } =
            &cache.outcomes[outcome as usize];
        if let Some(node) = mv.node() {
            key[node.index()] = *slot;
        }
        let [history, mail, rest] = [3, 2, 1].map(|from_end| key.len() - from_end);
        if let (Move::Event(event), true) = (mv, affects_history) {
            let previous = key[history];
            key[history] = cache.histories.get(previous, outcome).unwrap_or_else(|| {
                let mut updated = parts.histories.get(previous);
                applied.update_history(event, *now, &mut updated);
                let updated = parts.histories.intern(&updated, Some(previous));
                cache.histories.insert(previous, outcome, updated);
                updated
            });
        }
        let previous = (key[mail], key[rest]);
        let cached_rest =
            if *affects_rest { cache.rests.get(previous.1, outcome) } else { Some(previous.1) };
        (key[mail], key[rest]) = match (cache.mails.get(previous.0, outcome), cached_rest) {
            (Some(mail), Some(rest)) => (mail, rest),
            _ => {
                let mut state = parts.state(key);
                self.space.apply_outside_world(&mut state, mv, applied);
                let mail = parts.mails.intern(&state.in_flight, Some(previous.0));
                let rest = parts.rests.intern(&state.other_state, Some(previous.1));
                cache.mails.insert(previous.0, outcome, mail);
                if *affects_rest {
                    cache.rests.insert(previous.1, outcome, rest);
                }
                (mail, rest)
            }
        };
    }
}

impl<P: Protocol> Cache<P> {
    /// Returns the id of a move, and assigns one if the move is new.
    fn intern(&mut self, mv: (Move<P>, Time)) -> u32 {
        let hash = hash(&mv);
        let known = self.index.find(hash, |id| self.moves[id as usize] == mv);
        known.unwrap_or_else(|| {
            self.moves.push(mv);
            self.index.add(hash)
        })
    }
}

impl<S: MemoizableSpace> Space for Memoized<S> {
    type Protocol = S::Protocol;
    type Mail = S::Mail;
    type Rest = S::Rest;

    fn protocol(&self) -> &S::Protocol {
        self.space.protocol()
    }

    fn initial_states(&self) -> Vec<InitialState<Self>> {
        self.space.initial_states()
    }

    fn moves(&self, state: &State<Self>) -> Vec<Move<S::Protocol>> {
        self.space.moves(state)
    }

    fn successors(&self, state: &State<Self>, mv: &Move<S::Protocol>) -> Vec<State<Self>> {
        self.space.successors(state, mv)
    }

    fn add_successors(
        &self,
        parts: &mut InternedStateParts<Self>,
        key: &[u32],
        next: &mut Successors,
    ) -> bool {
        let state = parts.state(key);
        let moves = self.space.moves(&state);
        let is_quiescent = moves.iter().all(|mv| self.space.is_waiting_move(mv));
        let cache = &mut *self.cache.borrow_mut();
        for (number, mv) in (0..).zip(moves) {
            let slot = mv.node().map_or(NO_SLOT, |node| key[node.index()]);
            let now = self.space.time_of_move(&state, &mv);
            let mv = cache.intern((mv, now));
            let step = cache.steps.get(slot, mv).unwrap_or_else(|| {
                let first = cache.outcomes.len() as u32;
                cache.outcomes.extend(self.outcomes(parts, key, &cache.moves[mv as usize]));
                let step = cache.ranges.len() as u32;
                cache.ranges.push(first..cache.outcomes.len() as u32);
                cache.steps.insert(slot, mv, step);
                step
            });
            for outcome in cache.ranges[step as usize].clone() {
                self.apply_outcome(cache, parts, next.add(number, key), (mv, outcome));
            }
        }
        is_quiescent
    }

    fn is_waiting_move(&self, mv: &Move<S::Protocol>) -> bool {
        self.space.is_waiting_move(mv)
    }

    fn states_max(&self) -> u32 {
        self.space.states_max()
    }
}
