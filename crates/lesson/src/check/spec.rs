//! The types in which a pattern declares a model check: its settings and client commands, how many
//! faults of each kind may occur, when timers may fire, and the expected result.

use sim::checker::DeliveryMode;
use sim::time::Span;

/// A bounded model check of one guarantee.
#[derive(Copy, Clone, Debug)]
pub struct Check {
    /// The stable id, which `model_checks!` sets. It is empty for a check outside a pattern's list,
    /// such as that of a rule.
    pub id: &'static str,
    /// A sentence that says what the check demonstrates.
    pub title: &'static str,
    /// The settings, in link syntax: `n=3&r=1&w=1`.
    pub params: &'static str,
    /// Client commands, such as `write.A.penicillin`. Each is issued once, in this order, at any
    /// moment.
    pub commands: &'static [&'static str],
    /// The initial state and the fault budget.
    pub bounds: Bounds,
    /// The name of the guarantee to check.
    pub guarantee: &'static str,
    /// The expected result.
    pub expected: ExpectedResult,
}

/// The initial state of a check, and the total number of faults that it may inject.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct Bounds {
    /// Moves to make before the search begins, given by their [code](sim::Move::code).
    /// Faults among them do not count against the limits below. Not supported in timed checks.
    pub opening_moves: &'static [&'static str],
    /// Maximum number of crashes.
    pub max_crashes: u8,
    /// Maximum number of restarts.
    pub max_restarts: u8,
    /// Maximum number of dropped messages.
    pub max_drops: u8,
    /// Maximum number of duplicated messages. Ignored in timed checks.
    pub max_duplicates: u8,
    /// Whether a delivered message stays in the network. Ignored in timed checks.
    pub delivery_mode: DeliveryMode,
    /// The timer model.
    pub timers: TimerModel,
}

/// The timer model of a check.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum TimerModel {
    /// Timers may fire at any moment.
    FireAnytime,
    /// Timers may fire at any moment. The field limits the total number of firings.
    AtMost(u8),
    /// Timers never fire.
    Never,
    /// Timers fire when they are due, in discrete time. The lesson must override
    /// [`Checks::start`](crate::Checks::start) to support this.
    DiscreteTime(&'static TimedBounds),
}

/// The discrete-time model of a timed check.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct TimedBounds {
    /// The length of a tick in simulated time, regardless of any node's clock.
    pub tick: Span,
    /// The last tick to explore.
    pub last_tick: u32,
    /// The maximum duration of a message delivery or an fsync, in ticks.
    pub max_delay_ticks: u32,
    /// Pairs of a node's code and the rates that its clock may have, in parts per million.
    pub clock_rates: &'static [(&'static str, &'static [u32])],
    /// The codes of the nodes that may crash or pause. Empty means all nodes.
    pub fallible_nodes: &'static [&'static str],
    /// Maximum number of pauses.
    pub max_pauses: u8,
}

impl Bounds {
    /// No faults and no timers.
    pub const NO_FAULTS_OR_TIMERS: Bounds = Bounds {
        opening_moves: &[],
        max_crashes: 0,
        max_restarts: 0,
        max_drops: 0,
        max_duplicates: 0,
        delivery_mode: DeliveryMode::Consumed,
        timers: TimerModel::Never,
    };
}

/// The expected result of a check.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum ExpectedResult {
    /// The guarantee holds in every execution, and the search visits this many distinct states.
    HoldsInStates(u32),
    /// The shortest counterexample has this many moves, including those of the opening.
    BreaksInMoves(usize),
}
