//! Describes the scene for screen readers: each node from the shop to the dock, and then the
//! inset's explanation.

use super::explanation::Explanation;
use super::{View, packer};
use crate::engine::broker::Partition;
use crate::engine::message::Order;
use crate::engine::protocol::Cluster;
use lesson::kit::words::english_list;
use lesson::pluralize;

/// Maximum number of orders that one list names.
const NAMED: usize = 3;

pub(crate) fn text(view: &View<'_>, explanation: &Explanation<'_>) -> String {
    let world = view.shot.world;
    let orders = pluralize(world.shop().orders.len() as u64, "order");
    let mut text = format!("The shop has taken {orders}.");
    if let Some(broker) = world.broker() {
        text += &format!(" The broker has {}.", pluralize(broker.lag(), "uncommitted order"));
        text.extend(broker.partitions.iter().enumerate().map(belt));
        text += &list("Dead letters", &broker.dead_letters);
    }
    for packer in view.settings.packer_ids() {
        text += &match world.job(view.settings.node_of(packer)) {
            Some(job) => {
                format!(" {packer} holds {} ({}).", job.order, packer::work(view, job).word)
            }
            None => format!(" {packer} holds no order."),
        };
    }
    let parcels = pluralize(world.dock().parcels.len() as u64, "parcel");
    text += &format!(" The dock has shipped {parcels}.");
    text += &list("First repeat", world.history().shipped_twice.as_slice());
    if !view.lost.is_empty() {
        text += &format!(" Lost: {}.", pluralize(view.lost.len() as u64, "order"));
    }
    text + &format!(" {}: {}.", explanation.title[0], explanation.line[0])
}

fn belt((index, partition): (usize, &Partition)) -> String {
    let owner = partition.owner.map_or("no packer".to_string(), |owner| owner.to_string());
    let offset = partition.offset;
    let backlog = list("Not committed", partition.backlog());
    format!(" Partition {index} belongs to {owner}, and its flag is at offset {offset}.{backlog}")
}

/// Returns a sentence that names `orders`, or nothing if there are none.
fn list(heading: &str, orders: &[Order]) -> String {
    if orders.is_empty() {
        return String::new();
    }
    let name = |it: &Order| format!("{it}{}", if it.is_poison { " (poison)" } else { "" });
    let mut names: Vec<String> = orders.iter().take(NAMED).map(name).collect();
    if orders.len() > NAMED {
        names.push(format!("{} more", orders.len() - NAMED));
    }
    format!(" {heading}: {}.", english_list(&names))
}
