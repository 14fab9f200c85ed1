//! Traces heartbeats and the monitor's orders, and says what holds them up.

use crate::engine::algorithm::Line;
use crate::engine::message::{MONITOR, Message, Note, Site};
use crate::scene::seconds;
use crate::story::facts::{Alarm, Facts, NEVER};
use lesson::kit::words::capitalize;
use lesson::telling::DeliveryObstacle;
use pieces::causes::{message_obstacle, message_obstacles, messages, obstacle_clause};
use sim::NodeId;

#[derive(Copy, Clone, PartialEq, Eq)]
pub(super) enum Order {
    Failover,
    Restart,
    Failback,
}

/// Returns the order that a message for `receiver` helps to carry out, and its service.
fn order_of(message: &Message, receiver: NodeId) -> Option<(Order, NodeId)> {
    Some(match *message {
        Message::Route { service, to: Site::Own, .. } => (Order::Failback, service),
        Message::Route { service, .. }
        | Message::Serve { service, .. }
        | Message::Ready { service, .. } => (Order::Failover, service),
        Message::Replace { service, .. } => (Order::Restart, service),
        Message::Start { .. } => (Order::Restart, receiver),
        _ => return None,
    })
}

/// Returns the alarm about `of` that is being handled at `event`, or else the next one.
pub(super) fn open_alarm<'r>(facts: &Facts<'r>, of: NodeId, event: u32) -> Option<Alarm<'r>> {
    let replaced = facts.last(
        event,
        &|_, note| matches!(note, Note::Orders { service, to: Site::Own, .. } if *service == of),
    );
    facts.alarm_about(of, replaced.unwrap_or(0))
}

/// Returns the last fault that hits a heartbeat which `service` sends between two events.
pub(super) fn heartbeat_fault(
    facts: &Facts,
    service: NodeId,
    from: u32,
    to: u32,
) -> Option<DeliveryObstacle> {
    let mut all = message_obstacles(facts.run, to, &|it, _| {
        it.send_event >= from && (it.name.from, it.name.to) == (service, MONITOR)
    });
    all.pop()
}

/// Returns the last fault that hits the `order` that follows `alarm`, before event `until`. If
/// that is [`NEVER`], a fault that has been overcome does not count.
pub(super) fn obstacle(
    facts: &Facts,
    order: Order,
    alarm: &Alarm,
    until: u32,
) -> Option<DeliveryObstacle> {
    let run = facts.run;
    let event = until.min(run.trace.last());
    let sent = messages(run, event, &|it, payload| {
        it.send_event >= alarm.at && order_of(payload, it.name.to) == Some((order, alarm.service))
    });
    let mut open = Vec::new();
    sent.iter().rev().find_map(|(message, _)| {
        let connection = (message.name.from, message.name.to);
        if until == NEVER && run.obstacle_of(message, event).is_none() {
            open.push(connection);
        }
        message_obstacle(run, message, event).filter(|_| !open.contains(&connection))
    })
}

/// Returns a sentence about the [`obstacle`].
pub(super) fn holdup(facts: &Facts, order: Order, alarm: &Alarm, until: u32) -> Option<String> {
    let obstacle = obstacle(facts, order, alarm, until)?;
    let what = match order {
        Order::Failover => "failover",
        Order::Restart => "replacement",
        Order::Failback => "failback",
    };
    let fault =
        capitalize(&obstacle_clause(facts.run, obstacle, until.min(facts.run.trace.last())));
    let retries = facts.settings.is_enabled(Line::RepeatOrders);
    let interval = seconds(facts.settings.retry());
    let retry = format!("{fault}, and the {what} is retried only after {interval}.");
    Some(match obstacle {
        DeliveryObstacle::Lost(..) if retries => retry,
        DeliveryObstacle::Late(..) if retries && until > facts.run.trace.last() => retry,
        DeliveryObstacle::Lost(..) => format!("{fault}, and the monitor never retries the {what}."),
        _ => format!("{fault}, which stalls the {what}."),
    })
}
