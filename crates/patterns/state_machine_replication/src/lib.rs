//! State machine replication with Raft, illustrated by replicas that control a factory machine.
//! This file connects the pattern to the lab. It says which participants have a network link, and
//! which are shown from the start. It also marks heartbeats as routine traffic, which is drawn
//! behind other messages.
//!
//! The replicas must agree on the machine's state: either all of them consider it shut down or none
//! does.
//!
//! A deterministic state machine reaches the same state on every node, under two conditions. All
//! nodes must start in the same state, and they must apply the same requests in the same order
//! (Schneider 1990). The nodes use Raft to agree on that order, which they record in a log (Ongaro
//! and Ousterhout 2014; Ongaro's thesis 2014). `engine/mod.rs` describes the protocol.
//!
//! The engine implements elections with PreVote and CheckQuorum, a no-op entry at the start of each
//! term, and log backtracking by term. It also has snapshots, ReadIndex and lease reads, and
//! single-server membership changes. Snapshots include the client session table, which detects
//! duplicate requests.
//!
//! `engine/rules/` has Raft's decisions as pure functions of terms and indexes.
//! `checks/measures.rs` has formulas for how randomness and timing affect elections.
//!
//! The engine does not implement joint consensus (changing several voters in one entry), leadership
//! transfer, or concurrent requests from one client. It also does not limit how many status changes
//! are kept for the event stream.
//!
//! The model also simplifies three things. If a leader steps down or crashes, any membership change
//! that it has queued is dropped, with a notice. A snapshot is sent as one message. The event
//! stream, the database and the operators write to disk instantly.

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

pub use engine::algorithm;
pub use settings::Raft;
use settings::{Mistake, ReadsBy, Replication, Workload};

use engine::message::{Command, Message, Note, Timer};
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
use sim::{Delay, Network, NodeId, Span, World};
use text::about::ABOUT;

const TABLES: Tables = Tables::new(checks::guarantees::GUARANTEES)
    .experiments(activities::experiments::EXPERIMENTS)
    .checks(checks::model_checks::CHECKS)
    .quantities(checks::measures::QUANTITIES)
    .crash_parts(&["crash", "leader-crash"])
    .parts(story::adaptive::wording::PARTS)
    .alternate_answers(story::adaptive::ALTERNATE_ANSWERS);

impl Lesson for Raft {
    pieces::forward! { tables: TABLES }

    fn about() -> About {
        ABOUT
    }

    fn params() -> Params {
        settings::with_working_ranges(Raft::settings())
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

    fn trade_offs() -> lesson::kit::trade_offs::TradeOffs {
        activities::trade_offs::TRADE_OFFS
    }

    fn topics() -> &'static [Phrase] {
        activities::experiments::TOPICS
    }

    fn study() -> StudyDefaults {
        activities::experiments::study()
    }

