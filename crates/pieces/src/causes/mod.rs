//! Finds the faults that get in the way of a request. A story's causes are written from these, in
//! the words of `wording.rs`.

mod holdups;
mod wording;

pub use holdups::{fault_delays, with_wait_and_holdups};
pub use wording::{because_clause, noun_for_node, obstacle_clause, obstacle_clauses};

use lesson::Lesson;
use lesson::run::Trace;
use lesson::run::trace::{FaultIntervalKind, Message, MessageOutcome};
use lesson::telling::{DeliveryObstacle, Run};
use sim::NodeId;
use sim::simulation::LossReason;

/// Returns the first crash or pause of `node` that is in effect between two events.
pub fn outage(trace: &Trace, node: NodeId, from: u32, to: u32) -> Option<DeliveryObstacle> {
    let begun = trace.fault_intervals.iter().filter(|it| it.start_event <= to);
    begun.filter(|it| it.end_event.is_none_or(|end| end > from)).find_map(|it| match it.kind {
        FaultIntervalKind::Down(id) if id == node => Some(DeliveryObstacle::Down(id)),
        FaultIntervalKind::Paused(id) if id == node => Some(DeliveryObstacle::Paused(id)),
        _ => None,
    })
}

/// Returns the fault that keeps two nodes from exchanging messages right after `event`.
pub fn connection_obstacle<L: Lesson>(
    run: &Run<L>,
    a: NodeId,
    b: NodeId,
    event: u32,
) -> Option<DeliveryObstacle> {
    one_way_obstacle(run, a, b, event).or(one_way_obstacle(run, b, a, event))
}

/// Returns the fault that would keep one message from getting through right after `event`.
pub fn one_way_obstacle<L: Lesson>(
    run: &Run<L>,
    from: NodeId,
    to: NodeId,
    event: u32,
) -> Option<DeliveryObstacle> {
    let cut = run.is_cut_off(from, to, event).then_some(DeliveryObstacle::Cut(from, to));
    run.crash_or_pause(from, event).or(run.crash_or_pause(to, event)).or(cut)
}

/// Returns the wanted messages that are sent by `event`, in order.
pub fn messages<'r, L: Lesson>(
    run: &Run<'r, L>,
    event: u32,
    is_wanted: &dyn Fn(&Message, &L::Message) -> bool,
) -> Vec<(&'r Message, &'r L::Message)> {
    let all = run.trace.messages.iter().zip(run.end.payloads);
    all.filter(|(message, payload)| message.send_event <= event && is_wanted(message, payload))
        .collect()
}

/// Returns the fault that has lost or held up `message` by `event`, even if it has arrived since.
/// A message that is only slow by chance has none. One on its way into a cut counts as lost.
pub fn message_obstacle<L: Lesson>(
    run: &Run<L>,
    message: &Message,
    event: u32,
) -> Option<DeliveryObstacle> {
    let (from, to) = (message.name.from, message.name.to);
    let delay = run.is_slowed(message, event).then_some(DeliveryObstacle::Late(from, to));
    match message.outcome {
        MessageOutcome::Arrived(at) if at <= event => {
            holdups::pause_until(run.trace, at).map(|_| DeliveryObstacle::Paused(to)).or(delay)
        }
        MessageOutcome::Lost(at, _) if at <= event => run.obstacle_of(message, event),
        MessageOutcome::Lost(_, LossReason::LinkCut) if run.is_cut_off(from, to, event) => {
            Some(DeliveryObstacle::Cut(from, to))
        }
        _ => run.crash_or_pause(to, event).or(delay),
    }
}

/// Returns the [faults](message_obstacle) that have hit the wanted messages by `event`, in the
/// order of sending.
pub fn message_obstacles<L: Lesson>(
    run: &Run<L>,
    event: u32,
    is_wanted: &dyn Fn(&Message, &L::Message) -> bool,
) -> Vec<DeliveryObstacle> {
    let wanted = messages(run, event, is_wanted);
    wanted.iter().filter_map(|(message, _)| message_obstacle(run, message, event)).collect()
}

/// Whether the latest cut of this connection by `event` has left the way back open.
pub fn is_cut_one_way(trace: &Trace, from: NodeId, to: NodeId, event: u32) -> bool {
    let latest = |connection: (NodeId, NodeId)| {
        let mut begun = trace.fault_intervals.iter().filter(|it| it.start_event <= event);
        begun.rfind(
            |it| matches!(&it.kind, FaultIntervalKind::Cut(all) if all.contains(&connection)),
        )
    };
    let Some(cut) = latest((from, to)) else { return false };
    latest((to, from)).is_none_or(|back| back.end_event != cut.end_event)
}
