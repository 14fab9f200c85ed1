//! Chooses how to run a join: at a source, as a bind join or as a hash join (the setting `join`).
//! This includes how `cheapest` compares costs, and which side of a bind join sends its keys.
//!
//! - A *co-located join* runs at a source. It requires that matching rows are at the same source.
//! - A *bind join* runs in the query engine. It fetches one side, and ships that side's join keys
//!   to the other side's source. This takes two round trips, but fetches few rows.
//! - A *hash join* also runs in the query engine. It fetches both sides in parallel. This takes one
//!   round trip, but fetches all rows.
//!
//! The bind join, a form of semi-join reduction, follows R* (Mackert and Lohman 1986) and later
//! federated systems.

use super::cardinality::{Estimate, exceeds};
use super::catalog::{Abilities, Filters, Operation};
use super::cost_model::{CostModel, part_numbers};
use super::hash_join::equi_join_keys;
use super::logical::{Join, JoinKind, Plan};
use super::options::{Execution, JoinChoice, Mistake};
use super::parts::Trial;
use super::physical::{Bind, Rule, SubQuery};
use super::placement::{Branch, Placement, Placer, PushdownMode, have_disjoint_ranges};
use super::rules::partition_pruning::range_predicate;
use super::rules::predicate_pushdown::PredicatePushdown;
use crate::engine::relation::{Error, Expr, Name, Schema};
use crate::text::plan as words;
use lesson::Switch;
use std::rc::Rc;

/// A candidate bind join. The expression `keys` is evaluated on one side of the join. Its values
/// are shipped to the other side (`side`), which looks them up in its column `probed`.
struct Binding {
    keys: Expr,
    probed: Name,
    side: Side,
}

/// The side that keys are shipped to.
#[derive(Copy, Clone, PartialEq, Eq)]
enum Side {
    Left,
    Right,
}

