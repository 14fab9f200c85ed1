//! Pairs each request with its reply, so that the scene can draw them together. Covers only the
//! latest purchase of Ana, the main customer.
//!
//! If the network duplicates a request, the copy counts as a request of its own, because the
//! service handles it like any other.

use super::View;
use crate::engine::message::{Answer, Message, Request};
use crate::engine::protocol::SERVICE;
use lesson::run::trace::{FaultIntervalKind, MessageOutcome};

/// One request and its replies so far.
pub(super) struct Exchange {
    /// The request's index in the trace.
    pub(crate) id: u32,
    pub(crate) request: Request,
    pub(crate) is_copy: bool,
    /// The event at which the service received the request.
    arrival: Option<u32>,
    /// The indices of the reply and of its copies.
    pub(crate) replies: Vec<u32>,
}

impl Exchange {
    /// Returns whether the message with this index is the request or a reply to it.
    pub(crate) fn contains(&self, id: u32) -> bool {
        self.id == id || self.replies.contains(&id)
    }

    /// Returns whether the service received the request and crashed before it could reply.
    pub(crate) fn was_interrupted(&self, view: &View<'_>) -> bool {
        let has_crashed_since = |arrival| has_crashed(view, arrival, view.shot.event + 1);
        self.replies.is_empty() && self.arrival.is_some_and(has_crashed_since)
    }
}

/// Returns whether the service crashed at or after the event `start`, and before the event `end`.
fn has_crashed(view: &View<'_>, start: u32, end: u32) -> bool {
    let mut faults = view.shot.trace.fault_intervals.iter();
    faults.any(|it| {
        it.kind == FaultIntervalKind::Down(SERVICE) && (start..end).contains(&it.start_event)
    })
}

/// Returns the exchanges so far, in the order in which their requests were sent.
pub(super) fn all(view: &View<'_>) -> Vec<Exchange> {
    let purchase = view.purchase.map(|purchase| purchase.id());
    let mut all: Vec<Exchange> = Vec::new();
    for (id, sent, message) in view.sent() {
        match *message {
            Message::Charge(request) if Some(request.key.purchase) == purchase => {
                let arrival = match sent.outcome {
                    MessageOutcome::Arrived(event) if event <= view.shot.event => Some(event),
                    _ => None,
                };
                let is_copy = sent.copy_of.is_some();
                all.push(Exchange { id, request, is_copy, arrival, replies: Vec::new() });
            }
            Message::Reply(request, answer) => {
                // A duplicated reply belongs with its original. “Paid” is sent later, when the
                // charge ends. Any other reply is sent in the event that received the request.
                let matches_reply = |it: &&mut Exchange| match (sent.copy_of, it.arrival) {
                    (Some(original), _) => it.contains(original),
                    (None, Some(arrival)) if matches!(answer, Answer::Paid(_)) => {
                        it.replies.is_empty() && !has_crashed(view, arrival, sent.send_event)
                    }
                    (None, arrival) => arrival == Some(sent.send_event),
                };
                // Every charge takes equally long, so “Paid” answers the oldest running request.
                let same = all.iter_mut().filter(|it| it.request == request);
                if let Some(exchange) = same.filter(matches_reply).min_by_key(|it| it.arrival) {
                    exchange.replies.push(id);
                }
            }
            _ => {}
        }
    }
    all
}
