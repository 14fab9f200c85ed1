//! A search that recalls what it has worked out.
//!
//! ```text
//! slot, move          ─▶ every outcome: the slot afterwards, and what its node wants
//! history, outcome    ─▶ history
//! mail, outcome       ─▶ mail         and the rest in the same way
//! ```
//!
//! Stories are many because a few things happen in many orders. Each of them is worked out once;
//! then it is looked up by the numbers of the parts that it happens to, and the state that follows
//! is put together of numbers.

use super::index::{Index, Pairs};
use super::parts::Parts;
use super::{Following, Move, Space, Start, State, hash};
use crate::sim::protocol::Protocol;
use crate::sim::random::{Odometer, Random};
use crate::sim::time::Time;
use crate::sim::world::{Applied, Outcome};
use std::cell::RefCell;
use std::ops::Range;

/// A space in which a move concerns one node, what is on its way, and the rest: what becomes of
/// each of them says nothing of the others.
pub trait Local: Space {
    /// The time at which this move is made, as the protocol is told.
    fn when(&self, state: &State<Self>, way: &Move<Self::Protocol>) -> Time;
    /// Whether a move that brought this about may change the rest.
    fn spends(&self, way: &Move<Self::Protocol>, applied: &Applied<Self::Protocol>) -> bool;
    /// Books what a move means for the mail and for the rest of `state`, whose world it has changed
    /// already.
    fn post(
        &self,
        state: &mut State<Self>,
        way: &Move<Self::Protocol>,
        applied: &Applied<Self::Protocol>,
    );
}

/// Every state that `way` can lead to.
pub(in crate::sim) fn worked_out<S: Local>(
    space: &S,
    state: &State<S>,
    way: &Move<S::Protocol>,
) -> Vec<State<S>> {
    let now = space.when(state, way);
    every(|random| {
        let mut next = state.clone();
        let applied = match way {
            Move::Event(event) => next.world.apply(space.protocol(), event, now, random),
            _ => Applied::nothing(Outcome::Done),
        };
        debug_assert!(!matches!(applied.outcome, Outcome::Void(_)), "only enabled moves are made");
        space.post(&mut next, way, &applied);
        next
    })
}

/// What comes of `one` for every sequence of rolls.
fn every<T>(mut one: impl FnMut(&mut Random) -> T) -> Vec<T> {
    let mut random = Random::Exhaustive(Odometer::default());
    let mut all = Vec::new();
    loop {
        all.push(one(&mut random));
        let Random::Exhaustive(odometer) = &mut random else { unreachable!() };
        if !odometer.turn() {
            return all;
        }
    }
}

/// A space that is explored sooner.
pub struct Recalling<S: Local> {
    space: S,
    memory: RefCell<Memory<S::Protocol>>,
}

struct Memory<P: Protocol> {
    /// Every move that was possible, and when, under numbers.
    ways: Vec<(Move<P>, Time)>,
    index: Index,
    outcomes: Vec<Known<P>>,
    /// The outcomes of a move by the slot of its node.
    steps: Pairs,
    ranges: Vec<Range<u32>>,
    /// What becomes of the other parts by an outcome.
    histories: Pairs,
    mails: Pairs,
    rests: Pairs,
}

/// An outcome of a move.
struct Known<P: Protocol> {
    /// The slot of its node afterwards.
    slot: u32,
    applied: Applied<P>,
    is_told: bool,
    spends: bool,
}

/// In place of a slot, for moves that concern no node.
const NOWHERE: u32 = u32::MAX;

impl<S: Local> Recalling<S> {
    /// `space`, with nothing to recall yet.
    pub fn new(space: S) -> Self {
        let memory = Memory {
            ways: Vec::new(),
            index: Index::default(),
            outcomes: Vec::new(),
            steps: Pairs::default(),
            ranges: Vec::new(),
            histories: Pairs::default(),
            mails: Pairs::default(),
            rests: Pairs::default(),
        };
        Recalling { space, memory: RefCell::new(memory) }
    }

    /// Every outcome of a move in the state that is `key`.
    fn outcomes(
        &self,
        parts: &mut Parts<Self>,
        key: &[u32],
        (way, now): &(Move<S::Protocol>, Time),
    ) -> Vec<Known<S::Protocol>> {
        let (Move::Event(event), Some(node)) = (way, way.node()) else {
            let applied = Applied::nothing(Outcome::Done);
            return vec![Known { slot: NOWHERE, applied, is_told: false, spends: true }];
        };
        let (world, at) = (parts.world(key), node.index());
        every(|random| {
            let mut after = world.clone();
            let applied = after.happen(self.space.protocol(), event, *now, random);
            let slot = parts.slots.number(&after.slots()[at], Some(key[at]));
            let (is_told, spends) = (applied.is_told(event), self.space.spends(way, &applied));
            Known { slot, applied, is_told, spends }
        })
    }

