//! Traces what has gone wrong for a purchase from its messages, and names the outages of a run.

use crate::engine::message::{Answer, Message};
use crate::engine::protocol::SERVICE;
use crate::story::Run;
use crate::story::facts::{Charge, Payment, messages};
use lesson::kit::words::{capitalize, english_list};
use lesson::run::trace::{self, FaultIntervalKind, MessageOutcome};
use lesson::telling::DeliveryObstacle;
use pieces::causes::{is_cut_one_way, message_obstacle, noun_for_node, obstacle_clause};
use sim::NodeId;

/// The most setbacks that a sentence lists.
const LISTED_MAX: usize = 3;

/// Says that `node` is down or paused after `event`, if it is.
pub(super) fn stopped(run: &Run, node: NodeId, event: u32) -> Option<String> {
    Some(capitalize(&format!("{}.", obstacle_clause(run, run.crash_or_pause(node, event)?, event))))
}

/// Lists the setbacks of the requests and replies that are sent from the event `from` to `until`,
/// as in "a lost reply and the service's crash".
pub(super) fn of_requests(run: &Run, payment: &Payment, from: u32, until: u32) -> Option<String> {
    let mut found = Setbacks { run, until, all: Vec::new() };
    for (message, payload) in run.trace.messages.iter().zip(run.end.payloads) {
        let (Message::Charge(request) | Message::Reply(request, _)) = *payload else { continue };
        if request.key.purchase != payment.id || !(from..=until).contains(&message.send_event) {
            continue;
        }
        match (payload, message.outcome) {
            (Message::Reply(_, Answer::Busy), _) => found.add("a busy service".to_string()),
            // A first attempt gets this answer only for its duplicate, which delays nothing.
            (Message::Reply(_, Answer::InProgress), _) if request.attempt == 1 => {}
            (Message::Reply(_, Answer::InProgress), _) => found.add("a slow charge".to_string()),
            (Message::Reply(..), _) => found.follow(message, "reply"),
            (_, MessageOutcome::Arrived(arrival)) if arrival <= until => {
                found.follow(message, "request");
                let replies =
                    messages(run, &|it| matches!(it, Message::Reply(to, _) if to == request));
                found.stops(SERVICE, arrival, replies.first().map_or(until, |it| it.send_event));
            }
            _ => found.follow(message, "request"),
        }
    }
    // A pause that delays the purchase ends just before it begins.
    let began = payment.began.unwrap_or(0).saturating_sub(1);
    found.stops(payment.id.node, from.max(began), payment.gave_up.unwrap_or(until));
    found.listed()
}

/// Lists the setbacks of the OrderPaid for `charge`, up to the event `until`.
pub(super) fn of_order(run: &Run, charge: Charge, until: u32) -> Option<String> {
    let mut found = Setbacks { run, until, all: Vec::new() };
    let mut last_sent = until;
    for order in messages(run, &|it| it == Message::OrderPaid(charge.id)) {
        if order.send_event <= until {
            found.follow(order, "message");
            last_sent = order.send_event;
        }
    }
    found.stops(SERVICE, charge.at, if charge.parcels(run).is_empty() { until } else { last_sent });
    found.listed()
}

struct Setbacks<'a, 'r> {
    run: &'a Run<'r>,
    /// The last event that counts.
    until: u32,
    all: Vec<String>,
}

impl Setbacks<'_, '_> {
    fn add(&mut self, setback: String) {
        if !self.all.contains(&setback) {
            self.all.push(setback);
        }
    }

    fn add_obstacle(&mut self, obstacle: DeliveryObstacle, message: &str) {
        let noun = |node| noun_for_node(self.run, node);
        let setback = match obstacle {
            DeliveryObstacle::Down(node) => format!("the crash of {}", noun(node)),
            DeliveryObstacle::Paused(node) => format!("the pause of {}", noun(node)),
            DeliveryObstacle::SlowDisk(node) => format!("{}'s slow disk", noun(node)),
            DeliveryObstacle::Cut(from, to)
                if is_cut_one_way(self.run.trace, from, to, self.until) =>
            {
                format!("the cut from {} to {}", noun(from), noun(to))
            }
            DeliveryObstacle::Cut(a, b) => {
                format!("the cut between {} and {}", noun(a.min(b)), noun(a.max(b)))
            }
            DeliveryObstacle::Lost(..) if self.all.contains(&format!("a lost {message}")) => {
                format!("another lost {message}")
            }
            DeliveryObstacle::Lost(..) => format!("a lost {message}"),
            DeliveryObstacle::Late(..) => format!("a delayed {message}"),
        };
        self.add(setback);
    }

    /// Adds what loses or delays `message`, which the sentence calls `name`.
    fn follow(&mut self, message: &trace::Message, name: &str) {
        match message_obstacle(self.run, message, self.until) {
            Some(DeliveryObstacle::Late(..)) if message.held_at.is_some() => {
                self.add(format!("a {name} that was held back"));
            }
            Some(obstacle) => self.add_obstacle(obstacle, name),
            None => {}
        }
    }

    /// Adds the crashes and pauses of `node` between two events.
    fn stops(&mut self, node: NodeId, from: u32, to: u32) {
        for interval in &self.run.trace.fault_intervals {
            if interval.start_event > to || interval.end_event.is_some_and(|end| end < from) {
                continue;
            }
            if interval.kind == FaultIntervalKind::Paused(node) {
                self.add_obstacle(DeliveryObstacle::Paused(node), "");
            } else if interval.kind == FaultIntervalKind::Down(node)
                && interval.end_event != Some(from)
            {
                self.add_obstacle(DeliveryObstacle::Down(node), "");
            }
        }
    }

    fn listed(self) -> Option<String> {
        let latest = &self.all[self.all.len().saturating_sub(LISTED_MAX)..];
        (!latest.is_empty()).then(|| english_list(latest))
    }
}
