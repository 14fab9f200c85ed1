//! The version vector pattern: several warehouses change the stock of one item, and detect when
//! their changes conflict. This file implements `Lesson`, including which runs the model checker
//! covers.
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

use engine::algorithm::Line;
use engine::message::{Command, Message, Note};
use lesson::draw::{Item, Room, Scene};
use lesson::live::AnyIntervention;
use lesson::narration::Narration;
use lesson::telling::Story;
use lesson::{
    About, Algorithm, Arg, Beat, Card, CommandSpec, Cue, LegendSymbol, Lesson, MessageRole, Metric,
    Milestone, Moment, NarrationTable, NodeState, Params, Phrase, Run, Shot, StudyDefaults, Sweep,
    TheoreticalMean, Tone, Values,
};
use pieces::Tables;
use sim::{Network, NodeId, Span, World};

const TABLES: Tables = Tables::new(checks::guarantees::GUARANTEES)
    .experiments(activities::experiments::EXPERIMENTS)
    .checks(checks::model_checks::CHECKS)
    .quantities(checks::measures::QUANTITIES)
    .parts(story::adaptive::wording::PARTS)
    .alternate_answers(story::adaptive::ALTERNATE_ANSWERS);

impl Lesson for VersionVectors {
    pieces::forward! { tables: TABLES }

    fn about() -> About {
        text::about::ABOUT
    }

    fn params() -> Params {
        VersionVectors::settings()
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
        // Pruning and last-writer-wins compare timestamps, and the untimed checker does not model
        // time.
        let prunes = self.prune.is_some() || !self.is_enabled(Line::KeepEntries);
        self.scheme != Scheme::LastWriterWins && !prunes
    }

    fn new(values: &Values) -> VersionVectors {
        settings::read(values)
    }

    fn looks_at_seed() -> bool {
        false
    }

    fn network(&self) -> Network {
        Network::calm(self.latency.delay_with_mean(self.delay))
    }

    fn settle(&self) -> Span {
        self.sync_period().map_or(Span(0), |period| period.times(u64::from(self.rounds)))
    }

    fn algorithm(&self) -> Algorithm {
        text::pseudocode::listing(self)
    }

    fn part_lines() -> &'static [(&'static str, &'static str)] {
        text::pseudocode::PART_LINES
    }

    /// Clerks talk to warehouses, not to each other.
    fn linked(&self, a: NodeId, b: NodeId) -> bool {
        a.0 < self.warehouses || b.0 < self.warehouses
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

    fn largest_number(&self, world: &World<Self>, node: NodeId, verb: &str) -> Option<i64> {
        engine::commands::largest_number(self, world, node, verb)
    }

    fn adapt_intervention(
        old: &AnyIntervention,
        same: Option<AnyIntervention>,
        [_, values]: [&Values; 2],
    ) -> Option<AnyIntervention> {
        same.or_else(|| activities::free_play::adapt_intervention(old, values))
    }

    fn commands(&self) -> Vec<CommandSpec> {
        engine::commands::specs(self)
    }

    fn command(&self, verb: &str, args: &[Arg]) -> Result<Command, String> {
        engine::commands::parse(verb, args)
    }

    fn why_unavailable(&self, verb: &str) -> Option<&'static str> {
        engine::commands::why_unavailable(self, verb)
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

    fn message_title(&self, _: &World<Self>, message: &Message) -> Option<String> {
        Some(text::message_title(message))
    }

    fn is_corrected(&self, moment: &Moment<'_, Self>) -> bool {
        engine::writes::delivers_into_deficit(moment) && self.is_enabled(Line::CheckStock)
    }

    fn milestone(&self, note: &Note) -> Option<Milestone> {
        note.milestone(self.warehouses)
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
        match self.scheme {
            Scheme::LastWriterWins => &[],
            Scheme::VersionVector | Scheme::Dotted => text::symbols(note),
        }
    }

    fn badge(&self, world: &World<Self>, node: NodeId) -> (String, Tone) {
        text::cards::badge(self, world, node)
    }

    fn node_states(&self, world: &World<Self>, node: NodeId) -> Vec<NodeState> {
        text::cards::node_states(self, world, node)
    }

    fn card(&self, world: &World<Self>, node: NodeId) -> Card {
        text::cards::card(self, world, node)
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

    fn metrics(&self, run: &Run<'_, Self>) -> Vec<Metric> {
        checks::measures::metrics(self, run)
    }

    fn theory(&self) -> Vec<TheoreticalMean> {
        checks::measures::theory(self)
    }
}
