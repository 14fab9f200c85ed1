//! The untimed model checker, which tries every order of events to find the shortest run that
//! violates a guarantee. This file lists the moves that the check's bounds allow in a state, such
//! as deliveries, timeouts and crashes. The search loop is in `search.rs`, and the browser's limit
//! on states is in `crates/lesson/src/check/limits.rs`.
//!
//! The search is breadth-first and uses the same [`World::apply`] as the simulation. Messages may
//! arrive in any order and timers may fire at any moment, so a result holds for every timing.
//!
//! [`World::apply`]: super::World::apply

use super::fault::Fault;
use super::protocol::{Effect, PendingActivity, Protocol};
use super::search::in_flight::{Packet, add, remove_first_match};
use super::search::reduction::{Reduction, SymmetryReduction};
use super::search::{
    InitialState, MemoizableSpace, Memoized, SearchState, Space, compute_successors,
};
pub use super::search::{Move, Search, SearchOutcome, Violation};
use super::sorted::SortedMap;
use super::symmetry::{Renaming, Symmetry};
use super::time::{NodeId, Time};
use super::world::{AppliedEvent, Event, Status};
use std::rc::Rc;

/// A protocol to model check, and the bounds of the search.
#[derive(Clone, Debug)]
pub struct Checker<P: Protocol> {
    /// The protocol.
    pub protocol: P,
    /// User commands. Each is issued once, in this order, at any moment.
    pub commands: Vec<(NodeId, P::Command)>,
    /// A fixed prefix of moves that leads to the state where the search starts. Each move is given
    /// by its [`Move::code`] or its [`Move::describe`]. The prefix does not count against the
    /// bounds below. To select one of a node's timers, add its `Debug` form: `timer.A.Retry`.
    pub opening_moves: &'static [&'static str],
    /// Maximum total number of crashes.
    pub max_crashes: u8,
    /// Maximum number of crashes per node.
    pub max_crashes_per_node: u8,
    /// Maximum total number of restarts.
    pub max_restarts: u8,
    /// Maximum number of dropped messages.
    pub max_drops: u8,
    /// Maximum number of duplicated messages.
    pub max_duplicates: u8,
    /// Whether a delivered message stays in the network.
    pub delivery_mode: DeliveryMode,
    /// Whether timers may fire.
    pub timers_enabled: bool,
    /// Maximum total number of timer firings, or `u8::MAX` for no limit. Periodic timers need a
    /// limit, because they would otherwise make the search infinite.
    pub max_timer_firings: u8,
    /// Maximum number of distinct states to explore.
    pub states_max: u32,
}

/// The network model: whether delivery consumes a message.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum DeliveryMode {
    /// Delivery removes the message. Drops and duplicates are separate moves, limited by `drops`
    /// and `duplicates`.
    Consumed,
    /// A sent message stays in the network forever, and may be delivered any number of times. This
    /// models any loss, duplication and delay. Resending a message adds nothing, so the state space
    /// stays finite even if timers resend forever. The system never becomes quiescent.
    Redeliverable,
}

/// The multiset of messages in flight.
type InFlight<P> = SortedMap<Packet<<P as Protocol>::Message>, u8>;

type State<P> = SearchState<P, InFlight<P>, BudgetUsage>;

/// The number of commands issued so far, and the number of faults and timeouts counted against each
/// of the checker's bounds.
#[derive(Clone, Default, PartialEq, Eq, Hash)]
pub struct BudgetUsage {
    commands: u8,
    crashes: u8,
    /// Crashes per node. Tracked only if `max_crashes_per_node` is below `u8::MAX`.
    crashed: SortedMap<NodeId, u8>,
    restarts: u8,
    drops: u8,
    duplicates: u8,
    /// Timer firings. Tracked only if the checker's `timeouts` is below `u8::MAX`.
    timeouts: u8,
}

impl<P: Protocol> Checker<P> {
    /// Creates a checker with no faults, timers enabled and a limit of one million states.
    pub fn new(protocol: P, commands: Vec<(NodeId, P::Command)>) -> Self {
        Checker {
            protocol,
            commands,
            opening_moves: &[],
            max_crashes: 0,
            max_crashes_per_node: u8::MAX,
            max_restarts: 0,
            max_drops: 0,
            max_duplicates: 0,
            delivery_mode: DeliveryMode::Consumed,
            timers_enabled: true,
            max_timer_firings: u8::MAX,
            states_max: 1_000_000,
        }
    }

