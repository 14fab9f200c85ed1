//! The vector clock pattern: users like a social media post at any of several servers, which must
//! agree on the number of likes. This file implements `Lesson`, including which runs the model
//! checker covers.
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
use lesson::live::AnyIntervention;
use lesson::narration::Narration;
use lesson::telling::Story;
use lesson::{
    About, Algorithm, Arg, Beat, Card, CommandSpec, Cue, LegendSymbol, Lesson, MessageRole, Metric,
    Milestone, Moment, NarrationTable, NodeState, Params, Phrase, Run, Shot, StudyDefaults, Sweep,
    Tone, Values,
};
use pieces::Tables;
use settings::USERS;
use sim::{Network, NodeId, Span, VectorClock, World};

const TABLES: Tables = Tables::new(checks::guarantees::GUARANTEES)
    .experiments(activities::experiments::EXPERIMENTS)
    .checks(checks::model_checks::CHECKS)
    .quantities(checks::measures::QUANTITIES)
    .parts(story::adaptive::wording::PARTS)
    .alternate_answers(story::adaptive::ALTERNATE_ANSWERS);

impl Lesson for VectorClocks {
    pieces::forward! { tables: TABLES }

    fn about() -> About {
        text::about::ABOUT
    }

    fn params() -> Params {
        VectorClocks::settings()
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

    fn checker_covers(&self, guarantee: &str) -> bool {
        // The checker does not model time. So exclude the last-writer-wins merge and the check of
        // the event clocks, which both compare timestamps.
        self.merge != Merge::LastWriterWins && guarantee != checks::guarantees::ORDERED
    }

    fn new(values: &Values) -> VectorClocks {
        VectorClocks::set(values)
    }

    fn looks_at_seed() -> bool {
        false
    }

    fn network(&self) -> Network {
        Network::calm(self.latency.delay_with_mean(self.delay))
    }

    fn settle(&self) -> Span {
        self.gossip_period().map_or(Span(0), |period| period.times(u64::from(self.rounds)))
    }

    fn algorithm(&self) -> Algorithm {
        text::pseudocode::listing(self)
    }

    fn part_lines() -> &'static [(&'static str, &'static str)] {
        text::pseudocode::PART_LINES
    }

    fn narration_table() -> NarrationTable<Self> {
        lesson::split_narration_table!(include_str!("text/narration.txt"))
            .with_conditions(text::narration::has)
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

    fn script(&self) -> Vec<Cue<Self>> {
        story::script::script(self)
    }

    fn beats(&self) -> Vec<Beat<Self>> {
        story::adaptive::parts(self)
    }

    fn narration(&self) -> Narration<Self> {
        story::adaptive::narration()
    }

    fn adapt_intervention(
        old: &AnyIntervention,
        same: Option<AnyIntervention>,
        values: [&Values; 2],
    ) -> Option<AnyIntervention> {
        activities::free_play::adapt_intervention(old, same, values)
    }

    fn commands(&self) -> Vec<CommandSpec> {
        engine::commands::specs()
    }

    fn command(&self, verb: &str, args: &[Arg]) -> Result<Command, String> {
        engine::commands::parse(verb, args)
    }

    fn role(message: &Message) -> MessageRole {
        message.role()
    }

    fn bytes(message: &Message) -> u64 {
        message.bytes()
    }

    fn caption(&self, moment: &Moment<'_, Self>) -> Option<String> {
        text::caption(moment)
    }

    fn note_text(&self, world: &World<Self>, note: &Note) -> String {
        text::note_sentence(self, world, note)
    }

    fn message_title(&self, _: &World<Self>, message: &Message) -> Option<String> {
        Some(text::message_title(self, message))
    }

    fn is_corrected(&self, moment: &Moment<'_, Self>) -> bool {
        // Earlier releases counted an unlike even at a server that showed no likes.
        self.merge != Merge::SetOfUsers
            && moment.notes().any(|(_, note)| matches!(note, Note::NotLiked { .. }))
    }

    fn milestone(&self, note: &Note) -> Option<Milestone> {
        note.milestone()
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

    fn symbols(&self, note: &Note) -> &'static [LegendSymbol] {
        text::symbols(note)
    }

    fn linked(&self, a: NodeId, b: NodeId) -> bool {
        self.neighbours(a).contains(&b)
    }

    fn badge(&self, world: &World<Self>, node: NodeId) -> (String, Tone) {
        text::cards::badge(self, world, node)
    }

    fn node_states(&self, world: &World<Self>, node: NodeId) -> Vec<NodeState> {
        text::cards::node_states(world, node)
    }

    fn clock(&self, world: &World<Self>, node: NodeId) -> Option<VectorClock> {
        Some(world.node(node).events.clone())
    }

    fn card(&self, world: &World<Self>, node: NodeId) -> Card {
        text::cards::card(self, world, node)
    }

    fn metrics(&self, run: &Run<'_, Self>) -> Vec<Metric> {
        checks::measures::metrics(self, run)
    }
}
