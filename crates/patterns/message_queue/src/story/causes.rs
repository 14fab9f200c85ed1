//! Says why an order is lost, or is still waiting when its run ends.

use super::Run;
use super::facts::{
    PACKER_1, appended, broker_at, crash, event_of, is_down, job_before, lost_call, packer_of,
};
use crate::checks::guarantees::is_kept;
use crate::engine::algorithm::Line;
use crate::engine::broker::Partition;
use crate::engine::message::{Message, Order, PackerId};
use crate::engine::note::Note;
use crate::engine::progress::{can_talk, is_heard};
use crate::engine::protocol::{BROKER, Cluster, SHOP};
use lesson::kit::words::english_list;
use pieces::causes::{
    because_clause, connection_obstacle, message_obstacle, messages, obstacle_clause,
};
use sim::{NodeId, Status};

/// Returns the event at which `order` is lost, and the cause.
pub(super) fn why_lost(run: &Run, order: Order) -> Option<(u32, String)> {
    if let Some(at) = event_of(run, 0, Note::Dropped(order)) {
        return Some((at, "The packer gives up on a bad address.".into()));
    }
    if run.settings.queue {
        let took = run.events_with_note(|note| *note == Note::Took(order)).pop()?;
        let packer = packer_of(run, took)?;
        let at = crash(run, packer, took)?.start_event;
        job_before(run, packer, at).filter(|job| job.order == order)?;
        return Some((at, format!("{packer} crashes between committing and shipping.")));
    }
    let Some((at, _)) = lost_call(run, order) else {
        let at = crash(run, PACKER_1, event_of(run, 0, Note::Ordered(order))?)?.start_event;
        return Some((at, "Packer 1 crashes with the only copy.".into()));
    };
    let (call, _) = messages(run, at, &|_, it| *it == Message::Order(order)).pop()?;
    let down = run.crash_or_pause(call.name.to, at).filter(|_| is_down(run, PACKER_1, at));
    let why = because_clause(run, down.or(message_obstacle(run, call, at)), at);
    Some((at, format!("The shop’s only call does not arrive{why}.")))
}

/// Says where `order` waits, and names the first obstacle on the rest of its way.
pub(super) fn why_waiting(run: &Run, order: Order) -> Option<String> {
    let world = run.end.world;
    if !is_kept(world, order) {
        return Some(format!("The network holds the only copy of {order}."));
    }
    let partitions = world.broker().map_or(&[][..], |broker| &broker.partitions);
    let (place, fault) = if world.broker().is_some_and(|it| order.number > it.appended()) {
        ("at the shop", obstacle(run, SHOP, BROKER)?)
    } else if let Some(partition) = partitions.iter().find(|it| it.backlog().contains(&order)) {
        let owner = partition.owner.map(|it| run.settings.node_of(it));
        let job = owner.filter(|it| can_talk(world, *it, BROKER)).and_then(|it| world.job(it));
        let is_held = job.is_some_and(|job| job.order == order);
        (if is_held { "at its packer" } else { "in the log" }, partitions_obstacle(run, partition)?)
    } else {
        let holds = |it: &PackerId| {
            world.job(run.settings.node_of(*it)).is_some_and(|job| job.order == order)
        };
        let holder = run.settings.packer_ids().find(holds).unwrap_or(PACKER_1);
        ("at its packer", packers_obstacle(run, holder)?)
    };
    Some(format!("Order {order} waits {place}, because {fault}."))
}

