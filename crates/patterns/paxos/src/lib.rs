//! The pattern "Paxos", illustrated by two robots that paint one car. This file connects it to the
//! lab, and `engine/mod.rs` introduces the protocol.
//!
//! Before a robot proposes a color, it closes all earlier ballots and asks what they accepted.
//! Quorums overlap, so a chosen color is always found, and proposed again.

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

pub use settings::Paxos;

use engine::message::{Message, Note};
use lesson::draw::{Item, Room, Scene};
use lesson::kit::trade_offs::TradeOffs;
use lesson::telling::Story;
use lesson::{
    About, Algorithm, Arg, Card, CommandSpec, Cue, Lesson, Metric, Moment, NarrationTable, Params,
    Phrase, Run, Shot, StudyDefaults, Tone, Values,
};
use pieces::Tables;
use settings::Settings;
use sim::{Network, NodeId, World};

const TABLES: Tables = Tables::new(checks::guarantees::GUARANTEES)
    .experiments(activities::experiments::EXPERIMENTS)
    .checks(checks::model_checks::CHECKS)
    .facts(text::captions::FACTS)
    .quantities(checks::measures::QUANTITIES);

impl Lesson for Paxos {
    pieces::forward! { tables: TABLES, notes: Note::describe, messages: Message::describe }

    fn about() -> About {
        text::about::ABOUT
    }

    fn params() -> Params {
        Settings::settings()
    }

    fn new(values: &Values) -> Self {
        Paxos(Settings::set(values))
    }

    fn looks_at_seed() -> bool {
        false
    }

    fn network(&self) -> Network {
        engine::protocol::network()
    }

    fn linked(&self, a: NodeId, b: NodeId) -> bool {
        engine::cast::is_robot(a) != engine::cast::is_robot(b)
    }

    fn commands(&self) -> Vec<CommandSpec> {
        engine::commands::specs()
    }

    fn command(&self, verb: &str, args: &[Arg]) -> Result<Self::Command, String> {
        engine::commands::parse(verb, args)
    }

    /// Cars are independent, so **Break it** spends all its requests on the first.
    fn bulk_commands() -> &'static [&'static str] {
        &["order"]
    }

    fn script(&self) -> Vec<Cue<Self>> {
        story::script::script(&self.0)
    }

    fn caption(&self, moment: &Moment<'_, Self>) -> Option<String> {
        text::captions::caption(moment)
    }

    fn note_text(&self, world: &World<Self>, note: &Note) -> String {
        text::captions::note_text(&self.0, world, *note)
    }

    fn message_title(&self, _: &World<Self>, message: &Message) -> Option<String> {
        text::captions::message_title(&self.0, *message)
    }

    fn algorithm(&self) -> Algorithm {
        text::pseudocode::algorithm(&self.0)
    }

    fn usual_word(node: NodeId) -> Option<&'static str> {
        (node == engine::cast::TOM).then_some(engine::ballot::Paint::Purple.name())
    }

    fn narration_table() -> NarrationTable<Self> {
        lesson::split_narration_table!(include_str!("text/narration.txt"))
            .with_conditions(text::narration::has)
    }

    fn story() -> Option<&'static Story<Self>> {
        Some(&story::chapters::STORY)
    }

    fn scene(&self, shot: &Shot<'_, Self>, room: Room) -> Option<Scene> {
        Some(scene::draw(&self.0, shot, room))
    }

    fn poster(&self, shot: &Shot<'_, Self>) -> Vec<Item> {
        scene::poster(shot)
    }

    fn card(&self, world: &World<Self>, node: NodeId) -> Card {
        text::cards::card(&self.0, world, node)
    }

    fn badge(&self, world: &World<Self>, node: NodeId) -> (String, Tone) {
        text::cards::badge(world, node)
    }

    fn metrics(&self, run: &Run<'_, Self>) -> Vec<Metric> {
        checks::measures::metrics(&self.0, run)
    }

    fn study() -> StudyDefaults {
        StudyDefaults { compared_setting: Some("protocol"), many_runs_query: "" }
    }

    fn trade_offs() -> TradeOffs {
        activities::trade_offs::TRADE_OFFS
    }

    fn experiment_stops() -> &'static str {
        include_str!("activities/stops.txt")
    }

    fn exercises() -> &'static str {
        include_str!("activities/exercises.txt")
    }

    fn deciding_events(&self, end: &Shot<'_, Self>) -> Vec<(u32, Phrase)> {
        text::choices::deciding_accepts(&self.0, end)
    }

    fn failed_outcomes(&self, end: &Shot<'_, Self>) -> Vec<(u32, String)> {
        text::failures::sentences(&self.0, end)
    }
}
