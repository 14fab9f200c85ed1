//! Measures what a fault of the reader meets: the messages, commands and disk writes that it stops
//! or holds up.

use crate::edits::additions::AddedIntervention;
use lesson::link::intervention::AnyIntervention;
use lesson::run::Trace;
use lesson::run::trace::{
    FaultInterval, FaultIntervalKind, Message, MessageOutcome, PlannedIntervention, RecordKind,
};
use sim::fault::MessageFault;
use sim::simulation::LossReason;
use sim::sorted::sort_by_key;
use sim::time::{NodeId, Time};

#[derive(Copy, Clone)]
pub(crate) enum Hit<'t> {
    Lost(&'t Message),
    /// A message that waits at a paused node.
    Queued(&'t Message),
    /// A delayed or held message that arrives.
    Delayed(&'t Message),
    /// The later one of two copies that both arrive.
    Repeated(&'t Message),
    /// A command for a node that is down.
    Refused(NodeId, &'t PlannedIntervention),
    /// A command for a paused node.
    Postponed(NodeId, &'t PlannedIntervention),
    /// The end of a write to a disk whose speed has changed.
    Written(NodeId),
}

/// Returns the hits of `fault` in order, each with the event that shows it.
pub(crate) fn hits<'t>(
    fault: &AddedIntervention,
    trace: &'t Trace,
    baseline: &Trace,
) -> Vec<(u32, Hit<'t>)> {
    let Some(interval) = fault.fault_interval(trace) else {
        return Vec::from_iter(message_hit(fault, trace));
    };
    let mut all: Vec<_> =
        trace.messages.iter().filter_map(|it| meets(trace, interval, it)).collect();
    for event in interval.start_event + 1..interval.end_event.unwrap_or(trace.last() + 1) {
        all.extend(step_hit(trace, interval, event).map(|hit| (event, hit)));
    }
    all.extend(
        trace
            .interventions
            .iter()
            .filter_map(|intervention| postponed(trace, baseline, interval, intervention)),
    );
    sort_by_key(&mut all, |(event, _)| *event);
    all
}

impl Hit<'_> {
    /// Whether the run without the fault loses this message or command too.
    pub fn is_lost_in_baseline(self, baseline: &Trace) -> bool {
        match self {
            Hit::Lost(message) | Hit::Queued(message) => baseline.messages.iter().any(|usual| {
                let is_same = usual.name == message.name && usual.sent_at == message.sent_at;
                is_same && matches!(usual.outcome, MessageOutcome::Lost(..))
            }),
            Hit::Refused(_, intervention) => {
                usual_intervention(baseline, intervention).is_some_and(|it| it.no_effect.is_some())
            }
            _ => false,
        }
    }
}

/// Returns the message that arrives at `event`, if `fault` has stopped its sender meanwhile.
pub fn in_flight_from_stopped<'t>(
    fault: &AddedIntervention,
    trace: &'t Trace,
    event: u32,
) -> Option<&'t Message> {
    let interval = fault.fault_interval(trace)?;
    let message = trace.messages.iter().find(|it| arrival(it) == Some(event))?;
    let sender = message.name.from;
    let stops_sender = match interval.kind {
        FaultIntervalKind::Down(id) | FaultIntervalKind::Paused(id) => id == sender,
        _ => false,
    };
    (stops_sender && (message.send_event..event).contains(&interval.start_event)).then_some(message)
}

/// Whether `time` is in the interval of a fault.
pub(crate) fn is_during(trace: &Trace, interval: &FaultInterval, time: Time) -> bool {
    time >= trace.record(interval.start_event).time
        && interval.end_event.is_none_or(|end| time < trace.record(end).time)
}

pub(crate) fn arrival(message: &Message) -> Option<u32> {
    let MessageOutcome::Arrived(event) = message.outcome else { return None };
    Some(event)
}

/// Whether `node` shows the same state before and after `event`.
pub(crate) fn keeps_state(trace: &Trace, node: NodeId, event: u32) -> bool {
    trace.state_queries().card(event - 1, node) == trace.state_queries().card(event, node)
}

/// Returns the entry of `baseline` for the same intervention, preferably at the same time.
pub(super) fn usual_intervention<'b>(
    baseline: &'b Trace,
    intervention: &PlannedIntervention,
) -> Option<&'b PlannedIntervention> {
    let same = baseline
        .interventions
        .iter()
        .filter(|it| it.text == intervention.text && it.event.is_some());
    same.max_by_key(|it| (it.time == intervention.time, it.source == intervention.source))
}

