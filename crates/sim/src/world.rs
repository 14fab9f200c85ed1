//! Defines the state of a cluster, and applies one event to that state (`World::apply`). The
//! simulator and the model checkers share this code. The effects of faults are in
//! `world/faults.rs`.
//!
//! The caller supplies the event order and the randomness.

mod faults;

use super::fault::{AppliedMessageFault, Fault};
use super::lines::Lines;
use super::protocol::{Context, Effect, Input, Protocol};
use super::random::Random;
use super::sorted::SortedSet;
use super::symmetry::{Renaming, Symmetry};
use super::time::{Clock, NodeId, Span, Time};
use std::collections::VecDeque;
use std::rc::Rc;

/// Whether a node is running, paused or crashed.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub enum Status {
    /// Running.
    Up,
    /// Paused: incoming messages are queued.
    Paused,
    /// Crashed: incoming messages are lost.
    Down,
}

/// A node's protocol state, and the simulator's state for that node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct NodeSlot<P: Protocol> {
    /// The protocol state. While the node is down, its state at the time of the crash.
    pub node: P::Node,
    /// Whether the node is running, paused or crashed.
    pub status: Status,
    /// The node's clock.
    pub clock: Clock,
    /// The latency of an fsync, if a fault overrides the network's default.
    pub fsync_latency: Option<Span>,
    /// The timers that are armed.
    pub timers: SortedSet<P::Timer>,
    /// Pending fsyncs, oldest first.
    pub pending_fsyncs: VecDeque<u64>,
    /// Countdown to a mid-step crash (`Fault::CrashAfter`): the number of messages that the node
    /// may still send.
    pub sends_until_crash: Option<u32>,
}

/// The state of the whole cluster. Clones share their slots and history (copy-on-write).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct World<P: Protocol> {
    slots: Vec<Rc<NodeSlot<P>>>,
    cuts: SortedSet<(NodeId, NodeId)>,
    history: Rc<P::History>,
}

/// An event in a cluster.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Event<P: Protocol> {
    /// Every node boots for the first time.
    Start,
    /// A message arrives.
    Deliver { from: NodeId, to: NodeId, message: P::Message },
    /// A timer fires.
    Timer { node: NodeId, timer: P::Timer },
    /// An fsync completes.
    Fsynced { node: NodeId, token: u64 },
    /// A user sends a command to a node.
    Command { node: NodeId, command: P::Command },
    /// A fault is injected or repaired.
    Fault(Fault),
}

impl<P: Protocol> Event<P> {
    /// Returns the single node that the event affects, if there is one.
    pub(super) fn node(&self) -> Option<NodeId> {
        match self {
            Event::Start => None,
            Event::Deliver { to: node, .. }
            | Event::Timer { node, .. }
            | Event::Fsynced { node, .. }
            | Event::Command { node, .. } => Some(*node),
            Event::Fault(fault) => fault.node(),
        }
    }
}

