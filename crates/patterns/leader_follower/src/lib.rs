//! Leader-follower replication, shown with a delivery address that two users share. This file
//! connects the pattern to the lab.
//!
//! The leader takes every write and appends it to its log. The followers copy that log and answer
//! reads. `engine/mod.rs` introduces the protocol.
//!
//! A follower's log lags behind the leader's, so their positions can differ. Positions decide
//! whether a read may be answered, when a write counts as saved, and who leads next.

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

pub use settings::LeaderFollower;

use engine::message::{Command, Message};
use engine::note::Note;
use lesson::draw::{Item, Room, Scene};
use lesson::run::digest::Release;
use lesson::telling::Story;
use lesson::{
    About, Algorithm, Arg, Beat, Card, Checks, CommandSpec, Conditions, Controls, Cue, Diagram,
    Lesson, Metric, Moment, NarrationTable, Narrator, Params, Run, Shot, SimOptions, Tone, Values,
    Wording,
};
use pieces::Tables;
use sim::{Delay, Network, NodeId, Span, World};

/// The one-way delay of every message except `Replicate`, whose delay comes from the `lag` setting.
const HOP: Span = Span::ms(10);

const TABLES: Tables = Tables::new(checks::guarantees::GUARANTEES)
    .experiments(activities::experiments::EXPERIMENTS)
    .checks(checks::model_checks::CHECKS)
    .quantities(checks::measures::QUANTITIES)
    .missing_reasons(checks::measures::MISSING_REASONS)
    .parts(story::adaptive::wording::PARTS)
    .topics(activities::experiments::TOPICS)
    .study(activities::experiments::STUDY)
    .sweeps(activities::experiments::SWEEPS)
    .exercises(include_str!("activities/exercises.txt"))
    .part_lines(text::pseudocode::PART_LINES);

impl Lesson for LeaderFollower {
    pieces::forward! { tables: TABLES, notes: Note::describe, messages: Message::describe }

    const WORKSHEET: &'static str = include_str!("activities/worksheet.txt");
    const WORDING: Wording<Self> = text::WORDING;
    const NARRATOR: Narrator<Self> = story::NARRATOR;
    const CONDITIONS: Conditions<Self> = text::conditions::CONDITIONS;
    const CONTROLS: Controls<Self> = activities::CONTROLS;
    const DIAGRAM: Diagram<Self> = text::cards::DIAGRAM;
    const CHECKS: Checks<Self> = checks::CHECKS;
    const SIMULATION: SimOptions<Self> = engine::protocol::SIMULATION;

    fn about() -> About {
        text::about::ABOUT
    }

    fn params() -> Params {
        LeaderFollower::settings().working("timeout", settings::working_timeout)
    }

    fn new(values: &Values) -> LeaderFollower {
        LeaderFollower::set(values)
    }

    fn network(&self) -> Network {
        // `Protocol::delay_class` picks one of these two delays for each message.
        let delays_by_class = vec![Delay::Constant(HOP), self.latency.delay_with_mean(self.lag)];
        Network { delays_by_class, ..Network::calm(Delay::Constant(HOP)) }
    }

    fn script(&self) -> Vec<Cue<Self>> {
        story::script::script(self)
    }

    fn commands(&self) -> Vec<CommandSpec> {
        Command::SPECS.to_vec()
    }

    fn command(&self, verb: &str, args: &[Arg]) -> Result<Command, String> {
        Command::parse(verb, args)
    }

    fn card(&self, world: &World<Self>, node: NodeId) -> Card {
        text::cards::card(self, world, node)
    }

    fn badge(&self, world: &World<Self>, node: NodeId) -> (String, Tone) {
        text::cards::badge(world, node)
    }

    fn metrics(&self, run: &Run<'_, Self>) -> Vec<Metric> {
        checks::measures::metrics(run.world)
    }

    fn algorithm(&self) -> Algorithm {
        text::pseudocode::listing(self)
    }

    fn story() -> Option<&'static Story<Self>> {
        Some(&story::chapters::STORY)
    }

    fn narration_table() -> NarrationTable<Self> {
        lesson::split_narration_table!(include_str!("text/narration.txt"))
            .with_node_names(text::node_names::name)
    }

    fn beats(&self) -> Vec<Beat<Self>> {
        story::adaptive::parts()
    }

    fn scene(&self, shot: &Shot<'_, Self>, room: Room) -> Option<Scene> {
        Some(scene::draw(self, shot, room))
    }

    fn poster(&self, shot: &Shot<'_, Self>) -> Vec<Item> {
        scene::poster(shot)
    }

    fn trade_offs() -> lesson::kit::trade_offs::TradeOffs {
        activities::trade_offs::TRADE_OFFS
    }

    fn correction(&self, moment: &Moment<'_, Self>) -> Option<Release> {
        engine::corrections::is_corrected(moment).then_some(Release::V0_7)
    }
}
