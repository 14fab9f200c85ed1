//! Each node's state, worded for display. A node has a card in the inspector, which lists at most
//! 12 carts. In the diagram, it has a badge and status bars, such as "waits for a handoff".

use crate::Sharding;
use crate::engine::message::{Carts, Items, contents, describe_carts, keys};
use crate::engine::placement::{Key, Map, NodeSet, letter, name};
use crate::engine::protocol::Node;
use crate::engine::shard::Shard;
use lesson::kit::cards::adjust_for_node_status;
use lesson::{Card, Diagram, NodeState, Row, Tone, pluralize};
use sim::{NodeId, Status, World};

pub(crate) const DIAGRAM: Diagram<Sharding> =
    Diagram { node_states: |_, world, node| node_states(world, node), ..Diagram::DEFAULT };

/// Maximum number of carts whose contents a card lists.
const CARTS_LISTED: usize = 12;

pub(crate) fn badge(world: &World<Sharding>, node: NodeId) -> (String, Tone) {
    match world.node(node) {
        Node::App(app) => (format!("map {}", app.map.version), Tone::Plain),
        Node::Coordinator(it) => (format!("map {}", it.map.version), Tone::Plain),
        Node::Shard(shard) => {
            let tone = if shard.is_done() { Tone::Plain } else { Tone::Warn };
            (pluralize(shard.carts.len() as u64, "cart"), tone)
        }
    }
}

pub(crate) fn card(world: &World<Sharding>, node: NodeId) -> Card {
    let (map, mut rows) = match world.node(node) {
        Node::App(app) => {
            let cache = app.cache.as_ref().map(|items| Row::volatile("cache", contents(items)));
            let open = Row::volatile("open requests", app.open.len());
            (app.map, [open].into_iter().chain(cache).collect())
        }
        Node::Coordinator(it) => {
            let changes = list(it.changes.iter().map(ToString::to_string));
            let pending = Row::durable("pending", letters(it.pending));
            (it.map, vec![pending, Row::durable("next changes", changes)])
        }
        Node::Shard(shard) => (shard.map, shard_rows(shard)),
    };
    rows.insert(0, Row::durable("map", describe(map)));
    adjust_for_node_status(
        Card { line: describe(map), rows, ..Card::default() },
        world.slot(node).status,
    )
}

fn shard_rows(shard: &Shard) -> Vec<Row> {
    let describe_handoff = |(&(to, _), all): (&(NodeId, u32), &Carts)| {
        format!("{} for {}", describe_carts(&keys(all)), name(to))
    };
    let mut rows = vec![
        Row::durable("carts", shard.carts.len()),
        Row::durable("outgoing", list(shard.outgoing.iter().map(describe_handoff))),
        Row::durable("expected", letters(shard.expected)),
        Row::volatile("waiting messages", shard.waiting.len()),
        Row::volatile("queued requests", shard.queue.len()),
    ];
    let row = |(key, items): (&Key, &Items)| Row::durable(&format!("cart {key}"), contents(items));
    // If there are too many carts, skip those that still hold only their initial item.
    let is_listed =
        |(_, items): &(&Key, &Items)| shard.carts.len() <= CARTS_LISTED || items.len() > 1;
    rows.extend(shard.carts.iter().filter(is_listed).take(CARTS_LISTED).map(row));
    rows
}

pub(crate) fn node_states(world: &World<Sharding>, node: NodeId) -> Vec<NodeState> {
    let (label, tone) = match world.node(node) {
        _ if world.slot(node).status == Status::Down => return Vec::new(),
        Node::Coordinator(it) if !it.pending.is_empty() => ("changing the map", Tone::Active),
        Node::Shard(shard) if !shard.expected.is_empty() => ("waits for a handoff", Tone::Warn),
        Node::Shard(shard) if !shard.outgoing.is_empty() => ("hands off", Tone::Active),
        _ => return Vec::new(),
    };
    vec![NodeState::new(label, tone)]
}

fn describe(map: Map) -> String {
    format!("version {}: {}", map.version, letters(map.nodes))
}

fn letters(nodes: NodeSet) -> String {
    list(nodes.iter().map(|node| letter(node).to_string()))
}

fn list(items: impl Iterator<Item = String>) -> String {
    let all: Vec<String> = items.collect();
    if all.is_empty() { "none".to_string() } else { all.join(", ") }
}
