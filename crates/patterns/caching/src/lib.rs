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
    About, Algorithm, Arg, Card, CommandSpec, Cue, Lesson, Metric, Moment, NarrationTable, Params,
    Run, Shot, StudyDefaults, Tone, Values,
};
use pieces::Tables;
use sim::{Delay, Network, NodeId, Span, World};

const TABLES: Tables = Tables::new(checks::guarantees::GUARANTEES)
    .experiments(activities::experiments::EXPERIMENTS)
    .checks(checks::model_checks::CHECKS)
    .facts(engine::message::FACTS)
    .quantities(checks::measures::QUANTITIES);

impl Lesson for Caching {
    pieces::forward! { tables: TABLES, notes: Note::describe, messages: Message::describe }

    fn about() -> About {
        text::about::ABOUT
    }

    fn params() -> Params {
        Caching::settings()
    }

    fn new(values: &Values) -> Self {
        Caching::set(values)
    }

    fn looks_at_seed() -> bool {
        false
    }

    fn rests_on_time() -> bool {
        true
    }

    fn network(&self) -> Network {
        Network::calm(Delay::Constant(Span::ms(10)))
    }

    fn linked(&self, a: NodeId, b: NodeId) -> bool {
        engine::protocol::is_server(a) != engine::protocol::is_server(b)
    }

    fn commands(&self) -> Vec<CommandSpec> {
        engine::commands::specs()
    }

    fn command(&self, verb: &str, args: &[Arg]) -> Result<Self::Command, String> {
        engine::commands::parse(verb, args)
    }

    fn bulk_commands() -> &'static [&'static str] {
        &["rush", "browse"]
    }

    fn script(&self) -> Vec<Cue<Self>> {
        story::script::script()
    }

    fn caption(&self, now: &Moment<'_, Self>) -> Option<String> {
        text::captions::caption(now)
    }

    fn note_text(&self, world: &World<Self>, note: &Note) -> String {
        text::notes::sentence(self, world, note)
    }

    fn algorithm(&self) -> Algorithm {
        text::pseudocode::algorithm(self)
    }

    fn narration_table() -> NarrationTable<Self> {
        lesson::split_narration_table!(include_str!("text/narration.txt"))
    }

    fn story() -> Option<&'static Story<Self>> {
        Some(&story::chapters::STORY)
    }

    fn scene(&self, shot: &Shot<'_, Self>, room: Room) -> Option<Scene> {
        Some(scene::draw(self, shot, room))
    }

    fn poster(&self, shot: &Shot<'_, Self>) -> Vec<Item> {
        scene::poster(shot)
    }

    fn card(&self, world: &World<Self>, node: NodeId) -> Card {
        text::cards::card(self, world, node)
    }

    fn badge(&self, world: &World<Self>, node: NodeId) -> (String, Tone) {
        text::cards::badge(world, node)
    }

    fn awaits(&self, world: &World<Self>, node: NodeId) -> Option<Self::Timer> {
        text::cards::awaits(world, node)
    }

    fn metrics(&self, run: &Run<'_, Self>) -> Vec<Metric> {
        checks::measures::metrics(run)
    }

    fn violation_at_end(&self, world: &World<Self>, guarantee: &'static str) -> Option<String> {
        checks::guarantees::violation_at_end(world, guarantee)
    }

    fn study() -> StudyDefaults {
        StudyDefaults { compared_setting: Some("on_write"), many_runs_query: "" }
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

    fn failed_outcomes(&self, end: &Shot<'_, Self>) -> Vec<(u32, String)> {
        text::failures::sentences(end)
    }

    fn doubts_each_fault() -> bool {
        true
    }
}
