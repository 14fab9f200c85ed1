//! The main loop of the discrete-event simulator. It processes events in time order, and breaks
//! ties between simultaneous events. The values of the limits on a run are in
//! `crates/lesson/src/run/limits.rs`.
//!
//! A run ends when no event is scheduled, when only background activity such as heartbeats is left,
//! or when it reaches a limit. `run_end.rs` decides the second case. All randomness comes from the
//! seed.

mod continued;
mod delivery;
mod event_queue;
mod lookahead;
mod node_events;
mod run_end;

pub use delivery::{DeliveryStatus, Envelope, LossReason};

use super::fault::{AppliedMessageFault, Fault, Intervention, MessageFault, MessageName};
use super::network::Network;
use super::protocol::{Effect, Protocol};
use super::random::{Random, StreamPurpose};
use super::sorted::SortedMap;
use super::time::{LocalTime, NodeId, Span, Time};
use super::world::{AppliedEvent, Event, Outcome, Status, World};
use event_queue::{EventQueue, INITIAL_CAPACITY, Key};
use rand_pcg::Pcg32;

/// Limits on the length of a run.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct Limits {
    /// Maximum number of steps.
    pub events: u32,
    /// Maximum number of messages, including duplicates.
    pub messages: u32,
    /// Maximum simulated time.
    pub time: Time,
    /// How long to keep running after the last intervention once only background activity remains.
    pub settle: Span,
}

/// The reason why a run ended.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum RunEndReason {
    /// No event is pending.
    NothingPending,
    /// Only background timers and messages are left, and the cluster had time to settle.
    Settled,
    /// No event is scheduled, but some messages are held by the user or queued at a paused node.
    MessagesHeld,
    /// The step limit was reached.
    EventLimit,
    /// The message limit was reached.
    MessageLimit,
    /// The time limit was reached.
    TimeLimit,
}

impl RunEndReason {
    /// Whether the run is over, and was not cut off at a limit. A message that is still held, or
    /// queued at a paused node, never arrives.
    pub fn is_final(self) -> bool {
        matches!(
            self,
            RunEndReason::NothingPending | RunEndReason::Settled | RunEndReason::MessagesHeld
        )
    }
}

/// One step of a run.
#[derive(Clone, Debug)]
pub struct Step<P: Protocol> {
    /// The step's index. Step 0 boots the cluster.
    pub index: u32,
    /// The simulator's time at the step. The nodes' own clocks may differ from it.
    pub time: Time,
    /// The event; `None` if the step only applies a message fault.
    pub event: Option<Event<P>>,
    /// The message fault that the step applied, if any.
    pub message_fault: Option<(MessageName, MessageFault)>,
    /// The index of the message that arrived, was lost or was the target of the message fault.
    pub envelope_index: Option<u32>,
    /// The step that caused this one. It sent the message, armed the timer, requested the fsync or
    /// triggered the intervention.
    pub cause: Option<u32>,
    /// For an intervention, the identifying `number` that was passed to
    /// [`Simulation::schedule_intervention`].
    pub intervention: Option<u32>,
    /// The step's effects and outcome.
    pub applied: AppliedEvent<P>,
    /// The indices of the messages that the step sent, in order, including duplicates.
    pub sent_envelopes: Vec<u32>,
}

impl<P: Protocol> Step<P> {
    /// Whether the step may have changed the cluster. A lost message never reaches a node.
    pub fn may_have_changed_world(&self) -> bool {
        let lost = matches!(self.applied.outcome, Outcome::Lost(_));
        match &self.event {
            Some(Event::Deliver { .. }) => !lost,
            event => event.is_some(),
        }
    }
}

/// The order of events that are due at the same time. User interventions come last, so they apply
/// to the state that the user sees at that moment.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum SameTimePriority {
    /// Events of the protocol and the network.
    Protocol,
    /// An intervention from the story's script.
    Script,
    /// A user's intervention.
    User,
}

#[derive(Clone, Debug)]
enum Item<P: Protocol> {
    Message(u32),
    Timer { node: NodeId, timer: P::Timer },
    Fsync(PendingFsync),
    Intervention { intervention: Intervention<P>, number: u32, cause: Option<u32> },
}

/// A pending fsync.
#[derive(Copy, Clone, Debug)]
struct PendingFsync {
    node: NodeId,
    token: u64,
    cause: u32,
    requested: Time,
    /// The latency drawn from the network model. It applies unless a disk fault overrides it.
    default_latency: Span,
}

