//! The outcomes of any run: a row for each change and each trade, and rows for the lease and the
//! nodes in the end.

mod changes;
mod holders;
mod trades;

use super::Run;
use super::facts::requests::{Fate, Update};
use crate::Lease;
use crate::engine::message::Command;
use crate::engine::roles::{A, B};
use crate::text::price;
use lesson::telling::{self, DeliveryObstacle, Outcome};
use pieces::causes::{because_clause, message_obstacles, outage};
use sim::{NodeId, Span};

/// The largest change in a wait that a trader does not notice.
const TOLERANCE: Span = Span::ms(100);

type Order<'r> = telling::PlannedCommand<'r, Lease>;

pub(super) fn outcomes(run: &Run) -> Vec<Outcome> {
    let lease = run.settings;
    let updates = Update::all(run);
    let mut orders = run.orders();
    // With more nodes, the script has a line for each possible successor.
    let has_takeover = lease.is_leased() && outage(run.trace, A, 0, u32::MAX).is_some();
    orders.retain(|order| order.time.is_some() || (has_takeover && lease.nodes == 2));
    let mut all = Vec::new();
    for order in &orders {
        if order.node > lease.store() {
            all.push(trades::outcome(run, order, &orders, &updates));
        } else {
            all.extend(changes::outcome(run, order, &updates));
        }
    }
    if lease.is_leased() {
        all.extend([holders::last_holder(run), trades::further_trades(run), holders::overlap(run)]);
    } else {
        all.extend([trades::further_trades(run), changes::further_changes(run)]);
    }
    all
}

/// Returns the price that `order` sets, with its dollar sign.
fn ordered_price(order: &Order) -> Option<String> {
    let Command::Update(new) = *order.command else { return None };
    Some(price(new))
}

/// Returns the update whose price the store has just before `event`.
fn stored_before(updates: &[Update], event: u32) -> Option<&Update> {
    let stored = updates.iter().filter(|it| it.fate == Fate::Stored && it.ended < event);
    stored.max_by_key(|it| it.ended)
}

/// Returns the newer price that `update` replaces at the store.
fn overwritten(updates: &[Update], update: &Update) -> Option<i64> {
    stored_before(updates, update.ended).filter(|it| it.began > update.began).map(|it| it.price)
}

fn why_not_begun(run: &Run, order: &Order) -> String {
    if order.time.is_none() {
        let why =
            because_clause(run, holders::writing_barrier(run, B, order.due_event), order.due_event);
        return format!("This request waits for a takeover that never completes{why}.");
    }
    let why = because_clause(run, run.crash_or_pause(order.node, order.due_event), order.due_event);
    format!("The request never starts{why}.")
}

/// Returns the latest fault that hits a message among the nodes of `path` between two events.
fn setback(run: &Run, path: &[NodeId], from: u32, to: u32) -> Option<DeliveryObstacle> {
    let mut all = message_obstacles(run, to, &|it, _| {
        (from..to).contains(&it.send_event)
            && path.contains(&it.name.from)
            && path.contains(&it.name.to)
    });
    all.pop()
}