/// Says where the rest of `waiting` is, or which packer is stuck with an order, if
/// [`why_waiting`] leaves that open for the first of them.
pub(super) fn whereabouts(run: &Run, waiting: &[Order]) -> Option<String> {
    let world = run.end.world;
    let broker = world.broker()?;
    let first = *waiting.first()?;
    let partition = broker.partitions.iter().find(|it| it.backlog().contains(&first))?;
    if let Some(unsent) = waiting.iter().find(|it| it.number > broker.appended()) {
        return Some(format!("{unsent} is still at the shop."));
    }
    run.settings.packer_ids().find_map(|packer| {
        let node = run.settings.node_of(packer);
        let held = world.job(node).filter(|_| run.end.status(node) == Status::Up)?.order;
        if can_talk(world, node, run.settings.dock()) {
            return None;
        }
        if partition.owner == Some(packer) && can_talk(world, node, BROKER) {
            if held != first {
                return Some(format!(
                    "{packer} must finish {held} first, which takes the dock’s reply."
                ));
            }
            let (at, index) = appended(run, first)?;
            let has_moved = broker_at(run, at)?.partitions[index].owner != Some(packer);
            return has_moved.then(|| format!("A rebalance has given it to {packer}."));
        }
        (held == first).then(|| format!("{packer}’s copy cannot reach the dock."))
    })
}

/// Returns a clause that says why the orders of `partition` cannot ship at the end, if so.
pub(super) fn partitions_obstacle(run: &Run, partition: &Partition) -> Option<String> {
    let broker = run.end.world.broker()?;
    let is_heard = |it: &PackerId| is_heard(run.end.world, run.settings.node_of(*it));
    let heirs = broker.members.iter().copied().filter(is_heard);
    match partition.owner {
        _ if !run.end.world.is_up(BROKER) => outage(run, BROKER),
        // Its heartbeats keep the partition with a packer even if that cannot work.
        Some(owner) if is_heard(&owner) => packers_obstacle(run, owner),
        Some(owner) if !run.settings.is_on(Line::Rebalance) => {
            Some(format!("{}, and the broker never replaces it", packers_obstacle(run, owner)?))
        }
        _ if is_cut_first(run) => Some("a cut keeps every packer from the broker".into()),
        _ => {
            if let Some(heir) = heirs.min_by_key(|it| broker.load(*it)) {
                return packers_obstacle(run, heir);
            }
            let faults = run.settings.packer_ids().map(|it| packers_obstacle(run, it));
            Some(english_list(&faults.collect::<Option<Vec<String>>>()?))
        }
    }
}

/// Whether a lasting fault cuts every packer off from the broker while all of them still run.
fn is_cut_first(run: &Run) -> bool {
    run.trace.fault_intervals.iter().filter(|it| it.end_event.is_none()).any(|fault| {
        run.settings.packer_ids().map(|it| run.settings.node_of(it)).all(|node| {
            let is_cut = |event| run.is_cut_off(node, BROKER, event);
            is_cut(fault.start_event)
                && is_cut(run.trace.last())
                && run.crash_or_pause(node, fault.start_event).is_none()
        })
    })
}

/// Returns a clause that says why `packer` cannot work at the end, if so.
pub(super) fn packers_obstacle(run: &Run, packer: PackerId) -> Option<String> {
    let node = run.settings.node_of(packer);
    let supply = obstacle(run, node, BROKER).filter(|_| run.settings.queue);
    let retries_forever = run.settings.commits_after() && !run.settings.is_on(Line::DeadLetter);
    let is_stuck = retries_forever && run.end.world.job(node).is_some_and(|it| it.order.is_poison);
    let poison = is_stuck.then(|| format!("{packer} retries a bad address forever"));
    supply.or_else(|| obstacle(run, node, run.settings.dock())).or(poison)
}

/// Returns a clause that says why two nodes cannot talk at the end, if so.
pub(super) fn obstacle(run: &Run, from: NodeId, to: NodeId) -> Option<String> {
    let last = run.trace.last();
    Some(obstacle_clause(run, connection_obstacle(run, from, to, last)?, last))
}

/// Returns a clause that says that `node` is not running at the end, if so.
pub(super) fn outage(run: &Run, node: NodeId) -> Option<String> {
    let last = run.trace.last();
    Some(obstacle_clause(run, run.crash_or_pause(node, last)?, last))
}
