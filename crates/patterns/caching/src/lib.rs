//! The pattern "Caching", illustrated by the price of a product. This file connects it to the lab,
//! and `engine/mod.rs` introduces the protocol.
//!
//! A cache spares the database most reads, but its copy can be stale. Leases, as in Facebook's
//! memcache, keep a slow fill from undoing a Delete, and a crowd from querying at once.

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

pub use settings::Caching;

use engine::message::{Message, Note};
use lesson::draw::{Item, Room, Scene};
use lesson::kit::trade_offs::TradeOffs;
use lesson::telling::Story;
use lesson::{
    About, Algorithm, Arg, Card, Checks, CommandSpec, Conditions, Controls, Cue, Lesson, Metric,
    NarrationTable, Narrator, Params, Run, Shot, SimOptions, Stage, Tone, Values, Wording,
};
use pieces::Tables;
use sim::{Delay, Network, NodeId, Span, World};

const TABLES: Tables = Tables::new(checks::guarantees::GUARANTEES)
    .experiments(activities::experiments::EXPERIMENTS)
    .checks(checks::model_checks::CHECKS)
    .facts(engine::message::FACTS)
    .quantities(checks::measures::QUANTITIES)
    .missing_reasons(checks::measures::MISSING_REASONS)
    .study(activities::experiments::STUDY)
    .exercises(include_str!("activities/exercises.txt"));

impl Lesson for Caching {
    pieces::forward! { tables: TABLES, notes: Note::describe, messages: Message::describe }

    const WORDING: Wording<Self> = text::WORDING;
    const NARRATOR: Narrator<Self> = story::NARRATOR;
    const CONDITIONS: Conditions<Self> = text::conditions::CONDITIONS;
    const CONTROLS: Controls<Self> = activities::CONTROLS;
    const STAGE: Stage<Self> = scene::STAGE;
    const CHECKS: Checks<Self> = checks::CHECKS;
    const SIMULATION: SimOptions<Self> = engine::protocol::SIMULATION;

    fn about() -> About {
        text::about::ABOUT
    }

    fn params() -> Params {
        Caching::settings()
    }

    fn new(values: &Values) -> Self {
        Caching::set(values)
    }

    fn network(&self) -> Network {
        Network::calm(Delay::Constant(Span::ms(10)))
    }

    fn script(&self) -> Vec<Cue<Self>> {
        story::script::script()
    }

    fn commands(&self) -> Vec<CommandSpec> {
        engine::commands::specs()
    }

    fn command(&self, verb: &str, args: &[Arg]) -> Result<Self::Command, String> {
        engine::commands::parse(verb, args)
    }

    fn card(&self, world: &World<Self>, node: NodeId) -> Card {
        text::cards::card(self, world, node)
    }

    fn badge(&self, world: &World<Self>, node: NodeId) -> (String, Tone) {
        text::cards::badge(world, node)
    }

    fn metrics(&self, run: &Run<'_, Self>) -> Vec<Metric> {
        checks::measures::metrics(run)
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

    fn scene(&self, shot: &Shot<'_, Self>, room: Room) -> Option<Scene> {
        Some(scene::draw(self, shot, room))
    }

    fn poster(&self, shot: &Shot<'_, Self>) -> Vec<Item> {
        scene::poster(shot)
    }

    fn trade_offs() -> TradeOffs {
        activities::trade_offs::TRADE_OFFS
    }
}
