//! Tells what the customers pay and get in any run, and whether Ana could buy again in the end.

mod purchase;
mod setbacks;

use super::Run;
use super::facts::{Payment, unshipped};
use crate::Idempotency;
use crate::engine::message::{Note, Pay, RUSH};
use crate::engine::phone::Phase;
use crate::engine::protocol::{self, ANA, CROWD, SERVICE, WAREHOUSE};
use lesson::kit::words::{capitalize, english_list, pluralize};
use lesson::telling::{Outcome, PlannedCommand};
use pieces::causes::{obstacle_clause, one_way_obstacle};
use purchase::PurchaseRows;
use setbacks::stopped;
use sim::{NodeId, OpId};

pub(super) fn outcomes(run: &Run) -> Vec<Outcome> {
    let mut all = Vec::new();
    for (index, order) in orders(run, Pay::Once).into_iter().enumerate() {
        let first = first_purchase(run, &order);
        let due = order.time.unwrap_or_default();
        let rows = PurchaseRows { key: order.key, number: index + 1, due };
        all.extend(match first {
            Some(number) => rows.outcomes(run, &Payment::of_ana(run, number)),
            None => rows.unstarted(run, order.event.unwrap_or(run.trace.last())),
        });
    }
    for order in orders(run, Pay::Rush) {
        let (outcome, cell) = match first_purchase(run, &order) {
            Some(first) => group(run, ANA, first, RUSH),
            None => no_group(run, ANA, order.event.unwrap_or(run.trace.last())),
        };
        all.push(outcome.row(&order.key, "The rush", &cell));
    }
    if run.settings.has_crowd() {
        let (outcome, cell) = group(run, CROWD, 1, run.settings.customers - 1);
        all.push(outcome.row("crowd", "Other customers", &cell));
    }
    all.push(next_purchase(run));
    all
}

/// Returns the orders of one kind that become due.
fn orders<'r>(run: &Run<'r>, kind: Pay) -> Vec<PlannedCommand<'r, Idempotency>> {
    let mut all = run.orders();
    all.retain(|order| order.time.is_some() && *order.command == kind);
    all
}

/// Returns the number of the first purchase that `command` starts, if the phone takes it.
fn first_purchase(run: &Run, command: &PlannedCommand<Idempotency>) -> Option<u32> {
    let mut number = 1;
    for (event, _, note) in run.notes(0).iter().filter(|(_, node, _)| *node == ANA) {
        match note {
            _ if Some(*event) == command.event => return Some(number),
            Note::Pays(_) => number += 1,
            Note::Rush(count) => number += count,
            _ => {}
        }
    }
    None
}

fn no_group(run: &Run, node: NodeId, event: u32) -> (Outcome, String) {
    let cause = stopped(run, node, event).unwrap_or_default();
    (
        Outcome::new(event, "The rush of purchases never starts.")
            .because(cause)
            .failed_results(usize::MAX),
        "No purchases".into(),
    )
}

/// Sums up the `size` purchases of `node` from number `first` on, as an outcome and its cell.
fn group(run: &Run, node: NodeId, first: u32, size: u32) -> (Outcome, String) {
    let is_theirs = |id: OpId| id.node == node && (first..first + size).contains(&id.number);
    let mut purchases = protocol::phone(run.end.world, node).purchases.clone();
    purchases.retain(|it| is_theirs(it.id()));
    let Some((event, ..)) = run.notes(0).iter().rfind(|(_, at, _)| *at == node) else {
        return no_group(run, node, run.trace.last());
    };
    let keys = protocol::service(run.end.world).charges.iter();
    let charges = keys.filter(|key| is_theirs(key.purchase)).count();
    let unconfirmed = purchases.iter().filter(|it| it.phase != Phase::Paid).count();
    let mut totals = vec![pluralize(charges as u64, "charge")];
    for (count, noun) in
        [(unshipped(run, &is_theirs), "missing parcel"), (unconfirmed, "unknown result")]
    {
        if count > 0 {
            totals.push(pluralize(count as u64, noun));
        }
    }
    let subject = match (node, size) {
        (CROWD, 1) => "The other customer ends up".to_string(),
        (CROWD, _) => format!("The {size} other customers end up"),
        _ => format!("A rush of {size} purchases ends"),
    };
    purchases.retain(|it| it.phase != Phase::Paid || !has_one_effect(run, it.id()));
    let cause = match purchases.last() {
        Some(flawed) => {
            let cause = purchase::why_flawed(run, &Payment::of(run, flawed.id()));
            format!("One purchase shows what goes wrong. {cause}")
        }
        None => "Each purchase gets “Paid” before its attempts run out.".to_string(),
    };
    let outcome = Outcome::new(*event, format!("{subject} with {}.", english_list(&totals)));
    let flawed = purchases.len();
    let go = if flawed == 1 { "goes" } else { "go" };
    (outcome.because(cause).failed_results(flawed), format!("{flawed} of {size} {go} wrong"))
}

/// Whether `purchase` has exactly one charge and one parcel.
fn has_one_effect(run: &Run, purchase: OpId) -> bool {
    let parcels = &protocol::warehouse(run.end.world).parcels;
    let charges = protocol::service(run.end.world).charges();
    charges
        .filter(|(_, key)| key.purchase == purchase)
        .map(|(id, _)| parcels.get(&id))
        .eq([Some(&1)])
}

fn next_purchase(run: &Run) -> Outcome {
    let end = run.trace.last();
    let ways = [(ANA, SERVICE), (SERVICE, ANA), (SERVICE, WAREHOUSE)];
    let obstacles = ways.map(|(from, to)| one_way_obstacle(run, from, to, end));
    let (fate, cell) = match obstacles {
        _ if run.crash_or_pause(ANA, end).is_some() => ("could not even start", "Cannot start"),
        [Some(_), ..] => ("would get no charge and no reply", "No charge, no reply"),
        [_, Some(_), Some(_)] => ("would be charged, with no reply or parcel", "Only charged"),
        [_, Some(_), None] => ("would be charged and shipped, with no reply", "Shipped, no reply"),
        [_, None, Some(_)] => ("would be paid, but its parcel would wait", "Paid, not shipped"),
        [None, None, None] => ("would get through, unless a new fault hits it", "Gets through"),
    };
    let deciding = if obstacles[0].is_some() { &obstacles[..1] } else { &obstacles[1..] };
    let clauses: Vec<_> =
        deciding.iter().flatten().map(|it| obstacle_clause(run, *it, end)).collect();
    let outcome = Outcome::new(end, format!("A later purchase by Ana {fate}."));
    let outcome = outcome.row("later", "A later purchase", cell).lasting();
    if clauses.is_empty() {
        return outcome.because("In the end, requests, replies and orders all have an open path.");
    }
    outcome.because(format!("{}.", capitalize(&clauses.join(", and ")))).failed()
}
