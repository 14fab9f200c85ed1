//! The guarantees, such as "No order ships twice", with their wording and their checks.

use super::excuses;
use crate::MessageQueue;
use crate::engine::message::Order;
use crate::engine::protocol::{Cluster, Node};
use lesson::kit::guarantees::{GuaranteeResult, guarantee, require};
use pieces::{Guarantee, Guarantees, guarantees};
use sim::When::{Always, Finally};
use sim::{Status, World};

pub(crate) const HANDLED: &str = "handled";
pub(crate) const ONCE: &str = "once";
pub(crate) const IN_ORDER: &str = "in_order";
pub(crate) const FORWARD: &str = "forward";

pub(crate) const GUARANTEES: Guarantees<MessageQueue> = guarantees![
    Guarantee::new(
        HANDLED,
        "Every order ships or becomes a dead letter",
        "Checked at the end of the run: no order is lost or left waiting.",
    )
    .reported("not every order has shipped", "every order shipped or became a dead letter")
    .checked(|id| guarantee(id, Finally, check_handled).promised_if(is_at_least_once))
    .excused(excuses::unhandled),
    Guarantee::new(
        ONCE,
        "No order ships twice",
        "However often an order is packed, the dock ships at most one parcel for it.",
    )
    .reported("an order shipped twice", "no order has shipped twice")
    .checked(|id| guarantee(id, Always, check_once).of_history()),
    Guarantee::new(
        IN_ORDER,
        "No order first ships after its customer's later order",
        "Only an order's first parcel counts. Different customers may overtake each other.",
    )
    .reported(
        "a customer's parcels shipped out of order",
        "no first parcel has shipped out of order"
    )
    .checked(|id| guarantee(id, Always, check_in_order).of_history().promised_if(is_at_least_once)),
    Guarantee::new(
        FORWARD,
        "A committed offset never moves back",
        "The broker does not hand out a record again once it is committed.",
    )
    .reported("an offset moved back", "no offset has moved back")
    .checked(|id| {
        let forward = guarantee(id, Always, check_forward).of_history().promised_if(has_offsets);
        forward.with_limit_check(|settings, _| has_offsets(settings))
    }),
];

fn is_at_least_once(settings: &MessageQueue) -> GuaranteeResult {
    require(settings.queue, "without a queue, nothing keeps the orders or their sequence")?;
    require(settings.commits_after(), "the offset moves on before the order has shipped")
}

fn has_offsets(settings: &MessageQueue) -> GuaranteeResult {
    require(settings.queue, "without a queue, there are no offsets")
}

/// Returns the orders that have neither shipped nor become dead letters.
pub(crate) fn missing(world: &World<MessageQueue>) -> impl Iterator<Item = Order> {
    let is_dead = |order| world.broker().is_some_and(|it| it.dead_letters.contains(order));
    let orders = world.shop().orders.iter();
    orders.filter(move |it| !world.history().shipped.contains(*it) && !is_dead(*it)).copied()
}

/// Whether a node still has `order` and means to pass it on.
pub(crate) fn is_kept(world: &World<MessageQueue>, order: Order) -> bool {
    world.slots().iter().any(|slot| match &slot.node {
        // The broker ignores a resent order that it has appended already.
        Node::Shop(_) => world.broker().is_some_and(|broker| order.number > broker.appended()),
        Node::Broker(broker) => broker.partitions.iter().any(|it| it.backlog().contains(&order)),
        Node::Packer(_) if slot.status == Status::Down => false,
        Node::Packer(it) => {
            it.job.is_some_and(|job| job.order == order) || it.inbox.contains(&order)
        }
        Node::Dock(_) => false,
    })
}

fn check_handled(settings: &MessageQueue, world: &World<MessageQueue>) -> GuaranteeResult {
    // Without a queue, a message that waits at the paused packer may be an order's only copy.
    let is_paused = |packer| world.slot(settings.node_of(packer)).status == Status::Paused;
    let may_be_unread = !settings.queue && settings.packer_ids().any(is_paused);
    missing(world).next().map_or(Ok(()), |order| {
        let fate = if is_kept(world, order) {
            "is still waiting"
        } else if may_be_unread {
            "has not shipped"
        } else {
            "is lost"
        };
        Err(format!("order {order} {fate}"))
    })
}

fn check_once(_: &MessageQueue, world: &World<MessageQueue>) -> GuaranteeResult {
    let twice = world.history().shipped_twice;
    twice.map_or(Ok(()), |order| Err(format!("order {order} got a second parcel")))
}

fn check_in_order(_: &MessageQueue, world: &World<MessageQueue>) -> GuaranteeResult {
    let overtaken = world.history().overtaken;
    overtaken.map_or(Ok(()), |(order, later)| Err(format!("{later} shipped before {order}")))
}

fn check_forward(_: &MessageQueue, world: &World<MessageQueue>) -> GuaranteeResult {
    world.history().moved_back.map_or(Ok(()), |(partition, from, to)| {
        Err(format!("the offset of partition {partition} moved from {from} back to {to}"))
    })
}
