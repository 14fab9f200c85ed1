//! The lease pattern, in which only one node at a time may set the price of a stock. This file
//! implements `Lesson`. It sets how long a run continues after the last intervention, which nodes
//! are drawn as connected, and which nodes depend on their clocks.
//!
//! A lease is a right that expires (Gray and Cheriton 1989). Its holder may write, and may serve
//! its cached copy of the price, without further coordination. If the holder goes silent, the
//! others only have to wait. `engine/mod.rs` describes the protocol.
//!
//! The holder and the coordinator each measure durations on their own clocks. Clock offsets
//! therefore do not matter, but clock rates do. Let `c` be the fastest rate of the coordinator's
//! clock, and `h` the slowest rate of a holder's clock. The lease is safe if and only if
//! `lease / deadline ≥ c / h`.
//!
//! A holder checks that its lease is valid and then writes. No clock can protect against a pause
//! between the check and the write. To be safe from such a pause, the store must compare fencing
//! tokens (Kleppmann 2016; called sequencers in Burrows 2006).
//!
//! The model leaves out multiple leases, shared read leases, and a limit on concurrent requesters.
//! It also leaves out a forced wait between two holders, which would protect a store that cannot
//! compare tokens (the lock-delay of Burrows 2006).
//!
//! The `work` setting adds a delay between the lease check and the write, so that a pause can
//! visibly fall between them.
//!
//! Request numbers, update numbers and tokens survive every crash, because they are assumed to be
//! reserved on disk in advance, in batches. The fsyncs for those reservations take no time and are
//! not counted in the costs, for any kind of coordinator.
//!
//! The setting `coordinator=replicated` is not state machine replication: there is no leader and no
//! log, membership is fixed, and the nodes contact all three coordinators themselves.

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

pub use settings::Lease;
use settings::{Coordination, Keeping, Mistake, Workload};

use engine::algorithm::Line;
use engine::message::{Command, Message, Note, Timer};
use lesson::draw::{Item, Room, Scene};
use lesson::live::AnyIntervention;
use lesson::narration::Narration;
use lesson::telling::Story;
use lesson::{
    About, Algorithm, AnyRunningCheck, Arg, Beat, Card, Check, CommandSpec, Cue, Lesson,
    MessageRole, Metric, Milestone, Moment, NarrationTable, NodeState, Params, Phrase, Run, Shot,
    StudyDefaults, Sweep, TheoreticalMean, Tone, Values,
};
use pieces::Tables;
use sim::{Delay, Network, NodeId, Span, World};

const TABLES: Tables = Tables::new(checks::guarantees::GUARANTEES)
    .experiments(activities::experiments::EXPERIMENTS)
    .checks(checks::model_checks::CHECKS)
    .quantities(checks::measures::QUANTITIES)
    .crash_parts(&["crash", "crash-between"])
    .parts(story::adaptive::wording::PARTS)
    .alternate_answers(story::adaptive::questions::ALTERNATE_ANSWERS);

impl Lesson for Lease {
    pieces::forward! { tables: TABLES }

    fn about() -> About {
        text::about::ABOUT
    }

    fn params() -> Params {
        settings::working_ranges::declare(Lease::settings())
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

    fn rests_on_time() -> bool {
        true
    }

    fn begin_check(check: &Check) -> Box<dyn AnyRunningCheck> {
        lesson::check::start_maybe_timed_check::<Lease>(check)
    }

    fn new(values: &Values) -> Lease {
        Lease::set(values)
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

    /// Returns how long a run continues after the last intervention. This leaves time for a lease
    /// to expire, or for a restarted coordinator to finish waiting. It also leaves time for a
    /// takeover afterward.
    fn settle(&self) -> Span {
        let reply_time = self.delay.0 * 10;
        match self.coordination {
            Coordination::Lease => Span(self.lease.0 + self.renew.0 + reply_time),
            Coordination::None => Span(reply_time),
        }
    }

    /// Connections are drawn only between a client and a coordinator, the store or a trader.
    fn linked(&self, a: NodeId, b: NodeId) -> bool {
        let is_client = |id: NodeId| id.0 < self.nodes;
        is_client(a) != is_client(b)
    }

    /// Only clients and coordinators measure lease durations on their own clocks.
    fn keeps_time(&self, node: NodeId) -> bool {
        self.is_leased() && node < self.store()
    }

    /// Earlier releases accepted a late grant of a token below one that the node had used, and a
    /// late `Release` after a coordinator's restart.
    fn is_corrected(&self, moment: &Moment<'_, Self>) -> bool {
        match moment.delivered_message() {
            Some((_, _, Message::Grant { token, .. })) => {
                let is_taken = moment.notes().any(|(_, note)| matches!(note, Note::Holds { .. }));
                !is_taken && moment.world.history().holders.newer_than(*token).is_some()
            }
            Some((_, to, Message::Release { .. })) => {
                moment.world.node(to).coordinator().is_some_and(|it| self.distrusts_releases(it))
            }
            _ => false,
        }
    }

    fn algorithm(&self) -> Algorithm {
        text::pseudocode::listing(self)
    }

    fn part_lines() -> &'static [(&'static str, &'static str)] {
        text::pseudocode::PART_LINES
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

    fn commands(&self) -> Vec<CommandSpec> {
        Command::specs(self)
    }

    fn command(&self, verb: &str, args: &[Arg]) -> Result<Command, String> {
        Command::parse(verb, args)
    }

    fn why_unavailable(&self, verb: &str) -> Option<&'static str> {
        (verb == "release" && !self.is_leased()).then_some(text::NO_LEASE_TO_RELEASE)
    }

    fn adapt_intervention(
        old: &AnyIntervention,
        same: Option<AnyIntervention>,
        values: [&Values; 2],
    ) -> Option<AnyIntervention> {
        let [before, now] = values.map(|it| activities::free_play::cut_off_holder(&Lease::set(it)));
        if before.as_ref() == Some(old) { now } else { same }
    }

    fn role(message: &Message) -> MessageRole {
        message.role()
    }

    fn bytes(message: &Message) -> u64 {
        message.bytes()
    }

    fn caption(&self, moment: &Moment<'_, Self>) -> Option<String> {
        text::captions::caption(moment)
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
        text::flag(note)
    }

    fn flag_tone(&self, note: &Note) -> Tone {
        note.flag_tone()
    }

    fn badge(&self, world: &World<Self>, node: NodeId) -> (String, Tone) {
        text::cards::badge(self, world, node)
    }

    fn node_states(&self, world: &World<Self>, node: NodeId) -> Vec<NodeState> {
        text::cards::node_states(self, world, node)
    }

    /// Returns the timer that counts down the remaining lease at a holder or a coordinator.
    fn awaits(&self, world: &World<Self>, node: NodeId) -> Option<Timer> {
        text::cards::awaits(world, node)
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
        Some(scene::draw(self, shot, room))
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
