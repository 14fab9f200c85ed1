//! Decides where each operator of a query plan runs. Operators are pushed down to the data sources
//! if the sources support them and the result stays correct. The others run in the query engine.
//!
//! A *branch* is the plan for one source while operators can still be added to it. A *part* is a
//! finished branch: a sub-query that is sent to its source. Once a subtree of the plan has been
//! placed, it is either remote or local:
//!
//! - A *remote* subtree runs at the sources. It is a union of branches, each made of operators such
//!   as Scan, Filter and Project.
//! - A *local* subtree runs in the engine. It reads the results of parts as tables named `part_0`,
//!   `part_1` and so on.
//!
//! Placement is bottom-up. If the sources can run an operator, it is added to every branch of its
//! input. If they cannot, those branches become parts, and the operator runs in the engine.

use super::catalog::{Abilities, Catalog, Filters, Fragment, Operation, Range, SourceId};
use super::logical::{Plan, Scan};
use super::physical::{Bind, Decision, Mistake, Options, Rule, SubQuery};
use super::rules::filters::split;
use super::rules::ranges::{are_disjoint, excludes};
use crate::lesson::Switch;
use crate::patterns::federated_query::relation::{
    Comparison, Error, Expr, Name, Named, Schema, bare,
};
use crate::patterns::federated_query::text::plan as words;
use std::rc::Rc;

/// The state of operator placement: the decisions and parts so far.
pub(super) struct Placer<'c> {
    pub(super) catalog: &'c Catalog,
    pub(super) options: Options,
    pub(super) sources: Sources,
    pub(super) parts: Vec<SubQuery>,
    pub(super) decisions: Vec<Decision>,
}

/// The extent of pushdown, within what the options allow.
#[derive(Copy, Clone, PartialEq, Eq)]
pub(super) enum Sources {
    /// Push down everything that the sources support.
    DoAll,
    /// Push down only operations that shrink a reply. Sources do not join. Keys are shipped for a
    /// bind join only if the saving exceeds the cost of shipping them.
    Save,
}

/// A plan together with the site that produces its rows.
pub(super) enum Placed {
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
    pub(super) kept: Option<Rc<[Named]>>,
}

