//! Federated queries: a query engine answers questions about stock portfolios from data that stays
//! in several autonomous systems, the sources. This file connects the pattern to the lab.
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
use lesson::run::digest::Release;
use lesson::telling::Story;
use lesson::{
    About, Algorithm, Arg, Beat, Card, Checks, CommandSpec, Conditions, Cue, Diagram, Lesson,
    Metric, NarrationTable, Narrator, Params, QueryPlan, Run, Shot, SimOptions, Stage, Tone,
    Values, Wording,
};
use pieces::Tables;
use sim::{Delay, Network, NodeId, World};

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

impl Lesson for Federation {
    pieces::forward! { tables: TABLES, notes: Note::describe, messages: Message::describe }

    const WORKSHEET: &'static str = include_str!("activities/worksheet.txt");
    const WORDING: Wording<Self> = text::WORDING;
    const NARRATOR: Narrator<Self> = story::NARRATOR;
    const CONDITIONS: Conditions<Self> = text::conditions::CONDITIONS;
    const STAGE: Stage<Self> = scene::STAGE;
    const DIAGRAM: Diagram<Self> = text::cards::DIAGRAM;
    const QUERY_PLAN: QueryPlan<Self> = scene::tree::QUERY_PLAN;
    const CHECKS: Checks<Self> = checks::CHECKS;
    const SIMULATION: SimOptions<Self> = engine::protocol::SIMULATION;

    fn about() -> About {
        text::about::ABOUT
    }

    fn params() -> Params {
        Federation::settings().working("freshness", settings::working_freshness)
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
        scene::poster(shot)
    }

    fn trade_offs() -> lesson::kit::trade_offs::TradeOffs {
        activities::trade_offs::TRADE_OFFS
    }

    fn correction(&self, moment: &lesson::Moment<'_, Self>) -> Option<Release> {
        engine::corrections::is_corrected(moment).then_some(Release::V0_7)
    }
}
