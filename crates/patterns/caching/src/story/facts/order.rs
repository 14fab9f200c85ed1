//! The commands that a script or a link orders, whether or not their server takes them.

use super::requests::{Visit, Write, visits, writes};
use crate::Caching;
use crate::engine::commands::Command;
use crate::engine::protocol::{SERVER_A, SERVER_B};
use crate::story::Run;
use lesson::telling;
use sim::{NodeId, Time};

pub(crate) struct Order {
    /// Its description and time, which no fault or other request changes.
    pub(crate) key: String,
    pub(crate) server: NodeId,
    pub(crate) due: Time,
    /// The event at which it reaches its server. If that stays paused, the next one after `due`.
    pub(crate) event: u32,
    /// Number of reads, which is 0 for a write.
    pub(crate) size: usize,
    pub(crate) visit: Option<Visit>,
    pub(crate) write: Option<Write>,
}

impl Order {
    /// Returns the orders, earliest first.
    pub(crate) fn all(run: &Run) -> Vec<Order> {
        let mut all: Vec<Order> = Vec::new();
        let mut visits = visits(run.end);
        let writes = writes(run.end);
        for listed @ telling::PlannedCommand { intervention, .. } in &run.orders() {
            let Some(mut order) = Order::new(run, listed) else { continue };
            while all.iter().any(|other| other.key == order.key) {
                order.key.push('+');
            }
            let index = visits.iter().position(|visit| Some(visit.began) == intervention.event);
            order.visit = index.map(|index| visits.remove(index));
            order.write =
                writes.iter().find(|write| Some(write.began) == intervention.event).copied();
            all.push(order);
        }
        all
    }

    fn new(run: &Run, listed: &telling::PlannedCommand<Caching>) -> Option<Order> {
        let telling::PlannedCommand { intervention, node: server, command, .. } = *listed;
        let due = intervention.time.filter(|_| [SERVER_A, SERVER_B].contains(&server))?;
        let size = match *command {
            Command::Write(_) => 0,
            Command::Read => 1,
            Command::Rush(count) | Command::Browse(count) => count as usize,
        };
        let event = intervention.event.unwrap_or(run.trace.last().min(run.trace.event_at(due) + 1));
        let key = format!("{} at {}", intervention.text, due.0);
        Some(Order { key, server, due, event, size, visit: None, write: None })
    }
}
