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

mod algorithm;
mod broker;
mod cards;
mod chapters;
mod dock;
mod excuses;
mod experiments;
mod free_play;
mod guarantees;
#[doc(hidden)]
pub mod guide;
mod history;
mod measures;
mod message;
mod note;
mod outcomes;
mod packer;
mod progress;
mod protocol;
mod retellings;
mod scene;
mod settings;
mod shop;
#[cfg(test)]
mod tests;
mod trade_offs;

pub use settings::MessageQueue;

use crate::lesson::{Lesson, Shot, Study};
use crate::sim::{Delay, Network, Span};
use message::{Command, Message};
use pieces::Tables;

impl Lesson for MessageQueue {
    pieces::forward! {
        about: experiments::ABOUT,
        params: MessageQueue::settings,
        new: MessageQueue::set,
        network: |_| Network::calm(Delay::Constant(protocol::DELAY)),
        linked: MessageQueue::are_linked,
        script: settings::script,
        beats: Vec::new,
        commands: |_| Command::specs(),
        command: |_, verb, args| Command::parse(verb, args),
        bulk_commands: &["rush"],
        card: cards::card,
        badge: cards::badge,
        lasting: cards::lasting,
        metrics: measures::metrics,
        notes: note::Note::describe,
        messages: Message::describe,
        tables: Tables::new(guarantees::GUARANTEES)
            .experiments(experiments::EXPERIMENTS)
            .checks(guarantees::CHECKS)
            .facts(note::FACTS)
            .quantities(measures::QUANTITIES),
        algorithm: algorithm::algorithm,
        storyboard: &chapters::STORYBOARD,
        retellings: retellings::RETELLINGS,
        scene: scene::draw,
        poster: scene::poster,
        trade_offs: trade_offs::TRADE_OFFS,
        exercises: include_str!("exercises.txt"),
        study: Study { compare: Some("packers"), measure: "" },
        // In effect no limit, because `progress.rs` ends a run that cannot get further.
        settle: Span::seconds(86_400),
        looks_at_seed: false,
    }

    fn failed_outcomes(&self, end: &Shot<'_, Self>) -> Vec<(u32, String)> {
        outcomes::failed(end)
    }

    fn doubts_each_fault() -> bool {
        true
    }

    /// The checker treats heartbeats and polls as idle, so it would stop before a takeover.
    fn checker_covers(&self, guarantee: &str) -> bool {
        guarantee != guarantees::HANDLED
    }
}
