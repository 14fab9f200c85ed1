//! Sharding and consistent hashing, illustrated by shopping carts on several nodes. This file
//! connects the pattern to the lab, and sets the mean message delays and how long a run waits for
//! carts to finish moving.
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

use engine::message::{Command, Message, Note, Origin, Timer};
use engine::placement::Hashing;
use lesson::draw::{Item, Room, Scene};
use lesson::live::AnyIntervention;
use lesson::narration::Narration;
use lesson::telling::Story;
use lesson::{
    About, Algorithm, Arg, Beat, Card, CommandSpec, Cue, Lesson, MessageRole, Metric, Milestone,
    Moment, NarrationTable, NodeState, Params, Phrase, Run, Shot, StudyDefaults, Sweep,
    TheoreticalMean, Tone, Values,
};
use pieces::Tables;
use settings::Settings;
use sim::{Context, Delay, Event, Network, NodeId, Span, World};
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
    .parts(story::adaptive::wording::PARTS);

impl Lesson for Sharding {
    pieces::forward! { tables: TABLES }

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

    /// Lets a run continue long enough for carts to reach their new owners, even if half of all
    /// messages are lost.
    fn settle(&self) -> Span {
        Span::seconds(600)
    }

    /// Earlier releases never fetched the map, and lost postponed changes in a crash.
    fn is_corrected(&self, moment: &Moment<'_, Self>) -> bool {
        matches!(moment.step.event, Some(Event::Timer { timer: Timer::FetchMap(_), .. }))
            || moment
                .notes()
                .any(|(_, note)| matches!(note, Note::Rerouted { .. } | Note::KeptChanges(_)))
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

    fn adapt_intervention(
        old: &AnyIntervention,
        _: Option<AnyIntervention>,
        values: [&Values; 2],
    ) -> Option<AnyIntervention> {
        activities::free_play::adapt_intervention(old, values.map(Sharding::new))
    }

    fn topics() -> &'static [Phrase] {
        activities::experiments::TOPICS
    }

    fn commands(&self) -> Vec<CommandSpec> {
        engine::commands::specs(self)
    }

    fn command(&self, verb: &str, args: &[Arg]) -> Result<Command, String> {
        engine::commands::parse(verb, args)
    }

    fn usual_node(&self, verb: &str) -> Option<NodeId> {
        engine::commands::suggested_node(self, verb)
    }

    fn card(&self, world: &World<Self>, node: NodeId) -> Card {
        text::cards::card(world, node)
    }

    fn badge(&self, world: &World<Self>, node: NodeId) -> (String, Tone) {
        text::cards::badge(world, node)
    }

    fn node_states(&self, world: &World<Self>, node: NodeId) -> Vec<NodeState> {
        text::cards::node_states(world, node)
    }

    fn role(message: &Message) -> MessageRole {
        message.role()
    }

    fn is_routine(message: &Message) -> bool {
        message.request().is_some_and(|request| request.origin == Origin::Traffic)
    }

    fn bytes(message: &Message) -> u64 {
        message.bytes()
    }

    fn caption(&self, moment: &Moment<'_, Self>) -> Option<String> {
        text::caption(moment)
    }

    fn sending_verbs(note: &Note) -> &'static [&'static str] {
        text::sending_verbs(note)
    }

    fn sending_parts() -> &'static [&'static str] {
        story::adaptive::wording::SENDING_PARTS
    }

    fn fact(&self, note: &Note) -> &'static str {
        note.fact()
    }

    fn milestone(&self, note: &Note) -> Option<Milestone> {
        note.milestone()
    }

    fn metrics(&self, run: &Run<'_, Self>) -> Vec<Metric> {
        checks::measures::metrics(self, run)
    }

    fn theory(&self) -> Vec<TheoreticalMean> {
        checks::measures::theory(self)
    }

    fn sweeps() -> &'static [Sweep] {
        activities::experiments::SWEEPS
    }

    fn study() -> StudyDefaults {
        activities::experiments::study()
    }

    fn trade_offs() -> lesson::kit::trade_offs::TradeOffs {
        activities::trade_offs::TRADE_OFFS
    }

    fn algorithm(&self) -> Algorithm {
        text::pseudocode::algorithm(&self.settings)
    }

    fn part_lines() -> &'static [(&'static str, &'static str)] {
        text::pseudocode::PART_LINES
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

    fn experiment_stops() -> &'static str {
        include_str!("activities/stops.txt")
    }

    fn exercises() -> &'static str {
        include_str!("activities/exercises.txt")
    }

    fn worksheet() -> &'static str {
        include_str!("activities/worksheet.txt")
    }
}
