//! `Protocol`, the trait that a pattern's engine implements, with the inputs that a node receives
//! and the effects that it can request. A protocol is a pure function from (state, input) to
//! (state, effects).

mod context;
mod guarantee_check;

pub use context::Context;
pub use guarantee_check::{GuaranteeCheck, GuaranteeScope, When, always_promised, no_check_limit};

use super::fault::{AppliedMessageFault, Fault};
use super::lines::Lines;
use super::search::hash;
use super::symmetry::Symmetry;
use super::time::{Clock, NodeId, Span, Time};
use super::world::World;
use std::fmt::{Debug, Display};
use std::hash::Hash;

/// A distributed protocol with its configuration. Handlers must depend only on their arguments.
///
/// Protocol state must derive `Hash`, use only ordered collections ([`SortedMap`] and
/// [`SortedSet`]), and contain no floats or `usize`. This makes runs byte-identical on every
/// platform and lets the checker distinguish states.
///
/// [`SortedMap`]: super::SortedMap
/// [`SortedSet`]: super::SortedSet
pub trait Protocol: Clone + Eq + Hash + Debug + Sized + 'static {
    /// A node's state; may be an enum with a variant per role. Clients are nodes too.
    type Node: Clone + Eq + Hash + Debug;
    /// A message between nodes. Its `Display` output appears in the drawings, in the event log and
    /// in golden files.
    type Message: Clone + Ord + Hash + Debug + Display;
    /// A timer's identity. Arming a timer that is already armed replaces it.
    type Timer: Copy + Ord + Hash + Debug + Display;
    /// A request that a user can send to a node.
    type Command: Clone + Ord + Hash + Debug + Display;
    /// An observation that a node announces during a step.
    type Note: Clone + Debug + Display;
    /// A global record of what has happened, which guarantees can read but nodes cannot (ghost
    /// state). `()` if no guarantee needs one.
    type History: Clone + Default + Eq + Hash + Debug;

    /// Returns the nodes of the cluster, in id order.
    fn cast(&self) -> Vec<Role>;

    /// Returns the [kinds](Role::kind) of node that stand for people, each with their device. With
    /// `("user", "phone")`, a fault reads "Ana's phone crashes".
    fn devices_by_node_kind() -> &'static [(&'static str, &'static str)] {
        &[]
    }

    /// Returns the state in which node `me` boots. `before` is its state when it crashed, or `None`
    /// at the first boot. Keep only the durable part of `before`.
    fn boot(&self, me: NodeId, before: Option<&Self::Node>) -> Self::Node;

    /// Handles one input at one node. This is the protocol's transition function.
    fn step(&self, node: &mut Self::Node, input: Input<Self>, io: &mut Context<'_, Self>);

    /// Prepares the history for a step's notes. It is called once for each step that has notes,
    /// before `on_note` records them.
    ///
    /// Some guarantees check only the most recent step's notes. For those, collect the notes in
    /// `on_note`, and clear them here.
    fn before_notes(_history: &mut Self::History) {}

    /// Records in the history that `who` announced `note` at true time `now`.
    fn on_note(_history: &mut Self::History, _now: Time, _who: NodeId, _note: &Self::Note) {}

    /// Records in the history a fault that took effect at true time `now`. If a node crashes
    /// partway through a step, this is called with [`Fault::Crash`] too, because the node cannot
    /// announce its own crash.
    fn on_fault(_history: &mut Self::History, _now: Time, _fault: &Fault) {}

    /// Records in the history a message fault that took effect at true time `now`. Only the
    /// simulator calls this, and not for random losses and duplicates.
    fn on_message_fault(
        _history: &mut Self::History,
        _now: Time,
        _disturbance: &AppliedMessageFault,
    ) {
    }

    /// Returns the pseudocode lines that the learner has switched off.
    fn switched_off(&self) -> Lines {
        Lines::NONE
    }

    /// Returns a hash of a node's state. The digests in shared links depend on it.
    ///
    /// The default uses `Hash`, which changes when the state gains a field. To keep stored links
    /// valid, override it with a hash of a fixed list of fields. The model checker does not use it.
    fn fingerprint(node: &Self::Node) -> u64 {
        hash(node)
    }

    /// Returns the initial clock of `node`.
    fn initial_clock(&self, _node: NodeId) -> Clock {
        Clock::default()
    }

    /// Whether nodes timestamp user commands with their clocks and compare those timestamps. If so,
    /// the untimed [`Checker`](super::Checker) gives each command a later time than the previous
    /// one. Otherwise that checker's time is always 0.
    fn timestamps_commands(&self) -> bool {
        false
    }

    /// Returns the nodes that are interchangeable in a model check with these `commands`, if any.
    /// The untimed checker then skips states that differ only by a permutation of those nodes.
    fn symmetry(&self, _commands: &[(NodeId, Self::Command)]) -> Option<Symmetry<Self>> {
        None
    }

    /// Explains why `guarantee` is no longer guaranteed, if a fault in this run went beyond what
    /// the settings assume.
    fn broken_assumption(&self, _world: &World<Self>, _guarantee: &'static str) -> Option<String> {
        None
    }

    /// Whether delivering `message` to `to` could restore `guarantee`, which does not hold in
    /// `world`. A violation is reported only when no such message is left in flight. For example,
    /// money in an undelivered message is not missing yet. Applies to guarantees with
    /// `When::Always` and `GuaranteeScope::World`.
    fn message_may_restore(
        &self,
        _world: &World<Self>,
        _guarantee: &'static str,
        _to: NodeId,
        _message: &Self::Message,
    ) -> bool {
        false
    }

    /// Returns the guarantees to check, each with the settings under which it is promised.
    fn guarantee_checks(&self) -> Vec<GuaranteeCheck<Self>>;

    /// Returns the class (leg) of `message`, which selects its delay distribution: an index into
    /// [`Network::delays_by_class`].
    ///
    /// [`Network::delays_by_class`]: super::Network::delays_by_class
    fn delay_class(&self, _message: &Self::Message) -> usize {
        0
    }

    /// Returns how long the run continues after the last intervention, once only background
    /// activity is pending in `world`. The maximum is `Limits::settle`, and `None` selects that
    /// maximum. Return `None` while the protocol can still make progress.
    fn settle_time(&self, _world: &World<Self>) -> Option<Span> {
        None
    }

    /// Like [`settle_time`](Self::settle_time), for the lab's runs. Those continue for as long as
    /// it takes to repair a violation, so this can be shorter.
    fn settle_time_if_stuck(&self, world: &World<Self>) -> Option<Span> {
        self.settle_time(world)
    }

    /// Whether background activity may repair a violation of `guarantee` after the time that
    /// [`settle_time`](Self::settle_time) allows. If not, the simulator does not look ahead for
    /// such a repair.
    fn may_recover_late(&self, _guarantee: &'static str) -> bool {
        true
    }

    /// Whether a timer or message is periodic background activity, such as a heartbeat or gossip. A
    /// run may end when only background activity is pending.
    fn is_background(&self, _routine: PendingActivity<'_, Self>) -> bool {
        false
    }

    /// Like [`is_background`](Self::is_background), for a timer of `node` in the lab's runs. A
    /// retry is background activity while a fault blocks it, and a routine timeout is not if it is
    /// about to detect a fault.
    fn is_background_now(&self, _world: &World<Self>, _node: NodeId, timer: &Self::Timer) -> bool {
        self.is_background(PendingActivity::Timer(timer))
    }

    /// Returns how long the lab's runs must continue after `timer` of `node` fires in `world`, if
    /// it ends or detects a fault and background activity does the rest.
    fn run_time_after_timer(
        &self,
        _world: &World<Self>,
        _node: NodeId,
        _timer: &Self::Timer,
    ) -> Option<Span> {
        None
    }
}

