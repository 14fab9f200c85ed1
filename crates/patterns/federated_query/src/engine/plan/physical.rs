//! Physical plans, which say where each piece of a query runs and record the planner's decisions.
//! Such a plan can also be executed directly, without simulated messages.
//!
//! A physical plan has sub-queries for the sources, called *parts*. It also has a plan called
//! `finish`, which the query engine runs to combine the results of the parts.
//!
//! The example shows a `finish` plan over three parts. Each operator's inputs are indented below
//! that operator. Part 2 is one side of a *bind join*. It waits for the other side's join keys, and
//! fetches only the rows that match those keys.
//!
//! ```text
//! Aggregate
//! └ Join
//!   ├ Union
//!   │ ├ part_0    sent right away
//!   │ └ part_1    sent right away, in parallel with part 0
//!   └ part_2      sent once parts 0 and 1 have replied, with the join keys from their rows
//! ```
//!
//! To execute such a plan, first send every part that has no [`Bind`]. For a part that has a bind,
//! wait until all parts in the bind's `after` list have replied. Then evaluate [`Bind::keys`] over
//! the results of those parts, pass the keys to [`SubQuery::bound`], and send the returned plan.
//! Finally, evaluate [`Federated::finish`], which reads the result of each part as a table:
//! `part_0`, `part_1` and so on.

use super::cardinality::Estimate;
use super::catalog::{Catalog, SourceId};
use super::cost_model::CostModel;
use super::evaluate;
use super::logical::Plan;
use crate::engine::relation::{
    Error, Expr, Name, Nullable, Relation, Schema, Snapshot, Tables, Value,
};
use sim::sorted::sort_by_key;
use std::fmt;

/// The physical plan of a federated query.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Federated {
    /// The original logical plan.
    pub query: Plan,
    /// The sub-queries, each after those that it depends on.
    pub parts: Vec<SubQuery>,
    /// The engine's plan over the sub-query results, which are the tables `part_0`, `part_1`, …
    pub finish: Plan,
    /// The planner's explanations.
    pub decisions: Vec<Decision>,
    /// The estimated cost.
    pub estimate: Estimate,
}

/// A sub-query for one source.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct SubQuery {
    /// Its index among the parts.
    pub number: u32,
    /// The source to query.
    pub source: SourceId,
    /// The fragments that it reads, each as a table name and a fragment number.
    pub fragments: Vec<(Name, u32)>,
    /// A plan over the source's own tables. In a bind join, it still has a placeholder for the
    /// keys, which `bound` fills in.
    pub plan: Plan,
    /// The keys to ship, for a bind join.
    pub bind: Option<Bind>,
    /// The source's eligible replicas, in order of preference.
    pub replicas: Vec<u32>,
    /// The catalog version that was used for planning.
    pub catalog: u32,
    /// The estimated cost. Its `rows` counts the rows of the reply. Its `bytes` is the size of the
    /// reply, plus that of the keys that a bind join sends to the source.
    pub estimate: Estimate,
}

/// The keys that a bind join ships to a source, so that it returns only matching rows.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Bind {
    /// The parts that must reply first.
    pub after: Vec<u32>,
    /// A single-column plan that computes the keys from the results of those parts.
    pub keys: Plan,
    /// The number of the placeholder (`Expr::Parameter`) that the keys replace.
    pub parameter: u32,
}

/// The site at which an operator runs.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Site {
    /// In the engine.
    Engine,
    /// At the source of the part with this number.
    Part(u32),
}

/// An operator in the combined tree of all sites, for display.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Node {
    /// The site at which the operator runs.
    pub site: Site,
    /// The operator's number within the plan that runs at its site, as in [`Plan::operators`].
    pub operator: u32,
    /// The operator's subtree at its site.
    pub plan: Plan,
    /// Its estimated output rows and bytes. For a sub-query's reply, also the time and messages.
    pub estimate: Estimate,
    /// The input operators. Rows that cross sites travel as messages.
    pub inputs: Vec<Node>,
}

/// The subject of a planner decision.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Rule {
    /// Source pruning.
    Sources,
    /// Predicate pushdown.
    Filter,
    /// Projection pushdown.
    Projection,
    /// Aggregate pushdown.
    Aggregate,
    /// Limit pushdown.
    Limit,
    /// Join strategy.
    Join,
    /// Replica selection.
    Replica,
}

/// A one-sentence explanation of a planner decision.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Decision {
    /// The subject of the decision.
    pub rule: Rule,
    /// The explanation.
    pub text: Name,
}

impl Decision {
    /// Creates a decision.
    pub(crate) fn new(rule: Rule, text: String) -> Decision {
        Decision { rule, text: text.into() }
    }
}

impl SubQuery {
    /// Returns the name under which [`Federated::finish`] reads this part's result.
    pub fn table(&self) -> String {
        part_table(self.number)
    }

    /// Returns the schema of this part's result.
    pub fn schema(&self) -> Result<Schema, Error> {
        self.plan.schema()
    }

