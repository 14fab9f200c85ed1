//! Quorum reads and writes, illustrated by a patient record that is replicated at five clinics.
//! This file implements `Lesson` for the pattern. It sets how long a run continues after the last
//! intervention, so that stale copies can catch up through anti-entropy and hint delivery.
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
use lesson::link::intervention::SearchSubstitute;
use lesson::live::AnyIntervention;
use lesson::narration::Narration;
use lesson::telling::Story;
use lesson::{
    About, Algorithm, Arg, Beat, Card, CommandSpec, Cue, Lesson, MessageRole, Metric, Milestone,
    Moment, NarrationTable, NodeGroupOutline, Params, Phrase, Run, Shot, StudyDefaults, Sweep,
    TheoreticalMean, Tone, Values,
};
use pieces::Tables;
use sim::{Delay, Network, NodeId, Span, World};

const TABLES: Tables = Tables::new(checks::guarantees::GUARANTEES)
    .experiments(activities::experiments::EXPERIMENTS)
    .checks(checks::model_checks::CHECKS)
    .quantities(checks::measures::QUANTITIES)
    .crash_parts(&["crash"])
    .parts(story::adaptive::wording::PARTS)
    .alternate_answers(story::adaptive::questions::ALTERNATE_ANSWERS);

impl Lesson for Quorum {
    pieces::forward! { tables: TABLES }

    fn about() -> About {
        text::about::ABOUT
    }

    fn params() -> Params {
        Quorum::settings()
            .working("timeout", settings::working_timeout)
            .working("anti_entropy", settings::working_anti_entropy)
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
        activities::experiments::STUDY
    }

    fn sweeps() -> &'static [Sweep] {
        activities::experiments::SWEEPS
    }

    fn new(values: &Values) -> Quorum {
        Quorum::set(values)
    }

    fn looks_at_seed() -> bool {
        false
    }

    fn network(&self) -> Network {
        Network {
            delays_by_class: engine::latency::leg_delays(self.latency, self.delay),
            ..Network::calm(Delay::Constant(Span(0)))
        }
    }

    fn settle(&self) -> Span {
        let rounds = self.anti_entropy.map_or(Span(0), |period| period.times(30));
        rounds.max(match self.handoff {
            Handoff::Off => Span(0),
            _ => self.hint_interval().times(8),
        })
    }

    fn is_corrected(&self, moment: &Moment<'_, Self>) -> bool {
        engine::coordinator::keeps_write_for_handoff(moment)
            || engine::hinted_handoff::keeps_undelivered_sibling(moment)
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

    fn adapt_intervention(
        old: &AnyIntervention,
        same: Option<AnyIntervention>,
        values: [&Values; 2],
    ) -> Option<AnyIntervention> {
        activities::free_play::adapt_intervention(old, same, values.map(Quorum::set))
    }

    fn commands(&self) -> Vec<CommandSpec> {
        Command::specs()
    }

    fn command(&self, verb: &str, args: &[Arg]) -> Result<Command, String> {
        Command::parse(verb, args)
    }

    fn optional_command() -> Option<SearchSubstitute> {
        Some(SearchSubstitute {
            verb: "add",
            replaced_verb: "write",
            guarantee: checks::guarantees::COMPLETE,
        })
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
        Some(text::message_title(message))
    }

    fn milestone(&self, note: &Note) -> Option<Milestone> {
        note.milestone()
    }

    fn sending_verbs(note: &Note) -> &'static [&'static str] {
        text::sending_verbs(note)
    }

    fn sending_parts() -> &'static [&'static str] {
        story::adaptive::wording::SENDING_PARTS
    }

    fn fact(&self, note: &Note) -> &'static str {
        note.fact()
    }

    fn flag(&self, note: &Note) -> Option<String> {
        text::flag(self, note)
    }

    fn badge(&self, world: &World<Self>, node: NodeId) -> (String, Tone) {
        text::cards::badge(self, world, node)
    }

    fn card(&self, world: &World<Self>, node: NodeId) -> Card {
        text::cards::card(self, world, node)
    }

    fn outlines(&self, world: &World<Self>) -> Vec<NodeGroupOutline> {
        text::cards::outlines(self, world)
    }

    fn metrics(&self, run: &Run<'_, Self>) -> Vec<Metric> {
        checks::measures::metrics(self, run)
    }

    fn theory(&self) -> Vec<TheoreticalMean> {
        checks::theory::expected(self)
    }
}
