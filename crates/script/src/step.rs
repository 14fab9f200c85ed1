//! The input and the output of one handler.

use std::rc::Rc;

/// The event that a node handles.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Input<'a> {
    /// A boot. It needs no handler.
    Start,
    /// The timer of the handler with this index in the [`Outline`](crate::Outline).
    Timer(u8),
    /// A request or a message. `fields` is a JSON object, which includes the `id` if there is one.
    Message { kind: &'a str, from: &'a str, fields: &'a str },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HandlerInput<'a> {
    /// The node's index in the program's list of nodes.
    pub node: usize,
    /// The node's `disk`, as JSON.
    pub disk: &'a str,
    /// The node's `memory`, as JSON.
    pub memory: &'a str,
    /// The node's own clock, in milliseconds.
    pub now: i64,
    pub input: Input<'a>,
}

/// The result of a handler that ended without an error.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HandlerOutput {
    pub disk: Rc<str>,
    pub memory: Rc<str>,
    pub effects: Vec<Effect>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Effect {
    /// The line of the source that called the API, counted from 1.
    pub line: u32,
    pub action: Action,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// From `send`, `reply` or `refuse`. `to` is an index into the program's nodes, followed by
    /// its other names. `fields` is a JSON object, which includes the `id` if there is one.
    Send {
        to: usize,
        kind: Rc<str>,
        fields: Rc<str>,
    },
    /// From `after`: sets or replaces a timer, with a wait in `least..=most` milliseconds.
    SetTimer {
        timer: u8,
        least: u32,
        most: u32,
    },
    CancelTimer {
        timer: u8,
    },
    /// From `log`: one line without control characters.
    Log(Rc<str>),
}