    fn sweeps() -> &'static [Sweep] {
        activities::experiments::SWEEPS
    }

    fn checker_covers(&self, _guarantee: &str) -> bool {
        // Clocks stand still in a model check, but nodes act on the time since they last heard from
        // a leader. So a check does not cover every possible run, whatever the guarantee.
        false
    }

    fn new(values: &Values) -> Raft {
        settings::read(values)
    }

    fn looks_at_seed() -> bool {
        false
    }

    fn network(&self) -> Network {
        Network {
            force: Delay::Constant(self.force.unwrap_or_default()),
            ..Network::calm(self.latency.delay_with_mean(self.delay))
        }
    }

    /// Returns an upper bound on how long a run continues after the last intervention.
    /// `Protocol::settle_time` ends most runs much sooner.
    fn settle(&self) -> Span {
        self.longest_wait()
    }

    /// Whether two participants are linked. A server is linked to every participant except the
    /// database. The event stream is linked to every participant except the sensors.
    fn linked(&self, a: NodeId, b: NodeId) -> bool {
        let (a, b) = (a.min(b), a.max(b));
        let stream = self.stream();
        match (a.0 < self.nodes, b == self.database()) {
            (true, at_database) => !at_database,
            (false, _) => a == stream && b > stream,
        }
    }

    /// Servers measure leases on their own clocks.
    fn keeps_time(&self, node: NodeId) -> bool {
        self.uses_leases() && node.0 < self.nodes
    }

    fn algorithm(&self) -> Algorithm {
        text::pseudocode::algorithm(self)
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
        scene::draw(self, shot, room)
    }

    fn poster(&self, shot: &Shot<'_, Self>) -> Vec<Item> {
        scene::poster(self, shot)
    }

    fn script(&self) -> Vec<Cue<Self>> {
        story::script::script(self)
    }

    fn beats(&self) -> Vec<Beat<Self>> {
        story::adaptive::parts(self)
    }

    fn narration(&self) -> Narration<Self> {
        story::adaptive::narration()
    }

    fn commands(&self) -> Vec<CommandSpec> {
        engine::commands::specs(self)
    }

    fn usual_node(&self, verb: &str) -> Option<NodeId> {
        self.servers().find(|id| verb == "add" && !self.initial_voters().has(*id))
    }

    fn command(&self, verb: &str, args: &[Arg]) -> Result<Command, String> {
        engine::commands::parse(self, verb, args)
    }

    fn adapt_intervention(
        _: &AnyIntervention,
        same: Option<AnyIntervention>,
        [_, now]: [&Values; 2],
    ) -> Option<AnyIntervention> {
        activities::free_play::adapt(&Raft::new(now), same?)
    }

    fn is_routine(message: &Message) -> bool {
        matches!(message, Message::Append { entries, .. } if entries.is_empty())
    }

    /// Only the servers and the first sensor are shown from the start.
    fn joins_later(&self, node: NodeId) -> bool {
        node.0 > self.nodes
    }

    fn role(message: &Message) -> MessageRole {
        message.role()
    }

    fn bytes(message: &Message) -> u64 {
        message.bytes()
    }

    fn caption(&self, moment: &Moment<'_, Self>) -> Option<String> {
        text::captions::caption(moment)
    }

    fn note_text(&self, world: &World<Self>, note: &Note) -> String {
        text::captions::note(self, world, note)
    }

    fn message_title(&self, _: &World<Self>, message: &Message) -> Option<String> {
        Some(text::names::title(message))
    }

    fn is_corrected(&self, moment: &Moment<'_, Self>) -> bool {
        engine::corrections::is_corrected(moment)
    }

    fn corrected_in(&self, moment: &Moment<'_, Self>) -> lesson::run::digest::Release {
        engine::corrections::corrected_in(moment)
    }

    /// A request begins when its client sends it, and completes when the client receives the reply.
    fn milestone(&self, note: &Note) -> Option<Milestone> {
        match note {
            Note::Asked { op, .. } => Some(Milestone::Begins(*op)),
            Note::Answered { op, .. } => Some(Milestone::Completes(*op)),
            _ => None,
        }
    }

    fn sending_verbs(note: &Note) -> &'static [&'static str] {
        text::sending_verbs(note)
    }

    fn sending_parts() -> &'static [&'static str] {
        story::adaptive::SENDING_PARTS
    }

    fn fact(&self, note: &Note) -> &'static str {
        note.fact()
    }

    fn flag(&self, note: &Note) -> Option<String> {
        text::flag(note)
    }

    fn badge(&self, world: &World<Self>, node: NodeId) -> (String, Tone) {
        text::cards::badge(self, world, node)
    }

    fn node_states(&self, world: &World<Self>, node: NodeId) -> Vec<NodeState> {
        text::cards::node_states(self, world, node)
    }

    fn awaits(&self, world: &World<Self>, node: NodeId) -> Option<Timer> {
        text::cards::awaits(world, node)
    }

    fn card(&self, world: &World<Self>, node: NodeId) -> Card {
        text::cards::card(self, world, node)
    }

    fn glance(&self, world: &World<Self>, node: NodeId) -> Card {
        text::cards::summary_card(self, world, node)
    }

    fn metrics(&self, run: &Run<'_, Self>) -> Vec<Metric> {
        checks::measures::metrics(run)
    }

    fn theory(&self) -> Vec<TheoreticalMean> {
        checks::measures::expected(self)
    }
}
