//! The pattern "Transaction isolation", illustrated by clerks who sell the seats of one boat. This
//! file connects it to the lab, and `engine/mod.rs` introduces the protocol.
//!
//! The isolation level decides what overlapping transactions see of each other. Stricter levels
//! trade wrong results for aborts.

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

use engine::message::Message;
use engine::note::Note;
use lesson::draw::{Item, Room, Scene};
use lesson::kit::trade_offs::TradeOffs;
use lesson::run::digest::Release;
use lesson::telling::Story;
use lesson::{
    About, Algorithm, Arg, Card, Checks, CommandSpec, Conditions, Controls, Cue, Lesson, Metric,
    Moment, NarrationTable, Narrator, Params, Run, Shot, SimOptions, Stage, Tone, Values, Wording,
};
use pieces::Tables;
use settings::Settings;
use sim::{Delay, Network, NodeId, Span, World};

/// The pattern with its settings.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Isolation(Settings);

const TABLES: Tables = Tables::new(checks::guarantees::GUARANTEES)
    .experiments(activities::experiments::EXPERIMENTS)
    .facts(engine::note::FACTS)
    .quantities(checks::measures::QUANTITIES)
    .missing_reasons(checks::measures::MISSING_REASONS)
    .study(activities::experiments::STUDY)
    .exercises(include_str!("activities/exercises.txt"))
    .part_lines(text::pseudocode::PART_LINES);

impl Lesson for Isolation {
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
        Settings::settings()
    }

    fn new(values: &Values) -> Self {
        Isolation(Settings::set(values))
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
        text::cards::card(world, node)
    }

    fn badge(&self, world: &World<Self>, node: NodeId) -> (String, Tone) {
        text::cards::badge(world, node)
    }

    fn metrics(&self, run: &Run<'_, Self>) -> Vec<Metric> {
        checks::measures::metrics(run)
    }

    fn algorithm(&self) -> Algorithm {
        text::pseudocode::algorithm(&self.0)
    }

    fn story() -> Option<&'static Story<Self>> {
        Some(&story::chapters::STORY)
    }

    fn narration_table() -> NarrationTable<Self> {
        lesson::split_narration_table!(include_str!("text/narration.txt"))
    }

    fn scene(&self, shot: &Shot<'_, Self>, room: Room) -> Option<Scene> {
        Some(scene::draw(&self.0, shot, room))
    }

    fn poster(&self, shot: &Shot<'_, Self>) -> Vec<Item> {
        scene::poster(&self.0, shot)
    }

    fn trade_offs() -> TradeOffs {
        activities::trade_offs::TRADE_OFFS
    }

    fn correction(&self, moment: &Moment<'_, Self>) -> Option<Release> {
        engine::corrections::is_corrected(moment).then_some(Release::V0_8)
    }
}
