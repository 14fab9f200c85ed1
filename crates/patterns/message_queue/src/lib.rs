//! The "Message queues" pattern, illustrated by orders that become parcels. This file connects the
//! pattern to the lab.
//!
//! A shop sends orders to a broker, which appends them to partitioned logs. Packers form a consumer
//! group: each partition has one owner, who packs its records in sequence and hands them to a dock.
//! A committed offset says where to continue, also for a new owner after a rebalance.
//!
//! Shipping and committing are separate steps, so a fault between them either loses an order or
//! repeats it. Disk writes are instant.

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

pub use settings::MessageQueue;

use crate::lesson::{Lesson, Shot, Study};
use crate::sim::{Delay, Network, Span};
use engine::commands::Command;
use engine::message::Message;
use pieces::Tables;

impl Lesson for MessageQueue {
    pieces::forward! {
        about: text::about::ABOUT,
        params: MessageQueue::settings,
        new: MessageQueue::set,
        network: |_| Network::calm(Delay::Constant(engine::protocol::DELAY)),
        linked: MessageQueue::are_linked,
        script: story::script::script,
        beats: Vec::new,
        commands: |_| Command::specs(),
        command: |_, verb, args| Command::parse(verb, args),
        bulk_commands: &["rush"],
        card: text::cards::card,
        badge: text::cards::badge,
        lasting: text::cards::lasting,
        metrics: checks::measures::metrics,
        notes: engine::note::Note::describe,
        messages: Message::describe,
        tables: Tables::new(checks::guarantees::GUARANTEES)
            .experiments(activities::experiments::EXPERIMENTS)
            .checks(checks::model_checks::CHECKS)
            .facts(engine::note::FACTS)
            .quantities(checks::measures::QUANTITIES),
        algorithm: text::pseudocode::algorithm,
        storyboard: &story::chapters::STORYBOARD,
        retellings: story::retellings::RETELLINGS,
        scene: scene::draw,
        poster: scene::poster,
        trade_offs: activities::trade_offs::TRADE_OFFS,
        exercises: include_str!("activities/exercises.txt"),
        study: Study { compare: Some("packers"), measure: "" },
        // In effect no limit, because `engine/progress.rs` ends a run that cannot get further.
        settle: Span::seconds(86_400),
        looks_at_seed: false,
    }

    fn failed_outcomes(&self, end: &Shot<'_, Self>) -> Vec<(u32, String)> {
        story::outcomes::failed(end)
    }

    fn doubts_each_fault() -> bool {
        true
    }

    /// The checker treats heartbeats and polls as idle, so it would stop before a takeover.
    fn checker_covers(&self, guarantee: &str) -> bool {
        guarantee != checks::guarantees::HANDLED
    }
}
