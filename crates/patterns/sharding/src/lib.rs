//! Sharding and consistent hashing, illustrated by shopping carts on several nodes. This file
//! connects the pattern to the lab.
//!
//! Each cart is stored at one node, which its hash determines. When a node joins or leaves, carts
//! have to move, and a hash ring keeps their number small. `engine/mod.rs` introduces the protocol.
//!
//! The hash ring, on which each node has several points (virtual nodes), follows Dynamo (DeCandia
//! and others 2007). Two rules follow Redis Cluster. First, a node redirects requests for carts
//! that it does not own. Second, a node deletes a moved cart only after the new owner has
//! acknowledged the handoff. State is durable as soon as a step ends, so no fsync is counted.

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

use engine::message::{Command, Message, Note};
use engine::placement::Hashing;
use lesson::draw::{Item, Room, Scene};
use lesson::run::digest::Release;
use lesson::telling::Story;
use lesson::{
    About, Algorithm, Arg, Beat, Card, Checks, CommandSpec, Controls, Cue, Diagram, Lesson, Metric,
    Moment, NarrationTable, Narrator, Params, Run, Shot, SimOptions, Tone, Values, Wording,
};
use pieces::Tables;
use settings::Settings;
use sim::{Context, Delay, Network, NodeId, Span, World};
use std::rc::Rc;

/// The sharding pattern with its settings.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Sharding {
    settings: Settings,
    hashing: Rc<Hashing>,
}

type Io<'a> = Context<'a, Sharding>;

/// The mean delay of an ordinary message, and that of a handoff. `Protocol::delay_class` picks one.
const DELAYS: [Span; 2] = [Span::ms(10), Span::ms(100)];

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

impl Lesson for Sharding {
    pieces::forward! { tables: TABLES, notes: Note::describe, messages: Message::describe }

    const WORKSHEET: &'static str = include_str!("activities/worksheet.txt");
    const WORDING: Wording<Self> = text::WORDING;
    const NARRATOR: Narrator<Self> = story::NARRATOR;
    const CONTROLS: Controls<Self> = activities::CONTROLS;
    const DIAGRAM: Diagram<Self> = text::cards::DIAGRAM;
    const CHECKS: Checks<Self> = checks::CHECKS;
    const SIMULATION: SimOptions<Self> = engine::protocol::SIMULATION;

    fn about() -> About {
        text::about::ABOUT
    }

    fn params() -> Params {
        Settings::params()
    }

    fn new(values: &Values) -> Sharding {
        let settings = Settings::new(values);
        let hashing = Rc::new(Hashing::new(&settings, values.number("seed").unsigned_abs()));
        Sharding { settings, hashing }
    }

    fn network(&self) -> Network {
        let delays_by_class =
            DELAYS.map(|mean| self.settings.latency.delay_with_mean(mean)).to_vec();
        Network { delays_by_class, ..Network::calm(Delay::Constant(Span(0))) }
    }

    fn script(&self) -> Vec<Cue<Self>> {
        story::script::script(self)
    }

    fn commands(&self) -> Vec<CommandSpec> {
        engine::commands::specs(self)
    }

    fn command(&self, verb: &str, args: &[Arg]) -> Result<Command, String> {
        engine::commands::parse(verb, args)
    }

    fn card(&self, world: &World<Self>, node: NodeId) -> Card {
        text::cards::card(world, node)
    }

    fn badge(&self, world: &World<Self>, node: NodeId) -> (String, Tone) {
        text::cards::badge(world, node)
    }

    fn metrics(&self, run: &Run<'_, Self>) -> Vec<Metric> {
        checks::measures::metrics(self, run)
    }

    fn algorithm(&self) -> Algorithm {
        text::pseudocode::algorithm(&self.settings)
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

    fn trade_offs() -> lesson::kit::trade_offs::TradeOffs {
        activities::trade_offs::TRADE_OFFS
    }

    fn correction(&self, moment: &Moment<'_, Self>) -> Option<Release> {
        engine::corrections::is_corrected(moment).then_some(Release::V0_7)
    }
}
