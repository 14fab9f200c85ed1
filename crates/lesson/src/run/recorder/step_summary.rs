//! A summary of one simulation step, without the pattern's types. It gives the step's kind and
//! default caption. It also says which fault intervals the step begins or ends, such as a node
//! being down, paused or cut off. The captions' wording is in `crates/lesson/src/lesson/text.rs`.
//!
//! Code that works on this summary is not generic, so it is compiled once instead of once per
//! pattern.

use crate::lesson::cuts::describe_cut;
use crate::lesson::{Caption, text};
use crate::run::digest::EventFacts;
use crate::run::trace::{FaultIntervalKind, NodeInfo, RecordKind};
use sim::fault::{Fault, MessageFault, MessageName};
use sim::lines::Lines;
use sim::machines::DevicesByNodeKind;
use sim::protocol::Protocol;
use sim::simulation::Step;
use sim::time::{NodeId, TRUE_RATE_PPM, Time};
use sim::world::{Event, Outcome};
use std::fmt::Display;

/// A type-erased view of a simulation step.
pub(super) struct StepSummary<'m> {
    pub(super) index: u32,
    pub(super) time: Time,
    pub(super) cause: Option<u32>,
    pub(super) intervention: Option<u32>,
    pub(super) message: Option<u32>,
    pub(super) sent: &'m [u32],
    pub(super) outcome: Outcome,
    pub(super) crashed: Option<NodeId>,
    pub(super) lines: Lines,
    pub(super) kind: StepKind<'m>,
}

