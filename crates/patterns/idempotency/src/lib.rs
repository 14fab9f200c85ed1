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
use engine::protocol::{ANA, SERVICE};
use lesson::draw::{Item, Room, Scene};
use lesson::kit::trade_offs::TradeOffs;
use lesson::narration::Narration;
use lesson::telling::Story;
use lesson::{
    About, Algorithm, Arg, Beat, Card, CommandSpec, Cue, Lesson, Metric, Moment, NarrationTable,
    NodeState, Params, Phrase, Run, Shot, StudyDefaults, Sweep, TheoreticalMean, Tone, Values,
};
use pieces::Tables;
use sim::{Delay, Network, NodeId, Span, World};

/// The one-way delay of every message.
const DELAY: Span = Span::ms(50);

const TABLES: Tables = Tables::new(checks::guarantees::GUARANTEES)
    .experiments(activities::experiments::EXPERIMENTS)
    .checks(checks::model_checks::CHECKS)
    .quantities(checks::measures::QUANTITIES)
    .crash_parts(&["crash"])
    .parts(story::adaptive::wording::PARTS);

impl Lesson for Idempotency {
    pieces::forward! { tables: TABLES, notes: Note::describe, messages: Message::describe }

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

    fn message_title(&self, _: &World<Self>, message: &Message) -> Option<String> {
        Some(message.full_title(self))
    }

    fn commands(&self) -> Vec<CommandSpec> {
        engine::commands::specs()
    }

    fn command(&self, verb: &str, _: &[Arg]) -> Result<Self::Command, String> {
        engine::commands::parse(verb)
    }

    fn bulk_commands() -> &'static [&'static str] {
        &["rush"]
    }

    fn script(&self) -> Vec<Cue<Self>> {
        story::script::script(self)
    }

    fn beats(&self) -> Vec<Beat<Self>> {
        story::adaptive::parts()
    }

    fn narration(&self) -> Narration<Self> {
        story::adaptive::narration()
    }

    fn caption(&self, now: &Moment<'_, Self>) -> Option<String> {
        text::captions::caption(now)
    }

    fn note_text(&self, world: &World<Self>, note: &Note) -> String {
        text::notes::sentence(self, world, note)
    }

    fn sending_parts() -> &'static [&'static str] {
        story::adaptive::wording::SENDING_PARTS
    }

    fn narration_table() -> NarrationTable<Self> {
        lesson::split_narration_table!(include_str!("text/narration.txt"))
            .with_conditions(text::narration::has)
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

    fn card(&self, world: &World<Self>, node: NodeId) -> Card {
        text::cards::card(self, world, node)
    }

    fn badge(&self, world: &World<Self>, node: NodeId) -> (String, Tone) {
        text::cards::badge(world, node)
    }

    fn node_states(&self, world: &World<Self>, node: NodeId) -> Vec<NodeState> {
        text::cards::node_states(world, node)
    }

    fn linked(&self, a: NodeId, b: NodeId) -> bool {
        a == SERVICE || b == SERVICE
    }

    fn awaits(&self, world: &World<Self>, node: NodeId) -> Option<Self::Timer> {
        world.slot(node).timers.last().copied().filter(|_| node == ANA)
    }

    fn algorithm(&self) -> Algorithm {
        text::pseudocode::algorithm(self)
    }

    fn part_lines() -> &'static [(&'static str, &'static str)] {
        text::pseudocode::PART_LINES
    }

    fn topics() -> &'static [Phrase] {
        activities::experiments::TOPICS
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

    fn worksheet() -> &'static str {
        include_str!("activities/worksheet.txt")
    }

    fn metrics(&self, run: &Run<'_, Self>) -> Vec<Metric> {
        checks::measures::metrics(self, run)
    }

    fn theory(&self) -> Vec<TheoreticalMean> {
        checks::theory::theory(self)
    }

    fn study() -> StudyDefaults {
        activities::experiments::STUDY
    }

    fn sweeps() -> &'static [Sweep] {
        activities::experiments::SWEEPS
    }

    fn looks_at_seed() -> bool {
        false
    }

    /// In effect, forever: `Protocol::settle_time` ends the run once resending can change nothing.
    fn settle(&self) -> Span {
        Span::seconds(86_400)
    }
}