impl Placer<'_> {
    pub(super) fn decide(&mut self, rule: Rule, text: String) {
        let decision = Decision::new(rule, text);
        if !self.decisions.contains(&decision) {
            self.decisions.push(decision);
        }
    }

    fn pushes(&self) -> bool {
        self.options.pushdown == Switch::On
    }

    /// Returns whether the planner relies on the catalog's ranges.
    pub(super) fn trusts_ranges(&self) -> bool {
        !self.catalog.is_stale() || self.options.mistake.has(Mistake::StaleCatalog)
    }

    pub(super) fn can(&self, branches: &[Branch], operation: Operation) -> bool {
        let able = |branch: &Branch| branch.kept.is_none() && branch.abilities.can(operation);
        self.pushes() && branches.iter().all(able)
    }

    /// Decides where each operator of this plan runs.
    pub(super) fn place(&mut self, plan: &Plan) -> Result<Placed, Error> {
        match plan {
            Plan::Scan(scan) => self.place_scan(scan),
            Plan::Nothing(_) => Ok(Placed::Local(plan.clone())),
            Plan::Filter(input, predicate) => self.place_filter(input, predicate),
            Plan::Project(input, columns) => match self.place(input)? {
                Placed::Remote(mut branches, _) if self.can(&branches, Operation::Project) => {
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
                    Ok(Placed::Remote(branches, schema))
                }
                // The sources cannot project. Leave the projection for the engine to apply later,
                // but keep the plan remote, so that key lookups and filters can still be pushed
                // down.
                Placed::Remote(mut branches, _) if self.pushes() && is_column_subset(columns) => {
                    branches.iter_mut().for_each(|branch| branch.kept = Some(columns.clone()));
                    Ok(Placed::Remote(branches, plan.schema()?))
                }
                placed => self.above(plan, vec![placed]),
            },
            Plan::Aggregate(input, keys, made) => {
                let placed = self.place(input)?;
                self.place_aggregate(plan, placed, keys, made)
            }
            Plan::Distinct(input) => {
                let placed = self.place(input)?;
                self.place_distinct(plan, placed)
            }
            Plan::Limit(input, window) => self.place_limit(plan, input, *window),
            Plan::Join(join) => self.place_join(plan, join),
            Plan::Sort(input, _) => {
                let placed = self.place(input)?;
                self.above(plan, vec![placed])
            }
            Plan::Union(branches) => {
                let mut placed = Vec::new();
                for branch in branches.iter() {
                    placed.push(self.place(branch)?);
                }
                self.above(plan, placed)
            }
        }
    }

    /// Places the root operator of `plan` in the engine, above the results of its inputs.
    pub(super) fn above(&mut self, plan: &Plan, inputs: Vec<Placed>) -> Result<Placed, Error> {
        let mut locals = Vec::new();
        for input in inputs {
            locals.push(self.local(input)?);
        }
        Ok(Placed::Local(plan.above(locals)))
    }

    fn place_scan(&mut self, scan: &Scan) -> Result<Placed, Error> {
        let table = self.catalog.table(&scan.table);
        let table = table.ok_or_else(|| Error::NoTable(scan.table.clone()))?;
        let promises = table.fragments.iter().any(|held| held.range.is_some());
        if promises && table.fragments.len() > 1 && self.catalog.is_stale() {
            let layouts = (self.catalog.version, self.catalog.newest);
            let text = match self.trusts_ranges() {
                true => words::trusts_stale(layouts),
                false => words::proves_nothing(layouts, &scan.table),
            };
            self.decide(Rule::Sources, text);
        }
        let branch = |(number, held): (u32, &Fragment)| Branch {
            source: held.source,
            fragments: vec![(scan.table.clone(), number)],
            abilities: held.abilities.clone(),
            range: held.range.as_ref().and_then(|range| {
                let column = |label: &Name| bare(label) == &*range.column;
                let mut labels = scan.schema.columns().iter().map(|column| &column.label);
                labels.find(|label| column(label)).map(|label| (label.clone(), range.clone()))
            }),
            plan: Plan::Scan(scan.clone()),
            bind: None,
            kept: None,
        };
        let branches = (0..).zip(&table.fragments).map(branch).collect();
        Ok(Placed::Remote(branches, scan.schema.clone()))
    }

    fn place_filter(&mut self, input: &Plan, predicate: &Expr) -> Result<Placed, Error> {
        let (branches, schema) = match self.place(input)? {
            Placed::Local(plan) => {
                return Ok(Placed::Local(Plan::Filter(Rc::new(plan), predicate.clone())));
            }
            Placed::Remote(branches, schema) => (branches, schema),
        };
        let conditions = predicate.conjuncts();
        let mut asked = self.pruned(branches, &conditions);
        let able = |part: &Expr| asked.iter().all(|branch| branch.can_filter(part));
        let (below, stay) = match self.pushes() {
            true => split(conditions, able),
            false => (Vec::new(), conditions),
        };
        if !below.is_empty() {
            let all = Expr::all(below);
            for branch in &mut asked {
                branch.plan = Plan::Filter(Rc::new(branch.plan.clone()), all.clone());
            }
            if !asked.is_empty() {
                let text = words::filter(&self.names(&asked), &all);
                self.decide(Rule::Filter, text);
            }
        }
        if stay.is_empty() {
            return Ok(Placed::Remote(asked, schema));
        }
        let all = Expr::all(stay);
        if !asked.is_empty() {
            let text = match self.pushes() {
                true => words::cannot_filter(&self.names(&asked), &all),
                false => words::engine_filters(&all),
            };
            self.decide(Rule::Filter, text);
        }
        let plan = self.local(Placed::Remote(asked, schema))?;
        Ok(Placed::Local(Plan::Filter(Rc::new(plan), all)))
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
                    self.decide(Rule::Sources, words::left_out(name, table, &range, proof));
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
            self.decide(Rule::Projection, text);
        }
    }
}

/// Returns whether a projection only selects columns, without renaming or computing any.
fn is_column_subset(columns: &[Named]) -> bool {
    let own = |named: &Named| matches!(&named.expr, Expr::Column(label) if *label == named.name);
    columns.iter().all(own)
}

/// Returns whether the branches have pairwise disjoint ranges on a column for which `holds` is
/// true.
pub(super) fn disjoint(branches: &[Branch], holds: impl Fn(&Name) -> bool) -> bool {
    let range = |branch: &Branch| branch.range.clone().filter(|(label, _)| holds(label));
    let Some(ranges) = branches.iter().map(range).collect::<Option<Vec<_>>>() else { return false };
    (0..ranges.len())
        .all(|at| ranges[..at].iter().all(|other| are_disjoint(&ranges[at].1, &other.1)))
}

impl Branch {
    /// Renames the column of the range constraint. Drops the constraint if `name` returns `None`.
    pub(super) fn rename(&mut self, name: impl Fn(&Name) -> Option<Name>) {
        self.range = self.range.take().and_then(|(label, range)| Some((name(&label)?, range)));
    }

    /// Returns whether the source would refuse this plan because it has no key predicate.
    pub(super) fn refuses(&self) -> bool {
        let keyed = |plan: &&Plan| {
            matches!(plan, Plan::Filter(_, predicate)
            if predicate.conjuncts().iter().any(|part| self.can_filter(part)))
        };
        let only = matches!(self.abilities.filters, Filters::KeyOnly(_));
        only && !self.plan.operators().iter().any(keyed)
    }

    /// Returns whether the source can evaluate this condition.
    pub(super) fn can_filter(&self, condition: &Expr) -> bool {
        let key = |name: &Name, expr: &Expr| match expr {
            Expr::Column(label) => bare(label) == &**name,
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