fn message_hit<'t>(fault: &AddedIntervention, trace: &'t Trace) -> Option<(u32, Hit<'t>)> {
    let AnyIntervention::MessageFault(name, kind) = fault.intervention else { return None };
    let message = fault.message(trace)?;
    match (kind, message.outcome) {
        (MessageFault::Duplicate, _) => {
            let arrivals = trace.messages.iter().filter(|it| it.name == name).filter_map(arrival);
            let last = arrivals.clone().max()?;
            (arrivals.count() > 1).then_some((last, Hit::Repeated(message)))
        }
        (MessageFault::Deliver, _) | (_, MessageOutcome::InFlight(_)) => None,
        (_, MessageOutcome::Lost(event, _)) => Some((event, Hit::Lost(message))),
        (_, MessageOutcome::Arrived(event)) => Some((event, Hit::Delayed(message))),
    }
}

fn meets<'t>(
    trace: &Trace,
    interval: &FaultInterval,
    message: &'t Message,
) -> Option<(u32, Hit<'t>)> {
    let name = message.name;
    let end = interval.end_event.unwrap_or(u32::MAX);
    if message.send_event >= end {
        return None;
    }
    match (&interval.kind, message.outcome) {
        (FaultIntervalKind::Down(node), MessageOutcome::Lost(event, LossReason::ReceiverDown))
            if *node == name.to =>
        {
            (interval.start_event..end).contains(&event).then_some((event, Hit::Lost(message)))
        }
        (FaultIntervalKind::Cut(pairs), MessageOutcome::Lost(event, LossReason::LinkCut))
            if event > interval.start_event =>
        {
            pairs.contains(&(name.from, name.to)).then_some((event, Hit::Lost(message)))
        }
        (FaultIntervalKind::Paused(node), _)
            if *node == name.to && waits(trace, interval, message) =>
        {
            Some((message.send_event.max(interval.start_event), Hit::Queued(message)))
        }
        _ => None,
    }
}

/// Whether `message` waits for the end of its receiver's `pause`.
fn waits(trace: &Trace, pause: &FaultInterval, message: &Message) -> bool {
    match (pause.end_event, message.outcome) {
        (None, MessageOutcome::InFlight(None)) => message.held_at.is_none(),
        (
            Some(end),
            MessageOutcome::Arrived(event) | MessageOutcome::Lost(event, LossReason::ReceiverDown),
        ) => event > end && trace.record(event).time == trace.record(end).time,
        _ => false,
    }
}

fn step_hit<'t>(trace: &'t Trace, interval: &FaultInterval, event: u32) -> Option<Hit<'t>> {
    let record = trace.record(event);
    let node = record.node?;
    match record.kind {
        RecordKind::Command if interval.kind == FaultIntervalKind::Down(node) => {
            Some(Hit::Refused(node, &trace.interventions[record.intervention? as usize]))
        }
        RecordKind::Fsynced if interval.kind == FaultIntervalKind::SlowDisk(node) => {
            Some(Hit::Written(node))
        }
        _ => None,
    }
}

/// A command that waits has no event, so only `baseline` shows its node.
fn postponed<'t>(
    trace: &Trace,
    baseline: &Trace,
    interval: &FaultInterval,
    intervention: &'t PlannedIntervention,
) -> Option<(u32, Hit<'t>)> {
    let due = intervention
        .time
        .filter(|time| !intervention.skipped && is_during(trace, interval, *time))?;
    let usual = baseline.record(usual_intervention(baseline, intervention)?.event?);
    let node = usual.node.filter(|node| interval.kind == FaultIntervalKind::Paused(*node))?;
    let waits = usual.kind == RecordKind::Command
        && intervention.event.is_none_or(|it| it > interval.start_event);
    waits.then(|| (trace.event_at(due), Hit::Postponed(node, intervention)))
}
