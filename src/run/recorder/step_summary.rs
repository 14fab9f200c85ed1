//! A step without the pattern's types, so that what is said of it is written once for all patterns.

use crate::lesson::text;
use crate::run::digest::Facts;
use crate::run::trace::{Actor, RecordKind, StretchKind};
use crate::sim::fault::{Fault, MessageFault, MessageName};
use crate::sim::lines::Lines;
use crate::sim::protocol::Protocol;
use crate::sim::simulation::Step;
use crate::sim::time::{NodeId, TRUE_RATE_PPM, Time};
use crate::sim::world::{Event, Outcome};
use std::fmt::Display;

/// A step, and what it was about.
pub(super) struct StepSummary<'m> {
    pub(super) index: u32,
    pub(super) time: Time,
    pub(super) cause: Option<u32>,
    pub(super) act: Option<u32>,
    pub(super) flight: Option<u32>,
    pub(super) sent: &'m [u32],
    pub(super) outcome: Outcome,
    pub(super) crashed: Option<NodeId>,
    pub(super) lines: Lines,
    pub(super) what: What<'m>,
}

pub(super) enum What<'m> {
    Start,
    Deliver(NodeId, NodeId, &'m dyn Display),
    Timer(NodeId, &'m dyn Display),
    Forced(NodeId),
    Command(NodeId, &'m dyn Display),
    Fault(&'m Fault),
    Fate(MessageName, MessageFault),
}

impl<'m> StepSummary<'m> {
    pub(super) fn of<P: Protocol>(step: &'m Step<P>) -> StepSummary<'m> {
        let what = match (&step.event, step.fate) {
            (Some(Event::Start), _) => What::Start,
            (Some(Event::Deliver { from, to, message }), _) => What::Deliver(*from, *to, message),
            (Some(Event::Timer { node, timer }), _) => What::Timer(*node, timer),
            (Some(Event::Forced { node, .. }), _) => What::Forced(*node),
            (Some(Event::Command { node, command }), _) => What::Command(*node, command),
            (Some(Event::Fault(fault)), _) => What::Fault(fault),
            (None, Some((message, fate))) => What::Fate(message, fate),
            (None, None) => unreachable!("a step is an event or decides about a message"),
        };
        StepSummary {
            index: step.index,
            time: step.time,
            cause: step.cause,
            act: step.act,
            flight: step.flight,
            sent: &step.sent,
            outcome: step.applied.outcome,
            crashed: step.applied.crashed,
            lines: step.applied.lines,
            what,
        }
    }

    /// Whether a message arrived.
    pub(super) fn arrived(&self) -> bool {
        matches!((&self.what, self.outcome), (What::Deliver(..), Outcome::Done))
    }

    /// The kind of the step, and the node at which it is.
    pub(super) fn place(&self) -> (RecordKind, Option<NodeId>) {
        match self.what {
            What::Fate(..) => (RecordKind::Fate, None),
            What::Start => (RecordKind::Start, None),
            What::Deliver(_, to, _) => match self.outcome {
                Outcome::Lost(_) => (RecordKind::Lost, Some(to)),
                _ => (RecordKind::Deliver, Some(to)),
            },
            What::Timer(node, _) => (RecordKind::Timer, Some(node)),
            What::Forced(node) => (RecordKind::Forced, Some(node)),
            What::Command(node, _) => (RecordKind::Command, Some(node)),
            What::Fault(fault) => (RecordKind::Fault, fault.node()),
        }
    }

    /// What a digest knows of the step; `states` is a fingerprint of the nodes it may have changed.
    pub(super) fn facts(&self, states: u64) -> Facts<'m> {
        let (kind, node) = self.place();
        let (fault, fate) = match self.what {
            What::Fault(fault) => (Some(fault), None),
            What::Fate(_, fate) => (None, Some(fate)),
            _ => (None, None),
        };
        Facts {
            time: self.time,
            kind,
            node,
            cause: self.cause,
            message: self.flight,
            sent: self.sent.len() as u32,
            had_its_effect: self.outcome == Outcome::Done,
            fault,
            fate,
            states,
        }
    }

    /// The step in general words. `title` is the pattern's name for the message, if it has one.
    pub(super) fn sentence(&self, cast: &[Actor], title: Option<String>) -> String {
        let name = |id: NodeId| cast[id.index()].name.as_str();
        let why = match self.outcome {
            Outcome::Done => None,
            Outcome::Lost(why) | Outcome::Void(why) => Some(why),
        };
        match self.what {
            What::Start => text::START.to_string(),
            What::Deliver(from, to, label) => {
                let title = title.as_deref().map(text::in_sentence);
                let message = title.as_ref().map_or(label, |title| title as &dyn Display);
                match why {
                    None => text::arrives(message, name(from), name(to)),
                    Some(why) => text::is_lost(message, name(from), name(to), why),
                }
            }
            What::Timer(node, timer) => text::goes_off(name(node), timer),
            What::Forced(node) => text::is_on_disk(name(node)),
            What::Command(node, command) => text::is_asked(name(node), command, why),
            What::Fault(fault) => text::with_effect(text::fault_words(fault, cast), why),
            What::Fate(message, fate) => {
                text::with_effect(text::fate_words(message, fate, cast), why)
            }
        }
    }

    /// Whose clock was set.
    pub(super) fn clock_set(&self) -> Option<NodeId> {
        match (&self.what, self.outcome) {
            (What::Fault(Fault::Clock(node, ..)), Outcome::Done) => Some(*node),
            _ => None,
        }
    }

    /// Whether this step ends a stretch of this kind.
    pub(super) fn ends(&self, kind: &StretchKind) -> bool {
        let (What::Fault(fault), Outcome::Done) = (&self.what, self.outcome) else { return false };
        match fault {
            Fault::Crash(node) | Fault::Resume(node) => *kind == StretchKind::Paused(*node),
            Fault::Restart(node) => *kind == StretchKind::Down(*node),
            Fault::Heal => matches!(kind, StretchKind::Cut(_)),
            Fault::Clock(node, ..) => *kind == StretchKind::Skewed(*node),
            Fault::Disk(node, _) => *kind == StretchKind::Slow(*node),
            Fault::Pause(_) | Fault::Cut(_) | Fault::CrashAfter(..) => false,
        }
    }

    /// The stretch that begins with this step.
    pub(super) fn begins(&self) -> Option<StretchKind> {
        let (What::Fault(fault), Outcome::Done) = (&self.what, self.outcome) else {
            return self.crashed.map(StretchKind::Down);
        };
        match fault {
            Fault::Crash(node) => Some(StretchKind::Down(*node)),
            Fault::Pause(node) => Some(StretchKind::Paused(*node)),
            Fault::Cut(pairs) => Some(StretchKind::Cut(pairs.clone())),
            Fault::Clock(_, 0, TRUE_RATE_PPM) => None,
            Fault::Clock(node, ..) => Some(StretchKind::Skewed(*node)),
            Fault::Disk(_, None) => None,
            Fault::Disk(node, Some(_)) => Some(StretchKind::Slow(*node)),
            Fault::Restart(_) | Fault::Resume(_) | Fault::Heal | Fault::CrashAfter(..) => {
                self.crashed.map(StretchKind::Down)
            }
        }
    }
}
