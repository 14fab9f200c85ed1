//! Decides whether each operator of a query, such as a filter, runs at the sources or in the query
//! engine. Sources that cannot hold a matching row are skipped, unless the catalog is stale (the
//! rule `prove-first`).
//!
//! An operator is pushed down to the data sources if they support it and the result stays correct.
//! All other operators run in the query engine.
//!
//! A *branch* is an unfinished plan for one source: operators can still be added to the branch. A
//! *part* is a finished branch: a sub-query that is sent to its source. Once a subtree of the plan
//! has been placed, it is either remote or local:
//!
//! - A *remote* subtree runs at the sources. It is a union of branches, each made of operators such
//!   as Scan, Filter and Project.
//! - A *local* subtree runs in the engine. It reads the results of parts as tables named `part_0`,
//!   `part_1` and so on.
//!
//! Placement is bottom-up. If the sources can run an operator, the operator is added to every
//! branch of its input. Otherwise, those branches become parts, and the operator runs in the
//! engine.

use super::catalog::{Abilities, Catalog, Filters, Fragment, Operation, Range, SourceId};
use super::logical::{Plan, Scan};
use super::options::{Mistake, Options};
use super::physical::{Bind, Decision, Rule, SubQuery};
use super::rules::partition_pruning::{are_disjoint, excludes};
use super::rules::predicate_pushdown::partition;
use crate::engine::relation::{Comparison, Error, Expr, Name, Named, Schema, unqualified};
use crate::text::plan as words;
use lesson::Switch;
use std::rc::Rc;

/// The state of operator placement: the decisions and parts so far.
pub(super) struct Placer<'c> {
    pub(super) catalog: &'c Catalog,
    pub(super) options: Options,
    pub(super) mode: PushdownMode,
    pub(super) parts: Vec<SubQuery>,
    pub(super) decisions: Vec<Decision>,
}

/// The extent of pushdown, within what the options allow.
#[derive(Copy, Clone, PartialEq, Eq)]
pub(super) enum PushdownMode {
    /// Push down everything that the sources support.
    Everything,
    /// Push down only operations that make a source send less data. Sources do not join.
    ///
    /// Also avoid an optional bind join that is slower than a hash join and saves no bytes. A bind
    /// join sends the join keys to a source to fetch only the matching rows.
    ShrinkingOnly,
}

/// A plan together with the site that produces its rows.
pub(super) enum Placement {
    /// At the sources, with one branch per source. All branches have the same schema.
    Remote(Vec<Branch>, Schema),
    /// In the engine.
    Local(Plan),
}

/// The plan for one source. The rows of a remote plan are the union of the rows of its branches.
#[derive(Clone)]
pub(super) struct Branch {
    pub(super) source: SourceId,
    pub(super) fragments: Vec<(Name, u32)>,
    pub(super) abilities: Abilities,
    /// The label of the partitioning column in the output of `plan`, and the range of that column's
    /// values.
    pub(super) range: Option<(Name, Range)>,
    pub(super) plan: Plan,
    pub(super) bind: Option<Bind>,
    /// A projection that the engine applies to the reply, because the source cannot drop columns.
    pub(super) deferred_projection: Option<Rc<[Named]>>,
}

