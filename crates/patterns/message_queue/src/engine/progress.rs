//! Decides when a run ends. Heartbeats, polls and resends never stop, so a run ends once no work is
//! left and every recovered packer has rejoined, or once faults or a poison message block the rest.

use super::algorithm::Line;
use super::broker::Broker;
use super::message::PackerId;
use super::packer::Stage;
use super::protocol::{BROKER, Cluster, HEARTBEAT, SHOP};
use crate::MessageQueue;
use sim::{NodeId, Span, World};

/// How long a blocked run continues after the last intervention, so that its retries can be seen.
const BLOCKED: Span = Span::seconds(3);

/// Returns how long the run continues after the last intervention, or `None` for no limit.
pub(crate) fn rests(settings: &MessageQueue, world: &World<MessageQueue>) -> Option<Span> {
    let has_work = !world.shop().unconfirmed().is_empty()
        || world.broker().is_some_and(|broker| broker.lag() > 0)
        || settings.packer_ids().any(|packer| world.job(settings.node_of(packer)).is_some());
    if !has_work && !is_rejoining(settings, world) {
        Some(Span(0))
    } else if can_progress(settings, world) && !has_flapping_member(settings, world) {
        None
    } else {
        Some(BLOCKED)
    }
}

/// Whether clocks differ so much that a running packer's session expires between its heartbeats.
/// The group then rebalances forever, and may never accept a commit.
pub(crate) fn has_flapping_member(settings: &MessageQueue, world: &World<MessageQueue>) -> bool {
    let rate = |node| u64::from(world.slot(node).clock.rate_ppm());
    let is_late = |node| HEARTBEAT.0 * rate(BROKER) >= settings.session.0 * rate(node);
    let mut nodes = settings.packer_ids().map(|packer| settings.node_of(packer));
    let can_expire = settings.queue && settings.is_on(Line::Rebalance);
    can_expire && nodes.any(|node| world.is_up(node) && is_late(node))
}

/// Whether a packer that the group has removed is back, and about to join it for good.
fn is_rejoining(settings: &MessageQueue, world: &World<MessageQueue>) -> bool {
    let Some(broker) = world.broker().filter(|_| world.is_up(BROKER)) else { return false };
    let mut removed = settings.packer_ids().filter(|packer| !broker.members.contains(packer));
    removed.any(|packer| is_heard(world, settings.node_of(packer)))
        && !has_flapping_member(settings, world)
}

fn can_progress(settings: &MessageQueue, world: &World<MessageQueue>) -> bool {
    let can_store = !world.shop().unconfirmed().is_empty() && can_talk(world, SHOP, BROKER);
    let can_rebalance = |packer| {
        world.broker().is_some_and(|broker| will_rebalance(settings, world, broker, packer))
    };
    can_store || settings.packer_ids().any(|it| can_work(settings, world, it) || can_rebalance(it))
}

/// Whether a request of `packer` can get its reply. Packing needs no reply, and no run ends during
/// one of the first three tries.
fn can_work(settings: &MessageQueue, world: &World<MessageQueue>, packer: PackerId) -> bool {
    let node = settings.node_of(packer);
    match world.job(node).map(|job| job.stage) {
        Some(Stage::Packing) => false,
        Some(Stage::Shipping) => can_talk(world, node, settings.dock()),
        Some(Stage::Committing) => can_talk(world, node, BROKER),
        None => {
            let mut partitions = world.broker().into_iter().flat_map(|broker| &broker.partitions);
            partitions.any(|it| it.owner == Some(packer) && !it.backlog().is_empty())
                && can_talk(world, node, BROKER)
        }
    }
}

/// Whether `packer` is about to leave or join the group.
fn will_rebalance(
    settings: &MessageQueue,
    world: &World<MessageQueue>,
    broker: &Broker,
    packer: PackerId,
) -> bool {
    let node = settings.node_of(packer);
    let is_heard = is_heard(world, node);
    let is_member = broker.members.contains(&packer);
    let will_leave = is_member && !is_heard && settings.is_on(Line::Rebalance);
    let will_join = !is_member && is_heard && world.job(node).is_none();
    world.is_up(BROKER) && (will_leave || will_join)
}

/// Whether the heartbeats of the packer at `node` can reach the broker.
pub(crate) fn is_heard(world: &World<MessageQueue>, node: NodeId) -> bool {
    world.is_up(node) && world.is_link_intact(node, BROKER)
}

pub(crate) fn can_talk(world: &World<MessageQueue>, a: NodeId, b: NodeId) -> bool {
    world.is_up(a) && world.is_up(b) && world.is_link_intact(a, b) && world.is_link_intact(b, a)
}
