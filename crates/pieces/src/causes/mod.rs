//! Finds and words the faults that get in the way of a request. A story's causes are written from
//! these.

mod holdups;

pub use holdups::{holdups, timed};

use crate::lesson::Lesson;
use crate::lesson::telling::{AnyStory, Obstacle, Run};
use crate::run::Trace;
use crate::run::trace::{Ending, Message, StretchKind};
use crate::sim::NodeId;
use crate::sim::simulation::Loss;

/// Returns the first crash or pause of `node` that is in effect between two events.
pub fn outage(trace: &Trace, node: NodeId, from: u32, to: u32) -> Option<Obstacle> {
    let begun = trace.stretches.iter().filter(|it| it.from <= to);
    begun.filter(|it| it.to.is_none_or(|end| end > from)).find_map(|it| match it.kind {
        StretchKind::Down(id) if id == node => Some(Obstacle::Down(id)),
        StretchKind::Paused(id) if id == node => Some(Obstacle::Paused(id)),
        _ => None,
    })
}

/// Returns the fault that keeps two nodes from exchanging messages right after `event`.
pub fn barrier<L: Lesson>(run: &Run<L>, a: NodeId, b: NodeId, event: u32) -> Option<Obstacle> {
    one_way_barrier(run, a, b, event).or(one_way_barrier(run, b, a, event))
}

/// Returns the fault that would keep one message from getting through right after `event`.
pub fn one_way_barrier<L: Lesson>(
    run: &Run<L>,
    from: NodeId,
    to: NodeId,
    event: u32,
) -> Option<Obstacle> {
    let cut = run.is_cut_off(from, to, event).then_some(Obstacle::Cut(from, to));
    run.stoppage(from, event).or(run.stoppage(to, event)).or(cut)
}

/// Returns the wanted messages that are sent by `event`, in order.
pub fn messages<'r, L: Lesson>(
    run: &Run<'r, L>,
    event: u32,
    is_wanted: &dyn Fn(&Message, &L::Message) -> bool,
) -> Vec<(&'r Message, &'r L::Message)> {
    let all = run.trace.letters.iter().zip(run.end.payloads);
    all.filter(|(message, payload)| message.sent_by <= event && is_wanted(message, payload))
        .collect()
}

/// Returns the fault that has lost or held up `message` by `event`, even if it has arrived since.
/// A message that is only slow by chance has none. One on its way into a cut counts as lost.
pub fn hindrance<L: Lesson>(run: &Run<L>, message: &Message, event: u32) -> Option<Obstacle> {
    let (from, to) = (message.name.from, message.name.to);
    let delay = run.is_slowed(message, event).then_some(Obstacle::Late(from, to));
    match message.ending {
        Ending::Arrived(at) if at <= event => {
            holdups::pause_until(run.trace, at).map(|_| Obstacle::Paused(to)).or(delay)
        }
        Ending::Lost(at, _) if at <= event => run.obstacle_of(message, event),
        Ending::Lost(_, Loss::Cut) if run.is_cut_off(from, to, event) => {
            Some(Obstacle::Cut(from, to))
        }
        _ => run.stoppage(to, event).or(delay),
    }
}

/// Returns the [faults](hindrance) that have hit the wanted messages by `event`, in the order of
/// sending.
pub fn setbacks<L: Lesson>(
    run: &Run<L>,
    event: u32,
    is_wanted: &dyn Fn(&Message, &L::Message) -> bool,
) -> Vec<Obstacle> {
    let wanted = messages(run, event, is_wanted);
    wanted.iter().filter_map(|(message, _)| hindrance(run, message, event)).collect()
}

/// Returns the name of `node` inside a sentence.
pub fn noun<L: Lesson>(run: &Run<L>, node: NodeId) -> String {
    let own = L::story().and_then(|story| AnyStory::noun_of(story, run.trace.name(node)));
    own.map_or_else(|| run.trace.machine(node), String::from)
}

/// Returns a clause such as "the store is down". It is in the past tense if the fault is over at
/// `event`.
pub fn clause<L: Lesson>(run: &Run<L>, obstacle: Obstacle, event: u32) -> String {
    let lasts = match obstacle {
        Obstacle::Down(id) | Obstacle::Paused(id) => run.stoppage(id, event) == Some(obstacle),
        Obstacle::Cut(from, to) => run.is_cut_off(from, to, event),
        Obstacle::Lost(..) | Obstacle::Late(..) => false,
        Obstacle::SlowDisk(id) => run.trace.stage().disks(event)[id.index()].is_some(),
    };
    let is = if lasts { "is" } else { "was" };
    let message = |from, to| format!("a message from {} to {}", noun(run, from), noun(run, to));
    match obstacle {
        Obstacle::Down(id) => format!("{} {is} down", noun(run, id)),
        Obstacle::Paused(id) => format!("{} {is} paused", noun(run, id)),
        Obstacle::SlowDisk(id) => format!("the disk of {} {is} slow", noun(run, id)),
        Obstacle::Cut(from, to) if is_one_way(run.trace, from, to, event) => {
            let blocks = if lasts { "blocks" } else { "blocked" };
            format!("a cut {blocks} messages from {} to {}", noun(run, from), noun(run, to))
        }
        Obstacle::Cut(from, to) => {
            format!("{} {is} cut off from {}", noun(run, from), noun(run, to))
        }
        Obstacle::Lost(from, to) => format!("{} was lost", message(from, to)),
        Obstacle::Late(from, to) if has_held_message(run.trace, from, to, event) => {
            format!("{} was held back", message(from, to))
        }
        Obstacle::Late(from, to) => format!("{} was delayed", message(from, to)),
    }
}

/// Whether the latest cut of this connection by `event` has left the way back open.
pub fn is_one_way(trace: &Trace, from: NodeId, to: NodeId, event: u32) -> bool {
    let latest = |connection: (NodeId, NodeId)| {
        let mut begun = trace.stretches.iter().filter(|it| it.from <= event);
        begun.rfind(|it| matches!(&it.kind, StretchKind::Cut(all) if all.contains(&connection)))
    };
    let Some(cut) = latest((from, to)) else { return false };
    latest((to, from)).is_none_or(|back| back.to != cut.to)
}

/// Whether a message on this connection has been held back by `event`.
fn has_held_message(trace: &Trace, from: NodeId, to: NodeId, event: u32) -> bool {
    let now = trace.record(event).time;
    let mut sent = trace.letters.iter().filter(|it| (it.name.from, it.name.to) == (from, to));
    sent.any(|message| message.held.is_some_and(|since| since <= now))
}

/// Returns ", because" with the [`clause`], or nothing without an obstacle.
pub fn because<L: Lesson>(run: &Run<L>, obstacle: Option<Obstacle>, event: u32) -> String {
    obstacle.map(|it| format!(", because {}", clause(run, it, event))).unwrap_or_default()
}
