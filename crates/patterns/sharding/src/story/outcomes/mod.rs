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
use lesson::kit::words::capitalize;
use lesson::telling::{DeliveryObstacle, Outcome};
use sim::{NodeId, Span};

/// The change in a wait that a shopper notices.
const NOTICED: Span = Span::ms(100);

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

/// Gives `outcome` the row of `order`, with its wait.
fn with_row(run: &Run, outcome: Outcome, order: &Order, subject: &str, cell: &str) -> Outcome {
    let wait = order.wait_until(run, outcome.event);
    outcome.row(&order.key, subject, cell).with_wait(wait, NOTICED)
}

/// Says that `node` is stopped at `event`, and what its `role` is.
fn stopped(run: &Run, node: NodeId, event: u32, role: &str) -> String {
    let obstacle = run.crash_or_pause(node, event).unwrap_or(DeliveryObstacle::Paused(node));
    capitalize(&format!("{}, and {role}.", clause(run, obstacle, event)))
}

/// Joins the first different `sentences`, up to `most`.
fn first_causes(sentences: impl Iterator<Item = String>, most: usize) -> String {
    let mut all = Vec::new();
    for sentence in sentences {
        if all.len() < most && !all.contains(&sentence) {
            all.push(sentence);
        }
    }
    all.join(" ")
}
