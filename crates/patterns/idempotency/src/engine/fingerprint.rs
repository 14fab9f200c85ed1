//! Lists the fields of node state that go into a run's digest (the hash of its events and node
//! states).
//!
//! Shared links contain a digest, which would no longer match if these lists changed. So when you
//! add a field to a node's state, do not list it here. When you add an enum variant, list it last.

use super::message::{Key, Request};
use super::phone::{Phase, Phone, Purchase};
use super::protocol::Node;
use super::service::{Job, Service};
use super::warehouse::Warehouse;
use sim::fingerprint::fingerprints;

fingerprints! {
    enum Node { Phone(phone), Service(service), Warehouse(warehouse) }
    struct Phone { purchases }
    struct Purchase { request, phase }
    enum Phase { Waiting, Sleeping, Unknown, Paid }
    struct Request { key, attempt }
    struct Key { purchase, created_for }
    struct Service { charges, replies, outbox, running }
    struct Job { from, request, charge }
    struct Warehouse { parcels }
}
