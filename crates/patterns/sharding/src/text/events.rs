//! The names of messages, timers and commands, and the sentences of notes.

use crate::engine::message::{Change, Command, Message, Note, Request, Timer};
use crate::engine::message::{contents, describe_carts, keys};
use crate::engine::placement::name;
use lesson::kit::words::{english_list, pluralize};
use std::fmt::{self, Display, Formatter};

impl Display for Request {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match &self.item {
            Some(item) => write!(f, "Add “{item}” to cart {}", self.key),
            None => write!(f, "Get cart {}", self.key),
        }
    }
}

impl Display for Message {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Message::Ask { request, .. } => request.fmt(f),
            Message::Cart { request, items } => {
                write!(f, "Cart {}: {}", request.key, contents(items))
            }
            Message::Moved { request, .. } => write!(f, "Moved (cart {})", request.key),
            Message::NewMap(map) => write!(f, "NewMap (version {})", map.version),
            Message::GetMap => f.write_str("GetMap"),
            Message::Done { version } => write!(f, "Done (version {version})"),
            Message::Handoff { carts: all, .. } => {
                write!(f, "Handoff ({})", describe_carts(&keys(all)))
            }
            Message::Ack { version } => write!(f, "ACK (version {version})"),
        }
    }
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

impl Display for Note {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        f.write_str(&match self {
            Note::Asked { to, .. } => {
                format!(
                    "Going by the cart's hash, the app server sends the request to {}.",
                    name(*to)
                )
            }
            Note::Answered { request: Request { key, item: Some(item), .. }, .. } => {
                format!("It confirms that “{item}” is in cart {key}.")
            }
            Note::Answered { items, .. } if items.is_empty() => {
                "The shopper sees an empty cart.".to_string()
            }
            Note::Answered { items, .. } => {
                let quoted: Vec<String> = items.iter().map(|item| format!("“{item}”")).collect();
                format!("The shopper sees {}.", english_list(&quoted))
            }
            Note::Cached { key, .. } => {
                format!("The app server shows cart {key} from its cache, without asking a node.")
            }
            Note::GaveUp(request) => {
                format!("The shopper gets no answer for cart {}.", request.key)
            }
            Note::Learned(map) => {
                format!("It now routes by the map of {}.", pluralize(map.nodes.len(), "node"))
            }
            Note::DoubtsMap(node) => {
                format!(
                    "{} stays silent, so it asks the coordinator for the latest map.",
                    name(*node)
                )
            }
            Note::Rerouted { key, owner } => {
                format!("It asks {} for cart {key}.", name(*owner))
            }
            Note::KeptChanges(count) => {
                format!("It finds {} on its disk.", pluralize(*count, "postponed change"))
            }
            Note::Postponed(change) => format!("It will {change} when the current move is done."),
            Note::Rejected(change, why) => format!("It does not {change}, because {why}."),
            Note::Published(map) => {
                let nodes = pluralize(map.nodes.len(), "node");
                format!("It sends out a new map, which lists {nodes}.")
            }
            Note::Finished(_) => "Every node is done, so the change is complete.".to_string(),
            Note::Redirected { key, owner } => {
                format!("Its map puts cart {key} on {}, so it replies Moved.", name(*owner))
            }
            Note::Held { key, from } => {
                format!("The request for cart {key} waits for the handoff from {}.", name(*from))
            }
            Note::HandedOff { to, keys, .. } => {
                format!("It hands {} to {}.", describe_carts(keys), name(*to))
            }
            Note::Imported(keys) => format!("It stores {} and sends an ACK.", describe_carts(keys)),
            Note::Deleted(keys) => format!("It deletes its copy of {}.", describe_carts(keys)),
        })
    }
}

/// Returns the verbs with which the sentence for a note says that a message is sent.
pub(crate) fn sending_verbs(note: &Note) -> &'static [&'static str] {
    match note {
        Note::Asked { .. } | Note::Published(_) | Note::Imported(_) => &["sends"],
        Note::DoubtsMap(_) | Note::Rerouted { .. } => &["asks"],
        Note::Redirected { .. } => &["replies"],
        Note::HandedOff { .. } => &["hands"],
        _ => &[],
    }
}
