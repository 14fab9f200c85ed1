//! Each node's state as text: its badge, its rows in the inspector, and its bar in the diagram.

use crate::MessageQueue;
use crate::engine::broker::Broker;
use crate::engine::message::Customer;
use crate::engine::packer::{Packer, Stage};
use crate::engine::protocol::{Cluster, Node};
use crate::engine::shop::Shop;
use lesson::{Card, Diagram, NodeState, Row, Tone, pluralize};
use pieces::cards::{self, recent};
use sim::{NodeId, World};

pub(crate) const DIAGRAM: Diagram<MessageQueue> =
    Diagram { node_states: |_, world, node| node_states(world, node), ..Diagram::DEFAULT };

fn list<T: ToString>(all: impl IntoIterator<Item = T>) -> String {
    recent(all.into_iter().map(|it| it.to_string()))
}

pub(crate) fn badge(world: &World<MessageQueue>, node: NodeId) -> (String, Tone) {
    let text = match world.node(node) {
        Node::Shop(shop) => pluralize(shop.orders.len() as u64, "order"),
        Node::Broker(broker) => format!("lag {}", broker.lag()),
        Node::Packer(_) => world.job(node).map(|job| job.order.to_string()).unwrap_or_default(),
        Node::Dock(dock) => pluralize(dock.parcels.len() as u64, "parcel"),
    };
    (text, Tone::Plain)
}

pub(crate) fn card(settings: &MessageQueue, world: &World<MessageQueue>, node: NodeId) -> Card {
    let rows = match world.node(node) {
        Node::Shop(shop) => shop_rows(shop),
        Node::Broker(broker) => broker_rows(broker),
        Node::Packer(packer) => packer_rows(settings, packer),
        Node::Dock(dock) => vec![Row::durable("parcels", list(&dock.parcels))],
    };
    cards::card(rows, world.slot(node).status)
}

/// The form of a command offers the customers of these rows.
fn shop_rows(shop: &Shop) -> Vec<Row> {
    let mut rows = vec![Row::durable("orders", shop.orders.len())];
    for customer in Customer::ALL {
        let own = shop.orders.iter().filter(|order| order.customer == customer);
        rows.push(Row::durable(&format!("customer {}", customer.name()), list(own)));
    }
    rows.push(Row::durable("unconfirmed", list(shop.unconfirmed())));
    rows
}

fn broker_rows(broker: &Broker) -> Vec<Row> {
    let mut rows = vec![Row::durable("lag", broker.lag())];
    for (index, partition) in broker.partitions.iter().enumerate() {
        let owner = format!("{} since generation {}", list(partition.owner), partition.since);
        rows.push(Row::durable(&format!("log {index}"), list(&partition.log)));
        rows.push(Row::durable(&format!("offset {index}"), partition.offset));
        rows.push(Row::durable(&format!("owner {index}"), owner));
    }
    rows.extend([
        Row::durable("members", list(broker.members.iter())),
        Row::durable("generation", broker.generation),
        Row::durable("dead letters", list(&broker.dead_letters)),
        Row::volatile("waiting polls", list(broker.polls.keys())),
    ]);
    rows
}

fn packer_rows(settings: &MessageQueue, packer: &Packer) -> Vec<Row> {
    let mut rows = vec![
        Row::volatile("order", list(packer.job.map(|job| job.order))),
        Row::volatile("failed tries", packer.job.map_or(0, |job| job.failures)),
        Row::durable("turn", packer.turn),
    ];
    rows.push(if settings.queue {
        Row::volatile("generation", list(packer.job.map(|job| job.position.generation)))
    } else {
        Row::volatile("waiting orders", list(&packer.inbox))
    });
    rows
}

pub(crate) fn node_states(world: &World<MessageQueue>, node: NodeId) -> Vec<NodeState> {
    let packing = world.job(node).filter(|job| job.stage == Stage::Packing);
    packing
        .map(|job| NodeState::new(format!("packs {}", job.order), Tone::Active))
        .into_iter()
        .collect()
}
