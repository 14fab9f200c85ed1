//! Two failure detectors: φ accrual, in which services send heartbeats to a monitor, and SWIM, in
//! which members probe each other. This file implements `Lesson` for both. For φ accrual, it sets
//! how long a run continues after the last intervention, and which nodes stay hidden until they are
//! first involved.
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
use lesson::draw::{DraggableSettingLine, Item, Room, Scene};
use lesson::live::AnyIntervention;
use lesson::narration::Narration;
use lesson::telling::Story;
use lesson::{
    About, Algorithm, Arg, Beat, Card, Chart, CommandSpec, Cue, Distribution, Lesson, MessageRole,
    Metric, Moment, NarrationTable, NodeState, Params, Phrase, Run, Shot, StudyDefaults, Sweep,
    TheoreticalMean, Tone, Values,
};
use pieces::Tables;
use sim::{Delay, Event, Network, NodeId, Span, Time, World};

const TABLES: Tables = Tables::new(checks::guarantees::GUARANTEES)
    .experiments(activities::experiments::EXPERIMENTS)
    .checks(checks::model_checks::CHECKS)
    .quantities(checks::measures::QUANTITIES)
    .crash_parts(&["crash", "member-crash"])
    .parts(story::adaptive::tables::PARTS)
    .alternate_answers(story::adaptive::tables::ALTERNATE_ANSWERS);

impl Lesson for FailureDetector {
    pieces::forward! { tables: TABLES }

    fn about() -> About {
        text::about::ABOUT
    }

    fn params() -> Params {
        settings::params()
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

    fn narration_table() -> NarrationTable<Self> {
        lesson::split_narration_table!(include_str!("text/narration.txt"))
    }

    fn story() -> Option<&'static Story<Self>> {
        Some(&story::chapters::STORY)
    }

    fn scene(&self, shot: &Shot<'_, Self>, room: Room) -> Option<Scene> {
        scene::draw(self, shot, room)
    }

    fn setting_lines(&self, shot: &Shot<'_, Self>, scene: &Scene) -> Vec<DraggableSettingLine> {
        scene::threshold_lines(self, shot, scene).unwrap_or_default()
    }

    fn poster(&self, shot: &Shot<'_, Self>) -> Vec<Item> {
        scene::poster(shot)
    }

    fn message_title(&self, _: &World<Self>, message: &Message) -> Option<String> {
        Some(text::message_title(message))
    }

    fn study() -> StudyDefaults {
        activities::experiments::STUDY
    }

