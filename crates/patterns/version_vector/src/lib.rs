//! The version vector pattern: several warehouses change the stock of one item, and detect when
//! their changes conflict. This file connects the pattern to the lab.
//!
//! Each warehouse keeps a replica of the stock, called a *record*.
//!
//! In this example, warehouses A and B concurrently change an opening stock of 100. The version
//! vectors count the writes at A, B and C, in that order. A *movement* is a delivery or a shipment.
//!
//! 1. A receives 20 and then 10. It has a stock of 130, with the vector `[2, 0, 0]`.
//! 2. Meanwhile, B ships 40. It has a stock of 60, with the vector `[0, 1, 0]`.
//! 3. A sends its record to B. Each vector includes a write that the other lacks, so the two
//!    versions are concurrent (written ∥). This is a conflict.
//! 4. Counting every movement once resolves the conflict: 100 + 20 + 10 − 40 = 90. The merged
//!    vector, `[2, 1, 0]`, descends from both earlier vectors, which means that it includes all
//!    their writes.
//!
//! A version vector has an entry for each replica that accepts writes to the record. A version
//! vector counts only those writes, while a vector clock counts every event (Parker and others
//! 1983).
//!
//! Conflicting versions stay in the record side by side, as *siblings*. A later write replaces the
//! siblings only if the writer had read them. While a record has siblings, a resolution rule
//! derives a stock from them. Dotted version vectors (Almeida and others 2014) also distinguish
//! concurrent writes that two clients make through the same replica.
//!
//! The core logic in `engine/` consists of pure functions. `vectors` compares, merges and prunes
//! plain version vectors. `dvvset` implements dotted version vectors. `resolve` has the resolution
//! rules. The tests of these modules include the published test cases.
//!
//! Not modeled: multiple items, membership changes, and the compaction of old movements.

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
pub use settings::VersionVectors;
use settings::{CausalContext, Mistake, Resolve, Scheme, Workload};

use engine::message::{Command, Message, Note};
use lesson::draw::{Item, Room, Scene};
use lesson::run::digest::Release;
use lesson::telling::Story;
use lesson::{
    About, Algorithm, Arg, Beat, Card, Checks, CommandSpec, Conditions, Controls, Cue, Diagram,
    Lesson, Metric, Moment, NarrationTable, Narrator, NoteKind, Params, Run, Shot, SimOptions,
    Stage, Tone, Values, Wording,
};
use pieces::Tables;
use sim::{Network, NodeId, World};

const TABLES: Tables = Tables::new(checks::guarantees::GUARANTEES)
    .experiments(activities::experiments::EXPERIMENTS)
    .checks(checks::model_checks::CHECKS)
    .quantities(checks::measures::QUANTITIES)
    .missing_reasons(checks::measures::MISSING_REASONS)
    .parts(story::adaptive::wording::PARTS)
    .alternate_answers(story::adaptive::ALTERNATE_ANSWERS)
    .topics(activities::experiments::TOPICS)
    .study(activities::experiments::STUDY)
    .sweeps(activities::experiments::SWEEPS)
    .exercises(include_str!("activities/exercises.txt"))
    .part_lines(text::pseudocode::PART_LINES);

impl Lesson for VersionVectors {
    pieces::forward! { tables: TABLES, messages: Message::describe }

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
        VersionVectors::settings()
    }

    fn new(values: &Values) -> VersionVectors {
        settings::read(values)
    }

    fn network(&self) -> Network {
        Network::calm(self.latency.delay_with_mean(self.delay))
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
        note.describe(self).symbols(text::symbols(self, note))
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
