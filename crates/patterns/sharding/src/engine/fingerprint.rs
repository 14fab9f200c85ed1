//! Lists which fields of a node's state go into a run's digest. The digest is the hash of the run's
//! events and node states.
//!
//! Shared links contain a digest. If the field lists below changed, the digests in existing links
//! would no longer match. So do not list a new struct field here. Put a new enum variant at the end
//! of its list.

use super::app_server::AppServer;
use super::coordinator::Coordinator;
use super::message::{Change, Message, Request};
use super::placement::{Map, NodeSet};
use super::protocol::Node;
use super::shard::Shard;
use sim::fingerprint::fingerprints;

fingerprints! {
    enum Node { App(app), Coordinator(coordinator), Shard(shard) }
    struct AppServer { map, last_request_id, traffic_generated, open }
    struct Coordinator { map, pending, changes }
    struct Shard { map, carts, outgoing, expected, waiting, queue }
    struct Map { version, nodes, previous }
    struct NodeSet { 0 }
    struct Request { id, key, item }
    enum Change { Join(node), Leave(node) }
    enum Message {
        Ask { request, version },
        Cart { request, items },
        Moved { request, map },
        NewMap(map),
        Done { version },
        Handoff { version, carts },
        Ack { version },
        GetMap,
    }
}