impl Placer<'_> {
    /// Places both inputs of `join` and chooses the join strategy. `plan` is the join's own plan
    /// node.
    ///
    /// A co-located join is used whenever `is_colocated` allows it. Otherwise, the choice is
    /// between the hash join and the cheapest possible bind join. Costs are compared by time, then
    /// by bytes. If no bind join is possible, the hash join is used.
    ///
    /// A possible bind join always wins if a side refuses full scans. Otherwise, the `join` option
    /// decides:
    ///
    /// - `Hash`: the hash join wins.
    /// - `Cheapest`: the bind join wins if it is cheaper and pushdown is on.
    /// - `Bind`: the bind join wins. With `PushdownMode::ShrinkingOnly`, it must also transfer
    ///   fewer bytes, or be no slower within the tolerance of `exceeds`.
    pub(super) fn place_join(&mut self, plan: &Plan, join: &Join) -> Result<Placement, Error> {
        let (left, right) = (self.place(&join.left)?, self.place(&join.right)?);
        let (left, right) = match (left, right) {
            (Placement::Remote(a, left), Placement::Remote(b, right)) => {
                if self.is_colocated(&a, &b, join, (&left, &right)) {
                    return self.colocated_join(plan, a, b);
                }
                (Placement::Remote(a, left), Placement::Remote(b, right))
            }
            sides => sides,
        };
        let mut best: Option<(Binding, Estimate)> = None;
        for binding in self.bindings(join, &left, &right)? {
            let (keys, probed) = match binding.side {
                Side::Right => (&left, &right),
                Side::Left => (&right, &left),
            };
            // A side that refuses full scans needs keys itself, so it cannot be read first to
            // supply them.
            if needs_keys(keys) {
                continue;
            }
            let cost = self.bind_cost(&binding, keys, probed)?;
            let better =
                |other: &Estimate| (cost.time_us, cost.bytes) < (other.time_us, other.bytes);
            if best.as_ref().is_none_or(|(_, other)| better(other)) {
                best = Some((binding, cost));
            }
        }
        let hash = self.hash_cost(&left, &right)?;
        let must_bind = needs_keys(&left) || needs_keys(&right);
        let chosen = best.filter(|(_, bind)| match self.options.join {
            JoinChoice::Bind => {
                let saves = bind.bytes < hash.bytes || !exceeds(bind.time_us, hash.time_us);
                must_bind || self.mode == PushdownMode::Everything || saves
            }
            JoinChoice::Hash => must_bind,
            JoinChoice::Cheapest => {
                let cheaper = (bind.time_us, bind.bytes) < (hash.time_us, hash.bytes);
                must_bind || cheaper && self.options.pushdown == Switch::On
            }
        });
        match chosen {
            Some((binding, cost)) => self.bind_join(join, left, right, binding, (cost, hash)),
            None => {
                let sides = [&join.left, &join.right].map(|side| side.tables());
                self.record_decision(Rule::Join, words::hash_join(&sides, &hash));
                self.place_in_engine(plan, vec![left, right])
            }
        }
    }

    /// Returns whether matching rows are always at the same source, and the join may be pushed down
    /// to that source.
    fn is_colocated(
        &self,
        a: &[Branch],
        b: &[Branch],
        join: &Join,
        sides: (&Schema, &Schema),
    ) -> bool {
        let can_join = self.can_push(a, Operation::Join) && self.can_push(b, Operation::Join);
        let same = a.len() == b.len() && a.iter().zip(b).all(|(a, b)| a.source == b.source);
        if !can_join || !same || a.is_empty() || self.mode == PushdownMode::ShrinkingOnly {
            return false;
        }
        if a.len() == 1 {
            return true;
        }
        // The sides are co-partitioned if paired branches have identical ranges on the join
        // columns.
        let equal = |a: &Name, b: &Name| {
            let pair = (Expr::Column(a.clone()), Expr::Column(b.clone()));
            let mut parts = join.on.conjuncts().into_iter();
            parts.any(|part| equi_join_keys(&part, sides.0, sides.1).as_ref() == Some(&pair))
        };
        let paired = a.iter().zip(b).all(|(a, b)| match (&a.range, &b.range) {
            (Some((x, one)), Some((y, other))) => {
                (&one.least, &one.greatest) == (&other.least, &other.greatest) && equal(x, y)
            }
            _ => false,
        });
        paired && self.trusts_ranges() && have_disjoint_ranges(a, |_| true)
    }

    fn colocated_join(
        &mut self,
        plan: &Plan,
        a: Vec<Branch>,
        b: Vec<Branch>,
    ) -> Result<Placement, Error> {
        let tables = [&a, &b].map(|side| &side[0].fragments[0].0);
        self.record_decision(Rule::Join, words::colocated_join(&self.names(&a), tables));
        let pair = |(a, b): (Branch, Branch)| {
            let is_supported = |operation: &Operation| b.abilities.can(*operation);
            let operations = a.abilities.operations.iter().copied().filter(is_supported).collect();
            let any =
                (&a.abilities.filters, &b.abilities.filters) == (&Filters::Any, &Filters::Any);
            let filters = if any { Filters::Any } else { Filters::None };
            Branch {
                abilities: Abilities { filters, operations },
                fragments: [a.fragments, b.fragments].concat(),
                plan: plan.with_inputs(vec![a.plan, b.plan]),
                ..a
            }
        };
        let branches = a.into_iter().zip(b).map(pair).collect();
        Ok(Placement::Remote(branches, plan.schema()?))
    }

    /// Returns the possible bind joins.
    fn bindings(
        &self,
        join: &Join,
        left: &Placement,
        right: &Placement,
    ) -> Result<Vec<Binding>, Error> {
        let (a, b) = (join.left.schema()?, join.right.schema()?);
        let mut all = Vec::new();
        for part in join.on.conjuncts() {
            let Some((x, y)) = equi_join_keys(&part, &a, &b) else { continue };
            if x.kind(&a)? != y.kind(&b)? {
                continue;
            }
            if let Expr::Column(probed) = &y
                && takes_keys(right, probed)
            {
                all.push(Binding { keys: x.clone(), probed: probed.clone(), side: Side::Right });
            }
            if let Expr::Column(probed) = &x
                && takes_keys(left, probed)
                && join.kind == JoinKind::Inner
            {
                all.push(Binding { keys: y.clone(), probed: probed.clone(), side: Side::Left });
            }
        }
        Ok(all)
    }

    fn bind_join(
        &mut self,
        join: &Join,
        left: Placement,
        right: Placement,
        binding: Binding,
        (cost, hash): (Estimate, Estimate),
    ) -> Result<Placement, Error> {
        let (keys, probed) = match binding.side {
            Side::Right => (left, right),
            Side::Left => (right, left),
        };
        let keys = self.make_local(keys)?;
        let Placement::Remote(branches, schema) = probed else { return Err(Error::Empty) };
        let text = words::bind_join(&binding.keys, &self.names(&branches), &cost, &hash);
        self.record_decision(Rule::Join, text);
        let mut bound = Vec::new();
        for branch in branches {
            bound.push(self.restrict_to_keys(branch, &binding, &keys)?);
        }
        let probed = self.make_local(Placement::Remote(bound, schema))?;
        let (left, right) = match binding.side {
            Side::Right => (keys, probed),
            Side::Left => (probed, keys),
        };
        let (left, right) = (Rc::new(left), Rc::new(right));
        Ok(Placement::Local(Plan::Join(Join { kind: join.kind, left, right, on: join.on.clone() })))
    }

    /// Returns `branch` restricted to the rows that match the shipped keys.
    fn restrict_to_keys(
        &self,
        branch: Branch,
        binding: &Binding,
        keys: &Plan,
    ) -> Result<Branch, Error> {
        let column: Name = "key".into();
        let shipped = binding.keys.clone().named(&column);
        let mut wanted = Plan::Project(Rc::new(keys.clone()), [shipped].into());
        if let Some((label, range)) = &branch.range
            && *label == binding.probed
            && self.trusts_ranges()
        {
            wanted = Plan::Filter(Rc::new(wanted), range_predicate(&column, range));
        }
        let wanted = Plan::Distinct(Rc::new(wanted));
        let key_predicate = key_predicate(&binding.probed);
        let mut decisions = Vec::new();
        let mut pass = PredicatePushdown { mistake: Mistake::None, decisions: &mut decisions };
        let plan = pass.push_down(&branch.plan, vec![key_predicate])?;
        let after = part_numbers(keys, &self.parts);
        Ok(Branch { plan, bind: Some(Bind { after, keys: wanted, parameter: 0 }), ..branch })
    }

    /// Returns a plan over the results of `placed`, for cost estimation only. This appends
    /// tentative sub-queries to `self.parts`, which the caller must remove again.
    fn trial_plan(&mut self, placed: &Placement) -> Result<Plan, Error> {
        match placed {
            Placement::Local(plan) => Ok(plan.clone()),
            Placement::Remote(branches, schema) => {
                self.make_parts(branches.clone(), schema.clone(), Trial::Yes)
            }
        }
    }

    /// Estimates the cost of a bind join.
    fn bind_cost(
        &mut self,
        binding: &Binding,
        keys: &Placement,
        probed: &Placement,
    ) -> Result<Estimate, Error> {
        let before = self.parts.len();
        let keys = self.trial_plan(keys)?;
        let Placement::Remote(branches, schema) = probed else { return Err(Error::Empty) };
        let mut bound = Vec::new();
        for branch in branches {
            bound.push(self.restrict_to_keys(branch.clone(), binding, &keys)?);
        }
        let probed = self.make_parts(bound, schema.clone(), Trial::Yes)?;
        // The cost of the probed side includes the sub-queries that supply its keys.
        let cost = if self.options.mistake.has(Mistake::KeysCountedTwice) {
            self.cost_of(&[keys, probed])
        } else {
            self.cost_of(&[probed])
        };
        self.parts.truncate(before);
        cost
    }

    /// Estimates the cost of fetching both sides for a hash join.
    fn hash_cost(&mut self, left: &Placement, right: &Placement) -> Result<Estimate, Error> {
        let before = self.parts.len();
        let sides = [self.trial_plan(left)?, self.trial_plan(right)?];
        let cost = self.cost_of(&sides);
        self.parts.truncate(before);
        cost
    }

    fn cost_of(&self, plans: &[Plan]) -> Result<Estimate, Error> {
        let model = CostModel { catalog: self.catalog, parts: &self.parts };
        let mut all = Estimate::default();
        for plan in plans {
            let one = model.total(plan, self.options.execution)?;
            all.bytes = all.bytes.saturating_add(one.bytes);
            all.messages += one.messages;
            all.time_us = match self.options.execution {
                Execution::Parallel => all.time_us.max(one.time_us),
                Execution::Sequential => all.time_us.saturating_add(one.time_us),
            };
        }
        Ok(all)
    }

    pub(super) fn part_estimate(&self, part: &SubQuery) -> Result<Estimate, Error> {
        CostModel { catalog: self.catalog, parts: &self.parts }.cost(part)
    }
}

/// Returns the predicate `column IN (:keys)`.
fn key_predicate(column: &Name) -> Expr {
    Expr::In(Rc::new(Expr::Column(column.clone())), [Expr::Parameter(0)].into())
}

/// Returns whether all sources of this side support key lookups on this column.
fn takes_keys(side: &Placement, column: &Name) -> bool {
    let Placement::Remote(branches, _) = side else { return false };
    let takes =
        |branch: &Branch| branch.bind.is_none() && branch.can_filter(&key_predicate(column));
    !branches.is_empty() && branches.iter().all(takes)
}

/// Returns whether a source of this side refuses a full scan.
fn needs_keys(side: &Placement) -> bool {
    match side {
        Placement::Local(_) => false,
        Placement::Remote(branches, _) => branches.iter().any(Branch::is_refused),
    }
}
