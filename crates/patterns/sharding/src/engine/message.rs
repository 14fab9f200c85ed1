//! The sharding protocol's messages, commands, timers and notes. Message sizes in bytes and the
//! item that every cart starts with are set here. The captions are in `text/events.rs`.

use super::placement::{APP, Key, Map};
use lesson::kit::words::pluralize;
use lesson::{MessageRole, Milestone};
use sim::{NodeId, OpId, SortedMap, SortedSet};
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

    /// Returns the nominal size: a header, 4 bytes for each number, and the text of the items.
    pub(crate) fn bytes(&self) -> u64 {
        let size = |items: &Items| 4 + items.iter().map(String::len).sum::<usize>();
        let payload = match self {
            Message::Ask { request, .. } => 12 + request.item.as_ref().map_or(0, String::len),
            Message::Cart { items, .. } => 4 + size(items),
            Message::Moved { .. } => 16,
            Message::NewMap(_) => 12,
            Message::GetMap => 0,
            Message::Done { .. } | Message::Ack { .. } => 4,
            Message::Handoff { carts, .. } => 4 + carts.values().map(size).sum::<usize>(),
        };
        24 + payload as u64
    }

    /// Returns the message's role, which determines how it is drawn.
    pub(crate) fn role(&self) -> MessageRole {
        match self {
            Message::Ask { request, .. } if request.item.is_none() => MessageRole::Question,
            Message::GetMap => MessageRole::Question,
            Message::Ask { .. } | Message::NewMap(_) | Message::Handoff { .. } => {
                MessageRole::Request
            }
            _ => MessageRole::Answer,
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

impl Note {
    /// Returns the stable id of what the note reports.
    pub(crate) fn fact(&self) -> &'static str {
        match self {
            Note::Asked { .. } => "asks",
            Note::Answered { request, .. } if request.item.is_some() => "confirmed",
            Note::Answered { .. } => "answered",
            Note::GaveUp(_) => "gives-up",
            Note::Learned(_) => "learns-map",
            Note::DoubtsMap(_) => "doubts-map",
            Note::Rerouted { .. } => "reroutes",
            Note::KeptChanges(_) => "keeps-changes",
            Note::Postponed(_) => "postpones",
            Note::Rejected(..) => "rejects",
            Note::Published(_) => "new-map",
            Note::Finished(_) => "move-done",
            Note::Redirected { .. } => "redirects",
            Note::Held { .. } => "waits",
            Note::HandedOff { .. } => "hands-off",
            Note::Imported(_) => "imports",
            Note::Deleted(_) => "deletes",
            Note::Cached { .. } => "cache-hit",
        }
    }

    /// Returns the start or completion of an operation that the note reports, if any.
    pub(crate) fn milestone(&self) -> Option<Milestone> {
        let op = |number| OpId { node: APP, number };
        match self {
            Note::Asked { request, .. } => Some(Milestone::Begins(op(request.id))),
            Note::Answered { request, .. } => Some(Milestone::Completes(op(request.id))),
            _ => None,
        }
    }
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
