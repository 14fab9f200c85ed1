//! Timed model checker: explores every schedule in discrete time, with bounded delays and drifting
//! clocks.
//!
//! True time advances in equal ticks, and each node's clock runs at its own rate. For example, a
//! slow clock may read only 4 at tick 6, so its timers are due later. A message arrives at any tick
//! up to the maximum delay, or is lost.
//!
//! Time advances to the next tick only when no deadline would be missed. A timer fires at the first
//! tick at which its node's clock has reached the deadline, or at any tick in its range if the
//! timer is randomized. Messages and fsyncs complete within the maximum delay. The events of one
//! tick are tried in every order. A paused node defers its timers and messages.
//!
//! Because it models time, this checker can verify protocols that depend on timing. The untimed
//! checker cannot do that. A result holds within the bounds on delays and clock rates, up to the
//! last tick. The checker uses the same [`World`] as the simulation, so events have the same
//! semantics in both.

use super::fault::Fault;
use super::protocol::{Effect, Protocol};
use super::search::in_flight::{Packet, add, remove_first_match};
use super::search::{
    InitialState, MemoizableSpace, Memoized, Move, Search, SearchOutcome, SearchState, Space,
    compute_successors,
};
use super::sorted::SortedMap;
use super::time::{LocalTime, NodeId, Span, Time};
use super::world::{AppliedEvent, Event, Status, World};

/// A protocol to model check in discrete time, and the bounds of the search.
#[derive(Clone, Debug)]
pub struct TimedChecker<P: Protocol> {
    /// The protocol.
    pub protocol: P,
    /// User commands. Each is issued once, in this order, at any tick.
    pub commands: Vec<(NodeId, P::Command)>,
    /// The length of one tick, in true time.
    pub tick: Span,
    /// The last tick.
    pub last_tick: u32,
    /// Maximum delay of a message or an fsync, in ticks.
    pub max_delay_ticks: u32,
    /// The clock rates to try for each listed node, in parts per million. Other nodes keep the
    /// clock that the protocol gives them.
    pub clock_rates: Vec<(NodeId, Vec<u32>)>,
    /// The nodes that may crash or pause. Empty means all nodes.
    pub fallible_nodes: Vec<NodeId>,
    /// Maximum total number of crashes.
    pub max_crashes: u8,
    /// Maximum total number of restarts.
    pub max_restarts: u8,
    /// Maximum number of dropped messages.
    pub max_drops: u8,
    /// Maximum total number of pauses. A paused node may resume at any later tick.
    pub max_pauses: u8,
    /// Maximum number of distinct states to explore.
    pub states_max: u32,
}

/// The multiset of messages in flight, each with the last tick at which it may arrive.
type InFlight<P> = SortedMap<(Packet<<P as Protocol>::Message>, u32), u8>;

type State<P> = SearchState<P, InFlight<P>, TimedCheckerState<<P as Protocol>::Timer>>;

/// The current tick, the pending deadlines, and the number of commands and faults used so far.
#[derive(Clone, PartialEq, Eq, Hash)]
pub struct TimedCheckerState<T> {
    tick: u32,
    /// Armed timers, with the first and last tick at which each may fire.
    timers: SortedMap<(NodeId, T), (u32, u32)>,
    /// Maps each pending fsync, as (node, token), to the tick by which it must be durable.
    pending_fsyncs: SortedMap<(NodeId, u64), u32>,
    commands: u8,
    crashes: u8,
    restarts: u8,
    drops: u8,
    pauses: u8,
}

impl<T> Default for TimedCheckerState<T> {
    fn default() -> Self {
        let (timers, pending_fsyncs) = (SortedMap::new(), SortedMap::new());
        let (commands, crashes, restarts, drops, pauses) = (0, 0, 0, 0, 0);
        TimedCheckerState {
            tick: 0,
            timers,
            pending_fsyncs,
            commands,
            crashes,
            restarts,
            drops,
            pauses,
        }
    }
}

impl<P: Protocol> TimedChecker<P> {
    /// Creates a checker that runs for ten ticks of one second, with no faults and no message
    /// delay. Each node keeps the clock that the protocol gives it.
    pub fn new(protocol: P, commands: Vec<(NodeId, P::Command)>) -> Self {
        TimedChecker {
            protocol,
            commands,
            tick: Span::seconds(1),
            last_tick: 10,
            max_delay_ticks: 0,
            clock_rates: Vec::new(),
            fallible_nodes: Vec::new(),
            max_crashes: 0,
            max_restarts: 0,
            max_drops: 0,
            max_pauses: 0,
            states_max: 1_000_000,
        }
    }

    /// Runs the search. Checks the guarantees named in `only`, or all promised guarantees if `only`
    /// is empty.
    pub fn explore(&self, only: &[&str]) -> SearchOutcome<P> {
        Search::new(Memoized::new(self.clone()), only).finish()
    }

