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
use engine::note::{End, Note, Step};
use engine::protocol::DATABASE;
use lesson::draw::{Item, Room, Scene};
use lesson::kit::trade_offs::TradeOffs;
use lesson::run::digest::Release;
use lesson::telling::Story;
use lesson::{
    About, Algorithm, Arg, Card, CommandSpec, Cue, Lesson, Metric, Moment, NarrationTable, Params,
    Run, Shot, StudyDefaults, Tone, Values,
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
    .quantities(checks::measures::QUANTITIES);

impl Lesson for Isolation {
    pieces::forward! { tables: TABLES, notes: Note::describe, messages: Message::describe }

    fn about() -> About {
        text::about::ABOUT
    }

    fn params() -> Params {
        Settings::settings()
    }

    fn new(values: &Values) -> Self {
        Isolation(Settings::set(values))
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
        (a == DATABASE) != (b == DATABASE)
    }

    fn commands(&self) -> Vec<CommandSpec> {
        engine::commands::specs()
    }

    fn command(&self, verb: &str, args: &[Arg]) -> Result<Self::Command, String> {
        engine::commands::parse(verb, args)
    }

    fn bulk_commands() -> &'static [&'static str] {
        &["reset"]
    }

    fn script(&self) -> Vec<Cue<Self>> {
        story::script::script()
    }

    fn caption(&self, now: &Moment<'_, Self>) -> Option<String> {
        text::captions::caption(now)
    }

    fn note_text(&self, world: &World<Self>, note: &Note) -> String {
        text::notes::sentence(world, note)
    }

    fn algorithm(&self) -> Algorithm {
        text::pseudocode::algorithm(&self.0)
    }

    fn part_lines() -> &'static [(&'static str, &'static str)] {
        text::pseudocode::PART_LINES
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
        scene::poster(&self.0, shot)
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

    fn study() -> StudyDefaults {
        StudyDefaults { compared_setting: Some("level"), many_runs_query: "" }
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

    /// 0.7.0 answered the Rollback of an aborted transaction with Aborted.
    fn is_corrected(&self, moment: &Moment<'_, Self>) -> bool {
        moment.notes().any(|(_, &Note(tx, step))| {
            let end = || moment.world.history().get(tx).and_then(|record| record.end);
            step == Step::RolledBack && end() != Some(End::RolledBack)
        })
    }

    fn corrected_in(&self, _: &Moment<'_, Self>) -> Release {
        Release::V0_8
    }

    fn violation_at_end(&self, world: &World<Self>, guarantee: &'static str) -> Option<String> {
        checks::guarantees::violation_at_end(world, guarantee)
    }

    fn failed_outcomes(&self, end: &Shot<'_, Self>) -> Vec<(u32, String)> {
        text::failures::sentences(end)
    }
}
