//! Finds the fault that holds up a request, and words it as a clause: "the cache is down".

use crate::engine::message::Message;
use crate::story::Run;
use crate::story::facts::order::Order;
use lesson::run::trace::{self, FaultIntervalKind};
use lesson::telling::DeliveryObstacle;
use pieces::causes::{self, message_obstacle, messages};
use sim::{NodeId, Span, Time};

/// The change in a wait above which a shopper notices it.
pub(super) const NOTICEABLE: Span = Span::ms(100);

/// Words `obstacle`, in the past tense if it is repaired by `event`.
fn clause(run: &Run, obstacle: DeliveryObstacle, message: &trace::Message, event: u32) -> String {
    let label = &message.label;
    match obstacle {
        DeliveryObstacle::Lost(..) => format!("the network loses “{label}”"),
        DeliveryObstacle::Late(..) if message.held_at.is_some() => {
            format!("the network holds back “{label}”")
        }
        DeliveryObstacle::Late(..) => format!("the network delays “{label}”"),
        _ => causes::obstacle_clause(run, obstacle, event),
    }
}

/// Says why `server` cannot get an answer from `store` after `event`.
pub(super) fn outage(run: &Run, server: NodeId, store: NodeId, event: u32) -> Option<String> {
    Some(causes::obstacle_clause(
        run,
        causes::connection_obstacle(run, server, store, event)?,
        event,
    ))
}

/// Says why the server of `order` has not taken it by `event`, or has not gone on with it.
pub(super) fn stopped_server(run: &Run, order: &Order, event: u32) -> String {
    let stoppage = run.crash_or_pause(order.server, order.event.min(event));
    let stoppage = stoppage.or(run.crash_or_pause(order.server, event));
    causes::obstacle_clause(run, stoppage.unwrap_or(DeliveryObstacle::Down(order.server)), event)
}

/// Says why a wanted message that is sent by `event` has not arrived by then.
pub(super) fn undelivered(
    run: &Run,
    event: u32,
    is_wanted: &dyn Fn(Message) -> bool,
) -> Option<String> {
    messages(run, event, &|_, it| is_wanted(*it)).into_iter().find_map(|(message, _)| {
        let obstacle =
            run.obstacle_of(message, event).and(message_obstacle(run, message, event))?;
        Some(clause(run, obstacle, message, event))
    })
}

/// Names the pause or the slow message that has cost a request time between `due` and `event`.
pub(super) fn delay(
    run: &Run,
    due: Time,
    event: u32,
    is_wanted: &dyn Fn(Message) -> bool,
) -> Option<String> {
    let messages = messages(run, event, &|_, it| is_wanted(*it));
    for pause in &run.trace.fault_intervals {
        let (FaultIntervalKind::Paused(node), Some(end)) = (&pause.kind, pause.end_event) else {
            continue;
        };
        let is_needed = messages.iter().any(|(it, _)| it.name.from == *node || it.name.to == *node);
        if is_needed && end <= event && run.trace.record(end).time > due {
            return Some(causes::obstacle_clause(run, DeliveryObstacle::Paused(*node), end));
        }
    }
    let (slow, _) = messages.into_iter().find(|(it, _)| run.is_slowed(it, event))?;
    Some(clause(run, DeliveryObstacle::Late(slow.name.from, slow.name.to), slow, event))
}

/// Returns ", because" with the fault that has slowed a fill by `event`, or nothing.
pub(super) fn because_of_slow_fill(run: &Run, event: u32) -> String {
    let delay = delay(run, Time(0), event, &|it| matches!(it, Message::Row(..) | Message::Set(..)));
    delay.map(|it| format!(", because {it}")).unwrap_or_default()
}
