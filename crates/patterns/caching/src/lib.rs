//! The pattern "Caching", illustrated by the price of a product. This file connects it to the lab.
//!
//! Two web servers read the price from a shared cache. After a miss, a server queries the database
//! and fills the cache (cache-aside). After a write, it deletes the cache's copy. Leases, as in
//! Facebook's memcache, keep a slow fill from undoing that Delete, and a crowd from querying at
//! once. The engine is `engine/server.rs`, `engine/cache.rs` and `engine/database.rs`.

use ::lesson::*;

mod activities;
mod checks;
mod engine;
#[doc(hidden)]
pub mod guide;
mod scene;
mod settings;
mod story;
#[cfg(test)]
mod tests;
mod text;

pub use settings::Caching;

use crate::lesson::{Lesson, Shot, Study};
use crate::sim::{Delay, Network, Span};
use engine::message::{Message, Note};
use pieces::Tables;

impl Lesson for Caching {
    pieces::forward! {
        about: text::about::ABOUT,
        params: Caching::settings,
        new: Caching::set,
        looks_at_seed: false,
        rests_on_time: true,
        network: |_| Network::calm(Delay::Constant(Span::ms(10))),
        linked: |_, a, b| engine::protocol::is_server(a) != engine::protocol::is_server(b),

        commands: engine::commands::specs,
        command: engine::commands::parse,
        bulk_commands: &["rush", "browse"],
        script: story::script::script,
        notes: Note::describe,
        tell_note: engine::message::tell_note,
        messages: Message::describe,
        algorithm: text::pseudocode::algorithm,
        tables: Tables::new(checks::guarantees::GUARANTEES)
            .experiments(activities::experiments::EXPERIMENTS)
            .checks(checks::model_checks::CHECKS)
            .facts(engine::message::FACTS)
            .quantities(checks::measures::QUANTITIES),

        beats: Vec::new,
        storyboard: &story::chapters::STORYBOARD,
        retellings: story::retellings::RETELLINGS,
        scene: scene::draw,
        poster: scene::poster,
        card: text::cards::card,
        badge: text::cards::badge,
        awaits: text::cards::awaits,

        metrics: checks::measures::metrics,
        study: Study { compare: Some("on_write"), measure: "" },
        trade_offs: activities::trade_offs::TRADE_OFFS,
        exercises: include_str!("activities/exercises.txt"),
    }

    fn failed_outcomes(&self, end: &Shot<'_, Self>) -> Vec<(u32, String)> {
        story::outcomes::failed(end)
    }

    fn doubts_each_fault() -> bool {
        true
    }
}
