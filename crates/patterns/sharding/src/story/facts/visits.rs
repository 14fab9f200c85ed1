//! Follows each request for a cart from the app server to its end.

use super::{Run, first_crash, first_message};
use crate::engine::message::{BOOK, Items, Message, Note, Origin, Request};
use crate::engine::placement::APP;
use lesson::run::trace::MessageOutcome;
use sim::NodeId;
use sim::simulation::LossReason;

/// One request that the app server has sent.
pub(crate) struct Visit<'r> {
    pub(crate) request: &'r Request,
    pub(crate) began: u32,
    /// The node that the app server asked first.
    pub(crate) asked: NodeId,
    /// The event of the answer, the timeout or the app server's crash, or else the last event.
    pub(crate) ended: u32,
    pub(crate) answer: Option<Answer<'r>>,
}

#[derive(Copy, Clone)]
pub(crate) struct Answer<'r> {
    pub(crate) by: NodeId,
    pub(crate) items: &'r Items,
    /// An item that was in the cart before the request began, and that the answer lacks.
    pub(crate) missing: Option<&'r str>,
}

impl Visit<'_> {
    /// Returns the event in which a node first serves the request, and that node.
    pub(crate) fn served(&self, run: &Run) -> Option<(u32, NodeId)> {
        let reply = first_message(run, &|_, it| matches!(it, Message::Cart { .. }) && self.has(it));
        reply.map(|reply| (reply.send_event, reply.name.from))
    }

    /// Returns the event in which a node first replies Moved.
    pub(crate) fn redirected(&self, run: &Run) -> Option<u32> {
        let reply =
            first_message(run, &|_, it| matches!(it, Message::Moved { .. }) && self.has(it));
        reply.map(|reply| reply.send_event)
    }

    /// Returns the event in which the request first reaches `node`.
    pub(crate) fn arrival(&self, run: &Run, node: NodeId) -> Option<u32> {
        Some(run.end.deliveries().find(|(_, it)| it.to == node && self.has(it.message))?.0)
    }

    /// Returns the sender, the receiver and the reason, if the request or a reply to it is lost.
    pub(crate) fn loss(&self, run: &Run) -> Option<(NodeId, NodeId, LossReason)> {
        let mut messages = run.trace.messages.iter().zip(run.end.payloads);
        messages.find_map(|(message, payload)| match message.outcome {
            MessageOutcome::Lost(at, reason) if at <= self.ended && self.has(payload) => {
                Some((message.name.from, message.name.to, reason))
            }
            _ => None,
        })
    }

    /// Whether `message` is the request or a reply to it.
    pub(crate) fn has(&self, message: &Message) -> bool {
        message.request().is_some_and(|request| request.id == self.request.id)
    }
}

pub(crate) fn anas_visits<'r>(run: &Run<'r>) -> Vec<Visit<'r>> {
    visits(run, Origin::Shopper)
}

/// Returns the requests of this origin, in order.
pub(crate) fn visits<'r>(run: &Run<'r>, origin: Origin) -> Vec<Visit<'r>> {
    let asked = run.notes(0).iter().filter_map(|(event, _, note)| match note {
        Note::Asked { request, to } if request.origin == origin => Some((*event, request, *to)),
        _ => None,
    });
    asked.map(|(began, request, asked)| follow(run, request, began, asked)).collect()
}

fn follow<'r>(run: &Run<'r>, request: &'r Request, began: u32, asked: NodeId) -> Visit<'r> {
    let end = run.find_note_from(began, |note| match note {
        Note::Answered { request: it, by, items } if it.id == request.id => {
            Some(Some(Answer { by: *by, items, missing: missing(run, request, began, items) }))
        }
        Note::GaveUp(it) if it.id == request.id => Some(None),
        _ => None,
    });
    let cut_short = first_crash(run, APP, began).unwrap_or(run.trace.last());
    let (ended, answer) = end.unwrap_or((cut_short, None));
    Visit { request, began, asked, ended, answer }
}

fn missing<'r>(run: &Run<'r>, request: &Request, began: u32, shown: &Items) -> Option<&'r str> {
    let earlier = run.notes(0).iter().take_while(|(event, ..)| *event < began);
    let added = earlier.filter_map(|(.., note)| match note {
        Note::Answered { request: it, .. } if it.key == request.key => it.item.as_deref(),
        _ => None,
    });
    let first = run.settings.hashing.is_initial_cart(request.key).then_some(BOOK);
    first.into_iter().chain(added).find(|item| !shown.contains(*item))
}
