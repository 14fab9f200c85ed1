//! The "Message queues" pattern, illustrated by orders that become parcels. This file connects the
//! pattern to the lab, and `engine/mod.rs` introduces the protocol.
//!
//! A log keeps each order until a packer can ship it, and a committed offset says where to
//! continue. Shipping and committing are separate steps, so a fault between them either loses an
//! order or repeats it. Disk writes are instant.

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

pub use settings::MessageQueue;

use engine::commands::Command;
use engine::message::Message;
use engine::note::Note;
use lesson::draw::{Item, Room, Scene};
use lesson::kit::trade_offs::TradeOffs;
use lesson::telling::Story;
use lesson::{
    About, Algorithm, Arg, Card, Checks, CommandSpec, Conditions, Controls, Cue, Diagram, Lesson,
    Metric, NarrationTable, Narrator, Params, Run, Shot, SimOptions, Stage, Tone, Values, Wording,
};
use pieces::Tables;
use sim::{Delay, Network, NodeId, World};

const TABLES: Tables = Tables::new(checks::guarantees::GUARANTEES)
    .experiments(activities::experiments::EXPERIMENTS)
    .checks(checks::model_checks::CHECKS)
    .facts(engine::note::FACTS)
    .quantities(checks::measures::QUANTITIES)
    .missing_reasons(checks::measures::MISSING_REASONS)
    .study(activities::experiments::STUDY)
    .exercises(include_str!("activities/exercises.txt"));

impl Lesson for MessageQueue {
    pieces::forward! { tables: TABLES, notes: Note::describe, messages: Message::describe }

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
        MessageQueue::settings()
    }

    fn new(values: &Values) -> Self {
        MessageQueue::set(values)
    }

    fn network(&self) -> Network {
        Network::calm(Delay::Constant(engine::protocol::DELAY))
    }

    fn script(&self) -> Vec<Cue<Self>> {
        story::script::script(self)
    }

    fn commands(&self) -> Vec<CommandSpec> {
        Command::specs()
    }

    fn command(&self, verb: &str, args: &[Arg]) -> Result<Self::Command, String> {
        Command::parse(verb, args)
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