pub(super) enum StepKind<'m> {
    Start,
    Deliver(NodeId, NodeId, &'m dyn Display),
    Timer(NodeId, &'m dyn Display),
    Fsync(NodeId),
    Command(NodeId, &'m dyn Display),
    Fault(&'m Fault),
    MessageFault(MessageName, MessageFault),
}

impl<'m> StepSummary<'m> {
    pub(super) fn of<P: Protocol>(step: &'m Step<P>) -> StepSummary<'m> {
        let kind = match (&step.event, step.message_fault) {
            (Some(Event::Start), _) => StepKind::Start,
            (Some(Event::Deliver { from, to, message }), _) => {
                StepKind::Deliver(*from, *to, message)
            }
            (Some(Event::Timer { node, timer }), _) => StepKind::Timer(*node, timer),
            (Some(Event::Fsynced { node, .. }), _) => StepKind::Fsync(*node),
            (Some(Event::Command { node, command }), _) => StepKind::Command(*node, command),
            (Some(Event::Fault(fault)), _) => StepKind::Fault(fault),
            (None, Some((message, message_fault))) => {
                StepKind::MessageFault(message, message_fault)
            }
            (None, None) => unreachable!("a step is an event or a message fault"),
        };
        StepSummary {
            index: step.index,
            time: step.time,
            cause: step.cause,
            intervention: step.intervention,
            message: step.envelope_index,
            sent: &step.sent_envelopes,
            outcome: step.applied.outcome,
            crashed: step.applied.crashed,
            lines: step.applied.reached_lines,
            kind,
        }
    }

    /// Whether the step delivered a message.
    pub(super) fn is_delivery(&self) -> bool {
        matches!((&self.kind, self.outcome), (StepKind::Deliver(..), Outcome::TookEffect))
    }

    /// Returns the kind of the step, and the node at which it happened.
    pub(super) fn kind_and_node(&self) -> (RecordKind, Option<NodeId>) {
        match self.kind {
            StepKind::MessageFault(..) => (RecordKind::MessageFault, None),
            StepKind::Start => (RecordKind::Start, None),
            StepKind::Deliver(_, to, _) => match self.outcome {
                Outcome::Lost(_) => (RecordKind::Lost, Some(to)),
                _ => (RecordKind::Deliver, Some(to)),
            },
            StepKind::Timer(node, _) => (RecordKind::Timer, Some(node)),
            StepKind::Fsync(node) => (RecordKind::Fsynced, Some(node)),
            StepKind::Command(node, _) => (RecordKind::Command, Some(node)),
            StepKind::Fault(fault) => (RecordKind::Fault, fault.node()),
        }
    }

    /// Returns the facts about this step that the run's digest hashes. `states` is a hash of the
    /// states of the nodes that the step may have changed.
    pub(super) fn facts(&self, states: u64) -> EventFacts<'m> {
        let (kind, node) = self.kind_and_node();
        let (fault, message_fault) = match self.kind {
            StepKind::Fault(fault) => (Some(fault), None),
            StepKind::MessageFault(_, message_fault) => (None, Some(message_fault)),
            _ => (None, None),
        };
        EventFacts {
            time: self.time,
            kind,
            node,
            cause: self.cause,
            message: self.message,
            sent: self.sent.len() as u32,
            took_effect: self.outcome == Outcome::TookEffect,
            fault,
            message_fault,
            states,
        }
    }

    /// Returns the default caption. `title` is the pattern's name for the message, if it has one.
    /// `cuts` are the connections that are cut after the step.
    pub(super) fn default_caption(
        &self,
        cast: &[NodeInfo],
        devices: DevicesByNodeKind,
        cuts: &[(NodeId, NodeId)],
        title: Option<String>,
    ) -> Caption {
        let name = |id: NodeId| text::node_name(id, cast);
        let why = match self.outcome {
            Outcome::TookEffect => None,
            Outcome::Lost(why) | Outcome::NoEffect(why) => Some(why),
        };
        match self.kind {
            StepKind::Start => text::START.into(),
            StepKind::Deliver(from, to, label) => {
                let title = title.as_deref().map(text::quote_title_if_needed);
                let message = title.as_ref().map_or(label, |title| title as &dyn Display);
                match why {
                    None => text::message_delivered(message, name(from), name(to)),
                    Some(why) => text::message_lost(message, name(from), name(to), why),
                }
            }
            StepKind::Timer(node, timer) => text::timer_fired(name(node), timer),
            StepKind::Fsync(node) => text::fsync_completed(name(node)),
            StepKind::Command(node, command) => text::command_issued(name(node), command, why),
            StepKind::Fault(Fault::Cut(pairs)) => {
                text::with_effect(describe_cut(pairs, cuts, cast), why)
            }
            StepKind::Fault(fault) => {
                text::with_effect(text::describe_fault(devices, fault, cast), why)
            }
            StepKind::MessageFault(message, message_fault) if self.message.is_none() => {
                text::with_effect(
                    text::describe_future_message_fault(message, message_fault, cast),
                    why,
                )
            }
            StepKind::MessageFault(message, message_fault) => {
                text::with_effect(text::describe_message_fault(message, message_fault, cast), why)
            }
        }
    }

    /// Returns the node whose clock this step set, if any.
    pub(super) fn clock_set(&self) -> Option<NodeId> {
        match (&self.kind, self.outcome) {
            (StepKind::Fault(Fault::Clock(node, ..)), Outcome::TookEffect) => Some(*node),
            _ => None,
        }
    }

    /// Whether this step ends a fault interval of this kind.
    pub(super) fn ends(&self, kind: &FaultIntervalKind) -> bool {
        let (StepKind::Fault(fault), Outcome::TookEffect) = (&self.kind, self.outcome) else {
            return false;
        };
        match fault {
            Fault::Crash(node) | Fault::Resume(node) => *kind == FaultIntervalKind::Paused(*node),
            Fault::Restart(node) => *kind == FaultIntervalKind::Down(*node),
            Fault::Heal => matches!(kind, FaultIntervalKind::Cut(_)),
            Fault::Clock(node, ..) => *kind == FaultIntervalKind::ClockSkewed(*node),
            Fault::Disk(node, _) => *kind == FaultIntervalKind::SlowDisk(*node),
            Fault::Pause(_) | Fault::Cut(_) | Fault::CrashAfter(..) => false,
        }
    }

    /// Returns the fault interval that this step begins, if any.
    pub(super) fn started_fault(&self) -> Option<FaultIntervalKind> {
        let (StepKind::Fault(fault), Outcome::TookEffect) = (&self.kind, self.outcome) else {
            return self.crashed.map(FaultIntervalKind::Down);
        };
        match fault {
            Fault::Crash(node) => Some(FaultIntervalKind::Down(*node)),
            Fault::Pause(node) => Some(FaultIntervalKind::Paused(*node)),
            Fault::Cut(pairs) => Some(FaultIntervalKind::Cut(pairs.clone())),
            Fault::Clock(_, 0, TRUE_RATE_PPM) => None,
            Fault::Clock(node, ..) => Some(FaultIntervalKind::ClockSkewed(*node)),
            Fault::Disk(_, None) => None,
            Fault::Disk(node, Some(_)) => Some(FaultIntervalKind::SlowDisk(*node)),
            Fault::Restart(_) | Fault::Resume(_) | Fault::Heal | Fault::CrashAfter(..) => {
                self.crashed.map(FaultIntervalKind::Down)
            }
        }
    }
}
