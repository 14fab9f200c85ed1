//! State machine replication with Raft, illustrated by replicas that control a factory machine.
//! This file connects the pattern to the lab.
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

use engine::message::{Command, Message, Note};
use lesson::draw::{Item, Room, Scene};
use lesson::run::digest::Release;
use lesson::telling::Story;
use lesson::{
    About, Algorithm, Arg, Beat, Card, Checks, CommandSpec, Conditions, Controls, Cue, Diagram,
    Lesson, Metric, Moment, NarrationTable, Narrator, Params, Run, Shot, SimOptions, Stage, Tone,
    Values, Wording,
};
use pieces::Tables;
use sim::{Delay, Network, NodeId, World};
use text::about::ABOUT;

const TABLES: Tables = Tables::new(checks::guarantees::GUARANTEES)
    .experiments(activities::experiments::EXPERIMENTS)
    .checks(checks::model_checks::CHECKS)
    .quantities(checks::measures::QUANTITIES)
    .missing_reasons(checks::measures::MISSING_REASONS)
    .crash_parts(&["crash", "leader-crash"])
    .parts(story::adaptive::wording::PARTS)
    .alternate_answers(story::adaptive::ALTERNATE_ANSWERS)
    .topics(activities::experiments::TOPICS)
    .study(activities::experiments::STUDY)
    .sweeps(activities::experiments::SWEEPS)
    .exercises(include_str!("activities/exercises.txt"))
    .part_lines(text::pseudocode::PART_LINES);

impl Lesson for Raft {
    pieces::forward! { tables: TABLES, notes: Note::describe, messages: Message::describe }

    const WORKSHEET: &'static str = include_str!("activities/worksheet.txt");
    const WORDING: Wording<Self> = text::WORDING;
    const NARRATOR: Narrator<Self> = story::NARRATOR;
    const CONDITIONS: Conditions<Self> = text::conditions::CONDITIONS;
    const CONTROLS: Controls<Self> = activities::CONTROLS;
    const STAGE: Stage<Self> = scene::STAGE;
    const DIAGRAM: Diagram<Self> = text::cards::DIAGRAM;
    const CHECKS: Checks<Self> = checks::CHECKS;
    const SIMULATION: SimOptions<Self> = engine::protocol::SIMULATION;

    fn about() -> About {
        ABOUT
    }

    fn params() -> Params {
        settings::with_working_ranges(Raft::settings())
    }

    fn new(values: &Values) -> Raft {
        settings::read(values)
    }

    fn network(&self) -> Network {
        Network {
            force: Delay::Constant(self.force.unwrap_or_default()),
            ..Network::calm(self.latency.delay_with_mean(self.delay))
        }
    }

    fn script(&self) -> Vec<Cue<Self>> {
        story::script::script(self)
    }

    fn commands(&self) -> Vec<CommandSpec> {
        engine::commands::specs(self)
    }

    fn command(&self, verb: &str, args: &[Arg]) -> Result<Command, String> {
        engine::commands::parse(self, verb, args)
    }

    fn card(&self, world: &World<Self>, node: NodeId) -> Card {
        text::cards::card(self, world, node)
    }

    fn badge(&self, world: &World<Self>, node: NodeId) -> (String, Tone) {
        text::cards::badge(self, world, node)
    }

    fn metrics(&self, run: &Run<'_, Self>) -> Vec<Metric> {
        checks::measures::metrics(run)
    }

    fn algorithm(&self) -> Algorithm {
        text::pseudocode::algorithm(self)
    }

    fn story() -> Option<&'static Story<Self>> {
        Some(&story::chapters::STORY)
    }

    fn narration_table() -> NarrationTable<Self> {
        lesson::split_narration_table!(include_str!("text/narration.txt"))
    }

    fn beats(&self) -> Vec<Beat<Self>> {
        story::adaptive::parts(self)
    }

    fn scene(&self, shot: &Shot<'_, Self>, room: Room) -> Option<Scene> {
        scene::draw(self, shot, room)
    }

    fn poster(&self, shot: &Shot<'_, Self>) -> Vec<Item> {
        scene::poster(self, shot)
    }

    fn trade_offs() -> lesson::kit::trade_offs::TradeOffs {
        activities::trade_offs::TRADE_OFFS
    }

    fn correction(&self, moment: &Moment<'_, Self>) -> Option<Release> {
        engine::corrections::is_corrected(moment).then(|| engine::corrections::corrected_in(moment))
    }
}
