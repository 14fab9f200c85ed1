//! The "Retries and idempotency" pattern, illustrated by a card payment. This file connects the
//! pattern to the lab and sets the network delay, and `engine/mod.rs` introduces the protocol.
//!
//! A sender cannot tell a lost request from a lost reply, so it repeats the request. Every attempt
//! carries the same unique id, the idempotency key, by which the receiver recognizes a repeat.
//!
//! A charge is a row in the service's own database. A database transaction runs within one
//! simulation step, and it is durable before that step sends any message.

mod activities;
mod checks;
mod engine;
pub mod guide;
mod scene;
mod settings;
mod story;
#[cfg(test)]
mod tests;
mod text;

pub use settings::Idempotency;

use engine::message::{Message, Note};
use lesson::draw::{Item, Room, Scene};
use lesson::kit::trade_offs::TradeOffs;
use lesson::telling::Story;
use lesson::{
    About, Algorithm, Arg, Beat, Card, Checks, CommandSpec, Conditions, Controls, Cue, Diagram,
    Lesson, Metric, NarrationTable, Narrator, Params, Run, Shot, SimOptions, Stage, Tone, Values,
    Wording,
};
use pieces::Tables;
use sim::{Delay, Network, NodeId, Span, World};

/// The one-way delay of every message.
const DELAY: Span = Span::ms(50);

const TABLES: Tables = Tables::new(checks::guarantees::GUARANTEES)
    .experiments(activities::experiments::EXPERIMENTS)
    .checks(checks::model_checks::CHECKS)
    .quantities(checks::measures::QUANTITIES)
    .missing_reasons(checks::measures::MISSING_REASONS)
    .crash_parts(&["crash"])
    .parts(story::adaptive::wording::PARTS)
    .topics(activities::experiments::TOPICS)
    .study(activities::experiments::STUDY)
    .sweeps(activities::experiments::SWEEPS)
    .exercises(include_str!("activities/exercises.txt"))
    .part_lines(text::pseudocode::PART_LINES);

impl Lesson for Idempotency {
    pieces::forward! { tables: TABLES, notes: Note::describe, messages: Message::describe }

    const WORKSHEET: &'static str = include_str!("activities/worksheet.txt");
    const WORDING: Wording<Self> = text::WORDING;
    const NARRATOR: Narrator<Self> = story::NARRATOR;
    const CONDITIONS: Conditions<Self> = text::conditions::CONDITIONS;
    const CONTROLS: Controls<Self> = activities::CONTROLS;
    const STAGE: Stage<Self> = scene::STAGE;
    const DIAGRAM: Diagram<Self> = text::cards::DIAGRAM;
    const CHECKS: Checks<Self> = checks::CHECKS;
    const SIMULATION: SimOptions<Self> = engine::protocol::SIMULATION;

    fn about() -> About {
        text::about::ABOUT
    }

    fn params() -> Params {
        settings::params()
    }

    fn new(values: &Values) -> Self {
        Idempotency::set(values)
    }

    fn network(&self) -> Network {
        Network::calm(Delay::Constant(DELAY))
    }

    fn script(&self) -> Vec<Cue<Self>> {
        story::script::script(self)
    }

    fn commands(&self) -> Vec<CommandSpec> {
        engine::commands::specs()
    }

    fn command(&self, verb: &str, _: &[Arg]) -> Result<Self::Command, String> {
        engine::commands::parse(verb)
    }

    fn card(&self, world: &World<Self>, node: NodeId) -> Card {
        text::cards::card(self, world, node)
    }

    fn badge(&self, world: &World<Self>, node: NodeId) -> (String, Tone) {
        text::cards::badge(world, node)
    }

    fn metrics(&self, run: &Run<'_, Self>) -> Vec<Metric> {
        checks::measures::metrics(self, run)
    }

    fn algorithm(&self) -> Algorithm {
        text::pseudocode::algorithm(self)
    }

    fn story() -> Option<&'static Story<Self>> {
        Some(&story::chapters::STORY)
    }

    fn narration_table() -> NarrationTable<Self> {
        lesson::split_narration_table!(include_str!("text/narration.txt"))
    }

    fn beats(&self) -> Vec<Beat<Self>> {
        story::adaptive::parts()
    }

    fn scene(&self, shot: &Shot<'_, Self>, room: Room) -> Option<Scene> {
        Some(scene::draw(self, shot, room))
    }

    fn poster(&self, shot: &Shot<'_, Self>) -> Vec<Item> {
        scene::poster(self, shot)
    }

    fn trade_offs() -> TradeOffs {
        activities::trade_offs::TRADE_OFFS
    }
}
