//! Ends a run outside the chapters with the orders that got no parcel: dead letters, lost orders,
//! and those that still wait.

use crate::MessageQueue;
use crate::checks::guarantees::missing;
use crate::engine::message::Order;
use crate::engine::note::Note;
use crate::engine::protocol::Cluster;
use crate::story::outcomes::lost;
use lesson::Shot;
use lesson::kit::words::english_list;

/// Maximum number of orders that a sentence names. More are only counted.
const NAMED_MAX: usize = 3;

/// Returns one sentence for each kind of failure, with the event that decides its latest order.
pub(crate) fn sentences(end: &Shot<'_, MessageQueue>) -> Vec<(u32, String)> {
    let mut all = Vec::new();
    let last_dead = end.notes().iter().rfind(|(.., note)| matches!(note, Note::DeadLettered(_)));
    if let Some(((event, ..), broker)) = last_dead.zip(end.world.broker()) {
        all.push((*event, tell(&broker.dead_letters, "in the dead letters, without a parcel")));
    }
    let lost = lost(end);
    let waiting: Vec<Order> = missing(end.world).filter(|order| !lost.contains(order)).collect();
    for (orders, fate) in [(lost, "lost"), (waiting, "still waiting")] {
        if !orders.is_empty() {
            all.push((end.event, tell(&orders, fate)));
        }
    }
    all
}

fn tell(orders: &[Order], fate: &str) -> String {
    match orders {
        [order] => format!("Order {order} is {fate}."),
        _ if orders.len() > NAMED_MAX => format!("{} orders are {fate}.", orders.len()),
        _ => {
            let names: Vec<String> = orders.iter().map(Order::to_string).collect();
            format!("{} orders are {fate}: {}.", orders.len(), english_list(&names))
        }
    }
}