    /// Plays the opening moves from `start`. Random choices can lead to several states. Returns
    /// each of them with its moves.
    ///
    /// # Panics
    ///
    /// If a move of the opening is not enabled when its turn comes.
    fn play_opening(&self, start: State<P>) -> Vec<InitialState<Self>> {
        let any = u8::MAX;
        let unbounded = Checker {
            max_crashes: any,
            max_crashes_per_node: any,
            max_restarts: any,
            max_drops: any,
            max_duplicates: any,
            max_timer_firings: any,
            ..self.clone()
        };
        let mut all = vec![(Vec::new(), start)];
        for code in self.opening_moves {
            let mut next = Vec::new();
            for (mut prefix, state) in all {
                let mut moves = unbounded.moves(&state).into_iter();
                let mv = moves.find(|mv| mv.is_named(&self.protocol, code));
                let mv = mv.unwrap_or_else(|| panic!("the move {code} is not enabled"));
                let states = unbounded.successors(&state, &mv);
                prefix.push(mv);
                next.extend(states.into_iter().map(|state| (prefix.clone(), state)));
            }
            all = next;
        }
        for (_, state) in &mut all {
            let commands = state.other_state.commands;
            *state.other_state_mut() = BudgetUsage { commands, ..BudgetUsage::default() };
        }
        all
    }

    /// Counts `event` in `usage`. Commands, crashes and restarts always count. Timeouts and crashes
    /// per node count only if they have a bound.
    fn spend(&self, usage: &mut Rc<BudgetUsage>, event: &Event<P>) {
        match event {
            Event::Command { .. } => Rc::make_mut(usage).commands += 1,
            Event::Timer { .. } if self.max_timer_firings < u8::MAX => {
                Rc::make_mut(usage).timeouts += 1
            }
            Event::Fault(Fault::Crash(node)) => {
                let usage = Rc::make_mut(usage);
                usage.crashes += 1;
                if self.max_crashes_per_node < u8::MAX {
                    *usage.crashed.entry(*node).or_insert(0) += 1;
                }
            }
            Event::Fault(Fault::Restart(_)) => Rc::make_mut(usage).restarts += 1,
            _ => {}
        }
    }

    /// Runs the search. Checks the guarantees named in `only`. If `only` is empty, checks all
    /// guarantees that the protocol promises under its settings.
    pub fn explore(&self, only: &[&str]) -> SearchOutcome<P> {
        Search::new(Memoized::new(self.clone()), only).finish()
    }

    /// Like [`explore`](Self::explore), but treats states as equal if they differ only in the names
    /// of [interchangeable nodes](Protocol::symmetry). It finds the same counterexample, if any.
    pub fn explore_reduced(&self, only: &[&str]) -> SearchOutcome<P> {
        self.clone().reduced_search(only).finish()
    }

    /// Starts a search with symmetry reduction.
    pub fn reduced_search(self, only: &[&str]) -> Search<Memoized<Self>> {
        let reduction = self.symmetry().map(|symmetry| {
            let rename_usage = |usage: &mut BudgetUsage, _: &_, renaming: &Renaming| {
                renaming.rename_keys(&mut usage.crashed);
            };
            Box::new(SymmetryReduction::new(symmetry, rename_messages, rename_usage))
                as Box<dyn Reduction<_>>
        });
        Search::reduced(Memoized::new(self), only, reduction)
    }

    /// Returns the protocol's symmetry among the nodes that receive no command, if there are two or
    /// more such nodes. This function is inlined so that no symmetry code is linked for a protocol
    /// without symmetry.
    #[inline(always)]
    fn symmetry(&self) -> Option<Symmetry<P>> {
        let mut symmetry = self.protocol.symmetry(&self.commands)?;
        symmetry.nodes.retain(|id| self.commands.iter().all(|(receiver, _)| receiver != id));
        (symmetry.nodes.len() > 1).then_some(symmetry)
    }
}

/// Renames the nodes in the messages in flight, including their senders and receivers.
fn rename_messages<P: Protocol>(
    in_flight: &mut InFlight<P>,
    symmetry: &Symmetry<P>,
    renaming: &Renaming,
) {
    for (packet, copies) in std::mem::take(in_flight) {
        let (mut from, mut to, mut message) = (*packet).clone();
        renaming.rename_id(&mut from);
        renaming.rename_id(&mut to);
        (symmetry.rename_message)(&mut message, renaming);
        let is_same = packet.matches(from, to, &message);
        let packet = if is_same { packet } else { Packet::new(from, to, &message) };
        // The renaming may give several nodes the same name. Different messages can then become
        // equal, so add up their counts.
        let count = in_flight.entry(packet).or_insert(0);
        *count = count.saturating_add(copies);
    }
}

impl<P: Protocol> Space for Checker<P> {
    type Protocol = P;
    type Mail = InFlight<P>;
    type Rest = BudgetUsage;

    fn protocol(&self) -> &P {
        &self.protocol
    }