#[derive(Clone, Debug)]
struct ArmedTimer {
    key: Option<Key>,
    start: Time,
    deadline: LocalTime,
    cause: u32,
}

/// A running cluster.
pub struct Simulation<'p, P: Protocol> {
    protocol: &'p P,
    network: Network,
    seed: u64,
    limits: Limits,
    world: World<P>,
    now: Time,
    last_intervention: Time,
    last_mid_step_crash: Time,
    /// The time at which the last `Protocol::run_time_after_timer` is over.
    aftermath_until: Time,
    steps: u32,
    queue: EventQueue<Item<P>>,
    timers: SortedMap<(NodeId, P::Timer), ArmedTimer>,
    envelopes: Vec<Envelope<P>>,
    ordinals: SortedMap<(NodeId, NodeId), u32>,
    pending_faults: SortedMap<MessageName, Vec<MessageFault>>,
    /// The message faults that have taken effect, each with the index of its step.
    disturbances: Vec<(u32, AppliedMessageFault)>,
    backlogs: Vec<Vec<Item<P>>>,
    node_rngs: Vec<Random>,
    draws: Vec<u64>,
    /// Set by `hold_new_messages`.
    holds_new_messages: bool,
    /// Set by `enable_lookahead`.
    runs_until_stuck: bool,
    /// The time up to which the run was extended beyond its settling time.
    extended_until: Time,
    /// Number of steps before the first such extension.
    extended_after: Option<u32>,
    /// Number of events that the lookahead has simulated.
    events_ahead: u64,
}

impl<'p, P: Protocol> Simulation<'p, P> {
    /// Creates a simulation. The first [`step`](Self::step) boots every node.
    pub fn new(protocol: &'p P, network: Network, seed: u64, limits: Limits) -> Self {
        let world = World::new(protocol);
        let node_rngs = node_rngs(seed, world.slots().len());
        let draws = vec![0; node_rngs.len()];
        Simulation {
            protocol,
            network,
            seed,
            limits,
            world,
            now: Time(0),
            last_intervention: Time(0),
            last_mid_step_crash: Time(0),
            aftermath_until: Time(0),
            steps: 0,
            queue: EventQueue::new(),
            timers: SortedMap::new(),
            envelopes: Vec::with_capacity(INITIAL_CAPACITY),
            ordinals: SortedMap::new(),
            pending_faults: SortedMap::new(),
            disturbances: Vec::new(),
            backlogs: node_rngs.iter().map(|_| Vec::new()).collect(),
            node_rngs,
            draws,
            holds_new_messages: false,
            runs_until_stuck: false,
            extended_until: Time(0),
            extended_after: None,
            events_ahead: 0,
        }
    }

    /// Resets the simulation to `initial_world`, with a new seed. Keeps its allocations.
    pub fn restart(&mut self, initial_world: &World<P>, seed: u64) {
        self.seed = seed;
        self.world.clone_from(initial_world);
        (self.now, self.last_intervention, self.steps) = (Time(0), Time(0), 0);
        (self.extended_until, self.extended_after, self.events_ahead) = (Time(0), None, 0);
        self.last_mid_step_crash = Time(0);
        self.aftermath_until = Time(0);
        self.queue.clear();
        self.timers.clear();
        self.envelopes.clear();
        self.ordinals.values_mut().for_each(|ordinal| *ordinal = 0);
        self.pending_faults.clear();
        self.disturbances.clear();
        self.backlogs.iter_mut().for_each(Vec::clear);
        self.node_rngs = node_rngs(seed, self.node_rngs.len());
        self.draws.fill(0);
    }

    /// Sets whether every message sent from now on is held in the network instead of delivered. A
    /// message is exempt if a fault, such as a drop, was registered for it before it was sent.
    pub fn hold_new_messages(&mut self, holds: bool) {
        self.holds_new_messages = holds;
    }

    /// Returns the current state of the cluster.
    pub fn world(&self) -> &World<P> {
        &self.world
    }

    /// Returns the time of the last step.
    pub fn now(&self) -> Time {
        self.now
    }

    /// Returns the time at which `timer` of `node` was armed, and the time at which it is due. A
    /// timer that is queued at a paused node is due now.
    pub fn armed_and_due_times(&self, node: NodeId, timer: P::Timer) -> Option<(Time, Time)> {
        let armed = self.timers.get(&(node, timer))?;
        Some((armed.start, armed.key.map_or(self.now, |key| key.0)))
    }

