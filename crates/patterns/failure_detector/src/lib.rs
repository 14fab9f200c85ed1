//! Two failure detectors: φ accrual, in which services send heartbeats to a monitor, and SWIM, in
//! which members probe each other. This file connects both to the lab.
//!
//! A monitor cannot see a crash, only *silence*: the time since the last heartbeat. It compares the
//! silence with the *gaps* between earlier heartbeats, and computes a suspicion level,
//! φ = −log10 P(gap > silence). For example, φ = 3 means that only 1 gap in 1,000 is longer than
//! the current silence.
//!
//! Each of the monitor's actions has its own threshold (Hayashibara et al. 2004). By default, the
//! monitor alerts the on-call team when φ reaches 3. When φ reaches 8, it suspects a crash and
//! orders a failover and a restart.
//!
//! With `detector=swim` there is no monitor: members probe each other (`engine/swim/`).
//!
//! These parts can also be used as a library:
//!
//! - [`watch`]: a standalone accrual detector that takes heartbeats and returns a suspicion level.
//! - [`phi`]: φ as a function of silence for each model, and its inverse. [`gaps::Gaps`] is the
//!   sampling window, which holds the most recent gaps.
//!
//! Not modeled: a second monitor that watches the first, individual client requests, and the state
//! that a standby would need. The monitor's failover decisions survive a crash, but writing them to
//! disk takes no time.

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

pub use engine::{gaps, message, phi, watch};
use settings::{Action, Detector, Latency, Mistake, Workload};
pub use settings::{FailureDetector, Model};

use engine::message::{Command, Message, Note};
use lesson::draw::{Item, Room, Scene};
use lesson::run::digest::Release;
use lesson::telling::Story;
use lesson::{
    About, Algorithm, Arg, Beat, Card, Charts, Checks, CommandSpec, Conditions, Controls, Cue,
    Diagram, Lesson, Metric, Moment, NarrationTable, Narrator, Params, Run, Shot, SimOptions,
    Stage, Tone, Values, Wording,
};
use pieces::Tables;
use sim::{Delay, Network, NodeId, Span, World};

const TABLES: Tables = Tables::new(checks::guarantees::GUARANTEES)
    .experiments(activities::experiments::EXPERIMENTS)
    .checks(checks::model_checks::CHECKS)
    .quantities(checks::measures::QUANTITIES)
    .missing_reasons(checks::measures::MISSING_REASONS)
    .crash_parts(&["crash", "member-crash"])
    .parts(story::adaptive::tables::PARTS)
    .alternate_answers(story::adaptive::tables::ALTERNATE_ANSWERS)
    .topics(activities::experiments::TOPICS)
    .study(activities::experiments::STUDY)
    .sweeps(activities::experiments::SWEEPS)
    .exercises(include_str!("activities/exercises.txt"))
    .part_lines(text::pseudocode::PART_LINES);

impl Lesson for FailureDetector {
    pieces::forward! { tables: TABLES, notes: Note::describe, messages: Message::describe }

    const WORKSHEET: &'static str = include_str!("activities/worksheet.txt");
    const WORDING: Wording<Self> = text::WORDING;
    const NARRATOR: Narrator<Self> = story::NARRATOR;
    const CONDITIONS: Conditions<Self> = text::conditions::CONDITIONS;
    const CONTROLS: Controls<Self> = activities::CONTROLS;
    const STAGE: Stage<Self> = scene::STAGE;
    const DIAGRAM: Diagram<Self> = text::cards::DIAGRAM;
    const CHARTS: Charts<Self> = scene::chart::CHARTS;
    const CHECKS: Checks<Self> = checks::CHECKS;
    const SIMULATION: SimOptions<Self> = engine::protocol::SIMULATION;

    fn about() -> About {
        text::about::ABOUT
    }

    fn params() -> Params {
        settings::params()
    }

    fn new(values: &Values) -> FailureDetector {
        FailureDetector::set(values)
    }

    fn network(&self) -> Network {
        Network { delays_by_class: self.legs(), ..Network::calm(Delay::Constant(Span(0))) }
    }

    fn script(&self) -> Vec<Cue<Self>> {
        match self.detector {
            Detector::Phi => story::script::script(self),
            Detector::Swim => story::swim_script::script(self),
        }
    }

    fn commands(&self) -> Vec<CommandSpec> {
        engine::commands::specs(self)
    }

    fn command(&self, verb: &str, args: &[Arg]) -> Result<Command, String> {
        engine::commands::parse(verb, args)
    }

    fn card(&self, world: &World<Self>, node: NodeId) -> Card {
        match self.detector {
            Detector::Phi => text::cards::card(self, world, node),
            Detector::Swim => text::swim::cards::card(self, world, node),
        }
    }

    fn badge(&self, world: &World<Self>, node: NodeId) -> (String, Tone) {
        match self.detector {
            Detector::Phi => text::cards::badge(self, world, node),
            Detector::Swim => text::swim::cards::badge(world, node),
        }
    }

    fn metrics(&self, run: &Run<'_, Self>) -> Vec<Metric> {
        match self.detector {
            Detector::Phi => checks::measures::metrics(self, run),
            Detector::Swim => checks::swim::measures::metrics(self, run),
        }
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
        match self.detector {
            Detector::Phi => story::adaptive::parts(),
            Detector::Swim => story::adaptive::swim::parts(),
        }
    }

    fn scene(&self, shot: &Shot<'_, Self>, room: Room) -> Option<Scene> {
        scene::draw(self, shot, room)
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
