//! Each node's state as text, for the inspector and the diagram.

use crate::Caching;
use crate::engine::message::Timer;
use crate::engine::protocol::{CACHE, Node, cache};
use crate::engine::server::Phase;
use lesson::{Card, Row, Tone};
use pieces::cards::{self, recent};
use sim::{NodeId, World};
use std::fmt::Display;

pub(crate) fn card(settings: &Caching, world: &World<Caching>, node: NodeId) -> Card {
    let rows = match world.node(node) {
        Node::Server(server) => {
            let reads = server.reads.iter();
            let reads = reads.map(|(read, phase)| format!("{} {}", read.number, activity(*phase)));
            vec![
                Row::durable("requests", server.requests),
                Row::volatile("open reads", recent(reads)),
                Row::volatile("saving", recent(server.writes.values().copied().map(dollars))),
            ]
        }
        Node::Database(database) => vec![
            Row::durable("price", dollars(database.price)),
            Row::volatile("queries", database.queue.len()),
        ],
        Node::Cache(state) => {
            let entry = cache(world).and_then(|running| running.entry);
            let tokens = recent(state.tokens.iter().map(ToString::to_string));
            let mut rows = vec![Row::volatile("entry", entry.map_or("none".into(), dollars))];
            rows.extend(settings.leases.then(|| Row::volatile("tokens", tokens)));
            rows
        }
    };
    cards::card(rows, world.slot(node).status)
}

pub(crate) fn badge(world: &World<Caching>, node: NodeId) -> (String, Tone) {
    let text = match world.node(node) {
        Node::Server(_) => String::new(),
        Node::Database(database) => dollars(database.price),
        Node::Cache(cache) => cache.entry.map_or("empty".into(), dollars),
    };
    (text, Tone::Plain)
}

/// Returns the timer that is shown as a countdown: the lifetime of the cache's copy.
pub(crate) fn awaits(_: &World<Caching>, node: NodeId) -> Option<Timer> {
    (node == CACHE).then_some(Timer::Expiry)
}

pub(crate) fn activity(phase: Phase) -> &'static str {
    match phase {
        Phase::Asking => "asking",
        Phase::Waiting => "told to wait",
        Phase::Querying(_) => "querying",
    }
}

fn dollars(price: impl Display) -> String {
    format!("${price}")
}
