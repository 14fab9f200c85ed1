//! A fault, a repair or a request that the reader has added to a chapter, and its place in the run.

use lesson::link::intervention::{AnyIntervention, Target};
use lesson::run::Trace;
use lesson::run::fault_kinds::FaultKind;
use lesson::run::trace::{
    FaultInterval, FaultIntervalKind, InterventionSource, Message, MessageOutcome,
    PlannedIntervention,
};
use sim::fault::MessageFault;
use sim::time::{NodeId, TRUE_RATE_PPM};

pub struct AddedIntervention {
    /// The index in the link's interventions.
    pub index: usize,
    pub intervention: AnyIntervention,
    /// Its entry in the list of interventions.
    pub description: String,
    /// The event that injects it.
    pub injection_event: u32,
    /// The event at which it takes effect. A message fault may wait for its message.
    pub effect_event: u32,
    /// The index of its interval in the run's `fault_intervals`.
    interval_index: Option<usize>,
}

impl AddedIntervention {
    pub fn new(
        trace: &Trace,
        index: usize,
        intervention: AnyIntervention,
        planned: &PlannedIntervention,
    ) -> AddedIntervention {
        // A request to a node that stays paused never gets an event.
        let due = trace.event_at(planned.time.unwrap_or_default());
        let injection_event = planned.event.unwrap_or(due);
        let description = planned.text.clone();
        let interval_index =
            trace.fault_intervals.iter().position(|it| begins(&intervention, injection_event, it));
        let addition = AddedIntervention {
            index,
            intervention,
            description,
            injection_event,
            effect_event: injection_event,
            interval_index,
        };
        AddedIntervention {
            effect_event: addition.effect(trace).unwrap_or(injection_event),
            ..addition
        }
    }

    /// Describes the script's `intervention` at `event`, so that it is worded like the reader's.
    pub(crate) fn scripted(trace: &Trace, intervention: AnyIntervention, event: u32) -> Self {
        AddedIntervention {
            index: usize::MAX,
            interval_index: trace.fault_intervals.iter().position(|it| it.start_event == event),
            intervention,
            description: String::new(),
            injection_event: event,
            effect_event: event,
        }
    }

    fn effect(&self, trace: &Trace) -> Option<u32> {
        let AnyIntervention::MessageFault(_, fault) = self.intervention else {
            return Some(self.fault_interval(trace)?.start_event);
        };
        let message = self.message(trace)?;
        match (fault, message.outcome) {
            (MessageFault::Drop, MessageOutcome::Lost(event, _)) => Some(event),
            _ => Some(self.injection_event.max(message.send_event)),
        }
    }

    /// Returns the message that it hits, if that is ever sent.
    pub fn message<'t>(&self, trace: &'t Trace) -> Option<&'t Message> {
        let AnyIntervention::MessageFault(name, _) = self.intervention else { return None };
        trace.messages.iter().find(|message| message.name == name)
    }

    /// Returns the interval of the fault that it begins.
    pub fn fault_interval<'t>(&self, trace: &'t Trace) -> Option<&'t FaultInterval> {
        trace.fault_intervals.get(self.interval_index?)
    }

    /// Returns the event that ends a lasting fault.
    pub fn end_event(&self, trace: &Trace) -> Option<u32> {
        let first_after = |is_wanted: &dyn Fn(u32) -> bool| {
            (self.injection_event..=trace.last()).find(|it| is_wanted(*it))
        };
        if let AnyIntervention::MessageFault(name, MessageFault::Hold) = self.intervention {
            let is_hit = |id: u32| trace.messages[id as usize].name == name;
            let (MessageOutcome::Arrived(end) | MessageOutcome::Lost(end, _)) =
                self.message(trace)?.outcome
            else {
                return None;
            };
            let delivery = first_after(&|event| {
                trace.fault_kind(event) == Some(FaultKind::ImmediateDelivery)
                    && trace.record(event).message.is_some_and(is_hit)
            });
            return delivery.filter(|event| *event <= end);
        }
        let interval = self.fault_interval(trace)?;
        if !matches!(interval.kind, FaultIntervalKind::Cut(_)) {
            return interval.end_event;
        }
        // A further cut adds to this one, and only healing the network ends them.
        first_after(&|event| {
            trace.fault_kind(event) == Some(FaultKind::Repair) && trace.record(event).node.is_none()
        })
    }

    /// Returns the intervention that would end it, if it is a lasting fault.
    pub fn repair(&self, trace: &Trace) -> Option<AnyIntervention> {
        Some(match &self.intervention {
            AnyIntervention::MessageFault(name, MessageFault::Hold) => {
                AnyIntervention::MessageFault(*name, MessageFault::Deliver)
            }
            _ if self.is_repair() || self.fault_interval(trace).is_none() => return None,
            AnyIntervention::Crash(node) | AnyIntervention::CrashAfter(node, _) => {
                AnyIntervention::Restart(node.clone())
            }
            AnyIntervention::Pause(node) => AnyIntervention::Resume(node.clone()),
            AnyIntervention::SetClock(node, ..) => {
                AnyIntervention::SetClock(node.clone(), 0, TRUE_RATE_PPM)
            }
            AnyIntervention::SetFsyncLatency(node, _) => {
                AnyIntervention::SetFsyncLatency(node.clone(), None)
            }
            _ => AnyIntervention::Heal,
        })
    }

    /// Returns its entry in the run's interventions.
    pub fn planned<'t>(&self, trace: &'t Trace) -> Option<&'t PlannedIntervention> {
        trace
            .interventions
            .iter()
            .find(|intervention| intervention.source == InterventionSource::Link(self.index as u32))
    }

    /// Completes "your …".
    pub fn noun(&self) -> &'static str {
        match self.intervention {
            AnyIntervention::Crash(_) | AnyIntervention::CrashAfter(..) => "crash",
            AnyIntervention::Pause(_) => "pause",
            AnyIntervention::Partition(_) | AnyIntervention::CutConnections(..) => "cut",
            _ if self.is_repair() => "repair",
            _ => "fault",
        }
    }

    pub fn is_repair(&self) -> bool {
        matches!(
            self.intervention,
            AnyIntervention::Restart(_)
                | AnyIntervention::Resume(_)
                | AnyIntervention::Heal
                | AnyIntervention::SetFsyncLatency(_, None)
                | AnyIntervention::SetClock(_, 0, TRUE_RATE_PPM)
        )
    }

    /// Returns the smaller side of a split in two.
    pub fn smaller_partition_side(&self, trace: &Trace) -> Option<Vec<NodeId>> {
        let AnyIntervention::Partition(groups) = &self.intervention else { return None };
        let all = (0..).map(NodeId).take(trace.cast.len());
        let (first, rest): (Vec<NodeId>, Vec<NodeId>) =
            all.partition(|node| groups[0].contains(&Target::Node(*node)));
        match &groups[1..] {
            [] => {}
            [second] if rest.iter().all(|node| second.contains(&Target::Node(*node))) => {}
            _ => return None,
        }
        Some(if first.len() <= rest.len() { first } else { rest })
    }
}

/// Whether `intervention`, which is injected at this event, may be the start of `fault_interval`.
fn begins(intervention: &AnyIntervention, injected: u32, interval: &FaultInterval) -> bool {
    match intervention {
        AnyIntervention::CrashAfter(Target::Node(node), _) => {
            interval.start_event >= injected && interval.kind == FaultIntervalKind::Down(*node)
        }
        AnyIntervention::Command(..) | AnyIntervention::MessageFault(..) => false,
        _ => interval.start_event == injected,
    }
}
