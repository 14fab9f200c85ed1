//! Pushes aggregates, DISTINCT and limits down to the sources, so that they send fewer rows. The
//! query engine then merges their results. The rule `sum-and-count` combines averages, and the rule
//! `limit-again` reapplies a limit.
//!
//! How an aggregate is merged depends on whether a group can be spread over several sources:
//!
//! - If the sources are partitioned by a grouping key, each source computes whole groups. The
//!   engine only has to collect those groups.
//! - Otherwise, each source computes partial aggregates. The engine adds up the COUNTs and the
//!   SUMs, and takes the smallest MIN and the largest MAX. AVG is the total SUM divided by the
//!   total COUNT, never the average of the sources' averages.
//!
//! `LIMIT n` is applied at every source, and again to the union of their results.

use super::catalog::Operation;
use super::cost_model::CostModel;
use super::logical::{Plan, SortKey, Window};
use super::options::Mistake;
use super::physical::Rule;
use super::placement::{Branch, Placement, Placer, have_disjoint_ranges};
use crate::engine::relation::{Aggregate, Error, Expr, Function, Name, Named, Schema, Type, col};
use crate::text::plan as words;
use std::rc::Rc;

impl Placer<'_> {
    pub(super) fn place_aggregate(
        &mut self,
        plan: &Plan,
        placed: Placement,
        keys: &[Named],
        aggregates: &[Aggregate],
    ) -> Result<Placement, Error> {
        let Placement::Remote(branches, schema) = placed else {
            return self.place_in_engine(plan, vec![placed]);
        };
        if branches.is_empty() || !self.can_push(&branches, Operation::Aggregate) {
            return self.place_in_engine(plan, vec![Placement::Remote(branches, schema)]);
        }
        let is_key = |label: &Name| {
            keys.iter().any(|key| matches!(&key.expr, Expr::Column(other) if other == label))
        };
        let is_disjoint = self.trusts_ranges() && have_disjoint_ranges(&branches, is_key);
        if branches.len() == 1 || is_disjoint {
            self.record_decision(Rule::Aggregate, words::groups_whole(&self.names(&branches)));
            let mut branches = push_onto(branches, plan);
            for branch in &mut branches {
                branch.rename(|label| {
                    let same = |expr: &Expr| matches!(expr, Expr::Column(l) if l == label);
                    keys.iter().find(|key| same(&key.expr)).map(|key| key.name.clone())
                });
            }
            return Ok(Placement::Remote(branches, plan.schema()?));
        }
        if aggregates.iter().any(|aggregate| aggregate.function == Function::Different) {
            self.record_decision(Rule::Aggregate, words::COUNT_DISTINCT.to_string());
            return self.place_in_engine(plan, vec![Placement::Remote(branches, schema)]);
        }
        self.place_two_phase(plan, (branches, schema), keys, aggregates)
    }

    /// Plans a two-phase aggregation: each source computes partial aggregates, and the engine
    /// merges them.
    fn place_two_phase(
        &mut self,
        plan: &Plan,
        (branches, schema): (Vec<Branch>, Schema),
        keys: &[Named],
        aggregates: &[Aggregate],
    ) -> Result<Placement, Error> {
        let is_rule_off = self.options.mistake.has(Mistake::AverageOfAverages);
        let TwoPhase { partials, finals, columns } = TwoPhase::of(keys, aggregates, is_rule_off);
        let partial = |branch: Branch| {
            let below = Rc::new(branch.plan.clone());
            let plan = Plan::Aggregate(below, keys.into(), partials.clone().into());
            Branch { plan, ..branch }
        };
        let partial_branches: Vec<Branch> = branches.iter().cloned().map(partial).collect();
        let (partial_bytes, raw_bytes) =
            (self.estimate_bytes(&partial_branches)?, self.estimate_bytes(&branches)?);
        if partial_bytes >= raw_bytes {
            self.record_decision(Rule::Aggregate, words::engine_groups(partial_bytes, raw_bytes));
            return self.place_in_engine(plan, vec![Placement::Remote(branches, schema)]);
        }
        let has_average =
            aggregates.iter().any(|aggregate| aggregate.function == Function::Average);
        self.explain_aggregation(&branches, if has_average { Some(is_rule_off) } else { None });
        let branches = partial_branches;
        let schema = branches.first().ok_or(Error::Empty)?.plan.schema()?;
        let union = self.make_local(Placement::Remote(branches, schema))?;
        let keys = keys.iter().map(|key| key.reference().named(&key.name)).collect();
        let merged = Plan::Aggregate(Rc::new(union), keys, finals.into());
        Ok(Placement::Local(if has_average && !is_rule_off {
            Plan::Project(Rc::new(merged), columns.into())
        } else {
            merged
        }))
    }

    /// Estimates the number of bytes that the sources return for these sub-queries.
    fn estimate_bytes(&self, branches: &[Branch]) -> Result<u64, Error> {
        let model = CostModel { catalog: self.catalog, parts: &self.parts };
        let mut all = 0;
        for branch in branches {
            let one = model.stats_with(&branch.plan, &branch.fragments, 0)?.bytes();
            all = u64::saturating_add(all, one);
        }
        Ok(all)
    }

    /// Records the decisions for a two-phase aggregation. `averages` is `None` if there is no AVG,
    /// and `Some(true)` if the sources' averages are wrongly averaged.
    fn explain_aggregation(&mut self, branches: &[Branch], averages: Option<bool>) {
        self.record_decision(Rule::Aggregate, words::partial_aggregates(&self.names(branches)));
        match averages {
            None => {}
            Some(false) => {
                self.record_decision(Rule::Aggregate, words::SUMS_AND_COUNTS.to_string())
            }
            Some(true) => {
                self.record_decision(Rule::Aggregate, words::AVERAGES_AVERAGED.to_string())
            }
        }
    }

    pub(super) fn place_distinct(
        &mut self,
        plan: &Plan,
        placed: Placement,
    ) -> Result<Placement, Error> {
        let Placement::Remote(branches, schema) = placed else {
            return self.place_in_engine(plan, vec![placed]);
        };
        if branches.is_empty() || !self.can_push(&branches, Operation::Aggregate) {
            return self.place_in_engine(plan, vec![Placement::Remote(branches, schema)]);
        }
        let single = branches.len() == 1;
        let is_disjoint = self.trusts_ranges() && have_disjoint_ranges(&branches, |_| true);
        self.record_decision(Rule::Aggregate, words::distinct(&self.names(&branches)));
        let below = Placement::Remote(push_onto(branches, plan), schema);
        if single || is_disjoint { Ok(below) } else { self.place_in_engine(plan, vec![below]) }
    }

    pub(super) fn place_limit(
        &mut self,
        plan: &Plan,
        input: &Plan,
        window: Window,
    ) -> Result<Placement, Error> {
        let (below, keys) = match input {
            Plan::Sort(below, keys) => (&**below, Some(keys.clone())),
            // A projection preserves row order, so the limit can move below it.
            Plan::Project(below, columns) => {
                let limited = Plan::Limit(below.clone(), window);
                return self.place(&Plan::Project(Rc::new(limited), columns.clone()));
            }
            other => (other, None),
        };
        let ordered = |plan: Plan| match &keys {
            Some(keys) => Plan::Sort(Rc::new(plan), keys.clone()),
            None => plan,
        };
        let (mut branches, schema) = match self.place(below)? {
            Placement::Remote(branches, schema) => (branches, schema),
            Placement::Local(below) => {
                return Ok(Placement::Local(plan.with_inputs(vec![ordered(below)])));
            }
        };
        let is_unlimited = window.take == Window::ALL;
        if branches.is_empty() || is_unlimited || !self.can_push(&branches, Operation::Limit) {
            let below = self.make_local(Placement::Remote(branches, schema))?;
            return Ok(Placement::Local(plan.with_inputs(vec![ordered(below)])));
        }
        if let [branch] = &mut *branches {
            branch.plan = plan.with_inputs(vec![ordered(branch.plan.clone())]);
            self.record_decision(Rule::Limit, words::limits_itself(&self.names(&branches)));
            return Ok(Placement::Remote(branches, schema));
        }
        // Only the engine can apply the offset, because it counts rows from all sources. So for
        // `LIMIT 10 OFFSET 5`, each source sends its first 15 rows.
        let take = window.take.saturating_add(window.skip);
        self.explain_limit(&branches, take, keys.as_deref());
        for branch in &mut branches {
            let limit = Window { skip: 0, take };
            branch.plan = Plan::Limit(Rc::new(ordered(branch.plan.clone())), limit);
        }
        let union = ordered(self.make_local(Placement::Remote(branches, schema))?);
        Ok(Placement::Local(if self.limits_again() {
            plan.with_inputs(vec![union])
        } else {
            union
        }))
    }

    /// Returns whether the engine reapplies a limit that was pushed down.
    fn limits_again(&self) -> bool {
        !self.options.mistake.has(Mistake::LimitOnce)
    }

    fn explain_limit(&mut self, branches: &[Branch], take: u64, keys: Option<&[SortKey]>) {
        let names = self.names(branches);
        let text = if self.limits_again() {
            words::limits_again(&names, take, keys.is_some())
        } else {
            words::limits_once(&names, take, keys.is_some())
        };
        self.record_decision(Rule::Limit, text);
    }
}

