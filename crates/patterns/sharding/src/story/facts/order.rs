//! The commands that a script or a link orders, whether or not their server takes them.

use super::Run;
use crate::engine::message::Command;
use crate::engine::placement::Key;
use lesson::telling;
use sim::{NodeId, Span, Time};

pub(crate) struct Order<'r> {
    pub(crate) key: String,
    pub(crate) command: &'r Command,
    pub(crate) due: Time,
    /// The event at which it reaches its server. If that stays paused, the next one after `due`.
    pub(crate) event: u32,
    pub(crate) is_taken: bool,
}

impl<'r> Order<'r> {
    /// Returns the orders for `node`, earliest first.
    pub(crate) fn all(run: &Run<'r>, node: NodeId) -> Vec<Order<'r>> {
        let mut all: Vec<Order> = Vec::new();
        for telling::PlannedCommand { key, intervention, command, node: own, .. } in run.orders() {
            let Some(due) = intervention.time.filter(|_| own == node) else { continue };
            let event =
                intervention.event.unwrap_or(run.trace.last().min(run.trace.event_at(due) + 1));
            let is_taken = intervention.event.is_some() && intervention.no_effect.is_none();
            all.push(Order { key, command, due, event, is_taken });
        }
        all
    }

    /// Returns the item that it adds to a cart.
    pub(crate) fn item(&self) -> Option<&'r str> {
        if let Command::Add(_, item) = self.command { Some(item) } else { None }
    }

    pub(crate) fn cart(&self) -> Option<Key> {
        match self.command {
            Command::View(cart) | Command::Add(cart, _) => Some(*cart),
            Command::Change(_) => None,
        }
    }

    pub(crate) fn wait_until(&self, run: &Run, event: u32) -> Span {
        run.trace.record(event).time.since(self.due)
    }
}