/// A pending timer or message, which may be background activity.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PendingActivity<'a, P: Protocol> {
    /// An armed timer.
    Timer(&'a P::Timer),
    /// A message in flight.
    Message(&'a P::Message),
}

/// A node's display name and kind.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Role {
    /// Short name used in links: letters and digits only, unique in the cast.
    pub code: String,
    /// Full name: "Clinic A".
    pub name: String,
    /// The kind of node, such as "clinic". Nodes of one kind are drawn together.
    pub kind: &'static str,
}

/// Identifies a user's operation by the node that received it and a sequence number.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct OpId {
    /// The node that received the request.
    pub node: NodeId,
    /// The sequence number at that node, starting at 1. The node's counter must survive crashes.
    /// Otherwise numbers are reused, and a late reply to an old operation is mistaken for the reply
    /// to a new one.
    pub number: u32,
}

/// An input to a node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Input<P: Protocol> {
    /// The node has just started or restarted.
    Boot,
    /// A message arrived.
    Message { from: NodeId, message: P::Message },
    /// One of the node's timers fired.
    Timer(P::Timer),
    /// The fsync that the node requested with this token is now durable.
    Fsynced(u64),
    /// A user issued a command.
    Command(P::Command),
}

/// A side effect that a node requests.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Effect<P: Protocol> {
    /// Sends a message. A node may send to itself, with the usual network delay.
    Send { to: NodeId, message: P::Message },
    /// Sets a timer to fire between `least` and `most` from now, on the node's own clock.
    SetTimer { timer: P::Timer, least: Span, most: Span },
    /// Cancels a timer.
    CancelTimer(P::Timer),
    /// Requests an fsync, identified by this token. The node receives
    /// [`Input::Fsynced`] once the write is durable.
    Fsync(u64),
    /// Announces an observation, which is shown to the user and recorded in the history.
    Note(P::Note),
}