/// The two phases of an aggregation.
struct TwoPhase {
    /// The partial aggregates that each source computes.
    partials: Vec<Aggregate>,
    /// The aggregates with which the engine merges the partial ones.
    finals: Vec<Aggregate>,
    /// The output columns, in which each average is computed from a sum and a count.
    columns: Vec<Named>,
}

impl TwoPhase {
    fn of(keys: &[Named], aggregates: &[Aggregate], averages_averaged: bool) -> TwoPhase {
        let names = keys
            .iter()
            .map(|key| &key.name)
            .chain(aggregates.iter().map(|aggregate| &aggregate.name));
        let taken: Vec<&Name> = names.collect();
        let columns = keys.iter().map(|key| key.reference().named(&key.name)).collect();
        let mut all = TwoPhase { partials: Vec::new(), finals: Vec::new(), columns };
        for aggregate in aggregates {
            let name = &aggregate.name;
            let mut partial = |function, suffix: &str, merge| {
                let mut partial = format!("{name}{suffix}");
                while !suffix.is_empty() && taken.iter().any(|other| ***other == *partial) {
                    partial.push('_');
                }
                let column = col(&partial);
                let partial: Name = partial.into();
                let argument = aggregate.argument.clone();
                all.partials.push(Aggregate { name: partial.clone(), function, argument });
                let argument = Some(column.clone());
                all.finals.push(Aggregate { name: partial, function: merge, argument });
                column
            };
            let merged = match aggregate.function {
                Function::Count => partial(Function::Count, "", Function::Sum),
                Function::Average if !averages_averaged => {
                    let sum = partial(Function::Sum, "_sum", Function::Sum);
                    sum.cast(Type::Decimal) / partial(Function::Count, "_count", Function::Sum)
                }
                function => partial(function, "", function),
            };
            all.columns.push(merged.named(name));
        }
        all
    }
}

/// Puts the root operator of `plan` on top of every branch.
fn push_onto(branches: Vec<Branch>, plan: &Plan) -> Vec<Branch> {
    let put =
        |branch: Branch| Branch { plan: plan.with_inputs(vec![branch.plan.clone()]), ..branch };
    branches.into_iter().map(put).collect()
}
