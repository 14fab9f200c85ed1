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

mod about;
mod algorithm;
mod cards;
mod chapters;
mod experiments;
mod fingerprint;
mod free_play;
mod guarantees;
#[doc(hidden)]
pub mod guide;
mod measures;
mod commands;
mod history;
mod verdicts;
mod model_checks;
mod pseudocode;
mod script;
mod message;
mod phone;
mod protocol;
mod retellings;
mod scene;
mod service;
mod settings;
mod story;
mod story_ending;
mod story_questions;
#[cfg(test)]
mod tests;
mod text;
mod trade_offs;
mod warehouse;

pub use settings::Idempotency;

use crate::draw::{Item, Room, Scene};
use crate::lesson::narration::Narration;
use crate::lesson::retelling::Retellings;
use crate::lesson::statement::Statements;
use crate::lesson::storyboard::Storyboard;
use crate::lesson::{
    About, Algorithm, Arg, Beat, Card, Check, CommandSpec, Cue, Lasting, Lesson, MessageRole,
    Metric, Milestone, Moment, Params, Phrase, Phrases, Preset, Run, Shot, Study, Sweep, Theory,
    Tone, Values,
};
use crate::sim::{Delay, Network, NodeId, Span, World};
use message::{Message, Note, Pay, Timer};
use protocol::{ANA, SERVICE};

/// The one-way delay of every message.
const DELAY: Span = Span::ms(50);

impl Lesson for Idempotency {
    fn about() -> About {
        about::ABOUT
    }

    fn params() -> Params {
        Idempotency::settings().working("key_ttl", settings::lasting_ttls)
    }

    fn new(values: &Values) -> Idempotency {
        Idempotency::set(values)
    }

    fn network(&self) -> Network {
        Network::calm(Delay::Constant(DELAY))
    }

    fn script(&self) -> Vec<Cue<Self>> {
        script::script(self)
    }

    fn beats(&self) -> Vec<Beat<Self>> {
        story::parts()
    }

    fn narration(&self) -> Narration<Self> {
        story::narration()
    }

    fn presets() -> &'static [Preset] {
        experiments::PRESETS
    }

    fn commands(&self) -> Vec<CommandSpec> {
        commands::specs()
    }

    fn command(&self, verb: &str, _: &[Arg]) -> Result<Pay, String> {
        commands::parse(verb)
    }

    fn card(&self, world: &World<Self>, node: NodeId) -> Card {
        cards::card(self, world, node)
    }

    fn badge(&self, world: &World<Self>, node: NodeId) -> (String, Tone) {
        cards::badge(world, node)
    }

    fn look(message: &Message) -> MessageRole {
        message.role()
    }

    fn bytes(message: &Message) -> u64 {
        message.bytes()
    }

    fn metrics(&self, run: &Run<'_, Self>) -> Vec<Metric> {
        measures::metrics(self, run)
    }

    fn phrases() -> Phrases {
        text::PHRASES
    }

    fn trade_offs() -> crate::kit::trade_offs::TradeOffs {
        trade_offs::TRADE_OFFS
    }

    fn bulk_commands() -> &'static [&'static str] {
        &["rush"]
    }

    fn statements() -> Statements {
        verdicts::STATEMENTS
    }

    fn tell(&self, moment: &Moment<'_, Self>) -> Option<String> {
        story::caption(moment)
    }

    fn tell_note(&self, world: &World<Self>, note: &Note) -> String {
        story::note(self, world, note)
    }

    fn message_title(&self, _: &World<Self>, message: &Message) -> Option<String> {
        Some(message.full_title(self))
    }

    fn topics() -> &'static [Phrase] {
        text::TOPICS
    }

    fn retellings() -> Retellings {
        retellings::RETELLINGS
    }

    fn storyboard() -> Option<&'static Storyboard> {
        Some(&chapters::STORYBOARD)
    }

    fn scene(&self, shot: &Shot<'_, Self>, room: Room) -> Option<Scene> {
        Some(scene::draw(self, shot, room))
    }

    fn poster(&self, shot: &Shot<'_, Self>) -> Vec<Item> {
        scene::poster(self, shot)
    }

    fn linked(&self, a: NodeId, b: NodeId) -> bool {
        a == SERVICE || b == SERVICE
    }

    fn awaits(&self, world: &World<Self>, node: NodeId) -> Option<Timer> {
        world.slot(node).timers.last().copied().filter(|_| node == ANA)
    }

    fn flag(&self, note: &Note) -> Option<String> {
        cards::flag(note).map(|(label, _)| label.to_string())
    }

    fn flag_tone(&self, note: &Note) -> Tone {
        cards::flag(note).map_or(Tone::Plain, |(_, tone)| tone)
    }

    fn lasting(&self, world: &World<Self>, node: NodeId) -> Vec<Lasting> {
        cards::lasting(world, node).into_iter().collect()
    }

    fn algorithm(&self) -> Algorithm {
        pseudocode::algorithm(self)
    }

    fn part_lines() -> &'static [(&'static str, &'static str)] {
        pseudocode::PART_LINES
    }

    fn exercises() -> &'static str {
        include_str!("exercises.txt")
    }

    fn worksheet() -> &'static str {
        include_str!("worksheet.txt")
    }

    fn sending_verbs(note: &Note) -> &'static [&'static str] {
        text::sending_verbs(note)
    }

    fn sending_parts() -> &'static [&'static str] {
        text::SENDING_PARTS
    }

    fn fact(&self, note: &Note) -> &'static str {
        note.fact()
    }

    fn checks() -> &'static [Check] {
        model_checks::CHECKS
    }

    fn milestone(&self, note: &Note) -> Option<Milestone> {
        note.milestone()
    }

    fn study() -> Study {
        experiments::study()
    }

    fn sweeps() -> &'static [Sweep] {
        experiments::SWEEPS
    }

    fn theory(&self) -> Vec<Theory> {
        measures::theory(self)
    }

    /// Returns how long a run may continue once only periodic events remain: in effect, forever.
    /// `Protocol::rests` already ends the run once resending the outbox can change nothing.
    fn settle(&self) -> Span {
        Span::seconds(86_400)
    }

    fn looks_at_seed() -> bool {
        false
    }
}
