//! Says why an order is lost, or is still waiting when its run ends.

use super::Run;
use super::facts::{PACKER_1, crash, event_of, job_before, lost_call, packer_of};
use crate::engine::algorithm::Line;
use crate::engine::message::Order;
use crate::engine::note::Note;
use crate::engine::progress::can_talk;
use crate::engine::protocol::{BROKER, Cluster, Node, SHOP};
use crate::kit::words::capitalize;
use crate::sim::simulation::Loss;
use crate::sim::{NodeId, Status};

/// Returns the event at which `order` is lost, and the cause.
pub(super) fn why_lost(run: &Run, order: Order) -> Option<(u32, String)> {
    if let Some(at) = event_of(run, 0, Note::Dropped(order)) {
        return Some((at, "The packer gives up on a bad address.".into()));
    }
    if run.settings.queue {
        let took = run.events(|note| *note == Note::Took(order)).pop()?;
        let packer = packer_of(run, took)?;
        let at = crash(run, packer, took)?.from;
        job_before(run, packer, at).filter(|job| job.order == order)?;
        return Some((at, format!("{packer} crashes between committing and shipping.")));
    }
    let (at, cause) = match lost_call(run, order) {
        Some((at, Loss::Down)) => (at, "Packer 1 is down when the shop calls it."),
        Some((at, _)) => (at, "The shop’s call does not get through the network."),
        None => {
            let ordered = event_of(run, 0, Note::Ordered(order))?;
            (crash(run, PACKER_1, ordered)?.from, "Packer 1 crashes with the only copy.")
        }
    };
    Some((at, cause.to_string()))
}

/// Returns the first obstacle on the rest of the way of `order`.
pub(super) fn why_waiting(run: &Run, order: Order) -> Option<String> {
    let world = run.end.world;
    let dock = run.settings.dock();
    let Some(broker) = world.broker() else {
        return obstacle(run, run.settings.node_of(PACKER_1), dock);
    };
    if order.number > broker.appended() {
        return obstacle(run, SHOP, BROKER);
    }
    let Some(partition) = broker.partitions.iter().find(|it| it.backlog().contains(&order)) else {
        let mut packers = run.settings.packer_ids().map(|packer| run.settings.node_of(packer));
        let holder = packers.find(|node| world.job(*node).is_some_and(|job| job.order == order))?;
        return obstacle(run, holder, dock).or_else(|| obstacle(run, BROKER, holder));
    };
    let Some(owner) = partition.owner.map(|owner| run.settings.node_of(owner)) else {
        return outage(run, BROKER).or(Some("The broker hears from no packer.".to_string()));
    };
    let retries_forever = run.settings.commits_after() && !run.settings.is_on(Line::DeadLetter);
    if retries_forever && world.job(owner).is_some_and(|job| job.order.is_poison) {
        return Some(format!("{} retries a bad address forever.", name(run, owner)));
    }
    obstacle(run, BROKER, owner).or_else(|| obstacle(run, owner, dock))
}

fn obstacle(run: &Run, from: NodeId, to: NodeId) -> Option<String> {
    if can_talk(run.end.world, from, to) {
        return None;
    }
    let cut = format!("{} is cut off from {}.", capitalize(&name(run, from)), name(run, to));
    outage(run, from).or(outage(run, to)).or(Some(cut))
}

/// Says that `node` is not running at the end, if so.
pub(super) fn outage(run: &Run, node: NodeId) -> Option<String> {
    let state = match run.end.status(node) {
        Status::Up => return None,
        Status::Paused => "paused",
        Status::Down => "down",
    };
    Some(format!("{} is {state}.", capitalize(&name(run, node))))
}

/// Returns the name of `node` as it stands inside a sentence.
fn name(run: &Run, node: NodeId) -> String {
    let name = run.trace.name(node);
    match run.end.world.node(node) {
        Node::Packer(_) => name.to_string(),
        _ => format!("the {}", name.to_lowercase()),
    }
}
