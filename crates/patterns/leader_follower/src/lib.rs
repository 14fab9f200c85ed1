//! Leader-follower replication, shown with a delivery address that two users share. This file
//! connects the pattern to the lab. It also sets the network delay and the default node for Reload.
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

use engine::message::{Command, Message, Timer};
use engine::note::Note;
use lesson::draw::{Item, Room, Scene};
use lesson::narration::Narration;
use lesson::telling::Story;
use lesson::{
    About, Algorithm, Arg, Beat, Card, CommandSpec, Cue, Lesson, MessageRole, Metric, Milestone,
    Moment, NarrationTable, NodeState, Params, Phrase, Run, Shot, StudyDefaults, Sweep,
    TheoreticalMean, Tone, Values,
};
use pieces::Tables;
use sim::{Delay, Event, Network, NodeId, Span, World};

/// The one-way delay of every message except `Replicate`, whose delay comes from the `lag` setting.
const HOP: Span = Span::ms(10);

const TABLES: Tables = Tables::new(checks::guarantees::GUARANTEES)
    .experiments(activities::experiments::EXPERIMENTS)
    .checks(checks::model_checks::CHECKS)
    .quantities(checks::measures::QUANTITIES)
    .parts(story::adaptive::wording::PARTS);

impl Lesson for LeaderFollower {
    pieces::forward! { tables: TABLES }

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

    /// Lets a run continue for up to a day after its last intervention. No tighter limit is needed,
    /// because `Protocol::settle_time` ends the run as soon as resending can change nothing more.
    fn settle(&self) -> Span {
        Span::seconds(86_400)
    }

    /// Earlier releases let a late or duplicated message overwrite a newer address. Their apps
    /// never asked who leads, and their followers answered reads that were meant for the leader.
    /// After an interrupted failover, their manager named the leader of an earlier epoch.
    fn is_corrected(&self, moment: &Moment<'_, Self>) -> bool {
        use Note::{Duplicate, IgnoredRead, KeepsNewer, NamesNoLeader, Overtaken};
        matches!(moment.step.event, Some(Event::Timer { timer: Timer::FindLeader, .. }))
            || moment.notes().any(|(_, note)| {
                matches!(note, Duplicate(_) | Overtaken(_) | KeepsNewer { .. } | IgnoredRead)
                    || matches!(note, NamesNoLeader { .. })
            })
    }

    fn commands(&self) -> Vec<CommandSpec> {
        Command::SPECS.to_vec()
    }

    fn command(&self, verb: &str, args: &[Arg]) -> Result<Command, String> {
        Command::parse(verb, args)
    }

    fn usual_node(&self, _verb: &str) -> Option<NodeId> {
        Some(self.last_replica())
    }

    // Teaching

    fn narration_table() -> NarrationTable<Self> {
        lesson::split_narration_table!(include_str!("text/narration.txt"))
            .with_node_names(text::narration::name)
    }

    fn story() -> Option<&'static Story<Self>> {
        Some(&story::chapters::STORY)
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

    fn topics() -> &'static [Phrase] {
        activities::experiments::TOPICS
    }

    fn algorithm(&self) -> Algorithm {
        text::pseudocode::listing(self)
    }

    fn part_lines() -> &'static [(&'static str, &'static str)] {
        text::pseudocode::PART_LINES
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

    // Wording

    fn trade_offs() -> lesson::kit::trade_offs::TradeOffs {
        activities::trade_offs::TRADE_OFFS
    }

    fn caption(&self, moment: &Moment<'_, Self>) -> Option<String> {
        text::caption(moment)
    }

    fn note_text(&self, world: &World<Self>, note: &Note) -> String {
        text::note(self, world, note)
    }

    fn sending_verbs(note: &Note) -> &'static [&'static str] {
        text::sending_verbs(note)
    }

    fn fact(&self, note: &Note) -> &'static str {
        note.fact()
    }

    // Display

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

    fn node_states(&self, world: &World<Self>, node: NodeId) -> Vec<NodeState> {
        text::cards::node_states(world, node)
    }

    fn flag(&self, note: &Note) -> Option<String> {
        note.flag().map(str::to_string)
    }

    fn role(message: &Message) -> MessageRole {
        message.role()
    }

    // Checks and measurements

    fn bytes(message: &Message) -> u64 {
        message.bytes()
    }

    fn milestone(&self, note: &Note) -> Option<Milestone> {
        note.milestone()
    }

    fn metrics(&self, run: &Run<'_, Self>) -> Vec<Metric> {
        checks::measures::metrics(run.world)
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
}
