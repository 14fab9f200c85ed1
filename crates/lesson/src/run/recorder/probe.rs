//! Simulates the beginning of a run, and reports only its timers, fsyncs and sent messages.
//!
//! These short runs are called probe runs. They are used to turn a counterexample from the model
//! checker into a link that reproduces it. Building one link takes hundreds of probe runs. To save
//! time, a probe run computes no captions, metrics or verdicts.

use super::measure::Plan;
use super::new_simulation;
use super::step_summary::StepSummary;
use crate::lesson::Lesson;
use crate::lesson::telling::link_params;
use crate::link::Link;
use crate::run::limits::EVENTS_MAX;
use crate::run::trace::RecordKind;
use sim::fault::MessageName;
use sim::simulation::Envelope;
use sim::time::{NodeId, Time};

/// The treatment of messages that no intervention in the link targets.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum UntargetedMessages {
    /// They are delivered normally.
    Delivered,
    /// They are held in the network instead of being delivered.
    Held,
}

/// The summary of one event.
#[derive(Copy, Clone, Debug)]
pub struct ProbeEvent {
    /// The time of the event.
    pub time: Time,
    /// The node and the kind of event, if a timer fired or an fsync completed.
    pub local_event: Option<(NodeId, RecordKind)>,
}

/// A message that was sent.
#[derive(Clone, Debug)]
pub struct ProbeMessage {
    /// The message's name.
    pub name: MessageName,
    /// The send time.
    pub sent_at: Time,
    /// The message's label.
    pub label: String,
}

/// Runs `link` and calls `keep_going` after each event, until `keep_going` returns false or the run
/// ends. `link` must skip the pattern's scripted interventions, as with `skip=all`.
///
/// Returns the messages that nodes have sent so far. Duplicates made by the network or by
/// interventions are left out.
pub fn run_probe<L: Lesson>(
    link: &Link,
    others: UntargetedMessages,
    keep_going: &mut dyn FnMut(ProbeEvent) -> bool,
) -> Vec<ProbeMessage> {
    let (values, _) = link_params::<L>().resolve(&link.params);
    let lesson = L::new(&values);
    let mut simulation = new_simulation(&lesson, &values, EVENTS_MAX);
    simulation.hold_new_messages(others == UntargetedMessages::Held);
    Plan::new(&lesson, link).schedule(&mut simulation);
    while let Ok(step) = simulation.step() {
        let (kind, node) = StepSummary::of(&step).kind_and_node();
        let is_local = matches!(kind, RecordKind::Timer | RecordKind::Fsynced);
        let local_event = node.filter(|_| is_local).map(|node| (node, kind));
        if !keep_going(ProbeEvent { time: step.time, local_event }) {
            break;
        }
    }
    let sent = simulation.envelopes().iter().filter(|envelope| envelope.copy_of.is_none());
    let summarize = |envelope: &Envelope<L>| ProbeMessage {
        name: envelope.name,
        sent_at: envelope.sent_at,
        label: envelope.message.to_string(),
    };
    sent.map(summarize).collect()
}