impl Placer<'_> {
    pub(super) fn record_decision(&mut self, rule: Rule, text: String) {
        let decision = Decision::new(rule, text);
        if !self.decisions.contains(&decision) {
            self.decisions.push(decision);
        }
    }

    fn is_pushdown_on(&self) -> bool {
        self.options.pushdown == Switch::On
    }

    /// Returns whether the planner trusts the catalog about which range of values each source
    /// holds.
    pub(super) fn trusts_ranges(&self) -> bool {
        !self.catalog.is_stale() || self.options.mistake.has(Mistake::StaleCatalog)
    }

    pub(super) fn can_push(&self, branches: &[Branch], operation: Operation) -> bool {
        let is_supported = |branch: &Branch| {
            branch.deferred_projection.is_none() && branch.abilities.can(operation)
        };
        self.is_pushdown_on() && branches.iter().all(is_supported)
    }

    /// Decides where each operator of this plan runs.
    pub(super) fn place(&mut self, plan: &Plan) -> Result<Placement, Error> {
        match plan {
            Plan::Scan(scan) => self.place_scan(scan),
            Plan::Nothing(_) => Ok(Placement::Local(plan.clone())),
            Plan::Filter(input, predicate) => self.place_filter(input, predicate),
            Plan::Project(input, columns) => match self.place(input)? {
                Placement::Remote(mut branches, _)
                    if self.can_push(&branches, Operation::Project) =>
                {
                    for branch in &mut branches {
                        let below = Rc::new(branch.plan.clone());
                        branch.plan = Plan::Project(below, columns.clone());
                        branch.rename(|label| {
                            let same = |expr: &Expr| matches!(expr, Expr::Column(l) if l == label);
                            columns.iter().find(|c| same(&c.expr)).map(|c| c.name.clone())
                        });
                    }
                    let schema = plan.schema()?;
                    if matches!(&**input, Plan::Scan(_) | Plan::Filter(..)) {
                        self.explain_projection(&branches, &schema);
                    }
                    Ok(Placement::Remote(branches, schema))
                }
                // The sources cannot project. Leave the projection for the engine to apply later,
                // but keep the plan remote, so that key lookups and filters can still be pushed
                // down.
                Placement::Remote(mut branches, _)
                    if self.is_pushdown_on() && is_column_subset(columns) =>
                {
                    branches
                        .iter_mut()
                        .for_each(|branch| branch.deferred_projection = Some(columns.clone()));
                    Ok(Placement::Remote(branches, plan.schema()?))
                }
                placed => self.place_in_engine(plan, vec![placed]),
            },
            Plan::Aggregate(input, keys, aggregates) => {
                let placed = self.place(input)?;
                self.place_aggregate(plan, placed, keys, aggregates)
            }
            Plan::Distinct(input) => {
                let placed = self.place(input)?;
                self.place_distinct(plan, placed)
            }
            Plan::Limit(input, window) => self.place_limit(plan, input, *window),
            Plan::Join(join) => self.place_join(plan, join),
            Plan::Sort(input, _) => {
                let placed = self.place(input)?;
                self.place_in_engine(plan, vec![placed])
            }
            Plan::Union(branches) => {
                let mut placed = Vec::new();
                for branch in branches.iter() {
                    placed.push(self.place(branch)?);
                }
                self.place_in_engine(plan, placed)
            }
        }
    }

    /// Places the root operator of `plan` in the engine, above the results of its inputs.
    pub(super) fn place_in_engine(
        &mut self,
        plan: &Plan,
        inputs: Vec<Placement>,
    ) -> Result<Placement, Error> {
        let mut locals = Vec::new();
        for input in inputs {
            locals.push(self.make_local(input)?);
        }
        Ok(Placement::Local(plan.with_inputs(locals)))
    }

    fn place_scan(&mut self, scan: &Scan) -> Result<Placement, Error> {
        let table = self.catalog.table(&scan.table);
        let table = table.ok_or_else(|| Error::NoTable(scan.table.clone()))?;
        let has_ranges = table.fragments.iter().any(|fragment| fragment.range.is_some());
        if has_ranges && table.fragments.len() > 1 && self.catalog.is_stale() {
            let layouts = (self.catalog.version, self.catalog.newest);
            let text = if self.trusts_ranges() {
                words::trusts_stale(layouts)
            } else {
                words::proves_nothing(layouts, &scan.table)
            };
            self.record_decision(Rule::Sources, text);
        }
        let branch = |(number, fragment): (u32, &Fragment)| Branch {
            source: fragment.source,
            fragments: vec![(scan.table.clone(), number)],
            abilities: fragment.abilities.clone(),
            range: fragment.range.as_ref().and_then(|range| {
                let column = |label: &Name| unqualified(label) == &*range.column;
                let mut labels = scan.schema.columns().iter().map(|column| &column.label);
                labels.find(|label| column(label)).map(|label| (label.clone(), range.clone()))
            }),
            plan: Plan::Scan(scan.clone()),
            bind: None,
            deferred_projection: None,
        };
        let branches = (0..).zip(&table.fragments).map(branch).collect();
        Ok(Placement::Remote(branches, scan.schema.clone()))
    }

    fn place_filter(&mut self, input: &Plan, predicate: &Expr) -> Result<Placement, Error> {
        let (branches, schema) = match self.place(input)? {
            Placement::Local(plan) => {
                return Ok(Placement::Local(Plan::Filter(Rc::new(plan), predicate.clone())));
            }
            Placement::Remote(branches, schema) => (branches, schema),
        };
        let conditions = predicate.conjuncts();
        let mut queried = self.pruned(branches, &conditions);
        let is_pushable = |part: &Expr| queried.iter().all(|branch| branch.can_filter(part));
        let (below, stay) = if self.is_pushdown_on() {
            partition(conditions, is_pushable)
        } else {
            (Vec::new(), conditions)
        };
        if !below.is_empty() {
            let all = Expr::all(below);
            for branch in &mut queried {
                branch.plan = Plan::Filter(Rc::new(branch.plan.clone()), all.clone());
            }
            if !queried.is_empty() {
                let text = words::filter(&self.names(&queried), &all);
                self.record_decision(Rule::Filter, text);
            }
        }
        if stay.is_empty() {
            return Ok(Placement::Remote(queried, schema));
        }
        let all = Expr::all(stay);
        if !queried.is_empty() {
            let text = if self.is_pushdown_on() {
                words::cannot_filter(&self.names(&queried), &all)
            } else {
                words::engine_filters(&all)
            };
            self.record_decision(Rule::Filter, text);
        }
        let plan = self.make_local(Placement::Remote(queried, schema))?;
        Ok(Placement::Local(Plan::Filter(Rc::new(plan), all)))
    }

    /// Returns the branches that may hold a row that satisfies all `conditions`. A branch is
    /// dropped if its range rules out one of them.
    fn pruned(&mut self, branches: Vec<Branch>, conditions: &[Expr]) -> Vec<Branch> {
        if !self.trusts_ranges() {
            return branches;
        }
        let mut kept = Vec::new();
        for branch in branches {
            let proof = branch.range.as_ref().and_then(|(label, range)| {
                conditions.iter().find(|part| excludes(part, label, range))
            });
            match proof {
                None => kept.push(branch),
                Some(proof) => {
                    let range = branch.range.as_ref().map(|(_, range)| range.to_string());
                    let name = &self.catalog.source(branch.source).name;
                    let (table, range) = (&branch.fragments[0].0, range.unwrap_or_default());
                    self.record_decision(Rule::Sources, words::pruned(name, table, &range, proof));
                }
            }
        }
        kept
    }

    /// Returns the names of the branches' sources.
    pub(super) fn names(&self, branches: &[Branch]) -> Vec<Name> {
        branches.iter().map(|branch| self.catalog.source(branch.source).name.clone()).collect()
    }

    fn explain_projection(&mut self, branches: &[Branch], schema: &Schema) {
        if let Some(branch) = branches.first() {
            let text = words::columns(&branch.fragments[0].0, &schema.labels());
            self.record_decision(Rule::Projection, text);
        }
    }
}

