//! Tells what Ana and the crowd get in any run, how each change of the nodes ends, and the state
//! in which the store is left.

mod ana;
mod changes;
mod crowd;
mod store;

use super::Run;
use super::facts::order::Order;
use super::obstacles::clause;
use crate::engine::message::Command;
use crate::engine::placement::COORDINATOR;
use crate::kit::words::capitalize;
use crate::lesson::telling::{Obstacle, Outcome};
use crate::live::duration;
use crate::sim::{NodeId, Span};

/// The step in which waits are compared. A smaller difference does not count.
const WAIT_STEP: Span = Span::ms(500);

pub(super) fn outcomes(run: &Run) -> Vec<Outcome> {
    let mut all = ana::outcomes(run);
    if run.settings.settings.traffic > 0 {
        all.push(crowd::outcome(run));
    }
    for order in Order::all(run, COORDINATOR) {
        if let Command::Change(change) = *order.command {
            all.push(changes::outcome(run, &order, change));
        }
    }
    all.extend([store::usable_carts(run), store::coordination(run)]);
    all
}

/// Gives `outcome` the row of `order`. The cell includes the wait, if that is long.
fn with_row(run: &Run, outcome: Outcome, order: &Order, subject: &str, cell: &str) -> Outcome {
    let wait = order.wait_until(run, outcome.event);
    if wait < WAIT_STEP {
        return outcome.row(&order.key, subject, cell);
    }
    let outcome = outcome.row(&order.key, subject, &format!("{cell} in {}", duration(wait)));
    let steps = wait.0 / WAIT_STEP.0;
    outcome.compared_as(&format!("{cell} {steps}")).costing(steps)
}

/// Says that `node` is stopped at `event`, and what its `role` is.
fn stopped(run: &Run, node: NodeId, event: u32, role: &str) -> String {
    let obstacle = run.stoppage(node, event).unwrap_or(Obstacle::Paused(node));
    capitalize(&format!("{}, and {role}.", clause(run, obstacle, event)))
}

/// Joins the first two different `sentences`.
fn first_causes(mut sentences: impl Iterator<Item = String>) -> String {
    let first = sentences.next().unwrap_or_default();
    match sentences.find(|other| *other != first) {
        Some(second) => format!("{first} {second}"),
        None => first,
    }
}