    /// Returns every message sent so far.
    pub fn envelopes(&self) -> &[Envelope<P>] {
        &self.envelopes
    }

    /// Returns the message faults that have taken effect, each with the index of its step.
    pub fn applied_message_faults(&self) -> &[(u32, AppliedMessageFault)] {
        &self.disturbances
    }

    /// Consumes the simulation and returns its messages.
    pub fn into_envelopes(self) -> Vec<Envelope<P>> {
        self.envelopes
    }

    /// Schedules `intervention` at `time`, with `priority` among simultaneous events. A time in the
    /// past means now. `number` is reported back in [`Step::intervention`]. `cause` is the step
    /// that triggered the intervention.
    pub fn schedule_intervention(
        &mut self,
        (time, priority): (Time, SameTimePriority),
        intervention: Intervention<P>,
        number: u32,
        cause: Option<u32>,
    ) {
        self.schedule(
            time.max(self.now),
            priority,
            Item::Intervention { intervention, number, cause },
        );
    }

    /// Executes the next step, or returns the reason why the run has ended.
    pub fn step(&mut self) -> Result<Step<P>, RunEndReason> {
        if self.steps == 0 {
            let applied = self.apply(&Event::Start, NodeId(0));
            return Ok(self.finish(Some(Event::Start), None, None, None, applied));
        }
        loop {
            let (key, item) = self.next()?;
            self.now = key.0;
            if let Some(step) = self.dispatch(item) {
                return Ok(step);
            }
        }
    }

    /// Dry-runs the next [`step`](Self::step) on a copy of the cluster and discards the result.
    /// This warms the cache of a protocol that memoizes expensive work, so the real step is fast.
    pub fn dry_run_next_step(&mut self) {
        let Some((key, item)) = self.queue.first() else { return };
        let (node, event) = match item {
            Item::Message(id) => {
                let Envelope { name, message, pending_loss: None, .. } =
                    &self.envelopes[*id as usize]
                else {
                    return;
                };
                let (from, to) = (name.from, name.to);
                (to, Event::Deliver { from, to, message: message.clone() })
            }
            Item::Timer { node, timer } => (*node, Event::Timer { node: *node, timer: *timer }),
            Item::Fsync(_) | Item::Intervention { .. } => return,
        };
        let random = &mut self.node_rngs[node.index()].clone();
        self.world.clone().apply(self.protocol, &event, key.0, random);
    }

    fn check_limits(&self) -> Result<(), RunEndReason> {
        if self.steps >= self.limits.events {
            return Err(RunEndReason::EventLimit);
        }
        if self.envelopes.len() >= self.limits.messages as usize {
            return Err(RunEndReason::MessageLimit);
        }
        Ok(())
    }

    fn next(&mut self) -> Result<(Key, Item<P>), RunEndReason> {
        self.check_limits()?;
        let Some((key, _)) = self.queue.first() else {
            let stuck = |envelope: &Envelope<P>| {
                matches!(envelope.status, DeliveryStatus::Held | DeliveryStatus::QueuedAtPausedNode)
            };
            let stuck = self.envelopes.iter().any(stuck);
            return Err(if stuck {
                RunEndReason::MessagesHeld
            } else {
                RunEndReason::NothingPending
            });
        };
        if key.0 > self.limits.time {
            return Err(RunEndReason::TimeLimit);
        }
        if self.has_settled(key) {
            return Err(RunEndReason::Settled);
        }
        Ok(self.queue.pop().expect("checked above"))
    }

    /// Processes one item from the queue. Returns `None` if the item was deferred because its node
    /// is paused.
    fn dispatch(&mut self, item: Item<P>) -> Option<Step<P>> {
        let target = match &item {
            Item::Message(id) => Some(self.envelopes[*id as usize].name.to),
            Item::Timer { node, .. } | Item::Fsync(PendingFsync { node, .. }) => Some(*node),
            Item::Intervention { intervention: Intervention::Command(node, _), .. } => Some(*node),
            Item::Intervention { .. } => None,
        };
        if let Some(node) = target
            && self.world.slot(node).status == Status::Paused
        {
            self.defer(node, item);
            return None;
        }
        Some(match item {
            Item::Message(id) => self.arrive(id),
            Item::Timer { node, timer } => {
                let armed = self.timers.remove(&(node, timer)).expect("the timer is armed");
                self.expect_aftermath(node, &timer);
                let event = Event::Timer { node, timer };
                let applied = self.apply(&event, node);
                self.finish(Some(event), None, Some(armed.cause), None, applied)
            }
            Item::Fsync(PendingFsync { node, token, cause, .. }) => {
                let event = Event::Fsynced { node, token };
                let applied = self.apply(&event, node);
                self.finish(Some(event), None, Some(cause), None, applied)
            }
            Item::Intervention { intervention, number, cause } => {
                self.apply_intervention(intervention, number, cause)
            }
        })
    }

