//! Helpers that tell a pattern which fault took effect in the current simulation step, and which
//! node crashed or restarted in that step.

use crate::lesson::Moment;
use sim::{Event, Fault, NodeId, Outcome, Protocol};

/// Returns the fault that took effect in this step.
pub fn fault_in_step<'m, P: Protocol>(now: &Moment<'m, P>) -> Option<&'m Fault> {
    match (&now.step.event, now.step.applied.outcome) {
        (Some(Event::Fault(fault)), Outcome::TookEffect) => Some(fault),
        _ => None,
    }
}

/// Returns the node that crashed in this step. Either the step is a crash fault, or the node
/// crashed partway through handling an input.
pub fn crashed_node<P: Protocol>(now: &Moment<'_, P>) -> Option<NodeId> {
    match fault_in_step(now) {
        Some(Fault::Crash(node)) => Some(*node),
        _ => now.step.applied.crashed,
    }
}

/// Returns the node that restarted in this step.
pub fn restarted_node<P: Protocol>(now: &Moment<'_, P>) -> Option<NodeId> {
    match fault_in_step(now)? {
        Fault::Restart(node) => Some(*node),
        _ => None,
    }
}
