//! Messages, timers and the commands that make a client send a request.

use crate::json;
use crate::scene::values::literal;
use sim::NodeId;
use std::fmt;
use std::rc::Rc;

/// The type of the message that `refuse` sends.
pub const REFUSAL_KIND: &str = "refused";

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Message {
    /// The message's `type`.
    pub kind: Rc<str>,
    /// A JSON object, which includes the `id` if there is one.
    pub fields: Rc<str>,
}

impl Message {
    /// Whether `reply` or `refuse` would send such a message.
    pub fn is_answer(&self) -> bool {
        self.kind.ends_with("_ok") || self.is_refusal()
    }

    pub fn is_refusal(&self) -> bool {
        *self.kind == *REFUSAL_KIND
    }

    /// Returns the type and every field: `pay_ok {receipt: 1, id: 3}`.
    pub(crate) fn whole(&self) -> String {
        match literal(&self.fields).as_str() {
            "{}" => self.kind.to_string(),
            fields => format!("{} {fields}", self.kind),
        }
    }
}

impl fmt::Display for Message {
    /// Writes the type and the fields other than `id`: `pay_ok {receipt: 1}`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match json::show_fields(&self.fields).as_str() {
            "{}" => f.write_str(&self.kind),
            fields => write!(f, "{} {fields}", self.kind),
        }
    }
}

/// An order to a client to send a request.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Command {
    /// The server.
    pub to: NodeId,
    /// The request's type.
    pub kind: &'static str,
    /// A JSON object, without `id` and `token`.
    pub fields: Rc<str>,
}

impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        Message { kind: self.kind.into(), fields: self.fields.clone() }.fmt(f)
    }
}

#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// A server runs its `start` handler for the first time.
    Start,
    /// A server runs the handler with this index in its outline.
    Handler(u8),
    /// The judge looks at the servers' state, even if their code does nothing.
    Watch,
    /// A client repeats the request with this id.
    Retry(u32),
    /// The request with this id has missed the deadline for a prompt answer.
    Overdue(u32),
    /// A client stops waiting for the request with this id.
    GiveUp(u32),
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Timer::Start => f.write_str("start"),
            Timer::Handler(index) => write!(f, "handler {}", u16::from(*index) + 1),
            Timer::Watch => f.write_str("watch"),
            Timer::Retry(_) => f.write_str("retry"),
            Timer::Overdue(_) => f.write_str("deadline"),
            Timer::GiveUp(_) => f.write_str("timeout"),
        }
    }
}
