//! The fields of node state that go into a run's digest. Stored links depend on these lists, so
//! leave new fields out and list new variants last.

use super::cache::Cache;
use super::database::Database;
use super::message::Price;
use super::protocol::Node;
use super::server::{Phase, Server};
use sim::fingerprint::fingerprints;

fingerprints! {
    enum Node { Server(server), Database(database), Cache(cache) }
    struct Server { requests, reads, writes }
    enum Phase { Asking, Waiting, Querying(token) }
    struct Database { price, applied, queue }
    struct Cache { entry, tokens, last_token }
    struct Price { dollars, version }
}