    fn time(&self, tick: u32) -> Time {
        Time(self.tick.0.saturating_mul(u64::from(tick)))
    }

    /// Returns the first tick at or after `time`.
    fn tick_at(&self, time: Time) -> u32 {
        u32::try_from(time.0.div_ceil(self.tick.0.max(1))).unwrap_or(u32::MAX)
    }

    /// Returns every combination of the clock rates in `clock_rates`. Each combination is a list of
    /// `Fault::Clock` to apply before the start. A clock that already has the wanted rate is left
    /// out of the list.
    fn clocks(&self, world: &World<P>) -> Vec<Vec<Fault>> {
        let mut all = vec![Vec::new()];
        for (node, rates) in &self.clock_rates {
            let clock = &world.slot(*node).clock;
            let set = |faults: &Vec<Fault>, rate: u32| {
                let fault = Fault::Clock(*node, clock.offset_us(), rate);
                let more = (rate != clock.rate_ppm()).then_some(fault);
                faults.iter().cloned().chain(more).collect()
            };
            all = all
                .iter()
                .flat_map(|faults| rates.iter().map(move |rate| (faults, *rate)))
                .map(|(faults, rate)| set(faults, rate))
                .collect();
        }
        all
    }

    /// Whether time may advance: the last tick has not been reached, and no message, timer or write
    /// has reached its deadline. Deadlines at paused nodes are ignored.
    fn may_advance(&self, state: &State<P>) -> bool {
        let up = |node: &NodeId| state.world.is_up(*node);
        let is_unpaused = |node: &NodeId| state.world.slot(*node).status != Status::Paused;
        let message_due = state
            .in_flight
            .keys()
            .any(|(sent, last)| *last <= state.other_state.tick && is_unpaused(&sent.1));
        let timer_due = state
            .other_state
            .timers
            .iter()
            .any(|((node, _), (_, last))| *last <= state.other_state.tick && up(node));
        let write_due = state
            .other_state
            .pending_fsyncs
            .iter()
            .any(|((node, _), last)| *last <= state.other_state.tick && up(node));
        state.other_state.tick < self.last_tick && !message_due && !timer_due && !write_due
    }

    fn faults(&self, state: &State<P>) -> Vec<Fault> {
        let mut all = Vec::new();
        let may_fail =
            |id: NodeId| self.fallible_nodes.is_empty() || self.fallible_nodes.contains(&id);
        let slots = (0..).map(NodeId).zip(state.world.slots());
        for (id, slot) in slots.filter(|(id, _)| may_fail(*id)) {
            match slot.status {
                Status::Paused => all.push(Fault::Resume(id)),
                Status::Up if state.other_state.pauses < self.max_pauses => {
                    all.push(Fault::Pause(id))
                }
                _ => {}
            }
            if state.other_state.crashes < self.max_crashes && slot.status != Status::Down {
                all.push(Fault::Crash(id));
            }
            if state.other_state.restarts < self.max_restarts && slot.status == Status::Down {
                all.push(Fault::Restart(id));
            }
        }
        all
    }

    /// Removes the message, timer or write that the move consumes, and updates the tick and the
    /// counts of commands and faults.
    fn spend(state: &mut State<P>, mv: &Move<P>) {
        let event = match mv {
            Move::Tick(_) => {
                state.other_state_mut().tick += 1;
                return;
            }
            Move::Drop(from, to, message) => {
                state.take(*from, *to, message);
                state.other_state_mut().drops += 1;
                return;
            }
            Move::Duplicate(..) => unreachable!("the timed checker duplicates no messages"),
            Move::Event(event) => event,
        };
        match event {
            Event::Deliver { from, to, message } => state.take(*from, *to, message),
            Event::Timer { node, timer } => {
                state.other_state_mut().timers.remove(&(*node, *timer));
            }
            Event::Fsynced { node, token } => {
                state.other_state_mut().pending_fsyncs.remove(&(*node, *token));
            }
            Event::Command { .. } => state.other_state_mut().commands += 1,
            Event::Fault(Fault::Crash(id)) => {
                let rest = state.other_state_mut();
                rest.crashes += 1;
                rest.timers.retain(|(node, _), _| node != id);
                rest.pending_fsyncs.retain(|(node, _), _| node != id);
            }
            Event::Fault(Fault::Restart(_)) => state.other_state_mut().restarts += 1,
            Event::Fault(Fault::Pause(_)) => state.other_state_mut().pauses += 1,
            Event::Start | Event::Fault(_) => {}
        }
    }
}

impl<P: Protocol> Space for TimedChecker<P> {
    type Protocol = P;
    type Mail = InFlight<P>;
    type Rest = TimedCheckerState<P::Timer>;

    fn protocol(&self) -> &P {
        &self.protocol
    }

