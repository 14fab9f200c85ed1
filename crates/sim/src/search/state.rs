//! The states that a model checker searches, in a full and a compact form.
//!
//! The full form is `SearchState`. It consists of parts, such as one node's state or the messages
//! in flight. `InternedStateParts` stores each distinct part once and gives it an id. The compact
//! form, called a key, is the list of the ids of a state's parts.

use super::Space;
use super::interning::Interner;
use crate::protocol::Protocol;
use crate::world::{NodeSlot, World};
use std::rc::Rc;

/// A search state: the cluster, the messages in flight and any remaining state. Clones share their
/// parts (copy-on-write).
pub struct SearchState<P: Protocol, M, R> {
    /// The cluster.
    pub world: World<P>,
    /// The messages in flight.
    pub in_flight: Rc<M>,
    /// The remaining state: the number of commands and faults used so far, and anything else that
    /// distinguishes two states.
    pub other_state: Rc<R>,
}

/// A state of the space `S`.
pub type State<S> = SearchState<<S as Space>::Protocol, <S as Space>::Mail, <S as Space>::Rest>;

impl<P: Protocol, M, R> Clone for SearchState<P, M, R> {
    fn clone(&self) -> Self {
        let (in_flight, other_state) = (Rc::clone(&self.in_flight), Rc::clone(&self.other_state));
        SearchState { world: self.world.clone(), in_flight, other_state }
    }
}

impl<P: Protocol, M: Clone + Default, R: Clone + Default> SearchState<P, M, R> {
    /// Returns the state before the nodes have booted.
    pub fn before_boot(protocol: &P) -> Self {
        SearchState {
            world: World::new(protocol),
            in_flight: Rc::default(),
            other_state: Rc::default(),
        }
    }

    /// Returns the messages in flight for modification, and copies them first if they are shared.
    pub fn in_flight_mut(&mut self) -> &mut M {
        Rc::make_mut(&mut self.in_flight)
    }

    /// Returns the remaining state for modification, and copies it first if it is shared.
    pub fn other_state_mut(&mut self) -> &mut R {
        Rc::make_mut(&mut self.other_state)
    }
}

/// The interned parts of all states. A state's key lists the ids of its parts: each node's slot,
/// the history, the messages in flight and the remaining state.
pub struct InternedStateParts<S: Space> {
    /// The initial world. Keys do not store which network links are cut, because a search never
    /// cuts any. A rebuilt world copies its cuts from here.
    initial_world: World<S::Protocol>,
    pub(super) slots: Interner<NodeSlot<S::Protocol>>,
    pub(super) histories: Interner<<S::Protocol as Protocol>::History>,
    pub(super) mails: Interner<S::Mail>,
    pub(super) rests: Interner<S::Rest>,
}

impl<S: Space> InternedStateParts<S> {
    pub(super) fn new(protocol: &S::Protocol) -> Self {
        let (slots, histories) = (Interner::new(), Interner::new());
        let initial_world = World::new(protocol);
        InternedStateParts {
            initial_world,
            slots,
            histories,
            mails: Interner::new(),
            rests: Interner::new(),
        }
    }

    /// Returns the length of a key: one id per node, and one each for the history, the messages in
    /// flight (`in_flight`) and the remaining state (`other_state`).
    pub(super) fn width(&self) -> usize {
        self.initial_world.slots().len() + 3
    }

    /// Interns `state` and returns its key. `previous` is the key of its predecessor. It speeds up
    /// the lookup of parts that have not changed.
    pub(super) fn intern(&mut self, state: &State<S>, previous: Option<&[u32]>) -> Vec<u32> {
        debug_assert!(
            state.world.cut_links() == self.initial_world.cut_links(),
            "links are never cut"
        );
        let at = |index: usize| previous.map(|previous| previous[index]);
        let (slots, history) = state.world.parts();
        let node_count = slots.len();
        let mut key = Vec::with_capacity(self.width());
        for (index, slot) in slots.iter().enumerate() {
            key.push(self.slots.intern(slot, at(index)));
        }
        key.push(self.histories.intern(history, at(node_count)));
        key.push(self.mails.intern(&state.in_flight, at(node_count + 1)));
        key.push(self.rests.intern(&state.other_state, at(node_count + 2)));
        key
    }

    /// Rebuilds the state that `key` stands for.
    pub(super) fn state(&self, key: &[u32]) -> State<S> {
        let [mail, rest] = [key[key.len() - 2], key[key.len() - 1]];
        SearchState {
            world: self.world(key),
            in_flight: self.mails.get(mail),
            other_state: self.rests.get(rest),
        }
    }

    /// Rebuilds only the cluster of the state `key`.
    pub(super) fn world(&self, key: &[u32]) -> World<S::Protocol> {
        let (slots, others) = key.split_at(key.len() - 3);
        let slots = slots.iter().map(|slot| self.slots.get(*slot)).collect();
        self.initial_world.with_parts(slots, self.histories.get(others[0]))
    }
}