    /// Makes of `key` the state to which this outcome of a move leads.
    fn take(
        &self,
        memory: &mut Memory<S::Protocol>,
        parts: &mut Parts<Self>,
        key: &mut [u32],
        (way, outcome): (u32, u32),
    ) {
        let (way, now) = &memory.ways[way as usize];
        let Known { slot, applied, is_told, spends } = &memory.outcomes[outcome as usize];
        if let Some(node) = way.node() {
            key[node.index()] = *slot;
        }
        let [history, mail, rest] = [3, 2, 1].map(|place| key.len() - place);
        if let (Move::Event(event), true) = (way, is_told) {
            let was = key[history];
            key[history] = memory.histories.get(was, outcome).unwrap_or_else(|| {
                let mut told = parts.histories.get(was);
                applied.tell(event, *now, &mut told);
                let told = parts.histories.number(&told, Some(was));
                memory.histories.insert(was, outcome, told);
                told
            });
        }
        let was = (key[mail], key[rest]);
        let spent = if *spends { memory.rests.get(was.1, outcome) } else { Some(was.1) };
        (key[mail], key[rest]) = match (memory.mails.get(was.0, outcome), spent) {
            (Some(mail), Some(rest)) => (mail, rest),
            _ => {
                let mut state = parts.state(key);
                self.space.post(&mut state, way, applied);
                let mail = parts.mails.number(&state.mail, Some(was.0));
                let rest = parts.rests.number(&state.rest, Some(was.1));
                memory.mails.insert(was.0, outcome, mail);
                if *spends {
                    memory.rests.insert(was.1, outcome, rest);
                }
                (mail, rest)
            }
        };
    }
}

impl<P: Protocol> Memory<P> {
    /// The number of a move.
    fn number(&mut self, way: (Move<P>, Time)) -> u32 {
        let hash = hash(&way);
        let known = self.index.find(hash, |number| self.ways[number as usize] == way);
        known.unwrap_or_else(|| {
            self.ways.push(way);
            self.index.add(hash)
        })
    }
}

impl<S: Local> Space for Recalling<S> {
    type Protocol = S::Protocol;
    type Mail = S::Mail;
    type Rest = S::Rest;

    fn protocol(&self) -> &S::Protocol {
        self.space.protocol()
    }

    fn starts(&self) -> Vec<Start<Self>> {
        self.space.starts()
    }

    fn moves(&self, state: &State<Self>) -> Vec<Move<S::Protocol>> {
        self.space.moves(state)
    }

    fn successors(&self, state: &State<Self>, way: &Move<S::Protocol>) -> Vec<State<Self>> {
        self.space.successors(state, way)
    }

    fn follow(&self, parts: &mut Parts<Self>, key: &[u32], next: &mut Following) -> bool {
        let state = parts.state(key);
        let moves = self.space.moves(&state);
        let is_quiet = moves.iter().all(|way| self.space.is_idle(way));
        let memory = &mut *self.memory.borrow_mut();
        for (number, way) in (0..).zip(moves) {
            let slot = way.node().map_or(NOWHERE, |node| key[node.index()]);
            let now = self.space.when(&state, &way);
            let way = memory.number((way, now));
            let step = memory.steps.get(slot, way).unwrap_or_else(|| {
                let first = memory.outcomes.len() as u32;
                memory.outcomes.extend(self.outcomes(parts, key, &memory.ways[way as usize]));
                let step = memory.ranges.len() as u32;
                memory.ranges.push(first..memory.outcomes.len() as u32);
                memory.steps.insert(slot, way, step);
                step
            });
            for outcome in memory.ranges[step as usize].clone() {
                self.take(memory, parts, next.add(number, key), (way, outcome));
            }
        }
        is_quiet
    }

    fn is_idle(&self, way: &Move<S::Protocol>) -> bool {
        self.space.is_idle(way)
    }

    fn states_max(&self) -> u32 {
        self.space.states_max()
    }
}

#[cfg(test)]
mod tests {
    use crate::lesson::Lesson;
    use crate::link::Link;
    use crate::patterns::lease::Lease;
    use crate::patterns::quorum::Quorum;
    use crate::patterns::quorum::message::Command;
    use crate::sim::search::Search;
    use crate::sim::time::{NodeId, Span};
    use crate::sim::{Checker, TimedChecker};

    fn lesson<L: Lesson>(query: &str) -> L {
        L::new(&L::params().resolve(&Link::parse(query).params).0)
    }

    /// Everything that can happen, at any moment.
    #[test]
    fn what_is_recalled_is_what_would_be_worked_out() {
        let quorum = lesson::<Quorum>("quorum?n=2&r=1&w=2&anti_entropy=20ms");
        let write = Command::Write("latex".to_string());
        let plain = Checker::new(quorum, vec![(NodeId(0), write), (NodeId(1), Command::Read)]);
        let checker = Checker { crashes: 1, restarts: 1, drops: 1, duplicates: 1, ..plain };
        let checker = Checker { timeouts: 1, states_max: 20_000, ..checker };
        let worked_out = Search::new(checker.clone(), &[]).finish();
        let recalled = checker.explore(&[]);
        assert!(recalled.states > 1_000, "{} states", recalled.states);
        assert_eq!(format!("{recalled:?}"), format!("{worked_out:?}"));
    }

    /// The same when it is due, on clocks that drift.
    #[test]
    fn so_it_is_in_counted_time() {
        let lease = lesson::<Lease>("lease?lease=600ms&deadline=400ms&retry=300ms&work=0");
        let checker = TimedChecker {
            tick: Span::ms(100),
            longest: 1,
            rates: vec![(NodeId(0), vec![900_000, 1_000_000])],
            crashes: 1,
            restarts: 1,
            drops: 1,
            pauses: 1,
            states_max: 20_000,
            ..TimedChecker::new(lease, Vec::new())
        };
        let worked_out = Search::new(checker.clone(), &[]).finish();
        let recalled = checker.explore(&[]);
        assert!(recalled.states > 1_000, "{} states", recalled.states);
        assert_eq!(format!("{recalled:?}"), format!("{worked_out:?}"));
    }
}
