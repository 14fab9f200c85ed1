//! Two-phase commit, illustrated by transfers between accounts on different nodes. This file
//! connects the pattern to the lab.
//!
//! A coordinator asks the participants to vote on a transfer, and then tells them its decision.
//! `engine/mod.rs` lists the steps.
//!
//! Either all participants commit or none does (Gray 1978; Lampson and Sturgis 1979). The price is
//! blocking: between its yes vote and the decision, a participant is *in doubt*. If the coordinator
//! goes down then, the participant has to wait with its account locked.
//!
//! There are three variants of the basic protocol. Presumed abort saves messages and forced writes
//! (Mohan, Lindsay and Obermarck 1986). In cooperative termination, blocked participants ask their
//! peers, and sometimes learn the decision (Bernstein, Hadzilacos and Goodman 1987). Three-phase
//! commit never blocks, but nodes can disagree when a partition looks like a crash (Skeen 1981).
//!
//! This pattern also models two other ways to avoid blocking. A saga (Garcia-Molina and Salem 1987)
//! has neither votes nor locks, and gives up isolation: see `engine/saga/`. A replicated
//! coordinator copies its decision to backups. A backup can then take over, so the participants
//! need not wait for the coordinator: see `engine/replicas/`.
//!
//! The model is simplified:
//!
//! - Each participant has one account, which is locked as a whole.
//! - There is no read-only optimization. Even an audit of the balances is a full transaction.
//! - Participants never truncate their logs.
//! - Only the coordinator's timeout for votes resolves deadlocks.
//! - A saga has one coordinator, and each of its steps can be undone.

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

pub use engine::message;
pub use settings::TwoPhaseCommit;
use settings::{Mistake, Variant};

use engine::message::{Command, Message, Note};
use lesson::draw::{Item, Room, Scene};
use lesson::run::digest::Release;
use lesson::telling::Story;
use lesson::{
    About, Algorithm, Arg, Beat, Card, Checks, CommandSpec, Conditions, Controls, Cue, Diagram,
    Lesson, Metric, Moment, NarrationTable, Narrator, NoteKind, Params, Run, Shot, SimOptions,
    Tone, Values, Wording,
};
use pieces::Tables;
use sim::{Delay, Network, NodeId, World};
use text::about::ABOUT;

const TABLES: Tables = Tables::new(checks::guarantees::GUARANTEES)
    .experiments(activities::experiments::EXPERIMENTS)
    .checks(checks::model_checks::CHECKS)
    .quantities(checks::measures::QUANTITIES)
    .missing_reasons(checks::measures::MISSING_REASONS)
    .crash_parts(&["crash"])
    .parts(story::adaptive::wording::PARTS)
    .alternate_answers(story::adaptive::ALTERNATE_ANSWERS)
    .topics(activities::experiments::TOPICS)
    .study(activities::experiments::STUDY)
    .sweeps(activities::experiments::SWEEPS)
    .exercises(include_str!("activities/exercises.txt"))
    .part_lines(text::pseudocode::PART_LINES);

impl Lesson for TwoPhaseCommit {
    pieces::forward! { tables: TABLES, messages: Message::describe }

    const WORKSHEET: &'static str = include_str!("activities/worksheet.txt");
    const WORDING: Wording<Self> = text::WORDING;
    const NARRATOR: Narrator<Self> = story::NARRATOR;
    const CONDITIONS: Conditions<Self> = text::conditions::CONDITIONS;
    const CONTROLS: Controls<Self> = activities::CONTROLS;
    const DIAGRAM: Diagram<Self> = text::cards::DIAGRAM;
    const CHECKS: Checks<Self> = checks::CHECKS;
    const SIMULATION: SimOptions<Self> = engine::protocol::SIMULATION;

    fn about() -> About {
        ABOUT
    }

    fn params() -> Params {
        TwoPhaseCommit::settings()
    }

    fn new(values: &Values) -> TwoPhaseCommit {
        TwoPhaseCommit::set(values)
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
        engine::commands::specs(self)
    }

    fn command(&self, verb: &str, args: &[Arg]) -> Result<Command, String> {
        engine::commands::parse(verb, args)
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

    fn note_kind(&self, note: &Note) -> NoteKind {
        note.describe(self)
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
        engine::corrections::is_corrected(moment).then_some(Release::V0_7)
    }
}