/// Returns whether a projection only selects columns, without renaming or computing any.
fn is_column_subset(columns: &[Named]) -> bool {
    let is_identity =
        |named: &Named| matches!(&named.expr, Expr::Column(label) if *label == named.name);
    columns.iter().all(is_identity)
}

/// Returns whether no two branches can share a value of their partitioning column. Returns `false`
/// if a branch has no such column, or if `is_eligible` rejects that column's label.
pub(super) fn have_disjoint_ranges(
    branches: &[Branch],
    is_eligible: impl Fn(&Name) -> bool,
) -> bool {
    let range = |branch: &Branch| branch.range.clone().filter(|(label, _)| is_eligible(label));
    let Some(ranges) = branches.iter().map(range).collect::<Option<Vec<_>>>() else { return false };
    (0..ranges.len())
        .all(|at| ranges[..at].iter().all(|other| are_disjoint(&ranges[at].1, &other.1)))
}

impl Branch {
    /// Updates `range` after an operator has renamed columns. `name` maps an old label to the new
    /// one. If it returns `None`, the partitioning column is gone, and `range` is cleared.
    pub(super) fn rename(&mut self, name: impl Fn(&Name) -> Option<Name>) {
        self.range = self.range.take().and_then(|(label, range)| Some((name(&label)?, range)));
    }

    /// Returns whether the source would refuse this plan: the source supports only lookups by key,
    /// and the plan has no filter on that key.
    pub(super) fn is_refused(&self) -> bool {
        let keyed = |plan: &&Plan| {
            matches!(plan, Plan::Filter(_, predicate)
            if predicate.conjuncts().iter().any(|part| self.can_filter(part)))
        };
        let is_key_only = matches!(self.abilities.filters, Filters::KeyOnly(_));
        is_key_only && !self.plan.operators().iter().any(keyed)
    }

    /// Returns whether the source can evaluate this condition.
    pub(super) fn can_filter(&self, condition: &Expr) -> bool {
        let key = |name: &Name, expr: &Expr| match expr {
            Expr::Column(label) => unqualified(label) == &**name,
            _ => false,
        };
        match &self.abilities.filters {
            Filters::None => false,
            Filters::Any => true,
            Filters::Key(name) | Filters::KeyOnly(name) => match condition {
                Expr::Compare(Comparison::Equal, a, b) => {
                    let value = |expr: &Expr| matches!(expr, Expr::Literal(_));
                    key(name, a) && value(b) || key(name, b) && value(a)
                }
                Expr::In(operand, members) => {
                    let value = |e: &Expr| matches!(e, Expr::Literal(_) | Expr::Parameter(_));
                    key(name, operand) && members.iter().all(value)
                }
                _ => false,
            },
        }
    }
}
