//! Traces what has gone wrong for a purchase from its messages, and names the outages of a run.

use crate::engine::message::{Answer, Message};
use crate::engine::protocol::{SERVICE, WAREHOUSE};
use crate::kit::words::{capitalize, listed};
use crate::lesson::telling::Obstacle;
use crate::run::trace::{self, Ending, StretchKind};
use crate::sim::{NodeId, Span};
use crate::story::Run;
use crate::story::facts::{Charge, Payment, messages};

/// The transit time from which a message counts as slow.
const SLOW: Span = Span::ms(200);
/// The most setbacks that a sentence lists.
const LISTED_MAX: usize = 3;

fn noun(node: NodeId) -> &'static str {
    match node {
        SERVICE => "the service",
        WAREHOUSE => "the warehouse",
        _ => "the phone",
    }
}

/// Says that `node` is down or paused after `event`, if it is.
pub(super) fn stopped(run: &Run, node: NodeId, event: u32) -> Option<String> {
    let state = if run.stoppage(node, event)? == Obstacle::Down(node) { "down" } else { "paused" };
    Some(capitalize(&format!("{} is {state}.", noun(node))))
}

/// Says why a message from `from` would not be handled by `to` when the run ends.
pub(super) fn outage(run: &Run, from: NodeId, to: NodeId) -> Option<String> {
    let end = run.trace.last();
    let cut = || capitalize(&format!("{} is cut off from {}.", noun(from), noun(to)));
    let stopped = stopped(run, from, end).or_else(|| stopped(run, to, end));
    stopped.or_else(|| run.is_cut_off(from, to, end).then(cut))
}

/// Lists the setbacks of the requests and replies that are sent from the event `from` to `until`,
/// as in "a lost reply and the service's crash".
pub(super) fn of_requests(run: &Run, payment: &Payment, from: u32, until: u32) -> Option<String> {
    let mut found = Setbacks { run, until, all: Vec::new() };
    for (message, payload) in run.trace.letters.iter().zip(run.end.payloads) {
        let (Message::Charge(request) | Message::Reply(request, _)) = *payload else { continue };
        if request.key.purchase != payment.id || !(from..=until).contains(&message.sent_by) {
            continue;
        }
        match (payload, message.ending) {
            (Message::Reply(_, Answer::Busy), _) => found.add("a busy service".to_string()),
            // A first attempt gets this answer only for its duplicate, which delays nothing.
            (Message::Reply(_, Answer::InProgress), _) if request.attempt == 1 => {}
            (Message::Reply(_, Answer::InProgress), _) => found.add("a slow charge".to_string()),
            (Message::Reply(..), _) => found.follow(message, "reply"),
            (_, Ending::Arrived(arrival)) if arrival <= until => {
                found.follow(message, "request");
                let replies =
                    messages(run, &|it| matches!(it, Message::Reply(to, _) if to == request));
                found.stops(SERVICE, arrival, replies.first().map_or(until, |it| it.sent_by));
            }
            _ => found.follow(message, "request"),
        }
    }
    // A pause that delays the purchase ends just before it begins.
    let began = payment.began.unwrap_or(0).saturating_sub(1);
    found.stops(payment.id.at, from.max(began), payment.gave_up.unwrap_or(until));
    found.listed()
}

/// Lists the setbacks of the OrderPaid for `charge`, up to the event `until`.
pub(super) fn of_order(run: &Run, charge: Charge, until: u32) -> Option<String> {
    let mut found = Setbacks { run, until, all: Vec::new() };
    let mut last_sent = until;
    for order in messages(run, &|it| it == Message::OrderPaid(charge.id)) {
        if order.sent_by <= until {
            found.follow(order, "message");
            last_sent = order.sent_by;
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

    fn add_obstacle(&mut self, obstacle: Obstacle, message: &str) {
        self.add(match obstacle {
            Obstacle::Down(node) => format!("{}'s crash", noun(node)),
            Obstacle::Paused(node) => format!("{}'s pause", noun(node)),
            Obstacle::Cut(a, b) => {
                format!("the cut between {} and {}", noun(a.min(b)), noun(a.max(b)))
            }
            Obstacle::Lost(..) if self.all.contains(&format!("a lost {message}")) => {
                format!("another lost {message}")
            }
            Obstacle::Lost(..) => format!("a lost {message}"),
            Obstacle::SlowDisk(_) | Obstacle::Late(..) => format!("a slow {message}"),
        });
    }

    /// Adds what loses or delays `message`, which the sentence calls `name`.
    fn follow(&mut self, message: &trace::Message, name: &str) {
        let run = self.run;
        let end = match (run.obstacle_of(message, self.until), message.ending) {
            (None, Ending::Arrived(arrival)) => arrival,
            (None | Some(Obstacle::Late(..)), _) | (Some(Obstacle::Down(_)), Ending::Open(_)) => {
                self.until
            }
            (Some(obstacle), _) => return self.add_obstacle(obstacle, name),
        };
        let is_slow = run.span(message.sent_by, end) > SLOW;
        if is_slow && message.held.is_some() {
            self.add(format!("a held {name}"));
        } else if is_slow {
            let (from, to) = (message.name.from, message.name.to);
            let pause = Obstacle::Paused(to);
            let has_paused = (message.sent_by..end).any(|at| run.stoppage(to, at) == Some(pause));
            self.add_obstacle(if has_paused { pause } else { Obstacle::Late(from, to) }, name);
        }
    }

    /// Adds the crashes and pauses of `node` between two events.
    fn stops(&mut self, node: NodeId, from: u32, to: u32) {
        for stretch in &self.run.trace.stretches {
            if stretch.from > to || stretch.to.is_some_and(|end| end < from) {
                continue;
            }
            if stretch.kind == StretchKind::Paused(node) {
                self.add_obstacle(Obstacle::Paused(node), "");
            } else if stretch.kind == StretchKind::Down(node) && stretch.to != Some(from) {
                self.add_obstacle(Obstacle::Down(node), "");
            }
        }
    }

    fn listed(self) -> Option<String> {
        let latest = &self.all[self.all.len().saturating_sub(LISTED_MAX)..];
        (!latest.is_empty()).then(|| listed(latest))
    }
}
