//! The outcomes of any run: a row for each alert and each read, one for all readings, and rows for
//! the state in which the cluster ends.

mod causes;
mod cluster;
mod obstacles;
mod requests;

use super::Run;
use super::facts::requests::{Order, Request, action_of, requests};
use crate::Replication;
use crate::engine::machine::Action;
use lesson::telling::{DeliveryObstacle, Outcome};
use pieces::causes::outage;

/// An order, and its request if the client has sent one.
type Task<'r> = (Order<'r>, Option<Request>);

pub(super) fn outcomes(run: &Run) -> Vec<Outcome> {
    let mut all = Vec::new();
    let mut checks = Vec::new();
    let mut readings = Vec::new();
    for task in tasks(run) {
        let (order, _) = &task;
        if asks_for(order, Action::Alert) {
            all.push(requests::alert(run, &task));
        } else if asks_for(order, Action::Read) || asks_for(order, Action::Reset) {
            checks.push(requests::operator(run, &task));
        } else if (run.settings.sensor(1)..run.settings.stream()).contains(&order.node) {
            readings.push(task);
        }
    }
    // A full card drops its last requests, and an alert matters most.
    all.extend(checks);
    all.extend(requests::readings(run, &readings));
    all.extend([cluster::further_alerts(run), cluster::agreement(run)]);
    if is_replicated(run) {
        all.push(cluster::database(run));
    }
    all.push(cluster::operator_contact(run));
    all
}

fn is_replicated(run: &Run) -> bool {
    run.settings.replication == Replication::Raft
}

fn asks_for(order: &Order, ask: Action) -> bool {
    action_of(order) == Some(ask)
}

/// Pairs the orders with their requests. A client sends them in turn, and forgets them in a crash.
fn tasks<'r>(run: &Run<'r>) -> Vec<Task<'r>> {
    let mut sent = requests(run);
    let mut all = Vec::new();
    for order in run.orders() {
        let follows = |it: &Request| {
            it.follows(&order)
                && outage(run.trace, order.node, order.due_event, it.sent)
                    != Some(DeliveryObstacle::Down(order.node))
        };
        let request = sent.iter().position(follows).map(|index| sent.remove(index));
        all.push((order, request));
    }
    all
}
