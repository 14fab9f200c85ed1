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
    About, Algorithm, Arg, Card, CommandSpec, Cue, Lesson, Metric, Moment, NarrationTable,
    NodeState, Params, Run, Shot, StudyDefaults, Tone, Values,
};
use pieces::Tables;
use sim::{Delay, Network, NodeId, Span, World};

const TABLES: Tables = Tables::new(checks::guarantees::GUARANTEES)
    .experiments(activities::experiments::EXPERIMENTS)
    .checks(checks::model_checks::CHECKS)
    .facts(engine::note::FACTS)
    .quantities(checks::measures::QUANTITIES);

impl Lesson for MessageQueue {
    pieces::forward! { tables: TABLES, notes: Note::describe, messages: Message::describe }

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

    fn linked(&self, a: NodeId, b: NodeId) -> bool {
        self.are_linked(a, b)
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

    fn bulk_commands() -> &'static [&'static str] {
        &["rush"]
    }

    fn card(&self, world: &World<Self>, node: NodeId) -> Card {
        text::cards::card(self, world, node)
    }

    fn badge(&self, world: &World<Self>, node: NodeId) -> (String, Tone) {
        text::cards::badge(world, node)
    }

    fn node_states(&self, world: &World<Self>, node: NodeId) -> Vec<NodeState> {
        text::cards::node_states(world, node)
    }

    fn metrics(&self, run: &Run<'_, Self>) -> Vec<Metric> {
        checks::measures::metrics(self, run)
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
        scene::poster(self, shot)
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

    fn study() -> StudyDefaults {
        StudyDefaults { compared_setting: Some("packers"), many_runs_query: "" }
    }

    /// In effect no limit, because `engine/progress.rs` ends a run that cannot get further.
    fn settle(&self) -> Span {
        Span::seconds(86_400)
    }

    fn looks_at_seed() -> bool {
        false
    }

    fn failed_outcomes(&self, end: &Shot<'_, Self>) -> Vec<(u32, String)> {
        text::failures::sentences(end)
    }

    fn doubts_each_fault() -> bool {
        true
    }

    /// The checker treats heartbeats and polls as idle, so it would stop before a takeover.
    fn checker_covers(&self, guarantee: &str) -> bool {
        guarantee != checks::guarantees::HANDLED
    }
}
