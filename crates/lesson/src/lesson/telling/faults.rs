//! The facts about faults from which a story writes its causes and meanings.

use super::Run;
use crate::lesson::Lesson;
use crate::run::trace::{FaultIntervalKind, Message, MessageOutcome};
use sim::NodeId;
use sim::fault::MessageFault;
use sim::network::Delay;
use sim::simulation::LossReason;

/// A fault or a repair of the reader, whose [meaning](super::Story::meaning) a pattern may tell.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum FaultOrRepair {
    Crash(NodeId),
    Restart(NodeId),
    Pause(NodeId),
    /// A partition in two, with its smaller side.
    Split(Vec<NodeId>),
    /// One of the pattern's commands that are faults, with its verb.
    Command(NodeId, &'static str),
    /// A fault of the message with this index in the trace. Its meaning follows a general sentence
    /// that names the message, and says how the protocol deals with such a fault.
    Message(usize, MessageFault),
}

/// The behavior of a pattern without one of its rules, in plain words.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct RuleOffText {
    /// The id of the rule's line.
    pub line: &'static str,
    /// The heading of its card and its part, such as "A read repairs no old chart".
    pub title: &'static str,
    /// Says what the nodes do instead, and in which case that does harm. It predicts nothing.
    pub text: &'static str,
}

/// The reason why a message is not received, or not yet sent. A connection is given as (sender,
/// receiver).
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum DeliveryObstacle {
    Down(NodeId),
    Paused(NodeId),
    Cut(NodeId, NodeId),
    /// The network drops this one message.
    Lost(NodeId, NodeId),
    /// The message is still on its way, or held back.
    Late(NodeId, NodeId),
    /// The node waits for a write to its disk, which a fault has slowed.
    SlowDisk(NodeId),
}

impl<L: Lesson> Run<'_, L> {
    /// Returns the crash or the pause that has stopped `node` right after `event`.
    pub fn crash_or_pause(&self, node: NodeId, event: u32) -> Option<DeliveryObstacle> {
        if self.has_fault(event, &|kind| *kind == FaultIntervalKind::Down(node)) {
            return Some(DeliveryObstacle::Down(node));
        }
        let is_paused = self.has_fault(event, &|kind| *kind == FaultIntervalKind::Paused(node));
        is_paused.then_some(DeliveryObstacle::Paused(node))
    }

    /// Whether messages from `from` to `to` are cut off right after `event`.
    pub fn is_cut_off(&self, from: NodeId, to: NodeId, event: u32) -> bool {
        self.has_fault(event, &|kind| match kind {
            FaultIntervalKind::Cut(pairs) => pairs.contains(&(from, to)),
            _ => false,
        })
    }

    /// Returns why `message` has not been received by `event`, or `None` if it has.
    pub fn obstacle_of(&self, message: &Message, event: u32) -> Option<DeliveryObstacle> {
        let (from, to) = (message.name.from, message.name.to);
        match message.outcome {
            MessageOutcome::Arrived(at) if at <= event => None,
            MessageOutcome::Lost(at, loss) if at <= event => Some(match loss {
                LossReason::ReceiverDown => DeliveryObstacle::Down(to),
                LossReason::LinkCut => DeliveryObstacle::Cut(from, to),
                LossReason::Dropped | LossReason::Random => DeliveryObstacle::Lost(from, to),
            }),
            _ => self.crash_or_pause(to, event).or(Some(DeliveryObstacle::Late(from, to))),
        }
    }

    /// Whether the disk of `node` is slower than usual right after `event`. A fault may also make
    /// it faster.
    pub fn has_slow_disk(&self, node: NodeId, event: u32) -> bool {
        let usual = match self.settings.network().force {
            Delay::Constant(span) => Some(span),
            _ => None,
        };
        self.has_fault(event, &|kind| *kind == FaultIntervalKind::SlowDisk(node))
            && self.trace.state_queries().fsync_latencies(event)[node.index()] > usual
    }

    /// Returns the slow disk for which `node` is waiting right after `event`.
    pub fn slow_disk(&self, node: NodeId, event: u32) -> Option<DeliveryObstacle> {
        let is_waiting = self.has_slow_disk(node, event)
            && self.at(event, |shot| !shot.world.slot(node).pending_fsyncs.is_empty());
        is_waiting.then_some(DeliveryObstacle::SlowDisk(node))
    }

    /// Whether a fault of the link or the script has delayed or held `message` by `event`.
    pub fn is_slowed(&self, message: &Message, event: u32) -> bool {
        let Some(replay) = self.trace.replay::<L>() else { return false };
        replay.disturbances.iter().any(|(at, it)| {
            let slows = matches!(it.fault, MessageFault::Delay(_) | MessageFault::Hold);
            slows && *at <= event && it.name == message.name
        })
    }

    fn has_fault(&self, event: u32, is_wanted: &dyn Fn(&FaultIntervalKind) -> bool) -> bool {
        let mut begun =
            self.trace.fault_intervals.iter().filter(|interval| interval.start_event <= event);
        begun.any(|interval| {
            interval.end_event.is_none_or(|to| to > event) && is_wanted(&interval.kind)
        })
    }
}
