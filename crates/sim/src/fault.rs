//! Defines the kinds of intervention: commands, cluster faults (such as a crash or a partition),
//! and faults that affect one message. `world/faults.rs` applies faults to the cluster, and
//! `simulation/delivery.rs` applies faults to messages.

use super::protocol::Protocol;
use super::time::{NodeId, Span, Time};

/// A fault of nodes, network links, clocks or disks, or the repair of one.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Fault {
    /// The node stops. It loses all state that `Protocol::boot` does not carry over at the restart.
    Crash(NodeId),
    /// The node crashes mid-step, right after sending the given number of further messages. With 0,
    /// it crashes right before its next send.
    CrashAfter(NodeId, u32),
    /// A crashed node boots again.
    Restart(NodeId),
    /// The node stops processing. Its clock keeps running and its incoming messages are queued.
    Pause(NodeId),
    /// A paused node continues and processes the queued events.
    Resume(NodeId),
    /// Cuts these directed network links, each given as (from, to). A message is lost if its link
    /// is cut when it is sent or when it would arrive.
    Cut(Vec<(NodeId, NodeId)>),
    /// Restores all cut links.
    Heal,
    /// Sets the clock's offset (µs) and rate (parts per million; 1,000,000 is the true rate).
    Clock(NodeId, i64, u32),
    /// Sets the node's fsync latency; `None` restores the default from `Network::force`. The new
    /// latency also applies to pending writes, counted from when each was requested. A write that
    /// has already been pending for that long becomes durable now.
    Disk(NodeId, Option<Span>),
}

/// Identifies a message within a run, such as the third message from A to B.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct MessageName {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The sequence number on this directed link, starting at 1.
    pub ordinal: u32,
}

/// A fault that affects one message. If the message has not been sent yet, the fault applies when
/// it is sent.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum MessageFault {
    /// The message never arrives.
    Drop,
    /// A second copy is sent now, with the same latency as the original. The copy of a held message
    /// arrives at once.
    Duplicate,
    /// The message stays in flight until it is released.
    Hold,
    /// The message arrives now.
    Deliver,
    /// The message arrives after this delay, counted from now.
    Delay(Span),
}

/// A message fault that has taken effect.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct AppliedMessageFault {
    /// The message.
    pub name: MessageName,
    /// The fault.
    pub fault: MessageFault,
    /// The time at which the original message was sent.
    pub sent_at: Time,
    /// The time at which the message or its new copy now arrives. `None` if it is lost or held.
    pub arrives_at: Option<Time>,
}

/// A user's action at one moment of a run.
#[derive(Clone, Debug, PartialEq)]
pub enum Intervention<P: Protocol> {
    /// Sends a command to a node.
    Command(NodeId, P::Command),
    /// Injects or repairs a fault.
    Fault(Fault),
    /// Applies a fault to one message.
    MessageFault(MessageName, MessageFault),
}

impl Fault {
    /// Returns the affected node, or `None` for a fault of network links.
    pub fn node(&self) -> Option<NodeId> {
        match self {
            Fault::Crash(node)
            | Fault::CrashAfter(node, _)
            | Fault::Restart(node)
            | Fault::Pause(node)
            | Fault::Resume(node)
            | Fault::Clock(node, ..)
            | Fault::Disk(node, _) => Some(*node),
            Fault::Cut(_) | Fault::Heal => None,
        }
    }
}
