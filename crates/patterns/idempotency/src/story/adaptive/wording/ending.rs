//! The sentences of the story's last part. `adaptive/ending.rs` gathers their facts.

use super::for_purchase;
use crate::engine::message::PRICE;
use crate::engine::protocol::ANA;
use lesson::kit::words::{dollars, pluralize};
use sim::OpId;

fn customer(purchase: OpId) -> String {
    match purchase.node {
        ANA => "Ana".to_string(),
        _ => format!("Customer {}", purchase.number + 1),
    }
}

fn cost(charges: usize) -> String {
    dollars(i64::from(PRICE) * charges as i64)
}

/// Describes a purchase that was never confirmed. `name` says which of Ana's purchases it is.
pub(crate) fn unanswered(purchase: OpId, name: Option<String>, charges: usize) -> String {
    let outcome = match charges {
        0 => "and that purchase was never charged",
        _ => "although the card was charged",
    };
    let name = for_purchase(name.filter(|_| purchase.node == ANA));
    format!("{} never saw “Paid”{name}, {outcome}.", customer(purchase))
}

pub(crate) fn many_unanswered(purchases: usize, charged: usize) -> String {
    let charged = match charged {
        0 => "none of them was".to_string(),
        1 => "1 of them was".to_string(),
        _ => format!("{charged} of them were"),
    };
    format!("The phones never showed “Paid” for {purchases} purchases, and {charged} charged.")
}

/// Describes the first purchase that was charged again. `extra` counts all repeated charges.
pub(crate) fn overcharged(purchase: OpId, charges: usize, extra: usize) -> String {
    if extra < charges {
        format!("{} paid {} for a purchase of {}.", customer(purchase), cost(charges), cost(1))
    } else {
        format!("Several purchases were charged more than once, {} too much.", cost(extra))
    }
}

pub(crate) fn unshipped(charges: usize) -> String {
    format!("No parcel shipped for {} of {}.", pluralize(charges as u64, "charge"), cost(1))
}

pub(crate) fn totals(requests: usize, charges: usize, parcels: u32) -> String {
    if requests == 0 {
        return "No request was sent, so no card was charged.".to_string();
    }
    format!(
        "In all, {} led to {} and {}.",
        pluralize(requests as u64, "request"),
        pluralize(charges as u64, "charge"),
        pluralize(parcels, "parcel")
    )
}