    fn sweeps() -> &'static [Sweep] {
        activities::experiments::SWEEPS
    }

    fn rests_on_time() -> bool {
        true
    }

    fn new(values: &Values) -> FailureDetector {
        FailureDetector::set(values)
    }

    fn looks_at_seed() -> bool {
        false
    }

    fn network(&self) -> Network {
        Network { delays_by_class: self.legs(), ..Network::calm(Delay::Constant(Span(0))) }
    }

    fn settle(&self) -> Span {
        match self.detector {
            Detector::Phi => self.settling_time(),
            Detector::Swim => engine::swim::settling_time(self),
        }
    }

    fn linked(&self, a: NodeId, b: NodeId) -> bool {
        self.is_linked(a, b)
    }

    fn algorithm(&self) -> Algorithm {
        text::pseudocode::algorithm(self)
    }

    fn part_lines() -> &'static [(&'static str, &'static str)] {
        text::pseudocode::PART_LINES
    }

    fn script(&self) -> Vec<Cue<Self>> {
        match self.detector {
            Detector::Phi => story::script::script(self),
            Detector::Swim => story::swim_script::script(self),
        }
    }

    fn beats(&self) -> Vec<Beat<Self>> {
        match self.detector {
            Detector::Phi => story::adaptive::parts(),
            Detector::Swim => story::adaptive::swim::parts(),
        }
    }

    fn narration(&self) -> Narration<Self> {
        match self.detector {
            Detector::Phi => story::adaptive::narration(),
            Detector::Swim => story::adaptive::swim::narration(),
        }
    }

    fn adapt_intervention(
        old: &AnyIntervention,
        same: Option<AnyIntervention>,
        values: [&Values; 2],
    ) -> Option<AnyIntervention> {
        story::counterparts::adapt(old, same, values)
    }

    fn duration_of(intervention: &AnyIntervention) -> Option<sim::Span> {
        story::counterparts::duration(intervention)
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

    /// The story begins with only the services and their monitor. The gateway, the orchestrator and
    /// the standby appear when they are first involved.
    fn joins_later(&self, node: NodeId) -> bool {
        self.detector == Detector::Phi && node > engine::message::MONITOR && node.0 < message::FIRST
    }

    fn role(message: &Message) -> MessageRole {
        engine::message::role(message)
    }

    fn bytes(message: &Message) -> u64 {
        engine::message::bytes(message)
    }

    fn caption(&self, moment: &Moment<'_, Self>) -> Option<String> {
        text::caption(moment)
    }

    fn note_text(&self, world: &World<Self>, note: &Note) -> String {
        text::note(self, world, note)
    }

    fn is_corrected(&self, moment: &Moment<'_, Self>) -> bool {
        match self.detector {
            // Released versions noticed a forward clock jump only if a timer was overdue, so a step
            // that reports such a jump may have gone differently in those versions.
            Detector::Phi => {
                moment.notes().any(|(_, note)| matches!(note, Note::SetForward { .. }))
                    || engine::monitor_pause::reads_backlog(moment)
            }
            Detector::Swim => engine::corrections::is_corrected(moment),
        }
    }

    fn sending_verbs(note: &Note) -> &'static [&'static str] {
        text::sending_verbs(note)
    }

    fn sending_parts() -> &'static [&'static str] {
        story::adaptive::wording::SENDING_PARTS
    }

    fn fact(&self, note: &Note) -> &'static str {
        engine::message::fact(note)
    }

    fn flag(&self, note: &Note) -> Option<String> {
        match note {
            Note::Swim(note) => text::swim::flag(note),
            note => text::flag(note),
        }
    }

    fn badge(&self, world: &World<Self>, node: NodeId) -> (String, Tone) {
        match self.detector {
            Detector::Phi => text::cards::badge(self, world, node),
            Detector::Swim => text::swim::cards::badge(world, node),
        }
    }

    fn node_states(&self, world: &World<Self>, node: NodeId) -> Vec<NodeState> {
        match self.detector {
            Detector::Phi => text::cards::node_states(self, world, node),
            Detector::Swim => text::swim::cards::node_states(world, node),
        }
    }

    /// The monitor measures silence on its own clock.
    fn keeps_time(&self, node: NodeId) -> bool {
        self.detector == Detector::Phi && node == engine::message::MONITOR
    }

    fn charts(&self) -> Vec<Chart> {
        match self.detector {
            Detector::Phi => scene::chart::charts(self),
            Detector::Swim => Vec::new(),
        }
    }

    fn sample(&self, _: &str, line: usize, world: &World<Self>, now: Time) -> Option<f64> {
        scene::chart::sample(self, line, world, now)
    }

    fn jumps(&self, _: &str, line: usize, event: &Event<Self>) -> bool {
        scene::chart::jumps(line, event)
    }

    fn tick(&self, _: &str, event: &Event<Self>) -> Option<usize> {
        scene::chart::tick(event)
    }

    fn distribution(
        &self,
        _: &str,
        line: usize,
        world: &World<Self>,
        now: Time,
    ) -> Option<Distribution> {
        scene::chart::distribution(self, line, world, now)
    }

    fn card(&self, world: &World<Self>, node: NodeId) -> Card {
        match self.detector {
            Detector::Phi => text::cards::card(self, world, node),
            Detector::Swim => text::swim::cards::card(self, world, node),
        }
    }

    fn glance(&self, world: &World<Self>, node: NodeId) -> Card {
        match self.detector {
            Detector::Phi => text::cards::glance(self, world, node),
            Detector::Swim => text::swim::cards::glance(world, node),
        }
    }

    fn metrics(&self, run: &Run<'_, Self>) -> Vec<Metric> {
        match self.detector {
            Detector::Phi => checks::measures::metrics(self, run),
            Detector::Swim => checks::swim::measures::metrics(self, run),
        }
    }

    fn theory(&self) -> Vec<TheoreticalMean> {
        match self.detector {
            Detector::Phi => checks::measures::expected(self),
            Detector::Swim => checks::swim::measures::expected(self),
        }
    }
}

impl FailureDetector {
    /// Returns how long to keep running after the last intervention: long enough to detect a
    /// failure, restart the service and receive its heartbeat.
    ///
    /// The detection time is estimated from the monitor's initial gaps, plus 50%. The `probe`
    /// workload also waits for its timed crash.
    fn settling_time(&self) -> Span {
        let bootstrap = engine::gaps::Gaps::around(self.heartbeat);
        let detection_us = self.crossing(&bootstrap, self.threshold()).0;
        let probe = if self.workload == Workload::Probe { self.after.0 } else { 0 };
        Span(probe + detection_us * 3 / 2 + self.time_to_replace().0)
    }

    /// Returns how long it takes to start an instance and to hear from it.
    fn time_to_replace(&self) -> Span {
        Span(self.start.0 + self.time_to_hear().0)
    }

    /// Returns how long it takes the monitor to hear from a service and to route its clients.
    fn time_to_hear(&self) -> Span {
        Span(self.heartbeat.0 * 2 + self.delay.0 * 10)
    }
}
