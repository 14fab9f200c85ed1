//! The beginning of a run without its words, figures and verdicts: when timers go off and writes
//! become durable, and what is sent.
//!
//! Whoever looks for a run plays hundreds of beginnings.

use super::begin;
use super::measure::Plan;
use super::step_summary::StepSummary;
use crate::lesson::lesson::{EVENTS_MAX, Lesson};
use crate::link::Link;
use crate::run::trace::RecordKind;
use crate::sim::fault::MessageName;
use crate::sim::simulation::Envelope;
use crate::sim::time::{NodeId, Time};

/// What becomes of the messages that a link does not speak of.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Rest {
    /// They arrive, as ever.
    Free,
    /// They are held.
    Held,
}

/// An event.
#[derive(Copy, Clone, Debug)]
pub struct Glimpse {
    /// When.
    pub time: Time,
    /// Whose timer went off, or whose write became durable, if it is that.
    pub own: Option<(NodeId, RecordKind)>,
}

/// A message that was sent.
#[derive(Clone, Debug)]
pub struct Letter {
    /// Its name.
    pub name: MessageName,
    /// When.
    pub sent: Time,
    /// What it says.
    pub label: String,
}

/// Plays `link`, which leaves the script out, as long as `see` wants more; what was sent until
/// then, without the copies.
pub fn glimpse<L: Lesson>(
    link: &Link,
    rest: Rest,
    see: &mut dyn FnMut(Glimpse) -> bool,
) -> Vec<Letter> {
    let (values, _) = L::params().resolve(&link.params);
    let lesson = L::new(&values);
    let mut simulation = begin(&lesson, &values, EVENTS_MAX);
    simulation.hold_rest(rest == Rest::Held);
    Plan::new(&lesson, link).post(&mut simulation);
    while let Ok(step) = simulation.step() {
        let (kind, node) = StepSummary::of(&step).place();
        let is_own = matches!(kind, RecordKind::Timer | RecordKind::Forced);
        let own = node.filter(|_| is_own).map(|node| (node, kind));
        if !see(Glimpse { time: step.time, own }) {
            break;
        }
    }
    let sent = simulation.flights().iter().filter(|flight| flight.copy_of.is_none());
    let letter = |flight: &Envelope<L>| Letter {
        name: flight.name,
        sent: flight.sent,
        label: flight.message.to_string(),
    };
    sent.map(letter).collect()
}
