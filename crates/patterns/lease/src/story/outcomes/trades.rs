//! The result of one trade and its cause, and the nodes at which traders can still buy in the end.

use super::holders::lease_obstacle;
use super::{Order, TOLERANCE, ordered_price, overwritten, setback, stored_before, why_not_begun};
use crate::engine::algorithm::Line;
use crate::story::Run;
use crate::story::facts::requests::{Fate, Trade, Update};
use crate::text::{node, price};
use lesson::kit::words::capitalize;
use lesson::telling::Outcome;
use pieces::causes::{
    because_clause, connection_obstacle, obstacle_clause, outage, with_wait_and_holdups,
};
use sim::NodeId;

/// Returns the outcome of `order`, which is one of `orders`.
pub(super) fn outcome(run: &Run, order: &Order, orders: &[Order], updates: &[Update]) -> Outcome {
    let trader = run.trace.name(order.node);
    let trade = Trade::all(run).into_iter().find(|it| Some(it.began) == order.event);
    let subject = subject(run, order, orders, trade);
    let row = |event, result: &str, cell: &str, cause: String| {
        let outcome = Outcome::new(event, format!("{trader} {result}.")).because(cause);
        outcome.row(&order.key, &subject, cell)
    };
    let Some(trade) = trade else {
        return row(order.due_event, "does not buy", "Not made", why_not_begun(run, order))
            .failed();
    };
    let Some(paid) = trade.paid else {
        return row(trade.ended, "gets no price", "No price", why_unanswered(run, &trade)).failed();
    };
    let newer = stored_before(updates, trade.began).and_then(|it| overwritten(updates, it));
    let amount = price(paid);
    let (result, cell) = match trade.missed_price(run).map(price) {
        Some(old) if newer == Some(paid) => {
            (format!("pays {amount} while the store says {old}"), format!("Overwritten {amount}"))
        }
        Some(_) => (format!("buys at the outdated {amount}"), format!("Outdated {amount}")),
        None => (format!("buys at {amount}"), format!("Pays {amount}")),
    };
    let outcome = row(trade.ended, &result, &cell, why_paid(run, &trade, orders, updates));
    with_wait_and_holdups(run, outcome, order.time.unwrap_or_default(), TOLERANCE)
        .failed_results(usize::from(trade.missed_price(run).is_some()))
}

/// Names a trade by its place among the trader's own. An early takeover can swap those places,
/// and then the node identifies the trade.
fn subject(run: &Run, order: &Order, orders: &[Order], trade: Option<Trade>) -> String {
    let trader = run.trace.name(order.node);
    let is_own = |it: &&Order| it.node == order.node;
    let place_in = |all: &[Order]| all.iter().filter(is_own).position(|it| it.key == order.key);
    if let Some(trade) = trade
        && place_in(orders) != place_in(&Order::all_as_listed(run.trace))
    {
        return format!("{trader} at {}", node(trade.node));
    }
    let place = match place_in(orders) {
        _ if orders.iter().filter(is_own).count() == 1 => "",
        Some(0) => "first ",
        Some(1) => "second ",
        _ => "next ",
    };
    format!("{trader}’s {place}trade")
}

/// Returns a clause about the fault that keeps the change `order` from being saved by `event`.
fn why_unsaved(run: &Run, order: &Order, updates: &[Update], event: u32) -> String {
    let stoppage = run.crash_or_pause(order.node, order.due_event);
    let Some(update) = updates.iter().find(|it| Some(it.began) == order.event) else {
        return because_clause(run, stoppage, event);
    };
    let obstacle = match update.fate {
        Fate::Fenced(_) if update.ended < event && update.token > 0 => {
            return ", because a newer lease has made its token outdated".to_string();
        }
        Fate::NoLease => match lease_obstacle(run, order.node, update.ended) {
            None => return format!(", because {} had no lease", node(order.node)),
            obstacle => obstacle,
        },
        _ => {
            let end = update.ended.min(event);
            let path = [order.node, run.settings.store()];
            let setback = setback(run, &path, update.began, end);
            // The writer's later crash is not to blame for a write that could not arrive anyway.
            let blocked = connection_obstacle(run, order.node, run.settings.store(), update.began);
            blocked.and(setback).or(outage(run.trace, order.node, order.due_event, end)).or(setback)
        }
    };
    because_clause(run, obstacle, event)
}

fn why_unanswered(run: &Run, trade: &Trade) -> String {
    let Trade { trader, began, ended, .. } = *trade;
    let asked = node(trade.node);
    let direct = setback(run, &[trader, trade.node], began, ended);
    let direct = outage(run.trace, trader, began, ended).or(direct);
    match setback(run, &[trade.node, run.settings.store()], began, ended) {
        Some(obstacle) if direct.is_none() => format!(
            "{asked} has no copy that it may use, so it asks the store. But {}.",
            obstacle_clause(run, obstacle, ended)
        ),
        _ => format!("No answer arrives in time{}.", because_clause(run, direct, ended)),
    }
}

