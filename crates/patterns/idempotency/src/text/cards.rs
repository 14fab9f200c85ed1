//! Each node's state as text: its badge, its inspector rows, and the diagram's bars, such as "waits
//! to retry".

use crate::Idempotency;
use crate::engine::algorithm::Line;
use crate::engine::phone::{Phase, Phone};
use crate::engine::protocol::{ANA, Node};
use crate::engine::service::Service;
use lesson::{Card, Diagram, NodeState, Row, Tone, pluralize};
use pieces::cards::{LISTED_MAX, recent};
use sim::{NodeId, Status, World};

pub(crate) const DIAGRAM: Diagram<Idempotency> =
    Diagram { node_states: |_, world, node| node_states(world, node), ..Diagram::DEFAULT };

fn phase_label(phase: Phase) -> (&'static str, Tone) {
    match phase {
        Phase::Waiting => ("waiting", Tone::Active),
        Phase::Sleeping => ("backing off", Tone::Warn),
        Phase::Unknown => ("result unknown", Tone::Bad),
        Phase::Paid => ("paid", Tone::Good),
    }
}

pub(crate) fn badge(world: &World<Idempotency>, node: NodeId) -> (String, Tone) {
    match world.node(node) {
        Node::Phone(phone) if node != ANA => (format!("{} paid", phone.paid_count()), Tone::Plain),
        Node::Phone(phone) => match phone.purchases.last() {
            None => (String::new(), Tone::Plain),
            Some(it) if it.phase == Phase::Paid => ("paid".to_string(), Tone::Good),
            Some(it) if it.phase == Phase::Unknown => ("unknown".to_string(), Tone::Bad),
            Some(it) => (format!("try {}", it.request.attempt), Tone::Plain),
        },
        Node::Service(service) => {
            let tone =
                if world.history().charged_twice.is_some() { Tone::Bad } else { Tone::Plain };
            (pluralize(service.charges.len() as u64, "charge"), tone)
        }
        Node::Warehouse(warehouse) => (pluralize(warehouse.shipped(), "parcel"), Tone::Plain),
    }
}

pub(crate) fn card(settings: &Idempotency, world: &World<Idempotency>, node: NodeId) -> Card {
    let rows = match world.node(node) {
        Node::Phone(phone) => phone_rows(settings, phone),
        Node::Service(service) => service_rows(settings, service),
        Node::Warehouse(warehouse) => {
            let seen = warehouse.parcels.keys().map(|charge| format!("charge {charge}"));
            vec![Row::durable("parcels", warehouse.shipped()), Row::durable("seen", recent(seen))]
        }
    };
    pieces::cards::card(rows, world.slot(node).status)
}

fn phone_rows(settings: &Idempotency, phone: &Phone) -> Vec<Row> {
    let mut rows =
        vec![Row::durable("paid", format!("{} of {}", phone.paid_count(), phone.purchases.len()))];
    for purchase in &phone.purchases[phone.purchases.len().saturating_sub(LISTED_MAX)..] {
        let ((label, tone), request) = (phase_label(purchase.phase), purchase.request);
        let key = if settings.keys { format!(", key {}", request.key) } else { String::new() };
        let value = format!("{label}, attempt {} of {}{key}", request.attempt, settings.attempts);
        rows.push(Row::durable(&format!("purchase {}", purchase.id().number), value).tone(tone));
    }
    rows
}

fn service_rows(settings: &Idempotency, service: &Service) -> Vec<Row> {
    let mut rows = vec![Row::durable("charges", service.charges.len())];
    if settings.keys {
        let replies = service.replies.iter().map(|(key, (id, _))| format!("{key} → charge {id}"));
        rows.push(Row::durable("replies", recent(replies)));
    }
    let orders = recent(service.outbox.iter().map(|charge| format!("OrderPaid {charge}")));
    rows.push(if settings.is_on(Line::Outbox) {
        Row::durable("outbox", orders)
    } else {
        Row::volatile("orders to send", orders)
    });
    let running = service.running.values().map(|job| {
        if settings.keys { job.request.key.to_string() } else { "Charge $40".to_string() }
    });
    rows.push(Row::volatile("running", recent(running)));
    rows
}

/// Returns the state that the diagram draws as a bar on the node's lane.
pub(crate) fn node_states(world: &World<Idempotency>, node: NodeId) -> Vec<NodeState> {
    let is_sleeping =
        |phone: &Phone| phone.purchases.last().is_some_and(|it| it.phase == Phase::Sleeping);
    match world.node(node) {
        _ if world.slot(node).status == Status::Down => Vec::new(),
        Node::Service(it) if !it.running.is_empty() => {
            vec![NodeState::new("charging", Tone::Active)]
        }
        Node::Phone(phone) if node == ANA && is_sleeping(phone) => {
            vec![NodeState::new("waits to retry", Tone::Warn)]
        }
        _ => Vec::new(),
    }
}
