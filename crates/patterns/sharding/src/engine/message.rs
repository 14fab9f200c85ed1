//! The sharding protocol's messages, commands, timers and notes. The item that every cart starts
//! with is set here. Their wording and sizes are in `text/events.rs`.

use super::placement::{Key, Map};
use lesson::kit::words::pluralize;
use sim::{NodeId, SortedMap, SortedSet};
use std::rc::Rc;

/// The item that every cart holds at first.
pub(crate) const BOOK: &str = "book";

/// The contents of a cart. It is a set, so a repeated Add is harmless.
pub(crate) type Items = Rc<SortedSet<String>>;
pub(crate) type Carts = SortedMap<Key, Items>;

/// The source of a request.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Origin {
    /// A command of the script or the user.
    Shopper,
    /// The steady stream of requests that the `traffic` setting generates.
    Traffic,
}

/// A request to view a cart, or to add `item` to it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Request {
    pub(crate) id: u32,
    pub(crate) key: Key,
    pub(crate) item: Option<String>,
    pub(crate) origin: Origin,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// A Get or Add request. `version` identifies the shard map that the sender used to route it.
    Ask {
        request: Request,
        version: u32,
    },
    Cart {
        request: Request,
        items: Items,
    },
    Moved {
        request: Request,
        map: Map,
    },
    NewMap(Map),
    Done {
        version: u32,
    },
    Handoff {
        version: u32,
        carts: Carts,
    },
    Ack {
        version: u32,
    },
    /// The app server's request for the coordinator's map. The reply is `NewMap`.
    GetMap,
}

impl Message {
    pub(crate) fn request(&self) -> Option<&Request> {
        match self {
            Message::Ask { request, .. }
            | Message::Cart { request, .. }
            | Message::Moved { request, .. } => Some(request),
            _ => None,
        }
    }
}

/// A change of membership.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Change {
    Join(NodeId),
    Leave(NodeId),
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Command {
    View(Key),
    Add(Key, String),
    Change(Change),
}

#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The `traffic` setting generates its next request to view a cart.
    Traffic,
    /// The request with this id times out.
    GiveUp(u32),
    /// A node has spent the service time on the first request in its queue, and now handles it.
    Serve,
    Resend,
    /// The request with this id is overdue at a node that has let an earlier one time out.
    FetchMap(u32),
}

#[derive(Clone, Debug)]
pub enum Note {
    Asked {
        request: Request,
        to: NodeId,
    },
    Answered {
        request: Request,
        by: NodeId,
        items: Items,
    },
    GaveUp(Request),
    /// The app server switches to a newer map.
    Learned(Map),
    /// The app server doubts its map, because this node is silent.
    DoubtsMap(NodeId),
    /// A newer map takes an open request for `key` away from a silent node.
    Rerouted {
        key: Key,
        owner: NodeId,
    },
    /// After a restart, the coordinator still has this many postponed changes.
    KeptChanges(u32),
    Postponed(Change),
    Rejected(Change, &'static str),
    Published(Map),
    Finished(Map),
    Redirected {
        key: Key,
        owner: NodeId,
    },
    /// A request is held until its cart has been handed off to this node by `from`.
    Held {
        key: Key,
        from: NodeId,
    },
    HandedOff {
        map: Map,
        to: NodeId,
        keys: Vec<Key>,
    },
    Imported(Vec<Key>),
    Deleted(Vec<Key>),
    /// The app server answers a view from its cache.
    Cached {
        key: Key,
        items: Items,
    },
}

/// Names one cart, and counts several: "cart 63", "84 carts".
pub(crate) fn describe_carts(keys: &[Key]) -> String {
    match keys {
        [key] => format!("cart {key}"),
        _ => pluralize(keys.len() as u64, "cart"),
    }
}

pub(crate) fn keys(carts: &Carts) -> Vec<Key> {
    carts.keys().copied().collect()
}

/// Lists the items of a cart: "book, tea", or "empty".
pub(crate) fn contents(items: &Items) -> String {
    if items.is_empty() { "empty".to_string() } else { items.as_slice().join(", ") }
}
