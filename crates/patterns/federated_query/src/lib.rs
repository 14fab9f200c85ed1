//! Federated queries: a query engine answers questions about stock portfolios from data that stays
//! in several autonomous systems, the sources. The `Lesson` here sets which nodes are connected,
//! how long a run continues after the last intervention, and how many rows make a run slow.
//!
//! The engine is a mediator in the sense of Wiederhold (1992). The engine's catalog says which
//! source holds which rows. The engine uses the catalog to split a query into sub-queries. It sends
//! each sub-query to one replica of one source, and combines the rows (Sheth and Larson 1990;
//! Kossmann 2000).
//!
//! No part of a result is faked: a sub-query is a real query plan, which the source evaluates on
//! the current version of its tables. For every sub-query, the result records which replica
//! answered, which version the replica read, and when that version was current. Every result is
//! checked by running the query again on one central database. That database holds the data of all
//! sources, in the versions that the sub-queries read.
//!
//! The result of a federated query equals the result from a single database, no matter how the data
//! is distributed. This example plans a query across six sources, executes it, and compares the two
//! results:
//!
//! ```
//! # testing::facade!(federated_query);
//! use patternscope::patterns::federated_query::data::{Data, Setup};
//! use patternscope::patterns::federated_query::plan::{Options, evaluate, federate};
//! use patternscope::patterns::federated_query::queries::Question;
//! use patternscope::patterns::federated_query::sql::sql;
//!
//! let data = Data::generate(&Setup { sources: 6, ..Setup::default() });
//! let query = Question::Holdings { client: 7 }.plan().unwrap();
//! let how = federate(&query, &data.catalog, &Options::default()).unwrap();
//!
//! assert_eq!(sql(&how.parts[0].plan), "SELECT *\nFROM positions AS p\nWHERE p.client_id = 7");
//! assert_eq!(
//!     how.decisions[1].text.to_string(),
//!     "Portfolio DB 2 is not asked for positions: it has only client_id 26–50, and the query \
//!      needs p.client_id = 7."
//! );
//! let result = how.execute(&data).unwrap();
//! assert_eq!(result, evaluate(&query, &data.centralised()).unwrap());
//! ```
//!
//! The planner does not reorder joins. The query language omits INTERSECT ALL, EXCEPT ALL,
//! SUM(DISTINCT), AVG(DISTINCT), GROUPING SETS, window functions, LIKE and string functions. A
//! correlated SQL subquery must be written as a join.
//!
//! The protocol is simplified. Only prices ever change, so selling shares does not change a
//! portfolio. The time to transfer rows (at 10 MB/s) counts as work of the source, not as network
//! delay. The engine's own work takes no time.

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

pub use engine::{algorithm, data, plan, queries, relation, sql};
pub use settings::Federation;
use settings::{
    Asked, Execution, Hedge, Join, Known, Mistake, Moment, Risk, Sector, Service, Workload,
};

use engine::message::{Command, Message, Note};
use lesson::draw::{Item, Room, Scene};
use lesson::inspect::NodeState;
use lesson::narration::Narration;
use lesson::telling::Story;
use lesson::{
    About, Algorithm, AnyRunningCheck, Arg, Beat, Card, Check, CommandSpec, Cue, Lesson,
    MessageRole, Metric, Milestone, NarrationTable, OperatorDetail, Params, Phrase, Run, Shot,
    StudyDefaults, Sweep, TheoreticalMean, Tone, Tree, Values,
};
use pieces::Tables;
use sim::{Delay, Network, NodeId, Span, Time, World};

/// With at least this many rows per source, a query can take longer than one animation frame.
const SLOW_ROWS: u32 = 1_000;

const TABLES: Tables = Tables::new(checks::guarantees::GUARANTEES)
    .experiments(activities::experiments::EXPERIMENTS)
    .checks(checks::model_checks::CHECKS)
    .quantities(checks::measures::QUANTITIES)
    .parts(story::adaptive::wording::PARTS)
    .alternate_answers(story::adaptive::ALTERNATE_ANSWERS);

