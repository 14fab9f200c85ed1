//! A client's request, with its outcome.

use crate::json;
use crate::protocol::Command;
use serde_json::Value;
use sim::{NodeId, Span, Time};
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Request {
    /// The `id` of its messages, which is unique in the run.
    pub id: u32,
    pub client: NodeId,
    pub server: NodeId,
    /// The request's type, such as "write".
    pub kind: &'static str,
    /// The request's fields, without `id` and `token`.
    pub fields: Rc<Value>,
    /// The same fields as JSON text, in their original order.
    pub(crate) text: Rc<str>,
    pub began: Time,
    /// The time of the outcome.
    pub ended: Option<Time>,
    pub outcome: Outcome,
    /// The positions of its start and its end among those of all requests.
    pub(crate) order: (u32, u32),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Outcome {
    /// The client is waiting.
    Open,
    /// The request succeeded, with these fields in its answer.
    Answered(Rc<Value>),
    /// The request must have no effect.
    Refused,
    /// The client stopped waiting, so the request may or may not take effect.
    TimedOut,
}

impl Request {
    pub(super) fn new(id: u32, client: NodeId, command: &Command, at: (Time, u32)) -> Request {
        Request {
            id,
            client,
            server: command.to,
            kind: command.kind,
            fields: Rc::new(json::parse(&command.fields)),
            text: command.fields.clone(),
            began: at.0,
            ended: None,
            outcome: Outcome::Open,
            order: (at.1, u32::MAX),
        }
    }

    pub(super) fn end(&mut self, outcome: Outcome, at: (Time, u32)) {
        (self.outcome, self.ended, self.order.1) = (outcome, Some(at.0), at.1);
    }

    /// Returns a field of the answer, if the request succeeded and its answer has that field.
    pub fn answer_field(&self, field: &str) -> Option<&Value> {
        match &self.outcome {
            Outcome::Answered(fields) => fields.get(field),
            _ => None,
        }
    }

    pub fn is_confirmed(&self) -> bool {
        matches!(self.outcome, Outcome::Answered(_))
    }

    /// Whether the request succeeded before `later` was sent.
    pub(crate) fn precedes(&self, later: &Request) -> bool {
        self.is_confirmed() && self.order.1 < later.order.0
    }

    /// Whether the request succeeded at least `span` before `later` was sent.
    pub(crate) fn precedes_by(&self, span: Span, later: &Request) -> bool {
        self.is_confirmed() && self.ended.is_some_and(|ended| ended.after(span) <= later.began)
    }

    /// Whether the answer to `observer` may show the effect of this request.
    pub(crate) fn may_affect(&self, observer: &Request) -> bool {
        self.outcome != Outcome::Refused && self.order.0 < observer.order.1
    }
}
