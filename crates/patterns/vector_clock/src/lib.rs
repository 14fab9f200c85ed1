//! The vector clock pattern: users like a social media post at any of several servers, which must
//! agree on the number of likes. This file connects the pattern to the lab.
//!
//! In this example, servers S1 and S2 each count a like and then exchange their state. `[1, 0]` is
//! a version vector, with one entry for S1 and one for S2.
//!
//! 1. User B likes the post at S1, which now has 1 like and the vector `[1, 0]`.
//! 2. User C likes the post at S2, which now has 1 like and the vector `[0, 1]`.
//! 3. S1 sends its state to S2. The two vectors are *concurrent* (written ∥): each includes a like
//!    that the other lacks. S2 merges the states, and has 2 likes and `[1, 1]`.
//! 4. S2 sends its state to S1, which then also has 2 likes and `[1, 1]`.
//!
//! The pattern teaches two distinct vectors. The post's *version vector* counts the likes and
//! unlikes made at each server. It shows whether one copy of the post is newer than another, or
//! whether the two are concurrent. A server's *vector clock*, also called its event clock, counts
//! every event and travels with every message. It shows which of two events happened before the
//! other (Fidge 1988, Mattern 1989).
//!
//! The model leaves out multiple posts and servers that join or leave. It also never prunes vector
//! entries that are no longer in use.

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

pub use engine::{algorithm, crdt};
pub use settings::VectorClocks;
use settings::{Delivery, Disk, Merge, Mistake, Topology};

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
use settings::USERS;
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

impl Lesson for VectorClocks {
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
        VectorClocks::settings()
    }

    fn new(values: &Values) -> VectorClocks {
        VectorClocks::set(values)
    }

    fn network(&self) -> Network {
        Network::calm(self.latency.delay_with_mean(self.delay))
    }

    fn script(&self) -> Vec<Cue<Self>> {
        story::script::script(self)
    }

    fn commands(&self) -> Vec<CommandSpec> {
        engine::commands::specs()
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
        note.describe().symbols(text::symbols(note))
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