impl Lesson for Federation {
    pieces::forward! { tables: TABLES }

    fn about() -> About {
        text::about::ABOUT
    }

    fn params() -> Params {
        Federation::settings().working("freshness", settings::working_freshness)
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

    fn poster(&self, shot: &Shot<'_, Self>) -> Vec<Item> {
        scene::poster(shot)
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
        lesson::check::start_maybe_timed_check::<Federation>(check)
    }

    fn new(values: &Values) -> Federation {
        settings::setup::federation(values)
    }

    fn network(&self) -> Network {
        let one = self.latency.delay_with_mean(self.delay);
        Network {
            delays_by_class: vec![one.clone(), Delay::Constant(self.lag)],
            ..Network::calm(one)
        }
    }

    fn settle(&self) -> Span {
        Span(self.tick.0 + self.lag.0 + self.delay.0 * 4)
    }

    fn is_slow(&self) -> bool {
        self.rows >= SLOW_ROWS
    }

    /// The engine is linked to every node, and each primary to its replicas. The manager is also
    /// linked to the feeds' primaries, which execute her sell orders.
    fn linked(&self, a: NodeId, b: NodeId) -> bool {
        let (low, high) = (a.min(b), a.max(b));
        let exchange = || self.feed_of(high).is_some() && self.replica_of(high) == 0;
        match low {
            engine::cast::ENGINE => true,
            engine::cast::MANAGER => high == engine::cast::ENGINE || exchange(),
            _ => self.source_of(low) == self.source_of(high) && self.replica_of(low) == 0,
        }
    }

    fn algorithm(&self) -> Algorithm {
        text::pseudocode::listing(self)
    }

    fn part_lines() -> &'static [(&'static str, &'static str)] {
        text::pseudocode::PART_LINES
    }

    /// The page opens at the first story part, to skip the price updates that precede the first
    /// query.
    fn opens_with_story(&self) -> bool {
        true
    }

    fn begins_story(&self, moment: &story::adaptive::Now<'_>) -> bool {
        story::adaptive::begins(moment)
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

    fn commands(&self) -> Vec<CommandSpec> {
        engine::commands::specs()
    }

    fn command(&self, verb: &str, args: &[Arg]) -> Result<Command, String> {
        engine::commands::parse(verb, args)
    }

    fn role(message: &Message) -> MessageRole {
        engine::message::role(message)
    }

    fn bytes(message: &Message) -> u64 {
        engine::message::bytes(message)
    }

    fn caption(&self, moment: &story::adaptive::Now<'_>) -> Option<String> {
        text::caption(moment)
    }

    fn is_corrected(&self, moment: &story::adaptive::Now<'_>) -> bool {
        engine::corrections::is_corrected(moment)
    }

    fn message_title(&self, _: &World<Self>, message: &Message) -> Option<String> {
        Some(text::message_title(self, message))
    }

    fn note_text(&self, world: &World<Self>, note: &Note) -> String {
        text::note(self, world, note)
    }

    fn milestone(&self, note: &Note) -> Option<Milestone> {
        match note {
            Note::Asked { op } => Some(Milestone::Begins(*op)),
            Note::Received { op, .. } => Some(Milestone::Completes(*op)),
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
        text::cards::node_states(world, node)
    }

    fn tree_name(&self) -> Option<&'static str> {
        Some(text::PLAN)
    }

    fn tree(&self, world: &World<Self>, now: Time) -> Tree {
        scene::tree::tree(self, world, now)
    }

    fn operator(&self, at: usize, world: &World<Self>, now: Time) -> OperatorDetail {
        scene::tree::operator(self, at, world, now)
    }

    fn estimated(&self) -> &'static [&'static str] {
        &["latency_ms", "bytes"]
    }

    fn card(&self, world: &World<Self>, node: NodeId) -> Card {
        text::cards::card(self, world, node)
    }

    fn metrics(&self, run: &Run<'_, Self>) -> Vec<Metric> {
        checks::measures::metrics(self, run)
    }

    fn theory(&self) -> Vec<TheoreticalMean> {
        checks::measures::theory(self)
    }
}
