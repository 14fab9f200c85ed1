//! [`TrialRunner`], a simulation without the pattern's types. It records no trace, and accepts
//! further interventions while it runs. `recorder/trial.rs` implements it.

use crate::link::Link;
use crate::link::intervention::AnyIntervention;
use crate::run::trace::NodeInfo;
use sim::fault::MessageName;
use sim::time::{NodeId, Span, Time};

/// A simulator for many runs with the same settings.
pub trait TrialRunner {
    /// Returns the nodes.
    fn cast(&self) -> &[NodeInfo];

    /// Whether the protocol reads the time of day on the clock of `node`.
    fn reads_wall_clock(&self, node: NodeId) -> bool;

    /// Allows the next runs to check no more than these guarantees, because some checks cost far
    /// more than the simulation. A new trial checks all of them.
    fn limit_checks_to(&mut self, _guarantees: &[&str]) {}

    /// Starts a new run with the interventions and the script of `link`.
    fn restart(&mut self, link: &Link);

    /// Schedules an intervention. Returns false if the pattern refuses it.
    fn schedule(&mut self, time: Time, intervention: &AnyIntervention) -> bool;

    /// Executes the next step, and describes it in `seen`. Returns false if the run has ended.
    fn step(&mut self, seen: &mut StepObservation) -> bool;

    /// Returns the guarantees that the run has broken so far, without those that the pattern
    /// excuses because a fault went beyond its assumptions.
    fn breaches(&self) -> &[Breach];

    /// Returns the violations so far that the pattern excuses.
    fn excused_breaches(&self) -> &[Breach] {
        &[]
    }

    /// Returns the size of the run so far.
    fn size(&self) -> RunSize {
        RunSize::default()
    }
}

/// The figures from which the cost of simulating a run is estimated. They are the same on every
/// platform.
#[derive(Copy, Clone, Debug, Default)]
pub struct RunSize {
    /// Number of simulated events, including those of the lookahead.
    pub events: u64,
    /// Number of messages that were sent.
    pub messages: u64,
    /// The total size of those messages.
    pub bytes: u64,
    /// Number of values in the state of all nodes.
    pub state_values: u64,
    /// Number of values in the history by which guarantees are judged.
    pub history_values: u64,
}

/// The outside view of one step.
#[derive(Clone, Debug, Default)]
pub struct StepObservation {
    /// The time of the step.
    pub time: Time,
    /// The node that handled a message, a timer, an fsync or a request.
    pub node: Option<NodeId>,
    /// The kind of the message that arrived, and its time in flight.
    pub arrival_kind_and_delay: Option<(usize, Span)>,
    /// The messages that were sent, without duplicates.
    pub sent: Vec<ObservedMessage>,
    /// The durations of the timers that were armed.
    pub armed_timer_durations: Vec<Span>,
    /// Whether the node reported something, such as a vote or a commit.
    pub has_note: bool,
    /// Whether the node started an fsync.
    pub has_fsync: bool,
}

/// A message that was sent.
#[derive(Copy, Clone, Debug)]
pub struct ObservedMessage {
    /// The message's name.
    pub name: MessageName,
    /// The message's enum variant, numbered in the order of first use in the run.
    pub variant_index: usize,
}

/// A violation of a guarantee.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Breach {
    /// The guarantee's name.
    pub guarantee: &'static str,
    /// The time of the violation.
    pub time: Time,
    /// Whether the guarantee is judged only at the end of a run.
    pub is_judged_at_end: bool,
    /// The description of the violation.
    pub why: String,
}