    fn apply_intervention(
        &mut self,
        intervention: Intervention<P>,
        number: u32,
        cause: Option<u32>,
    ) -> Step<P> {
        self.last_intervention = self.now;
        let event = match intervention {
            Intervention::Command(node, command) => Event::Command { node, command },
            Intervention::Fault(fault) => Event::Fault(fault),
            Intervention::MessageFault(name, message_fault) => {
                let (outcome, sent) = self.apply_message_fault(name, message_fault);
                let applied = AppliedEvent::without_effects(outcome);
                let mut step = self.finish(None, None, cause, Some(number), applied);
                step.message_fault = Some((name, message_fault));
                step.envelope_index = self.find(name);
                step.sent_envelopes = sent;
                return step;
            }
        };
        let node = match &event {
            Event::Command { node, .. } => *node,
            Event::Fault(fault) => fault.node().unwrap_or(NodeId(0)),
            _ => unreachable!("made just above"),
        };
        let applied = self.apply(&event, node);
        if let (Event::Fault(fault), Outcome::TookEffect) = (&event, applied.outcome) {
            self.reschedule_after(fault);
        }
        self.finish(Some(event), None, cause, Some(number), applied)
    }

    /// Updates the event queue after `fault` has taken effect.
    fn reschedule_after(&mut self, fault: &Fault) {
        match fault {
            Fault::Crash(node) => self.cancel_pending(*node),
            Fault::Resume(node) => self.requeue_backlog(*node),
            Fault::Clock(node, ..) => self.reschedule_timers(*node),
            Fault::Disk(node, _) => self.reschedule_writes(*node),
            _ => {}
        }
    }

    fn schedule(&mut self, time: Time, priority: SameTimePriority, item: Item<P>) -> Key {
        self.queue.schedule(time, priority, item)
    }

    fn apply(&mut self, event: &Event<P>, node: NodeId) -> AppliedEvent<P> {
        let random = &mut self.node_rngs[node.index()];
        self.world.apply(self.protocol, event, self.now, random)
    }

    /// Schedules the step's effects and builds its `Step`.
    fn finish(
        &mut self,
        event: Option<Event<P>>,
        message_id: Option<u32>,
        cause: Option<u32>,
        intervention: Option<u32>,
        applied: AppliedEvent<P>,
    ) -> Step<P> {
        let mut sent_envelopes = Vec::new();
        for (node, effect) in &applied.effects {
            match effect {
                Effect::Send { to, message } => self.send(*node, *to, message, &mut sent_envelopes),
                Effect::SetTimer { timer, least, most } => self.arm(*node, *timer, *least, *most),
                Effect::CancelTimer(timer) => self.disarm(*node, *timer),
                Effect::Fsync(token) => {
                    self.request_fsync(*node, *token);
                }
                Effect::Note(_) => {}
            }
        }
        if let Some(node) = applied.crashed {
            self.last_mid_step_crash = self.now;
            self.cancel_pending(node);
        }
        let index = self.steps;
        self.steps += 1;
        Step {
            index,
            time: self.now,
            event,
            message_fault: None,
            envelope_index: message_id,
            cause,
            intervention,
            applied,
            sent_envelopes,
        }
    }

    /// Returns a fresh random stream for the simulator's next draw on behalf of `node`.
    fn draw(&mut self, tag: StreamPurpose, node: NodeId) -> Pcg32 {
        let count = &mut self.draws[node.index()];
        *count += 1;
        Random::stream(self.seed, tag, [u64::from(node.0), *count, 0])
    }
}

/// Creates one random stream per node.
fn node_rngs(seed: u64, nodes: usize) -> Vec<Random> {
    let stream = |id| Random::Seeded(Random::stream(seed, StreamPurpose::Node, [id, 0, 0]));
    (0..nodes as u64).map(stream).collect()
}
