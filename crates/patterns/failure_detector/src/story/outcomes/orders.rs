//! Traces the monitor's orders through their messages, and says what holds them up.

use crate::engine::algorithm::Line;
use crate::engine::message::{Message, Note, Site};
use crate::kit::words::capitalize;
use crate::lesson::telling::Obstacle;
use crate::scene::seconds;
use crate::sim::{NodeId, Span};
use crate::story::facts::{Alarm, Facts};
use crate::story::meaning::noun;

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

/// Says what last holds up a message of the `order` that follows `alarm`, before event `until`.
pub(super) fn holdup(facts: &Facts, order: Order, alarm: &Alarm, until: u32) -> Option<String> {
    let run = facts.run;
    let usual = Span(2 * facts.settings.delay.0 + facts.wobble().0);
    let end = run.trace.record(run.trace.last()).time;
    let mut messages = run.trace.letters.iter().zip(run.end.payloads).rev();
    let obstacle = messages.find_map(|(message, payload)| {
        let due = message.sent.after(usual);
        let is_part = order_of(payload, message.name.to) == Some((order, alarm.service));
        (is_part && due <= end && (alarm.at..until).contains(&message.sent_by)).then_some(())?;
        run.obstacle_of(message, run.trace.event_at(due))
    })?;
    Some(describe(facts, order, obstacle))
}

fn describe(facts: &Facts, order: Order, obstacle: Obstacle) -> String {
    let what = match order {
        Order::Failover => "failover",
        Order::Restart => "restart",
        Order::Failback => "failback",
    };
    let noun = |node| noun(facts.run, node);
    match obstacle {
        Obstacle::Down(node) => {
            format!("{} misses the {what} order while it is down.", capitalize(noun(node)))
        }
        Obstacle::Paused(node) => {
            format!("The {what} has to wait while {} is paused.", noun(node))
        }
        Obstacle::Cut(from, to) => {
            format!("The cut between {} and {} blocks the {what}.", noun(from), noun(to))
        }
        Obstacle::Lost(_, to) if facts.settings.is_enabled(Line::RepeatOrders) => format!(
            "A {what} message to {} is lost, and a retry is due only after {}.",
            noun(to),
            seconds(facts.settings.retry()),
        ),
        Obstacle::Lost(_, to) => {
            format!("A {what} message to {} is lost, and the monitor never retries.", noun(to))
        }
        Obstacle::SlowDisk(_) => String::new(),
        Obstacle::Late(_, to) => format!("The network holds up a {what} message to {}.", noun(to)),
    }
}
