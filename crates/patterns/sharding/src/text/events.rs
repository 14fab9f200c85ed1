//! The names of messages, timers and commands, and the sentences of notes.

use super::captions::actor;
use crate::engine::message::{
    Change, Command, Items, Message, Note, Origin, Request, Timer, contents, describe_carts, keys,
};
use crate::engine::placement::{APP, name};
use lesson::kit::words::{english_list, pluralize};
use pieces::{MessageKind, NoteKind, answer, describe, fact, question, request};
use sim::OpId;
use std::fmt::{self, Display, Formatter};

impl Display for Request {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match &self.item {
            Some(item) => write!(f, "Add “{item}” to cart {}", self.key),
            None => write!(f, "Get cart {}", self.key),
        }
    }
}

// A payload has 4 bytes for each number, and the text of the items.
describe! {
    impl Message as MessageKind {
        Message::Ask { request: ref ask @ Request { item: Some(ref item), .. }, .. } =>
            routine_if_traffic(ask, request("Ask", 12 + item.len() as u64)), "{ask}";
        Message::Ask { ref request, .. } => routine_if_traffic(request, question("Ask", 12)),
            "{request}";
        Message::Cart { ref request, ref items } =>
            routine_if_traffic(request, answer("Cart", 4 + size(items))),
            "Cart {}: {}", request.key, contents(items);
        Message::Moved { ref request, .. } => routine_if_traffic(request, answer("Moved", 16)),
            "Moved (cart {})", request.key;
        Message::NewMap(map) => request("NewMap", 12), "NewMap (version {})", map.version;
        Message::Done { version } => answer("Done", 4), "Done (version {version})";
        Message::Handoff { ref carts, .. } =>
            request("Handoff", 4 + carts.values().map(size).sum::<u64>()),
            "Handoff ({})", describe_carts(&keys(carts));
        Message::Ack { version } => answer("Ack", 4), "ACK (version {version})";
        Message::GetMap => question("GetMap", 0), "GetMap";
    }
}

fn size(items: &Items) -> u64 {
    4 + items.iter().map(String::len).sum::<usize>() as u64
}

fn routine_if_traffic(request: &Request, kind: MessageKind) -> MessageKind {
    if request.origin == Origin::Traffic { kind.routine() } else { kind }
}

impl Display for Change {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Change::Join(node) => write!(f, "add {}", name(*node)),
            Change::Leave(node) => write!(f, "remove {}", name(*node)),
        }
    }
}

impl Display for Command {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Command::View(key) => write!(f, "view cart {key}"),
            Command::Add(key, item) => write!(f, "add “{item}” to cart {key}"),
            Command::Change(change) => change.fmt(f),
        }
    }
}

impl Display for Timer {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Timer::Traffic => f.write_str("another shopper opens a cart"),
            Timer::GiveUp(id) => write!(f, "time is up for request {id}"),
            Timer::FetchMap(id) => write!(f, "the reply to request {id} is overdue"),
            Timer::Serve => f.write_str("the next request in its queue has its turn"),
            Timer::Resend => f.write_str("a reply is overdue, so it sends again"),
        }
    }
}

describe! {
    impl Note as NoteKind with captions {
        Note::Asked { ref request, to } => fact("asks").begins(op(request.id)).sending(&["sends"]),
            "Going by the cart's hash, the app server sends the request to {}.", actor(to);
        Note::Answered { request: Request { id, key, item: Some(ref item), .. }, .. } =>
            fact("confirmed").completes(op(id)), "It confirms that “{item}” is in cart {key}.";
        Note::Answered { ref request, ref items, .. } => fact("answered").completes(op(request.id)),
            "The shopper sees {}.", shown(items);
        Note::GaveUp(ref request) => fact("gives-up"),
            "The shopper gets no answer for cart {}.", request.key;
        Note::Learned(map) => fact("learns-map"),
            "It now routes by the map of {}.", pluralize(map.nodes.len(), "node");
        Note::DoubtsMap(node) => fact("doubts-map").sending(&["asks"]),
            "{} stays silent, so it asks the coordinator for the latest map.", actor(node);
        Note::Rerouted { key, owner } => fact("reroutes").sending(&["asks"]),
            "It asks {} for cart {key}.", actor(owner);
        Note::KeptChanges(count) => fact("keeps-changes"),
            "It finds {} on its disk.", pluralize(count, "postponed change");
        Note::Postponed(change) => fact("postpones"),
            "It will {change} when the current move is done.";
        Note::Rejected(change, why) => fact("rejects"), "It does not {change}, because {why}.";
        Note::Published(map) => fact("new-map").sending(&["sends"]),
            "It sends out a new map, which lists {}.", pluralize(map.nodes.len(), "node");
        Note::Finished(_) => fact("move-done"), "Every node is done, so the change is complete.";
        Note::Redirected { key, owner } => fact("redirects").sending(&["replies"]),
            "Its map puts cart {key} on {}, so it replies Moved.", actor(owner);
        Note::Held { key, from } => fact("waits"),
            "The request for cart {key} waits for the handoff from {}.", actor(from);
        Note::HandedOff { to, ref keys, .. } => fact("hands-off").sending(&["hands"]),
            "It hands {} to {}.", describe_carts(keys), actor(to);
        Note::Imported(ref keys) => fact("imports").sending(&["sends"]),
            "It stores {} and sends an ACK.", describe_carts(keys);
        Note::Deleted(ref keys) => fact("deletes"),
            "It deletes its copy of {}.", describe_carts(keys);
        Note::Cached { key, .. } => fact("cache-hit"),
            "The app server shows cart {key} from its cache, without asking a node.";
    }
}

fn op(number: u32) -> OpId {
    OpId { node: APP, number }
}

fn shown(items: &Items) -> String {
    if items.is_empty() {
        return "an empty cart".to_string();
    }
    english_list(&items.iter().map(|item| format!("“{item}”")).collect::<Vec<_>>())
}
