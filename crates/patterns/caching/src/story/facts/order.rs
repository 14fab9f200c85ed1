//! The commands that a script or a link orders, whether or not their server takes them.

use super::requests::{Visit, Write, visits, writes};
use crate::engine::commands::Command;
use crate::engine::protocol::{SERVER_A, SERVER_B};
use crate::run::trace::PlannedIntervention;
use crate::sim::sorted::sort_by_key;
use crate::sim::{NodeId, Time};
use crate::story::Run;

pub(crate) struct Order {
    /// Its description and time, which no fault or other request changes.
    pub key: String,
    pub server: NodeId,
    pub due: Time,
    /// The event at which it reaches its server. If that stays paused, the next one after `due`.
    pub event: u32,
    /// Number of reads, which is 0 for a write.
    pub size: usize,
    pub visit: Option<Visit>,
    pub write: Option<Write>,
}

impl Order {
    /// Returns the orders, earliest first.
    pub(crate) fn all(run: &Run) -> Vec<Order> {
        let mut all: Vec<Order> = Vec::new();
        let mut visits = visits(run.end);
        let writes = writes(run.end);
        for act in &run.trace.acts {
            let Some(mut order) = Order::parse(run, act) else { continue };
            while all.iter().any(|other| other.key == order.key) {
                order.key.push('+');
            }
            let index = visits.iter().position(|visit| Some(visit.began) == act.event);
            order.visit = index.map(|index| visits.remove(index));
            order.write = writes.iter().find(|write| Some(write.began) == act.event).copied();
            all.push(order);
        }
        sort_by_key(&mut all, |order| order.due);
        all
    }

    /// Reads the description of `act`, because a command that no server takes leaves no note.
    fn parse(run: &Run, act: &PlannedIntervention) -> Option<Order> {
        let due = act.time.filter(|_| !act.skipped)?;
        let (addressee, command) = act.text.split_once(": ")?;
        let is_named = |server: &NodeId| addressee.starts_with(run.trace.name(*server));
        let server = [SERVER_A, SERVER_B].into_iter().find(is_named)?;
        let size = match command.strip_prefix(&Command::Read.to_string()) {
            Some(rest) => rest.split(' ').find_map(|word| word.parse().ok()).unwrap_or(1),
            None => 0,
        };
        let event = act.event.unwrap_or(run.trace.last().min(run.trace.event_at(due) + 1));
        let key = format!("{} at {}", act.text, due.0);
        Some(Order { key, server, due, event, size, visit: None, write: None })
    }
}
