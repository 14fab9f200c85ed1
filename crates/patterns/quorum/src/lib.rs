//! Quorum reads and writes, illustrated by a patient record that is replicated at five clinics.
//! This file connects the pattern to the lab.
//!
//! The record has N replicas. A write waits for only W of them (a write quorum), and a read for
//! only R (a read quorum). `engine/mod.rs` introduces the protocol.
//!
//! With R + W > N, every read quorum intersects every write quorum (Gifford 1979). That does not
//! make the store linearizable: an unconfirmed write may be seen by one read and missed by the
//! next. Write-back prevents this: a read stores its result at a write quorum before it returns
//! (Attiya, Bar-Noy, Dolev 1995).
//!
//! By default, versions are ordered by their writers' timestamps, as in Cassandra. With the
//! `write_back` setting, a write first queries a read quorum for the newest version, so versions
//! are ordered by a counter instead (Lynch, Shvartsman 1997).
//!
//! An add is a read and then a write of the whole chart with one more entry. These two steps are
//! not atomic, so one of two overlapping adds can be lost even if R + W > N. Siblings keep both.
//!
//! Not modeled: membership changes, a consistent-hashing ring with many keys, and the disk. A copy
//! is durable as soon as its message arrives, and no fsync is counted. The disk time is instead
//! part of the write message's delay, as in the measurements of Probabilistically Bounded Staleness
//! (PBS, Bailis and others 2012).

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

pub use checks::{guarantees, theory};
use engine::latency::Latency;
pub use engine::{message, record};
pub use settings::Quorum;
use settings::{Conflict, Contact, Handoff, Mistake, Workload};

use engine::algorithm::Line;
use engine::message::{Command, Message, Note};
use lesson::draw::{Item, Room, Scene};
use lesson::run::digest::Release;
use lesson::telling::Story;
use lesson::{
    About, Algorithm, Arg, Beat, Card, Checks, CommandSpec, Conditions, Controls, Cue, Lesson,
    Metric, Moment, NarrationTable, Narrator, NoteKind, Params, Run, Shot, SimOptions, Stage, Tone,
    Values, Wording,
};
use pieces::Tables;
use sim::{Delay, Network, NodeId, Span, World};

const TABLES: Tables = Tables::new(checks::guarantees::GUARANTEES)
    .experiments(activities::experiments::EXPERIMENTS)
    .checks(checks::model_checks::CHECKS)
    .quantities(checks::measures::QUANTITIES)
    .missing_reasons(checks::measures::MISSING_REASONS)
    .crash_parts(&["crash"])
    .parts(story::adaptive::wording::PARTS)
    .alternate_answers(story::adaptive::questions::ALTERNATE_ANSWERS)
    .topics(activities::experiments::TOPICS)
    .study(activities::experiments::STUDY)
    .sweeps(activities::experiments::SWEEPS)
    .exercises(include_str!("activities/exercises.txt"))
    .part_lines(text::pseudocode::PART_LINES);

impl Lesson for Quorum {
    pieces::forward! { tables: TABLES, messages: Message::describe }

    const WORKSHEET: &'static str = include_str!("activities/worksheet.txt");
    const WORDING: Wording<Self> = text::WORDING;
    const NARRATOR: Narrator<Self> = story::NARRATOR;
    const CONDITIONS: Conditions<Self> = text::conditions::CONDITIONS;
    const CONTROLS: Controls<Self> = activities::CONTROLS;
    const STAGE: Stage<Self> = scene::STAGE;
    const CHECKS: Checks<Self> = checks::CHECKS;
    const SIMULATION: SimOptions<Self> = engine::protocol::SIMULATION;

    fn about() -> About {
        text::about::ABOUT
    }

    fn params() -> Params {
        Quorum::settings()
            .working("timeout", settings::working_timeout)
            .working("anti_entropy", settings::working_anti_entropy)
    }

    fn new(values: &Values) -> Quorum {
        Quorum::set(values)
    }

    fn network(&self) -> Network {
        Network {
            delays_by_class: engine::latency::leg_delays(self.latency, self.delay),
            ..Network::calm(Delay::Constant(Span(0)))
        }
    }

    fn script(&self) -> Vec<Cue<Self>> {
        story::script::script(self)
    }

    fn commands(&self) -> Vec<CommandSpec> {
        Command::specs()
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
