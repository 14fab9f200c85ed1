//! The fields of node state that go into a run's digest. Stored links depend on these lists, so
//! leave new fields out and list new variants last.

use super::broker::{Broker, Partition};
use super::dock::Dock;
use super::message::{Customer, Order, PackerId, Position};
use super::packer::{Job, Packer, Stage};
use super::protocol::Node;
use super::shop::Shop;
use sim::fingerprint::fingerprints;

fingerprints! {
    enum Node { Shop(shop), Broker(broker), Packer(packer), Dock(dock) }
    struct Shop { orders, confirmed }
    struct Broker { partitions, members, generation, dead_letters, turns, polls }
    struct Partition { log, offset, owner, since }
    struct Packer { turn, job, inbox }
    struct Job { order, position, stage, failures }
    enum Stage { Packing, Shipping, Committing }
    struct Dock { parcels, turns }
    struct Order { number, customer, nth, is_poison }
    enum Customer { Ana, Ben, Cy }
    struct Position { partition, offset, generation }
    struct PackerId { 0 }
}
