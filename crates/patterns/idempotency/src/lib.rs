//! The "Retries and idempotency" pattern, illustrated by a card payment. This file connects the
//! pattern to the lab and sets the network delay.
//!
//! A sender cannot tell a lost request from a lost reply, so it repeats the request. Every attempt
//! carries the same unique id, the idempotency key, by which the receiver recognizes a repeat.
//!
//! Requests are repeated in two places:
//!
//! - A customer's phone sends `Charge` with a key to the payment service, and retries until it
//!   receives `Paid`. The service stores its reply under that key.
//! - The service sends `OrderPaid` with an id to the warehouse. The service keeps each order in an
//!   outbox, and resends the order until the warehouse replies with `Ack`. The warehouse ships once
//!   for each id.
//!
//! A charge is a row in the service's own database. A database transaction runs within one
//! simulation step, and it is durable before that step sends any message.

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

pub use settings::Idempotency;

use crate::lesson::Lesson;
use crate::sim::{Delay, Network, Span};
use engine::message::{Message, Note};
use engine::protocol::{ANA, SERVICE};
use pieces::Tables;

/// The one-way delay of every message.
const DELAY: Span = Span::ms(50);

const TABLES: Tables = Tables::new(checks::guarantees::GUARANTEES)
    .experiments(activities::experiments::EXPERIMENTS)
    .checks(checks::model_checks::CHECKS)
    .quantities(checks::measures::QUANTITIES)
    .parts(story::adaptive::wording::PARTS);

impl Lesson for Idempotency {
    pieces::forward! {
        about: text::about::ABOUT,
        params: settings::params,
        new: Idempotency::set,
        network: |_| Network::calm(Delay::Constant(DELAY)),
        tables: TABLES,
        notes: Note::describe,
        messages: Message::describe,
        message_title: |settings, _, message| Some(message.full_title(settings)),
        commands: engine::commands::specs,
        command: engine::commands::parse,
        bulk_commands: &["rush"],

        script: story::script::script,
        beats: story::adaptive::parts,
        narration: story::adaptive::narration,
        tell: story::adaptive::caption,
        tell_note: story::adaptive::note,
        sending_parts: story::adaptive::wording::SENDING_PARTS,
        storyboard: &story::chapters::STORYBOARD,
        retellings: story::retellings::RETELLINGS,

        scene: scene::draw,
        poster: scene::poster,
        card: text::cards::card,
        badge: text::cards::badge,
        lasting: text::cards::lasting,
        linked: |_, a, b| a == SERVICE || b == SERVICE,
        awaits: |_, world, node| world.slot(node).timers.last().copied().filter(|_| node == ANA),
        algorithm: text::pseudocode::algorithm,
        part_lines: text::pseudocode::PART_LINES,

        topics: activities::experiments::TOPICS,
        trade_offs: activities::trade_offs::TRADE_OFFS,
        exercises: include_str!("activities/exercises.txt"),
        worksheet: include_str!("activities/worksheet.txt"),
        metrics: checks::measures::metrics,
        theory: checks::theory::theory,
        study: activities::experiments::STUDY,
        sweeps: activities::experiments::SWEEPS,
        looks_at_seed: false,
        // In effect, forever: `Protocol::rests` ends the run once resending can change nothing.
        settle: Span::seconds(86_400),
    }
}