fn why_paid(run: &Run, trade: &Trade, orders: &[Order], updates: &[Update]) -> String {
    let source =
        if trade.is_from_copy(run) { "answers from its own copy" } else { "asks the store" };
    let source = format!("{} {source}.", node(trade.node));
    if trade.missed_price(run).is_some() {
        let is_replaced =
            |it: &Update| it.op.node != trade.node && overwritten(updates, it).is_none();
        if !run.settings.is_enabled(Line::StepDown)
            && stored_before(updates, trade.ended).is_some_and(is_replaced)
        {
            return format!("{source} It ignores its deadline, so it still trusts that copy.");
        }
        if run.settings.is_leased()
            && stored_before(updates, trade.ended).and_then(|it| overwritten(updates, it))
                == trade.paid
        {
            return format!("{source} It does not know that the store has accepted a late write.");
        }
        return format!("{source} It is not told when another node changes the price.");
    }
    let changes =
        orders.iter().filter(|it| it.due_event < trade.began && ordered_price(it).is_some());
    let explain = |order| why_unsaved(run, order, updates, trade.ended);
    let why_none = changes.clone().next().map(explain).unwrap_or_default();
    if updates.iter().all(|it| it.began > trade.ended) {
        return format!("{source} No node has changed the price by then{why_none}.");
    }
    if !run.settings.is_leased() {
        return source;
    }
    let Some(stored) = stored_before(updates, trade.ended) else {
        return format!("{source} No change has been saved by then{why_none}.");
    };
    let writer = node(stored.op.node);
    if let Some(newer) = overwritten(updates, stored).map(price) {
        return format!("{source} The store has let a late write of {writer} overwrite {newer}.");
    }
    let later = changes.rev().find(|it| it.due_event > stored.began);
    match later.and_then(ordered_price).zip(later.map(explain)) {
        Some((other, why)) => {
            format!("{source} {writer} set this price. The change to {other} is not saved{why}.")
        }
        None => format!("{source} The last saved change is from {writer}."),
    }
}

/// Counts the pairs of a trader and a node between which a trade would work.
pub(super) fn further_trades(run: &Run) -> Outcome {
    let lease = run.settings;
    let last = run.trace.last();
    let routes = 2 * usize::from(lease.nodes);
    let mut open = routes;
    let mut stranded = 0;
    let mut clauses = Vec::new();
    for trader in [1, 2].map(|number| lease.trader_id(number)) {
        let own: Vec<_> =
            lease.clients().filter_map(|id| sales_obstacle(run, id, trader)).collect();
        open -= own.len();
        stranded += usize::from(own.len() == usize::from(lease.nodes));
        for why in own {
            if !clauses.contains(&why) && clauses.len() < 4 {
                clauses.push(why);
            }
        }
    }
    let cause = if clauses.is_empty() {
        let past = lease.clients().find_map(|id| outage(run.trace, id, 0, last));
        let past = past.map(|it| format!(", although {}", obstacle_clause(run, it, last)));
        format!("Every node now runs and can answer both traders{}.", past.unwrap_or_default())
    } else {
        format!("{}.", capitalize(&clauses.join(", and ")))
    };
    let share = format!("{open} of {routes} routes");
    let result = format!("In the end, traders can get an answer on {share} to a node.");
    Outcome::new(last, result)
        .because(cause)
        .row("trading", "Further trades", &format!("On {share}"))
        .failed_results(stranded)
        .costing((routes - open) as u64)
        .lasting()
}

/// Returns a clause about the fault that keeps the node from answering `trader` in the end.
fn sales_obstacle(run: &Run, id: NodeId, trader: NodeId) -> Option<String> {
    let last = run.trace.last();
    let lease = run.settings;
    let are_apart = |a, b| run.is_cut_off(a, b, last) && run.is_cut_off(b, a, last);
    if lease.clients().all(|it| are_apart(trader, it)) {
        return Some(format!("{} is cut off from every node", run.trace.name(trader)));
    }
    let is_apart = |number| are_apart(lease.trader_id(number), id);
    if is_apart(1) && is_apart(2) && run.crash_or_pause(id, last).is_none() {
        return Some(format!("{} is cut off from both traders", node(id)));
    }
    if let Some(obstacle) =
        run.crash_or_pause(trader, last).or(connection_obstacle(run, id, trader, last))
    {
        return Some(obstacle_clause(run, obstacle, last));
    }
    let slot = run.end.world.slot(id);
    let copy = lease.servable_price(slot.node.client()?, slot.clock.monotonic(run.end.now()));
    let obstacle = connection_obstacle(run, id, lease.store(), last).filter(|_| copy.is_none())?;
    Some(obstacle_clause(run, obstacle, last))
}
