//! The lasting faults that excuse an order that has not shipped. A fault counts only if it is in
//! that order's way, and none excuses the harm of a rule that is off.

use super::guarantees::missing;
use crate::MessageQueue;
use crate::engine::algorithm::Line;
use crate::engine::message::Order;
use crate::engine::progress::{can_talk, has_flapping_member, is_heard};
use crate::engine::protocol::{BROKER, Cluster, SHOP};
use sim::{NodeId, World};

type Reason = Option<&'static str>;

/// Returns the obstacle of the first missing order, if every missing order has one. In a run
/// without such an order, returns any fault that could have blocked one.
pub(crate) fn unhandled(settings: &MessageQueue, world: &World<MessageQueue>) -> Option<String> {
    world.broker()?;
    let obstacles = missing(world).map(|order| obstacle(settings, world, order));
    let first = obstacles.collect::<Option<Vec<_>>>()?.first().copied();
    first.or_else(|| outage(settings, world, &packers(settings))).map(String::from)
}

fn obstacle(settings: &MessageQueue, world: &World<MessageQueue>, order: Order) -> Reason {
    if order.is_poison && !settings.is_on(Line::DeadLetter) {
        return None;
    }
    let broker = world.broker()?;
    if order.number > broker.appended() && world.is_up(BROKER) && !can_talk(world, SHOP, BROKER) {
        return Some("the shop cannot pass an order on to the broker at the end");
    }
    let partition = broker.partitions.iter().find(|it| it.backlog().contains(&order));
    let Some(owner) = partition.and_then(|it| it.owner).map(|it| settings.node_of(it)) else {
        return outage(settings, world, &packers(settings));
    };
    let can_take_over =
        |node| can_talk(world, node, BROKER) && can_talk(world, node, settings.dock());
    let needs_rebalance =
        !is_heard(world, owner) && packers(settings).into_iter().any(can_take_over);
    if needs_rebalance && !settings.is_on(Line::Rebalance) {
        return None;
    }
    outage(settings, world, &[owner])
}

/// Returns a fault that stops the whole group, or cuts off one of the `needed` packers.
fn outage(settings: &MessageQueue, world: &World<MessageQueue>, needed: &[NodeId]) -> Reason {
    let is_cut = |a, b| !world.is_link_intact(a, b) || !world.is_link_intact(b, a);
    if !world.is_up(BROKER) || !world.is_up(settings.dock()) {
        Some("the broker or the dock is not running at the end")
    } else if packers(settings).iter().all(|node| !world.is_up(*node)) {
        Some("no packer is running at the end")
    } else if needed.iter().any(|node| is_cut(*node, BROKER) || is_cut(*node, settings.dock())) {
        Some("a packer's connection is still cut at the end")
    } else if has_flapping_member(settings, world) {
        Some("the clocks differ so much that a session expires between two heartbeats")
    } else {
        None
    }
}

fn packers(settings: &MessageQueue) -> Vec<NodeId> {
    settings.packer_ids().map(|packer| settings.node_of(packer)).collect()
}
