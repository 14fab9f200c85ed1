//! The commands that a script or a link orders, whether or not their server takes them.

use super::Run;
use crate::engine::placement::Key;
use crate::sim::{NodeId, Span, Time};
use pieces::causes;

pub(crate) struct Order<'r> {
    /// Its description and time, which no fault or other request changes.
    pub key: String,
    /// The description, such as "view cart 63". A command that is not taken leaves nothing else.
    pub command: &'r str,
    pub due: Time,
    /// The event at which it reaches its server. If that stays paused, the next one after `due`.
    pub event: u32,
    pub is_taken: bool,
}

impl<'r> Order<'r> {
    /// Returns the orders for `node`, earliest first.
    pub fn all(run: &Run<'r>, node: NodeId) -> Vec<Order<'r>> {
        let mut all: Vec<Order> = Vec::new();
        for causes::Order { act, command, node: own, .. } in causes::Order::all(run.trace) {
            let Some(due) = act.time.filter(|_| own == node) else { continue };
            let repeats = all.iter().filter(|it| (it.command, it.due) == (command, due)).count();
            let key = format!("{command}/{}/{repeats}", due.0);
            let event = act.event.unwrap_or(run.trace.last().min(run.trace.event_at(due) + 1));
            let is_taken = act.event.is_some() && act.void.is_none();
            all.push(Order { key, command, due, event, is_taken });
        }
        all
    }

    /// Returns the item that it adds to a cart.
    pub fn item(&self) -> Option<&'r str> {
        self.command.split(['“', '”']).nth(1)
    }

    pub fn cart(&self) -> Option<Key> {
        self.command.rsplit(' ').next()?.parse().ok()
    }

    pub fn wait_until(&self, run: &Run, event: u32) -> Span {
        run.trace.record(event).time.since(self.due)
    }
}
