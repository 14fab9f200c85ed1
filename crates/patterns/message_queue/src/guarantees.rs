//! The guarantees, such as "No order ships twice", with their checks and their model checks.

use crate::kit::guarantees::{Finding, guarantee, require};
use crate::kit::tables::{Commands, breaks, holds};
use crate::lesson::{Bounds, Check, Timers};
use crate::message::Order;
use crate::protocol::{Cluster, Node};
use crate::sim::When::{Always, Finally};
use crate::sim::{Status, World};
use crate::{MessageQueue, excuses};
use pieces::{Guarantee, Guarantees, ModelChecks, guarantees, model_checks};

pub const HANDLED: &str = "handled";
pub const ONCE: &str = "once";
pub const IN_ORDER: &str = "in_order";
pub const FORWARD: &str = "forward";

pub const GUARANTEES: Guarantees<MessageQueue> = guarantees![
    Guarantee::new(
        HANDLED,
        "Every order ships or becomes a dead letter",
        "Checked at the end of the run: no order is lost or left waiting.",
    )
    .reported("not every order has shipped", "every order shipped or became a dead letter")
    .checked(|id| guarantee(id, Finally, check_handled).given(is_at_least_once))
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
        "Each customer's parcels leave in order. Different customers may overtake each other.",
    )
    .reported("a customer's parcels shipped out of order", "no parcel has shipped out of order")
    .checked(|id| guarantee(id, Always, check_in_order).of_history().given(is_at_least_once)),
    Guarantee::new(
        FORWARD,
        "A committed offset never moves back",
        "The broker does not hand out a record again once it is committed.",
    )
    .reported("an offset moved back", "no offset has moved back")
    .checked(|id| guarantee(id, Always, check_forward).of_history()),
];

fn is_at_least_once(settings: &MessageQueue) -> Finding {
    require(settings.queue, "without a queue, nothing keeps the orders or their sequence")?;
    require(settings.commits_after(), "the offset moves on before the order has shipped")
}

/// Returns the orders that have neither shipped nor become dead letters.
pub fn missing(world: &World<MessageQueue>) -> impl Iterator<Item = Order> {
    let is_dead = |order| world.broker().is_some_and(|it| it.dead_letters.contains(order));
    let orders = world.shop().orders.iter();
    orders.filter(move |it| !world.history().shipped.contains(*it) && !is_dead(*it)).copied()
}

/// Whether a node still has `order` and means to pass it on.
pub fn is_kept(world: &World<MessageQueue>, order: Order) -> bool {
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

fn check_handled(_: &MessageQueue, world: &World<MessageQueue>) -> Finding {
    missing(world).next().map_or(Ok(()), |order| {
        let fate = if is_kept(world, order) { "is still waiting" } else { "is lost" };
        Err(format!("order {order} {fate}"))
    })
}

fn check_once(_: &MessageQueue, world: &World<MessageQueue>) -> Finding {
    let twice = world.history().shipped_twice;
    twice.map_or(Ok(()), |order| Err(format!("order {order} got a second parcel")))
}

fn check_in_order(_: &MessageQueue, world: &World<MessageQueue>) -> Finding {
    let overtaken = world.history().overtaken;
    overtaken.map_or(Ok(()), |(order, later)| Err(format!("{later} shipped before {order}")))
}

fn check_forward(_: &MessageQueue, world: &World<MessageQueue>) -> Finding {
    world.history().moved_back.map_or(Ok(()), |(partition, from, to)| {
        Err(format!("the offset of partition {partition} moved from {from} back to {to}"))
    })
}

pub const TWO_ORDERS: Commands = &["order.S.Ana", "order.S.Ana"];

/// Returns the bounds of a search that starts once both orders are in the log, and Packer 1 has got
/// the first one and made `moves`. Three timers let a session expire and two orders be packed.
///
/// A counterexample becomes a link only if each node's timers can fire in its order. So Packer 2's
/// session starts last, and the checks that expect one pack faster than a heartbeat.
macro_rules! takeover {
    ($($moves:expr),+) => {{
        let opening = &[
            "deliver.P1-B.Poll",
            "command.S", "deliver.S-B.Order", "deliver.B-S.Stored", "deliver.B-P1.Record",
            "command.S", "deliver.S-B.Order", "deliver.B-S.Stored",
            $($moves,)+
            "deliver.P2-B.Poll",
        ];
        Bounds { opening, crashes: 1, timers: Timers::AtMost(3), ..Bounds::CALM }
    }};
}

const PACKS: &str = "Packer 1, timer: the time to pack is over";
pub const PACKED: Bounds = takeover!(PACKS);
pub const COMMITTED: Bounds =
    takeover!(PACKS, "deliver.P1-D.Ship", "deliver.D-P1.ACK", "deliver.P1-B.Commit");
const CLAIMED: Bounds = takeover!("deliver.P1-B.Commit", "deliver.B-P1.Committed", PACKS);

const fn survives(title: &'static str, guarantee: &'static str) -> Check {
    holds(title, "partitions=1", TWO_ORDERS, PACKED, guarantee, 44_945)
}

const fn commit_first(title: &'static str) -> Check {
    breaks(title, "commit=before&partitions=1&work=100ms", TWO_ORDERS, CLAIMED, IN_ORDER, 19)
}

pub const CHECKS: ModelChecks = model_checks![
    ("once", survives("One parcel despite a takeover and a crash", ONCE)),
    ("in-order", survives("Parcels stay in order despite a takeover and a crash", IN_ORDER)),
    ("forward", survives("No offset moves back despite a takeover and a crash", FORWARD)),
    ("commit-first", commit_first("Committing first lets a later order overtake")),
];