    fn initial_states(&self) -> Vec<InitialState<Self>> {
        let start = SearchState::before_boot(&self.protocol);
        let all = self.successors(&start, &Move::Event(Event::Start));
        all.into_iter().flat_map(|state| self.play_opening(state)).collect()
    }

    /// Firing a background (periodic) timer counts as idle.
    fn is_waiting_move(&self, mv: &Move<P>) -> bool {
        let Move::Event(Event::Timer { timer, .. }) = mv else { return false };
        self.protocol.is_background(PendingActivity::Timer(timer))
    }

    fn states_max(&self) -> u32 {
        self.states_max
    }

    fn moves(&self, state: &State<P>) -> Vec<Move<P>> {
        let (world, usage) = (&state.world, &state.other_state);
        let mut moves = Vec::with_capacity(2 * (state.in_flight.len() + world.slots().len()));
        if let Some((node, command)) = self.commands.get(usize::from(usage.commands))
            && world.is_up(*node)
        {
            let command = command.clone();
            moves.push(Move::Event(Event::Command { node: *node, command }));
        }
        for packet in state.in_flight.keys() {
            let (from, to, ref message) = **packet;
            moves.push(Move::Event(Event::Deliver { from, to, message: message.clone() }));
            if usage.drops < self.max_drops {
                moves.push(Move::Drop(from, to, message.clone()));
            }
            if usage.duplicates < self.max_duplicates {
                moves.push(Move::Duplicate(from, to, message.clone()));
            }
        }
        for (id, slot) in (0..).map(NodeId).zip(world.slots()) {
            if let Some(token) = slot.pending_fsyncs.front() {
                moves.push(Move::Event(Event::Fsynced { node: id, token: *token }));
            }
            let may_fire = self.timers_enabled && usage.timeouts < self.max_timer_firings;
            let timers = slot.timers.iter().filter(|_| may_fire);
            moves.extend(timers.map(|t| Move::Event(Event::Timer { node: id, timer: *t })));
            let node_crashes = usage.crashed.get(&id).copied().unwrap_or(0);
            let may_crash =
                usage.crashes < self.max_crashes && node_crashes < self.max_crashes_per_node;
            if may_crash && slot.status != Status::Down {
                moves.push(Move::Event(Event::Fault(Fault::Crash(id))));
            }
            if usage.restarts < self.max_restarts && slot.status == Status::Down {
                moves.push(Move::Event(Event::Fault(Fault::Restart(id))));
            }
        }
        moves
    }

    fn successors(&self, state: &State<P>, mv: &Move<P>) -> Vec<State<P>> {
        compute_successors(self, state, mv)
    }
}

impl<P: Protocol> MemoizableSpace for Checker<P> {
    /// Returns the time of a move, which is normally 0. If the protocol compares timestamps, each
    /// command uses its index as its time, so that later commands get later timestamps. Commands
    /// have a fixed order, so this adds no states.
    fn time_of_move(&self, state: &State<P>, mv: &Move<P>) -> Time {
        match mv {
            Move::Event(Event::Command { .. }) if self.protocol.timestamps_commands() => {
                Time(state.other_state.commands.into())
            }
            _ => Time(0),
        }
    }

    fn changes_other_state(&self, mv: &Move<P>, _: &AppliedEvent<P>) -> bool {
        !matches!(mv, Move::Event(Event::Deliver { .. } | Event::Fsynced { .. }))
    }

    /// Updates the messages in flight and the budgets after a move.
    fn apply_outside_world(&self, state: &mut State<P>, mv: &Move<P>, applied: &AppliedEvent<P>) {
        match mv {
            Move::Drop(from, to, message) => {
                remove_first_match(state.in_flight_mut(), |packet| {
                    packet.matches(*from, *to, message)
                });
                state.other_state_mut().drops += 1;
            }
            Move::Duplicate(from, to, message) => {
                add(state.in_flight_mut(), Packet::new(*from, *to, message));
                state.other_state_mut().duplicates += 1;
            }
            Move::Event(event) => self.spend(&mut state.other_state, event),
            Move::Tick(_) => unreachable!("the untimed checker has no ticks"),
        }
        if let (Move::Event(Event::Deliver { from, to, message }), DeliveryMode::Consumed) =
            (mv, self.delivery_mode)
        {
            remove_first_match(state.in_flight_mut(), |packet| packet.matches(*from, *to, message));
        }
        for (from, effect) in &applied.effects {
            if let Effect::Send { to, message } = effect {
                let key = Packet::new(*from, *to, message);
                match self.delivery_mode {
                    DeliveryMode::Redeliverable if state.in_flight.contains_key(&key) => {}
                    DeliveryMode::Consumed | DeliveryMode::Redeliverable => {
                        add(state.in_flight_mut(), key)
                    }
                }
            }
        }
    }
}