/// Whether an event took effect.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The event took effect.
    TookEffect,
    /// The event did not reach the node, for the given reason. For example, the node is down or the
    /// network link is cut.
    Lost(&'static str),
    /// The fault was redundant or not applicable, for the given reason.
    NoEffect(&'static str),
}

/// The result of applying an event.
#[derive(Clone, Debug)]
pub struct AppliedEvent<P: Protocol> {
    /// The effects in order, each with the node that requested it.
    pub effects: Vec<(NodeId, Effect<P>)>,
    /// The random values that were drawn, for replay.
    pub rolls: Vec<u32>,
    /// Whether the event took effect.
    pub outcome: Outcome,
    /// The node that crashed in the middle of this step because its `sends_until_crash` reached
    /// zero.
    pub crashed: Option<NodeId>,
    /// The pseudocode lines that the step reached, including those that are switched off.
    pub reached_lines: Lines,
}

impl<P: Protocol> AppliedEvent<P> {
    /// Creates a result with this outcome and no effects.
    pub(super) fn without_effects(outcome: Outcome) -> Self {
        let (effects, rolls, reached_lines) = (Vec::new(), Vec::new(), Lines::NONE);
        AppliedEvent { effects, rolls, outcome, crashed: None, reached_lines }
    }

    /// Whether [`update_history`](AppliedEvent::update_history) may have anything to record.
    pub(super) fn affects_history(&self, event: &Event<P>) -> bool {
        let notes = self.effects.iter().any(|(_, effect)| matches!(effect, Effect::Note(_)));
        notes || self.crashed.is_some() || matches!(event, Event::Fault(_))
    }

    /// Records in `history` the notes and faults that resulted from `event`.
    pub(super) fn update_history(&self, event: &Event<P>, now: Time, history: &mut Rc<P::History>) {
        let mut notes = self.effects.iter().filter_map(|(node_id, effect)| match effect {
            Effect::Note(note) => Some((*node_id, note)),
            _ => None,
        });
        if let Some(first) = notes.next() {
            let history = Rc::make_mut(history);
            P::before_notes(history);
            for (node_id, note) in std::iter::once(first).chain(notes) {
                P::on_note(history, now, node_id, note);
            }
        }
        if let Some(node) = self.crashed {
            P::on_fault(Rc::make_mut(history), now, &Fault::Crash(node));
        }
        if let (Event::Fault(fault), Outcome::TookEffect) = (event, self.outcome) {
            P::on_fault(Rc::make_mut(history), now, fault);
        }
    }
}

impl<P: Protocol> World<P> {
    /// Creates a cluster whose nodes have not booted yet. Apply [`Event::Start`] next.
    pub fn new(protocol: &P) -> Self {
        let count = u16::try_from(protocol.cast().len()).expect("at most 65,535 nodes");
        let slot = |id| NodeSlot {
            node: protocol.boot(NodeId(id), None),
            status: Status::Up,
            clock: protocol.initial_clock(NodeId(id)),
            fsync_latency: None,
            timers: SortedSet::new(),
            pending_fsyncs: VecDeque::new(),
            sends_until_crash: None,
        };
        let slots = (0..count).map(slot).map(Rc::new).collect();
        World { slots, cuts: SortedSet::new(), history: Rc::default() }
    }

    /// Returns all slots, in id order.
    pub fn slots(&self) -> &[Rc<NodeSlot<P>>] {
        &self.slots
    }

    /// Returns the slot of `id`.
    pub fn slot(&self, id: NodeId) -> &NodeSlot<P> {
        &self.slots[id.index()]
    }

    /// Returns the state of `id`. For a node that is down, this is its state at the time of the
    /// crash.
    pub fn node(&self, id: NodeId) -> &P::Node {
        &self.slots[id.index()].node
    }

    /// Iterates over all nodes with their ids.
    pub fn nodes(&self) -> impl Iterator<Item = (NodeId, &P::Node)> {
        (0..).map(NodeId).zip(self.slots.iter().map(|slot| &slot.node))
    }

    /// Returns the shared slots and history.
    pub(super) fn parts(&self) -> (&[Rc<NodeSlot<P>>], &Rc<P::History>) {
        (&self.slots, &self.history)
    }

    /// Returns a cluster with the same cut network links, but the given slots and history.
    pub(super) fn with_parts(
        &self,
        slots: Vec<Rc<NodeSlot<P>>>,
        history: Rc<P::History>,
    ) -> World<P> {
        World { slots, cuts: self.cuts.clone(), history }
    }

    fn slot_mut(&mut self, id: NodeId) -> &mut NodeSlot<P> {
        Rc::make_mut(&mut self.slots[id.index()])
    }

    /// Returns the history that guarantees are checked against.
    pub fn history(&self) -> &P::History {
        &self.history
    }

    /// Records a message fault in the history.
    pub fn record_message_fault(&mut self, now: Time, disturbance: &AppliedMessageFault) {
        P::on_message_fault(Rc::make_mut(&mut self.history), now, disturbance);
    }

    /// Returns the directed network links that are cut, each as (from, to).
    pub fn cut_links(&self) -> &SortedSet<(NodeId, NodeId)> {
        &self.cuts
    }

    /// Whether the link from `from` to `to` is intact.
    pub fn is_link_intact(&self, from: NodeId, to: NodeId) -> bool {
        !self.cuts.contains(&(from, to))
    }

    /// Whether `id` is running (neither crashed nor paused).
    pub fn is_up(&self, id: NodeId) -> bool {
        self.slot(id).status == Status::Up
    }

    /// Partitions the `members` that are up into connected components. `neighbors` returns a
    /// member's neighbors. Two neighbors are connected only if the network link between them works
    /// in both directions.
    pub fn connected_components(
        &self,
        members: impl Iterator<Item = NodeId>,
        neighbors: impl Fn(NodeId) -> Vec<NodeId>,
    ) -> Vec<Vec<NodeId>> {
        let linked = |a: NodeId, b: NodeId| self.is_link_intact(a, b) && self.is_link_intact(b, a);
        let mut left: SortedSet<NodeId> = members.filter(|id| self.is_up(*id)).collect();
        let mut groups = Vec::new();
        while let Some(first) = left.pop_first() {
            let mut group = vec![first];
            let mut at = 0;
            while let Some(one) = group.get(at).copied() {
                let neighbors = neighbors(one).into_iter().filter(|id| linked(one, *id));
                group.extend(neighbors.filter(|id| left.remove(id)));
                at += 1;
            }
            groups.push(group);
        }
        groups
    }

    /// Applies `event` at simulation time `now`, and draws random values from `random`. This
    /// function defines the semantics of events for the simulation and the checkers.
    pub fn apply(
        &mut self,
        protocol: &P,
        event: &Event<P>,
        now: Time,
        random: &mut Random,
    ) -> AppliedEvent<P> {
        if *event == Event::Start {
            return self.start(protocol, now, random);
        }
        let applied = self.apply_without_history(protocol, event, now, random);
        applied.update_history(event, now, &mut self.history);
        applied
    }

    /// Applies any event other than `Start`, without updating the history. Of all the nodes, it
    /// reads and changes only the one that the event affects.
    pub(super) fn apply_without_history(
        &mut self,
        protocol: &P,
        event: &Event<P>,
        now: Time,
        random: &mut Random,
    ) -> AppliedEvent<P> {
        match event {
            Event::Start => unreachable!("the start is applied to all nodes, not to one"),
            Event::Deliver { from, to, message } => {
                if !self.is_link_intact(*from, *to) {
                    return AppliedEvent::without_effects(Outcome::Lost("the connection is cut"));
                }
                let input = Input::Message { from: *from, message: message.clone() };
                self.step(protocol, *to, input, now, random)
            }
            Event::Timer { node, timer } => {
                self.slot_mut(*node).timers.remove(timer);
                self.step(protocol, *node, Input::Timer(*timer), now, random)
            }
            Event::Fsynced { node, token } => {
                self.slot_mut(*node).pending_fsyncs.retain(|waiting| waiting != token);
                self.step(protocol, *node, Input::Fsynced(*token), now, random)
            }
            Event::Command { node, command } => {
                self.step(protocol, *node, Input::Command(command.clone()), now, random)
            }
            Event::Fault(fault) => self.apply_fault(protocol, fault, now, random),
        }
    }

    fn start(&mut self, protocol: &P, now: Time, random: &mut Random) -> AppliedEvent<P> {
        let mut all = AppliedEvent::without_effects(Outcome::TookEffect);
        for id in 0..self.slots.len() {
            let id = NodeId(u16::try_from(id).expect("checked in new"));
            let one = self.step(protocol, id, Input::Boot, now, random);
            one.update_history(&Event::Start, now, &mut self.history);
            all.effects.extend(one.effects);
            all.rolls.extend(one.rolls);
        }
        all
    }

    fn step(
        &mut self,
        protocol: &P,
        id: NodeId,
        input: Input<P>,
        now: Time,
        random: &mut Random,
    ) -> AppliedEvent<P> {
        match self.slot(id).status {
            Status::Up => {}
            Status::Down => {
                return AppliedEvent::without_effects(Outcome::Lost("the node is down"));
            }
            Status::Paused => {
                return AppliedEvent::without_effects(Outcome::Lost("the node is paused"));
            }
        }
        let slot = Rc::make_mut(&mut self.slots[id.index()]);
        let mut io = Context::at(protocol, id, &slot.clock, now, random);
        protocol.step(&mut slot.node, input, &mut io);
        let reached_lines = io.lines();
        let (mut effects, mut rolls) = io.into_effects();
        let crashes = slot.count_down_fuse(&mut effects);
        effects.iter().for_each(|(_, effect)| slot.record(effect));
        let crashed = crashes.then_some(id);
        if crashes {
            rolls.extend(self.crash(protocol, id, now, random));
        }
        AppliedEvent { effects, rolls, outcome: Outcome::TookEffect, crashed, reached_lines }
    }
}

impl<P: Protocol> NodeSlot<P> {
    /// Permutes the node ids in the protocol state and in the timers, for the model checker's
    /// symmetry reduction.
    pub(super) fn rename(&mut self, symmetry: &Symmetry<P>, renaming: &Renaming) {
        (symmetry.rename_node)(&mut self.node, renaming);
        let renamed = |mut timer| {
            (symmetry.rename_timer)(&mut timer, renaming);
            timer
        };
        self.timers = self.timers.iter().copied().map(renamed).collect();
    }

    /// Updates the slot's armed timers and pending writes for `effect`.
    fn record(&mut self, effect: &Effect<P>) {
        match effect {
            Effect::SetTimer { timer, .. } => {
                self.timers.insert(*timer);
            }
            Effect::CancelTimer(timer) => {
                self.timers.remove(timer);
            }
            Effect::Fsync(token) => {
                let is_duplicate = self.pending_fsyncs.contains(token);
                assert!(!is_duplicate, "write {token} is asked for again before it is durable");
                self.pending_fsyncs.push_back(*token);
            }
            Effect::Send { .. } | Effect::Note(_) => {}
        }
    }
}
