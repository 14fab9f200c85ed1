//! Lists the fields of node state that go into a run's digest (the hash of its events and node
//! states). Shared links contain a digest.
//!
//! Changing these lists changes the digests, so existing links would no longer match their runs.
//! When you add a field to the state, do not list it here. When you add an enum variant, list it
//! last.

use super::client::{CachedPrice, Client, Holding, Leaving, PendingRequest, PendingWrite, Stage};
use super::coordinator::{Coordinator, LeaseRecord, LeaseSeen, Reservation};
use super::roles::{Boot, Node};
use super::safety_margin::Window;
use super::store::Store;
use super::trader::Trader;
use sim::fingerprint::{Fingerprint, fingerprints};
use sim::search::FastHasher;

fingerprints! {
    enum Node { Client(client), Coordinator(coordinator), Store(store), Trader(trader) }
    struct Client { boot, requests, updates, asking, holding, leaving, copied, writing }
    struct Coordinator { boot, highest, table, known, disk, forcing, seen, waiters }
    struct Store { price, highest, rejected, seen }
    struct Trader { asked, open, last }
    enum Boot { First, Again }
    struct Holding { token, window }
    enum Leaving { No, Yes }
    struct CachedPrice { price, update }
    struct PendingWrite { price, token, stage }
    enum LeaseRecord { Free, Waiting(window), Kept(kept) }
    enum LeaseSeen { Nothing, Lease }
    struct Window { since, span }
    enum Stage { Working, Sent, Unknown }
    struct Reservation { holder, request, token, window }
}

impl Fingerprint for PendingRequest {
    /// Hashes `confirming` only in the second round with replicated coordinators.
    fn feed(&self, hasher: &mut FastHasher) {
        self.sent.feed(hasher);
        self.renews.feed(hasher);
        self.promised.feed(hasher);
        self.confirming.filter(|_| !self.promised.is_empty()).feed(hasher);
        self.granted.feed(hasher);
        self.refused.feed(hasher);
    }
}
