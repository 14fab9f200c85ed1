//! Finds the faults that hit a request or the cluster, and words alike ones as one clause.

use crate::engine::message::Message;
use crate::kit::words::listed;
use crate::lesson::telling::Obstacle;
use crate::run::trace;
use crate::sim::NodeId;
use crate::story::Run;
use crate::story::facts::cluster::{nodes_where, running};
use crate::story::facts::requests::Request;
use crate::text::names;
use pieces::causes::{barrier, clause, hindrance, is_one_way, messages, noun};

/// The most clauses in one sentence.
const CLAUSES_MAX: usize = 3;

/// Returns the faults of the wanted messages by `event`. A cut in both directions counts only if
/// it is at `hub`, which it then names last.
pub(super) fn around(
    run: &Run,
    hub: NodeId,
    event: u32,
    is_wanted: &dyn Fn(&trace::Message, &Message) -> bool,
) -> Vec<Obstacle> {
    let obstacle = |message| match hindrance(run, message, event)? {
        Obstacle::Cut(from, to) if to != hub && !is_one_way(run.trace, from, to, event) => {
            (from == hub).then_some(Obstacle::Cut(to, hub))
        }
        other => Some(other),
    };
    messages(run, event, is_wanted).into_iter().filter_map(|it| obstacle(it.0)).collect()
}

/// Returns the faults that hit the tries of `request` and their replies by `event`.
pub(super) fn of_request(run: &Run, request: &Request, event: u32) -> Vec<Obstacle> {
    around(run, request.op.at, event, &|message, payload| {
        let (Message::Request { sequence, .. }
        | Message::Reply { sequence, .. }
        | Message::Redirect { sequence, .. }) = payload
        else {
            return false;
        };
        let is_own = [message.name.from, message.name.to].contains(&request.op.at);
        is_own
            && *sequence == request.op.number
            && (message.sent_by < event || event == run.trace.last())
    })
}

/// Returns the faults that hit votes and copies between two events.
pub(super) fn among_nodes(run: &Run, leader: NodeId, from: u32, to: u32) -> Vec<Obstacle> {
    let mut all = around(run, leader, to, &|message, _| {
        let is_internal = message.name.from.max(message.name.to).0 < run.settings.nodes;
        is_internal && (from..to).contains(&message.sent_by)
    });
    all.extend(slow_disks(run, Some(leader), to));
    all
}

fn slow_disks(run: &Run, hub: Option<NodeId>, event: u32) -> Vec<Obstacle> {
    let disks = run.trace.stage().disks(event);
    let slow = running(run, event).iter().filter(|id| disks[id.index()].is_some());
    slow.filter(|id| hub.is_none_or(|from| !run.is_cut_off(from, *id, event)))
        .map(Obstacle::SlowDisk)
        .collect()
}

/// Returns the nodes' faults at the end, as seen from `leader` or else the best-connected node.
pub(super) fn at_end(run: &Run, leader: Option<NodeId>) -> Vec<Obstacle> {
    let last = run.trace.last();
    let cuts = |id| run.settings.servers().filter(|to| run.is_cut_off(id, *to, last)).count();
    let hub = leader.or(running(run, last).iter().min_by_key(|id| cuts(*id)));
    let absent = run.settings.servers().filter_map(|id| barrier(run, id, hub.unwrap_or(id), last));
    absent.chain(slow_disks(run, None, last)).collect()
}

/// Returns `opening` and a list of clauses about `obstacles`, or nothing if there are none.
pub(super) fn told(run: &Run, opening: &str, obstacles: &[Obstacle], event: u32) -> String {
    let mut distinct = Vec::new();
    let mut clauses = Vec::new();
    for &obstacle in obstacles {
        if distinct.contains(&obstacle) || clauses.len() == CLAUSES_MAX {
            continue;
        }
        distinct.push(obstacle);
        let text = merged(run, obstacle, obstacles, event).unwrap_or(clause(run, obstacle, event));
        clauses.extend((!clauses.contains(&text)).then_some(text));
    }
    if clauses.is_empty() { String::new() } else { format!("{opening}{}", listed(&clauses)) }
}

/// Returns one clause about the nodes that have the same kind of `obstacle` in `all`.
fn merged(run: &Run, obstacle: Obstacle, all: &[Obstacle], event: u32) -> Option<String> {
    let (node, state) = match obstacle {
        Obstacle::Down(id) => (id, "down".to_string()),
        Obstacle::Paused(id) => (id, "paused".to_string()),
        Obstacle::Cut(id, hub) => (id, format!("cut off from {}", noun(run, hub))),
        _ => return None,
    };
    let lasts = |id| match obstacle {
        Obstacle::Cut(_, hub) => run.is_cut_off(id, hub, event),
        _ => run.stoppage(id, event).is_some(),
    };
    let is_alike = |id| match obstacle {
        Obstacle::Cut(_, hub) => {
            all.contains(&Obstacle::Cut(id, hub)) && !is_one_way(run.trace, id, hub, event)
        }
        Obstacle::Down(_) => all.contains(&Obstacle::Down(id)),
        _ => all.contains(&Obstacle::Paused(id)),
    };
    let nodes = nodes_where(run, &|id| is_alike(id) && lasts(id) == lasts(node));
    let are = if lasts(node) { "are" } else { "were" };
    let is_all = nodes.count() == usize::from(run.settings.nodes);
    let subject = if is_all { "all nodes".to_string() } else { names::nodes(nodes) };
    let has_company = nodes.count() > 1 && nodes.iter().any(|id| id == node);
    has_company.then(|| format!("{subject} {are} {state}"))
}
