//! The pattern "Caching", illustrated by the price of a product. This file connects it to the lab.
//!
//! Two web servers read the price from a shared cache. After a miss, a server queries the database
//! and fills the cache (cache-aside). After a write, it deletes the cache's copy. Leases, as in
//! Facebook's memcache, keep a slow fill from undoing that Delete, and a crowd from querying at
//! once. The engine is `server.rs`, `cache.rs` and `database.rs`.

use ::lesson::*;

mod about;
mod algorithm;
mod cache;
mod cards;
mod chapters;
mod commands;
mod database;
mod excuses;
mod experiments;
mod free_play;
mod guarantees;
#[doc(hidden)]
pub mod guide;
mod history;
mod measures;
mod message;
mod model_checks;
mod open_reads;
mod outcomes;
mod protocol;
mod retellings;
mod scene;
mod server;
mod settings;
#[cfg(test)]
mod tests;
mod trade_offs;

pub use settings::Caching;

use crate::lesson::{Lesson, Shot, Study};
use crate::sim::{Delay, Network, Span};
use message::{Message, Note};
use pieces::Tables;

impl Lesson for Caching {
    pieces::forward! {
        about: about::ABOUT,
        params: Caching::settings,
        new: Caching::set,
        looks_at_seed: false,
        rests_on_time: true,
        network: |_| Network::calm(Delay::Constant(Span::ms(10))),
        linked: |_, a, b| protocol::is_server(a) != protocol::is_server(b),

        commands: commands::specs,
        command: commands::parse,
        bulk_commands: &["rush", "browse"],
        script: commands::script,
        notes: Note::describe,
        tell_note: message::tell_note,
        messages: Message::describe,
        algorithm: algorithm::listing,
        tables: Tables::new(guarantees::GUARANTEES)
            .experiments(experiments::EXPERIMENTS)
            .checks(model_checks::CHECKS)
            .facts(message::FACTS)
            .quantities(measures::QUANTITIES),

        beats: Vec::new,
        storyboard: &chapters::STORYBOARD,
        retellings: retellings::RETELLINGS,
        scene: scene::draw,
        poster: scene::poster,
        card: cards::card,
        badge: cards::badge,
        awaits: cards::awaits,

        metrics: measures::metrics,
        study: Study { compare: Some("on_write"), measure: "" },
        trade_offs: trade_offs::TRADE_OFFS,
        exercises: include_str!("exercises.txt"),
    }

    fn failed_outcomes(&self, end: &Shot<'_, Self>) -> Vec<(u32, String)> {
        outcomes::failed(end)
    }

    fn doubts_each_fault() -> bool {
        true
    }
}
