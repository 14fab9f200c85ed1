//! Two-phase commit, illustrated by transfers between accounts on different nodes. This file
//! implements `Lesson` for the pattern. It sets how long a run continues after the last
//! intervention, marks where a transaction starts and ends, and gives every forced write (fsync)
//! the same duration.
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
use engine::nodes::COORDINATOR;
use engine::record::{Decision, Tx};
use lesson::draw::{Item, Room, Scene};
use lesson::live::AnyIntervention;
use lesson::narration::Narration;
use lesson::telling::Story;
use lesson::{
    About, Algorithm, Arg, Beat, Card, CommandSpec, Cue, Lesson, MessageRole, Metric, Milestone,
    Moment, NarrationTable, NodeState, Params, Phrase, Run, Shot, StudyDefaults, Sweep,
    TheoreticalMean, Tone, Values,
};
use pieces::Tables;
use sim::{Delay, Network, NodeId, OpId, Span, World};
use text::about::ABOUT;

const TABLES: Tables = Tables::new(checks::guarantees::GUARANTEES)
    .experiments(activities::experiments::EXPERIMENTS)
    .checks(checks::model_checks::CHECKS)
    .quantities(checks::measures::QUANTITIES)
    .crash_parts(&["crash"])
    .parts(story::adaptive::wording::PARTS)
    .alternate_answers(story::adaptive::ALTERNATE_ANSWERS);

impl Lesson for TwoPhaseCommit {
    pieces::forward! { tables: TABLES }

    fn about() -> About {
        ABOUT
    }

    fn params() -> Params {
        TwoPhaseCommit::settings()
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
        !self.is_restorable(guarantee)
    }

    fn new(values: &Values) -> TwoPhaseCommit {
        TwoPhaseCommit::set(values)
    }

    fn looks_at_seed() -> bool {
        false
    }

    fn network(&self) -> Network {
        Network {
            force: Delay::Constant(self.force),
            ..Network::calm(self.latency.delay_with_mean(self.delay))
        }
    }

    /// Keeps the run going after the last intervention for long enough that a participant can
    /// request a lost decision several times.
    fn settle(&self) -> Span {
        Span(self.vote_timeout.0 + self.retry.0 * 10)
    }

    fn algorithm(&self) -> Algorithm {
        text::pseudocode::listing(self)
    }

    fn part_lines() -> &'static [(&'static str, &'static str)] {
        text::pseudocode::PART_LINES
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

    fn script(&self) -> Vec<Cue<Self>> {
        story::script::script(self)
    }

    fn beats(&self) -> Vec<Beat<Self>> {
        story::adaptive::parts(self)
    }

    fn narration(&self) -> Narration<Self> {
        story::adaptive::narration(self)
    }

    fn commands(&self) -> Vec<CommandSpec> {
        engine::commands::specs(self)
    }

    fn command(&self, verb: &str, args: &[Arg]) -> Result<Command, String> {
        engine::commands::parse(verb, args)
    }

    fn why_unavailable(&self, verb: &str) -> Option<&'static str> {
        (verb == "collect" && self.variant == Variant::None).then_some(text::NO_COLLECT)
    }

    fn adapt_intervention(
        old: &AnyIntervention,
        _: Option<AnyIntervention>,
        values: [&Values; 2],
    ) -> Option<AnyIntervention> {
        let [before, now] = values.map(TwoPhaseCommit::set);
        activities::free_play::payments::adapt(old, &before, &now)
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

    fn message_title(&self, world: &World<Self>, message: &Message) -> Option<String> {
        Some(text::Names::Words(self, world.history()).message(message))
    }

    fn note_text(&self, world: &World<Self>, note: &Note) -> String {
        text::note(note, text::Names::Words(self, world.history()))
    }

    fn is_corrected(&self, moment: &Moment<'_, Self>) -> bool {
        engine::corrections::is_corrected(moment)
    }

    /// Marks the start and the end of each transaction. A transaction ends when the coordinator may
    /// forget it, whether it committed or aborted. With presumed abort, an aborted transaction ends
    /// as soon as it is decided.
    fn milestone(&self, note: &Note) -> Option<Milestone> {
        let op = |tx: &Tx| OpId { node: COORDINATOR, number: tx.0 };
        let is_presumed_abort = self.variant == Variant::PresumedAbort;
        match note {
            Note::Begun { tx, .. } => Some(Milestone::Begins(op(tx))),
            Note::Verdict { tx, decision: Decision::Abort, .. } if is_presumed_abort => {
                Some(Milestone::Completes(op(tx)))
            }
            Note::Ended { tx, .. } | Note::Denied { tx } => Some(Milestone::Completes(op(tx))),
            _ => None,
        }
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

    fn badge(&self, world: &World<Self>, node: NodeId) -> (String, Tone) {
        text::cards::badge(self, world, node)
    }

    fn node_states(&self, world: &World<Self>, node: NodeId) -> Vec<NodeState> {
        text::cards::node_states(self, world, node)
    }

    fn card(&self, world: &World<Self>, node: NodeId) -> Card {
        text::cards::card(self, world, node)
    }

    fn metrics(&self, run: &Run<'_, Self>) -> Vec<Metric> {
        checks::measures::metrics(self, run)
    }

    fn theory(&self) -> Vec<TheoreticalMean> {
        checks::measures::expected(self)
    }
}
