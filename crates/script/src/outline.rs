//! The result of a program's top level on one node: the initial state and the handlers.

use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outline {
    /// The initial `initial_disk`, as JSON.
    pub initial_disk: Rc<str>,
    /// The initial `initial_memory`, as JSON.
    pub initial_memory: Rc<str>,
    /// The handlers in the order of their registration. A timer is an index into this list.
    pub handlers: Vec<Handler>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Handler {
    /// The type given to `on`, or a name such as "every 100 ms".
    pub name: Rc<str>,
    /// The period in milliseconds, for a handler given to `every`.
    pub period: Option<u32>,
    /// The first line of the handler's function, counted from 1.
    pub first_line: u32,
    pub last_line: u32,
}

impl Outline {
    /// Returns the handler that `on` registered for the type `kind`.
    pub fn handler(&self, kind: &str) -> Option<&Handler> {
        self.handlers.iter().find(|handler| handler.period.is_none() && *handler.name == *kind)
    }
}
