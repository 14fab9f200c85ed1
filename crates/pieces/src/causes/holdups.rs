//! Measures how long a result has waited for each fault, along the chain of events that caused it.

use super::{message_obstacle, obstacle_clause};
use lesson::Lesson;
use lesson::run::Trace;
use lesson::run::trace::{FaultInterval, FaultIntervalKind, RecordKind};
use lesson::telling::{DeliveryObstacle, FaultDelay, Outcome, Run};
use sim::{NodeId, Span, Time};

/// Gives the row of `outcome` [its wait](Outcome::with_wait) from `since` to its event, and the
/// faults that it has waited for.
pub fn with_wait_and_holdups<L: Lesson>(
    run: &Run<L>,
    mut outcome: Outcome,
    since: Time,
    tolerance: Span,
) -> Outcome {
    let wait = run.trace.record(outcome.event).time.since(since);
    outcome.fault_delays = fault_delays(run, since, outcome.event);
    outcome.with_wait(wait, tolerance)
}

/// Returns the faults for which `event` has waited from `since` on, the latest first.
pub fn fault_delays<L: Lesson>(run: &Run<L>, since: Time, event: u32) -> Vec<FaultDelay> {
    let trace = run.trace;
    let mut all: Vec<FaultDelay> = Vec::new();
    let mut peer = None;
    let mut next = Some(event);
    while let Some(step) = next.filter(|step| trace.record(*step).time > since) {
        let record = trace.record(step);
        if let Some((obstacle, start)) = wait_before(run, step, since, peer) {
            let wait = record.time.since(trace.record(start).time.max(since));
            match all.iter_mut().find(|it| it.obstacle == obstacle) {
                Some(known) => known.wait.0 += wait.0,
                None => {
                    let why = obstacle_clause(run, obstacle, event);
                    let sentence = format!("The wait is longer because {why}.");
                    all.push(FaultDelay { obstacle, wait, sentence });
                }
            }
        }
        if record.kind == RecordKind::Deliver {
            peer = record.node;
        }
        next = record.cause.filter(|cause| *cause < step);
    }
    all
}

/// Returns the fault that `step` has waited for, and the event at which that wait began. `peer`
/// receives the next message on the way to the result.
fn wait_before<L: Lesson>(
    run: &Run<L>,
    step: u32,
    since: Time,
    peer: Option<NodeId>,
) -> Option<(DeliveryObstacle, u32)> {
    let trace = run.trace;
    let record = trace.record(step);
    let node = record.node?;
    let cause = record.cause.unwrap_or(0);
    if let Some(pause) = pause_until(trace, step) {
        return Some((DeliveryObstacle::Paused(node), pause.start_event.max(cause)));
    }
    let obstacle = match record.kind {
        RecordKind::Deliver => {
            message_obstacle(run, &trace.messages[record.message? as usize], step)
        }
        RecordKind::Fsynced => {
            let mut slow = trace.fault_intervals.iter().filter(|it| {
                it.kind == FaultIntervalKind::SlowDisk(node)
                    && run.has_slow_disk(node, it.start_event)
            });
            let overlaps =
                slow.any(|it| it.start_event < step && it.end_event.is_none_or(|end| end > cause));
            overlaps.then_some(DeliveryObstacle::SlowDisk(node))
        }
        RecordKind::Timer => reason_for_retry(run, step, since, peer),
        _ => {
            let is_ended = |it: &&FaultInterval| {
                it.end_event == Some(step) && it.kind == FaultIntervalKind::Down(node)
            };
            return Some((
                DeliveryObstacle::Down(node),
                trace.fault_intervals.iter().find(is_ended)?.start_event,
            ));
        }
    };
    Some((obstacle?, cause))
}

/// Returns the pause of its node whose end `step` has waited for.
pub(super) fn pause_until(trace: &Trace, step: u32) -> Option<&FaultInterval> {
    let record = trace.record(step);
    let kind = FaultIntervalKind::Paused(record.node?);
    let is_just_over = |end: u32| end <= step && trace.record(end).time == record.time;
    trace
        .fault_intervals
        .iter()
        .find(|it| it.kind == kind && it.end_event.is_some_and(is_just_over))
}

/// Returns the fault that has hit a message of a timer's node while that timer ran. A message to
/// or from `peer`, whom the node then turns to, outranks the others.
fn reason_for_retry<L: Lesson>(
    run: &Run<L>,
    timer: u32,
    since: Time,
    peer: Option<NodeId>,
) -> Option<DeliveryObstacle> {
    let record = run.trace.record(timer);
    let running = record.cause?..timer;
    let mut other = None;
    for message in run.trace.messages.iter().filter(|it| running.contains(&it.send_event)) {
        let ends = [message.name.from, message.name.to].map(Some);
        if message.sent_at < since || !ends.contains(&record.node) {
            continue;
        }
        let obstacle = run.obstacle_of(message, timer).and(message_obstacle(run, message, timer));
        if obstacle.is_some() && ends.contains(&peer) {
            return obstacle;
        }
        other = other.or(obstacle);
    }
    other
}