    /// Returns the plan with its placeholder replaced by the distinct non-NULL values of `keys`, a
    /// relation with one column.
    pub fn bound(&self, keys: &Relation) -> Plan {
        let mut keys: Vec<Value> =
            keys.rows().iter().filter_map(|row| row.first().cloned()).collect();
        keys.retain(|key| !key.is_null());
        sort_by_key(&mut keys, Value::clone);
        keys.dedup();
        self.filled(&keys)
    }

    fn filled(&self, keys: &[Value]) -> Plan {
        match &self.bind {
            Some(bind) => fill(&self.plan, bind.parameter, keys),
            None => self.plan.clone(),
        }
    }
}

/// Returns the name of the table that holds a part's result.
pub(crate) fn part_table(number: u32) -> String {
    format!("part_{number}")
}

/// Returns the plan with a parameter replaced by `keys`.
fn fill(plan: &Plan, parameter: u32, keys: &[Value]) -> Plan {
    let inputs = plan.inputs().iter().map(|input| fill(input, parameter, keys)).collect();
    match plan.with_inputs(inputs) {
        Plan::Filter(input, predicate) => {
            Plan::Filter(input, fill_expr(&predicate, parameter, keys))
        }
        other => other,
    }
}

/// Returns the plan with every placeholder for keys changed to `Expr::Parameter(number)`.
pub(crate) fn renumbered(plan: &Plan, number: u32) -> Plan {
    let inputs = plan.inputs().iter().map(|input| renumbered(input, number)).collect();
    match plan.with_inputs(inputs) {
        Plan::Filter(input, predicate) => Plan::Filter(input, renumbered_expr(&predicate, number)),
        other => other,
    }
}

fn renumbered_expr(expr: &Expr, number: u32) -> Expr {
    match expr {
        Expr::Parameter(_) => Expr::Parameter(number),
        other => {
            let all: Result<Expr, Error> = other.map(&mut |part| Ok(renumbered_expr(part, number)));
            all.unwrap_or_else(|_| other.clone())
        }
    }
}

fn fill_expr(expr: &Expr, parameter: u32, keys: &[Value]) -> Expr {
    match expr {
        Expr::In(operand, members) if **members == [Expr::Parameter(parameter)] => {
            Expr::Among(operand.clone(), keys.into(), Nullable::WithoutNull)
        }
        other => {
            let filled: Result<Expr, Error> =
                other.map(&mut |part| Ok(fill_expr(part, parameter, keys)));
            filled.unwrap_or_else(|_| other.clone())
        }
    }
}

/// Access to the sources' tables, for executing a plan synchronously.
pub trait Sources {
    /// Returns the tables of a source.
    fn tables(&self, source: SourceId) -> &dyn Tables;
}

impl Federated {
    /// Executes the plan synchronously, querying each source in turn. The protocol does the same
    /// with messages.
    pub fn execute(&self, sources: &dyn Sources) -> Result<Relation, Error> {
        let mut answers = Snapshot::new();
        for part in &self.parts {
            let plan = match &part.bind {
                Some(bind) => part.bound(&evaluate(&bind.keys, &answers)?),
                None => part.plan.clone(),
            };
            let answer = evaluate(&plan, sources.tables(part.source))?;
            answers.set(&part.table(), answer);
        }
        evaluate(&self.finish, &answers)
    }

    /// Returns the distinct sources that are queried, sorted by id.
    pub fn sources(&self) -> Vec<SourceId> {
        let mut all: Vec<SourceId> = self.parts.iter().map(|part| part.source).collect();
        sort_by_key(&mut all, |id| *id);
        all.dedup();
        all
    }

    /// Returns the combined operator tree, with the engine's operators above those of the sources.
    pub fn tree(&self, catalog: &Catalog) -> Result<Node, Error> {
        let model = CostModel { catalog, parts: &self.parts };
        self.node(Site::Engine, &self.finish, &mut 0, &model)
    }

    fn node(
        &self,
        site: Site,
        plan: &Plan,
        next: &mut u32,
        model: &CostModel<'_>,
    ) -> Result<Node, Error> {
        let operator = *next;
        *next += 1;
        let mut inputs = Vec::new();
        for input in plan.inputs() {
            inputs.push(self.node(site, input, next, model)?);
        }
        let stats = match site {
            Site::Engine => model.plan_stats(plan)?,
            Site::Part(number) => model.operator_stats(plan, &self.parts[number as usize])?,
        };
        let mut estimate =
            Estimate { rows: stats.rows, bytes: stats.bytes(), ..Estimate::default() };
        if let (Site::Engine, Plan::Scan(scan)) = (site, plan)
            && let Some(part) = self.parts.iter().find(|part| part.table() == *scan.table)
        {
            estimate = part.estimate;
            inputs.push(self.node(Site::Part(part.number), &part.plan, &mut 0, model)?);
        }
        Ok(Node { site, operator, plan: plan.clone(), estimate, inputs })
    }
}

impl fmt::Display for Rule {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(match self {
            Rule::Sources => "sources",
            Rule::Filter => "filter",
            Rule::Projection => "columns",
            Rule::Aggregate => "groups",
            Rule::Limit => "limit",
            Rule::Join => "join",
            Rule::Replica => "replica",
        })
    }
}
