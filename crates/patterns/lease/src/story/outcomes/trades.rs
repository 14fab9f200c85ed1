//! The result of one trade and its cause, and the nodes at which traders can still buy in the end.

use super::{ordered_price, overwritten, setback, stored_before, why_not_begun};
use crate::kit::words::{capitalize, listed};
use crate::lesson::telling::{Obstacle, Outcome};
use crate::sim::NodeId;
use crate::story::Run;
use crate::story::facts::requests::{Trade, Update};
use crate::text::{node, price};
use pieces::causes::{Order, barrier, because, clause, outage};

/// Returns the outcome of `order`, which is one of `orders`.
pub(super) fn outcome(run: &Run, order: &Order, orders: &[Order], updates: &[Update]) -> Outcome {
    let trader = run.trace.name(order.node);
    let own = orders.iter().filter(|it| it.node == order.node);
    let place = match own.clone().take_while(|it| it.key != order.key).count() {
        0 if own.count() == 1 => "",
        0 => "first ",
        1 => "second ",
        _ => "next ",
    };
    let row = |event, result: &str, cell: &str, cause: String| {
        let outcome = Outcome::new(event, format!("{trader} {result}.")).because(cause);
        outcome.row(&order.key, &format!("{trader}’s {place}trade"), cell)
    };
    let Some(trade) = Trade::all(run).into_iter().find(|it| Some(it.began) == order.event) else {
        return row(order.due, "does not buy", "Not made", why_not_begun(run, order));
    };
    let Some(paid) = trade.paid else {
        return row(trade.ended, "gets no price", "No price", why_unanswered(run, &trade));
    };
    let newer = stored_before(updates, trade.began).and_then(|it| overwritten(updates, it));
    let amount = price(paid);
    let (result, mut cell) = match trade.missed_price(run).map(price) {
        Some(old) if newer == Some(paid) => {
            (format!("pays {amount} while the store says {old}"), format!("Overwritten {amount}"))
        }
        Some(_) => (format!("buys at the outdated {amount}"), format!("Outdated {amount}")),
        None => (format!("buys at {amount}"), format!("Pays {amount}")),
    };
    let mut cause = why_paid(run, &trade, orders, updates);
    if order.due < trade.began {
        cell = format!("{amount}, late");
        cause = format!("The trade waits until the computer resumes. {cause}");
    }
    row(trade.ended, &result, &cell, cause)
}

fn why_unanswered(run: &Run, trade: &Trade) -> String {
    let Trade { trader, began, ended, .. } = *trade;
    let asked = node(trade.node);
    let direct = setback(run, &[trader, trade.node], began, ended);
    let direct = outage(run.trace, trader, began, ended).or(direct);
    match setback(run, &[trade.node, run.settings.store()], began, ended) {
        Some(obstacle) if direct.is_none() => format!(
            "{asked} has no copy that it may use, so it asks the store. But {}.",
            clause(run, obstacle, ended)
        ),
        _ => format!("No answer arrives in time{}.", because(run, direct, ended)),
    }
}

fn why_paid(run: &Run, trade: &Trade, orders: &[Order], updates: &[Update]) -> String {
    let source =
        if trade.is_from_copy(run) { "answers from its own copy" } else { "asks the store" };
    let source = format!("{} {source}.", node(trade.node));
    if trade.missed_price(run).is_some() {
        return format!("{source} It is not told when another node changes the price.");
    }
    if updates.iter().all(|it| it.began > trade.ended) {
        return format!("{source} No node has changed the price by then.");
    }
    if !run.settings.is_leased() {
        return source;
    }
    let Some(stored) = stored_before(updates, trade.ended) else {
        return format!("{source} No change has been saved by then.");
    };
    let later = orders.iter().filter(|it| (stored.began + 1..trade.began).contains(&it.due));
    match later.filter_map(ordered_price).next_back() {
        Some(other) => format!("{source} The store does not have the change to {other}."),
        None => format!("{source} The last saved change is from {}.", node(stored.op.at)),
    }
}

pub(super) fn sellers(run: &Run) -> Outcome {
    let last = run.trace.last();
    let lease = run.settings;
    let blocked = lease.clients().filter_map(|id| sales_obstacle(run, id));
    let mut clauses: Vec<String> = blocked.map(|it| clause(run, it, last)).collect();
    let cell = format!("{} of {}", usize::from(lease.nodes) - clauses.len(), lease.nodes);
    clauses.dedup();
    clauses.truncate(3);
    let cause = if clauses.is_empty() {
        "Every node is running, and a trader can reach it.".to_string()
    } else {
        format!("{}.", capitalize(&listed(&clauses)))
    };
    Outcome::new(last, format!("In the end, {cell} nodes can give a trader a price."))
        .because(cause)
        .row("sellers", "Nodes that answer", &cell)
        .lasting()
}

/// Returns the fault that keeps the node from answering either trader at the end of the run.
fn sales_obstacle(run: &Run, id: NodeId) -> Option<Obstacle> {
    let last = run.trace.last();
    let lease = run.settings;
    let [first, second] = [1, 2].map(|number| barrier(run, id, lease.trader_id(number), last));
    let slot = run.end.world.slot(id);
    let copy = lease.servable_price(slot.node.client()?, slot.clock.monotonic(run.end.now()));
    second.and(first).or(barrier(run, id, lease.store(), last).filter(|_| copy.is_none()))
}
