//! The lease pattern, in which only one node at a time may set the price of a stock. This file
//! connects the pattern to the lab.
//!
//! A lease is a right that expires (Gray and Cheriton 1989). Its holder may write, and may serve
//! its cached copy of the price, without further coordination. If the holder goes silent, the
//! others only have to wait. `engine/mod.rs` describes the protocol.
//!
//! The holder and the coordinator each measure durations on their own clocks. Clock offsets
//! therefore do not matter, but clock rates do. Let `c` be the fastest rate of the coordinator's
//! clock, and `h` the slowest rate of a holder's clock. The lease is safe if and only if
//! `lease / deadline ≥ c / h`.
//!
//! A holder checks that its lease is valid and then writes. No clock can protect against a pause
//! between the check and the write. To be safe from such a pause, the store must compare fencing
//! tokens (Kleppmann 2016; called sequencers in Burrows 2006).
//!
//! The model leaves out multiple leases, shared read leases, and a limit on concurrent requesters.
//! It also leaves out a forced wait between two holders, which would protect a store that cannot
//! compare tokens (the lock-delay of Burrows 2006).
//!
//! The `work` setting adds a delay between the lease check and the write, so that a pause can
//! visibly fall between them.
//!
//! Request numbers, update numbers and tokens survive every crash, because they are assumed to be
//! reserved on disk in advance, in batches. The fsyncs for those reservations take no time and are
//! not counted in the costs, for any kind of coordinator.
//!
//! The setting `coordinator=replicated` is not state machine replication: there is no leader and no
//! log, membership is fixed, and the nodes contact all three coordinators themselves.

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

pub use settings::Lease;
use settings::{Coordination, Keeping, Mistake, Workload};

use engine::algorithm::Line;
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

const TABLES: Tables = Tables::new(checks::guarantees::GUARANTEES)
    .experiments(activities::experiments::EXPERIMENTS)
    .checks(checks::model_checks::CHECKS)
    .quantities(checks::measures::QUANTITIES)
    .missing_reasons(checks::measures::MISSING_REASONS)
    .crash_parts(&["crash", "crash-between"])
    .parts(story::adaptive::wording::PARTS)
    .alternate_answers(story::adaptive::questions::ALTERNATE_ANSWERS)
    .topics(activities::experiments::TOPICS)
    .study(activities::experiments::STUDY)
    .sweeps(activities::experiments::SWEEPS)
    .exercises(include_str!("activities/exercises.txt"))
    .part_lines(text::pseudocode::PART_LINES);

impl Lesson for Lease {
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
        text::about::ABOUT
    }

    fn params() -> Params {
        settings::working_ranges::declare(Lease::settings())
    }

    fn new(values: &Values) -> Lease {
        Lease::set(values)
    }

    fn network(&self) -> Network {
        Network {
            force: Delay::Constant(self.force),
            ..Network::calm(self.latency.delay_with_mean(self.delay))
        }
    }

    fn script(&self) -> Vec<Cue<Self>> {
        story::script::script(self)
    }

    fn commands(&self) -> Vec<CommandSpec> {
        Command::specs(self)
    }

    fn command(&self, verb: &str, args: &[Arg]) -> Result<Command, String> {
        Command::parse(verb, args)
    }

    fn card(&self, world: &World<Self>, node: NodeId) -> Card {
        text::cards::card(self, world, node)
    }

    fn badge(&self, world: &World<Self>, node: NodeId) -> (String, Tone) {
        text::cards::badge(self, world, node)
    }

    fn metrics(&self, run: &Run<'_, Self>) -> Vec<Metric> {
        checks::measures::metrics(self, run)
    }

    fn algorithm(&self) -> Algorithm {
        text::pseudocode::listing(self)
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
