//! Finds the faults that hit a request or the cluster, and lists them.

use crate::engine::message::Message;
use crate::story::Run;
use crate::story::facts::cluster::running;
use crate::story::facts::requests::Request;
use lesson::kit::words::english_list;
use lesson::run::trace;
use lesson::telling::DeliveryObstacle;
use pieces::causes::{
    connection_obstacle, is_cut_one_way, message_obstacle, messages, obstacle_clauses,
};
use sim::NodeId;

/// The most clauses in one sentence.
const CLAUSES_MAX: usize = 3;

/// Returns the faults of the wanted messages by `event`. A cut in both directions counts only if
/// it is at `hub`, which it then names last.
pub(super) fn around(
    run: &Run,
    hub: NodeId,
    event: u32,
    is_wanted: &dyn Fn(&trace::Message, &Message) -> bool,
) -> Vec<DeliveryObstacle> {
    let obstacle = |message| match message_obstacle(run, message, event)? {
        DeliveryObstacle::Cut(from, to)
            if to != hub && !is_cut_one_way(run.trace, from, to, event) =>
        {
            (from == hub).then_some(DeliveryObstacle::Cut(to, hub))
        }
        other => Some(other),
    };
    messages(run, event, is_wanted).into_iter().filter_map(|it| obstacle(it.0)).collect()
}

/// Returns the faults that hit the tries of `request` and their replies by `event`.
pub(super) fn of_request(run: &Run, request: &Request, event: u32) -> Vec<DeliveryObstacle> {
    around(run, request.op.node, event, &|message, payload| {
        let (Message::Request { sequence, .. }
        | Message::Reply { sequence, .. }
        | Message::Redirect { sequence, .. }) = payload
        else {
            return false;
        };
        let is_own = [message.name.from, message.name.to].contains(&request.op.node);
        is_own
            && *sequence == request.op.number
            && (message.send_event < event || event == run.trace.last())
    })
}

/// Returns the faults that hit votes and copies between two events.
pub(super) fn among_nodes(run: &Run, leader: NodeId, from: u32, to: u32) -> Vec<DeliveryObstacle> {
    let mut all = around(run, leader, to, &|message, _| {
        let is_internal = message.name.from.max(message.name.to).0 < run.settings.nodes;
        is_internal && (from..to).contains(&message.send_event)
    });
    all.extend(slow_disks(run, Some(leader), to));
    all
}

fn slow_disks(run: &Run, hub: Option<NodeId>, event: u32) -> Vec<DeliveryObstacle> {
    let slow = running(run, event).iter().filter(|id| run.has_slow_disk(*id, event));
    slow.filter(|id| hub.is_none_or(|from| !run.is_cut_off(from, *id, event)))
        .map(DeliveryObstacle::SlowDisk)
        .collect()
}

/// Returns the nodes' faults at the end, as seen from `leader` or else the best-connected node.
pub(super) fn at_end(run: &Run, leader: Option<NodeId>) -> Vec<DeliveryObstacle> {
    let last = run.trace.last();
    let cuts = |id| run.settings.servers().filter(|to| run.is_cut_off(id, *to, last)).count();
    let hub = leader.or(running(run, last).iter().min_by_key(|id| cuts(*id)));
    let absent = run
        .settings
        .servers()
        .filter_map(|id| connection_obstacle(run, id, hub.unwrap_or(id), last));
    absent.chain(slow_disks(run, None, last)).collect()
}

/// Returns `opening` and a list of clauses about `obstacles`, or nothing if there are none.
pub(super) fn told(run: &Run, opening: &str, obstacles: &[DeliveryObstacle], event: u32) -> String {
    let mut all = obstacle_clauses(run, obstacles, event);
    all.truncate(CLAUSES_MAX);
    if all.is_empty() { String::new() } else { format!("{opening}{}", english_list(&all)) }
}