    fn initial_states(&self) -> Vec<InitialState<Self>> {
        let blank = SearchState::before_boot(&self.protocol);
        let mut all = Vec::new();
        for faults in self.clocks(&blank.world) {
            let mut start = blank.clone();
            let prefix: Vec<Move<P>> =
                faults.into_iter().map(|fault| Move::Event(Event::Fault(fault))).collect();
            for mv in &prefix {
                start = self.successors(&start, mv).swap_remove(0);
            }
            for state in self.successors(&start, &Move::Event(Event::Start)) {
                all.push((prefix.clone(), state));
            }
        }
        all
    }

    fn moves(&self, state: &State<P>) -> Vec<Move<P>> {
        let mut moves = Vec::new();
        let up = |node: NodeId| state.world.is_up(node);
        for ((node, timer), (first, _)) in &state.other_state.timers {
            if *first <= state.other_state.tick && up(*node) {
                moves.push(Move::Event(Event::Timer { node: *node, timer: *timer }));
            }
        }
        for (node, token) in state.other_state.pending_fsyncs.keys().filter(|(node, _)| up(*node)) {
            moves.push(Move::Event(Event::Fsynced { node: *node, token: *token }));
        }
        let mut previous: Option<&Packet<P::Message>> = None;
        for (packet, _) in state.in_flight.keys() {
            let (from, to, message) = &**packet;
            // Identical messages are adjacent, sorted by deadline. Only the first needs a move,
            // because a move always takes the copy with the earliest deadline.
            let is_duplicate = previous.replace(packet) == Some(packet);
            if is_duplicate || state.world.slot(*to).status == Status::Paused {
                continue;
            }
            let (from, to, message) = (*from, *to, message.clone());
            if state.other_state.drops < self.max_drops {
                moves.push(Move::Drop(from, to, message.clone()));
            }
            moves.push(Move::Event(Event::Deliver { from, to, message }));
        }
        if let Some((node, command)) = self.commands.get(usize::from(state.other_state.commands))
            && up(*node)
        {
            let command = command.clone();
            moves.push(Move::Event(Event::Command { node: *node, command }));
        }
        moves.extend(self.faults(state).into_iter().map(|it| Move::Event(Event::Fault(it))));
        if self.may_advance(state) {
            moves.push(Move::Tick(self.time(state.other_state.tick + 1)));
        }
        moves
    }

    fn successors(&self, state: &State<P>, mv: &Move<P>) -> Vec<State<P>> {
        compute_successors(self, state, mv)
    }

    fn is_waiting_move(&self, mv: &Move<P>) -> bool {
        matches!(mv, Move::Tick(_))
    }

    fn states_max(&self) -> u32 {
        self.states_max
    }
}

impl<P: Protocol> MemoizableSpace for TimedChecker<P> {
    fn time_of_move(&self, state: &State<P>, _: &Move<P>) -> Time {
        self.time(state.other_state.tick)
    }

    fn changes_other_state(&self, mv: &Move<P>, applied: &AppliedEvent<P>) -> bool {
        let changes_deadline =
            |effect: &Effect<P>| !matches!(effect, Effect::Send { .. } | Effect::Note(_));
        let arrives = matches!(mv, Move::Event(Event::Deliver { .. }));
        !arrives || applied.effects.iter().any(|(_, effect)| changes_deadline(effect))
    }

    fn apply_outside_world(&self, state: &mut State<P>, mv: &Move<P>, applied: &AppliedEvent<P>) {
        let now = self.time(state.other_state.tick);
        let last = state.other_state.tick.saturating_add(self.max_delay_ticks);
        Self::spend(state, mv);
        for (from, effect) in &applied.effects {
            match effect {
                Effect::Send { to, message } if state.world.is_link_intact(*from, *to) => {
                    add(state.in_flight_mut(), (Packet::new(*from, *to, message), last));
                }
                Effect::SetTimer { timer, least, most } => {
                    let clock = &state.world.slot(*from).clock;
                    let monotonic_now = clock.monotonic(now).0;
                    let due = |wait: &Span| {
                        let at = LocalTime(monotonic_now.saturating_add_unsigned(wait.0));
                        self.tick_at(clock.true_time_of_monotonic(at, now))
                    };
                    let due = (due(least), due(most));
                    state.other_state_mut().timers.insert((*from, *timer), due);
                }
                Effect::CancelTimer(timer) => {
                    state.other_state_mut().timers.remove(&(*from, *timer));
                }
                Effect::Fsync(token) => {
                    state.other_state_mut().pending_fsyncs.insert((*from, *token), last);
                }
                Effect::Send { .. } | Effect::Note(_) => {}
            }
        }
    }
}

impl<P: Protocol> State<P> {
    /// Removes the copy of this message that has the earliest deadline.
    fn take(&mut self, from: NodeId, to: NodeId, message: &P::Message) {
        remove_first_match(self.in_flight_mut(), |(packet, _)| packet.matches(from, to, message));
    }
}
