//! The kind of fault or repair that an event injects, and whether it takes effect.

use super::trace::{FaultIntervalKind, NodeInfo, Trace};
use crate::lesson::cuts::splits_network;
use sim::fault::{Fault, MessageFault};
use sim::time::NodeId;

/// A fault or a repair, without its nodes and amounts.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum FaultKind {
    Crash,
    Restart,
    Pause,
    Resume,
    /// A cut that partitions the network.
    Partition,
    /// A cut of single connections.
    CutConnections,
    /// The end of all cuts, or of a slow disk.
    Repair,
    Clock,
    Disk,
    Loss,
    Duplicate,
    /// A message is delayed or held.
    Delay,
    /// A message is delivered at once.
    ImmediateDelivery,
}

impl FaultKind {
    pub(super) fn of(fault: &Fault, cast: &[NodeInfo]) -> FaultKind {
        match fault {
            Fault::Crash(_) | Fault::CrashAfter(..) => FaultKind::Crash,
            Fault::Restart(_) => FaultKind::Restart,
            Fault::Pause(_) => FaultKind::Pause,
            Fault::Resume(_) => FaultKind::Resume,
            Fault::Cut(pairs) if splits_network(pairs, cast) => FaultKind::Partition,
            Fault::Cut(_) => FaultKind::CutConnections,
            Fault::Heal | Fault::Disk(_, None) => FaultKind::Repair,
            Fault::Clock(..) => FaultKind::Clock,
            Fault::Disk(_, Some(_)) => FaultKind::Disk,
        }
    }

    pub(super) fn of_message(fault: MessageFault) -> FaultKind {
        match fault {
            MessageFault::Drop => FaultKind::Loss,
            MessageFault::Duplicate => FaultKind::Duplicate,
            MessageFault::Hold | MessageFault::Delay(_) => FaultKind::Delay,
            MessageFault::Deliver => FaultKind::ImmediateDelivery,
        }
    }
}

impl Trace {
    /// Returns the kind of fault or repair that `event` injects, if any.
    pub fn fault_kind(&self, event: u32) -> Option<FaultKind> {
        self.fault_kinds.iter().find(|(at, _)| *at == event).map(|(_, kind)| *kind)
    }

    /// Whether `event` is a request or a fault without effect.
    pub fn has_no_effect(&self, event: u32) -> bool {
        let index = self.record(event).intervention;
        let intervention = index.and_then(|index| self.interventions.get(index as usize));
        intervention.is_some_and(|it| it.event == Some(event) && it.no_effect.is_some())
    }

    /// Returns the nodes that go down at `event`, which may be one of their own steps.
    pub fn crashing_nodes(&self, event: u32) -> impl Iterator<Item = NodeId> {
        self.fault_intervals.iter().filter_map(move |it| match it.kind {
            FaultIntervalKind::Down(node) if it.start_event == event => Some(node),
            _ => None,
        })
    }
}
