//! Predicate pushdown: moves each filter as close to the table scans as possible without changing
//! the result. Decides when a filter can be copied to the other side of a join. Also implements the
//! rule `filter-above-left-join`, which keeps some filters above a left join.
//! `plan/placement.rs` decides whether a source runs the filter.
//!
//! Whether a filter can move below an operator depends on the operator:
//!
//! - Projection, sort or DISTINCT: the filter always moves.
//! - Aggregation: the filter moves only if its predicate references nothing but grouping keys.
//! - Union: the filter moves into every branch, if its columns have the same types in all of them.
//! - Inner join: the filter moves to one side if its predicate references only that side. Otherwise
//!   it becomes part of the join condition.
//! - Left join: a WHERE predicate moves to the left input if it references only that input. An ON
//!   predicate moves to the right input if it references only that input.
//! - Limit: the filter never moves.
//!
//! A left join becomes an inner join if a WHERE predicate rejects the rows that the join pads with
//! NULLs. Filters then move as for any inner join.
//!
//! New predicates are also inferred across equi-joins. For example, with `ON a.id = b.id`, the
//! predicate `a.id = 7` gives `b.id = 7`.

use super::null_rejection::rejects_nulls;
use crate::engine::plan::hash_join::equi_join_keys;
use crate::engine::plan::logical::{Join, JoinKind, Plan};
use crate::engine::plan::options::Mistake;
use crate::engine::plan::physical::{Decision, Rule};
use crate::engine::relation::{Column, Error, Expr, Name, Named, Schema};
use crate::text::plan as words;
use std::rc::Rc;

/// The predicate pushdown pass.
pub(in super::super) struct PredicatePushdown<'d> {
    pub(in super::super) mistake: Mistake,
    pub(in super::super) decisions: &'d mut Vec<Decision>,
}

impl PredicatePushdown<'_> {
    /// Returns the plan filtered by these conditions, each pushed down as far as possible.
    pub(in super::super) fn push_down(
        &mut self,
        plan: &Plan,
        mut conditions: Vec<Expr>,
    ) -> Result<Plan, Error> {
        Ok(match plan {
            Plan::Scan(_) | Plan::Nothing(_) => filtered(plan.clone(), conditions),
            Plan::Filter(input, predicate) => {
                conditions.extend(predicate.conjuncts());
                self.push_down(input, conditions)?
            }
            Plan::Project(input, columns) => {
                let rewritten = conditions.iter().map(|part| substitute(part, columns)).collect();
                Plan::Project(Rc::new(self.push_down(input, rewritten)?), columns.clone())
            }
            Plan::Sort(..) | Plan::Distinct(_) => {
                let mut inputs = Vec::new();
                for input in plan.inputs() {
                    inputs.push(self.push_down(input, conditions.clone())?);
                }
                plan.with_inputs(inputs)
            }
            Plan::Limit(input, window) => {
                let input = Rc::new(self.push_down(input, Vec::new())?);
                filtered(Plan::Limit(input, *window), conditions)
            }
            Plan::Aggregate(input, keys, aggregates) => {
                let uses_only_group_keys = |part: &Expr| {
                    let columns = part.columns();
                    let key = |label: &Name| keys.iter().any(|key| key.name == *label);
                    !columns.is_empty() && columns.iter().all(key)
                };
                let (below, stay) = partition(conditions, uses_only_group_keys);
                let below = below.iter().map(|part| substitute(part, keys)).collect();
                let input = Rc::new(self.push_down(input, below)?);
                filtered(Plan::Aggregate(input, keys.clone(), aggregates.clone()), stay)
            }
            Plan::Union(branches) => self.push_into_union(plan, branches, conditions)?,
            Plan::Join(join) if join.kind == JoinKind::Inner => {
                conditions.extend(join.on.conjuncts());
                self.push_into_inner_join(join, conditions)?
            }
            Plan::Join(join) => self.push_into_left_join(join, conditions)?,
        })
    }

    fn push_into_union(
        &mut self,
        plan: &Plan,
        branches: &[Plan],
        conditions: Vec<Expr>,
    ) -> Result<Plan, Error> {
        let schema = plan.schema()?;
        let mut schemas = Vec::new();
        for branch in branches {
            schemas.push(branch.schema()?);
        }
        // Check that the column has the same type in the union and in every branch. A predicate may
        // evaluate differently on a narrower type.
        let same = |label: &Name| {
            let Ok(at) = schema.find(label) else { return false };
            let kind = schema.columns()[at].kind;
            schemas.iter().all(|branch| branch.columns()[at].kind == kind)
        };
        let (below, stay) = partition(conditions, |part| part.columns().iter().all(same));
        let mut pushed = Vec::new();
        for (branch, own) in branches.iter().zip(&schemas) {
            let name = |(from, to): (&Column, &Column)| Named {
                name: from.label.clone(),
                expr: Expr::Column(to.label.clone()),
            };
            let names: Vec<Named> = schema.columns().iter().zip(own.columns()).map(name).collect();
            let rewritten = below.iter().map(|part| substitute(part, &names)).collect();
            pushed.push(self.push_down(branch, rewritten)?);
        }
        Ok(filtered(Plan::Union(pushed.into()), stay))
    }

    fn push_into_inner_join(&mut self, join: &Join, conditions: Vec<Expr>) -> Result<Plan, Error> {
        let (left, right) = (join.left.schema()?, join.right.schema()?);
        let (mut to_left, rest) = partition(conditions, |part| uses_only(part, &left));
        let (mut to_right, on) = partition(rest, |part| uses_only(part, &right));
        let inferred_for_right = self.infer_across_join(&to_left, &on, &left, &right);
        let inferred_for_left = self.infer_across_join(&to_right, &on, &right, &left);
        to_right.extend(
            inferred_for_right
                .into_iter()
                .filter(|part| !to_right.contains(part))
                .collect::<Vec<_>>(),
        );
        to_left.extend(
            inferred_for_left
                .into_iter()
                .filter(|part| !to_left.contains(part))
                .collect::<Vec<_>>(),
        );
        let (left, right) =
            (self.push_down(&join.left, to_left)?, self.push_down(&join.right, to_right)?);
        let (left, right) = (Rc::new(left), Rc::new(right));
        Ok(Plan::Join(Join { kind: JoinKind::Inner, left, right, on: Expr::all(on) }))
    }

    fn push_into_left_join(&mut self, join: &Join, conditions: Vec<Expr>) -> Result<Plan, Error> {
        let (left, right) = (join.left.schema()?, join.right.schema()?);
        let (to_left, rest) = partition(conditions, |part| uses_only(part, &left));
        let is_rule_off = self.mistake.has(Mistake::OuterFilter);
        if !is_rule_off && let Some(part) = rest.iter().find(|part| rejects_nulls(part, &right)) {
            self.decisions.push(Decision::new(Rule::Filter, words::becomes_inner(part)));
            let mut all = join.on.conjuncts();
            all.extend(to_left);
            all.extend(rest);
            return self.push_into_inner_join(join, all);
        }
        // With `filter-above-left-join` off, WHERE predicates on the right input are pushed down
        // too. This is deliberately wrong: left rows that they should remove are padded with NULLs
        // instead.
        let (wrong, stay) = partition(rest, |part| is_rule_off && uses_only(part, &right));
        for part in &wrong {
            self.decisions.push(Decision::new(Rule::Filter, words::below_left_join(part)));
        }
        for part in &stay {
            self.decisions.push(Decision::new(Rule::Filter, words::above_left_join(part)));
        }
        let (mut to_right, on) = partition(join.on.conjuncts(), |part| uses_only(part, &right));
        to_right.extend(wrong);
        to_right.extend(self.infer_across_join(&to_left, &on, &left, &right));
        let left = Rc::new(self.push_down(&join.left, to_left)?);
        let right = Rc::new(self.push_down(&join.right, to_right)?);
        let on = Expr::all(on);
        Ok(filtered(Plan::Join(Join { kind: JoinKind::Left, left, right, on }), stay))
    }

    /// Infers conditions for the join side `to` from `conditions` on the side `from`. For example,
    /// with `ON a.id = b.id`, the condition `a.id = 7` gives `b.id = 7`.
    fn infer_across_join(
        &mut self,
        conditions: &[Expr],
        on: &[Expr],
        from: &Schema,
        to: &Schema,
    ) -> Vec<Expr> {
        let mut inferred = Vec::new();
        for (a, b) in on.iter().filter_map(|part| equi_join_keys(part, from, to)) {
            let (Expr::Column(one), Expr::Column(other)) = (&a, &b) else { continue };
            if a.kind(from) != b.kind(to) {
                continue;
            }
            for part in conditions.iter().filter(|part| part.columns() == [one.clone()]) {
                let name = [Named { name: one.clone(), expr: Expr::Column(other.clone()) }];
                let part = substitute(part, &name);
                let text = words::inferred(one, other, &part);
                self.decisions.push(Decision::new(Rule::Filter, text));
                inferred.push(part);
            }
        }
        inferred
    }
}

/// Wraps `plan` in a filter on `conditions`. Returns it unchanged if there are no conditions.
fn filtered(plan: Plan, conditions: Vec<Expr>) -> Plan {
    if conditions.is_empty() { plan } else { Plan::Filter(Rc::new(plan), Expr::all(conditions)) }
}

/// Returns `expr` with each reference to one of `columns` replaced by its definition.
pub(in super::super) fn substitute(expr: &Expr, columns: &[Named]) -> Expr {
    match expr {
        Expr::Column(label) => {
            let found = columns.iter().find(|named| named.name == *label);
            found.map_or_else(|| expr.clone(), |named| named.expr.clone())
        }
        other => {
            let all: Result<Expr, Error> = other.map(&mut |part| Ok(substitute(part, columns)));
            all.unwrap_or_else(|_| other.clone())
        }
    }
}

/// Returns whether a conjunct references only columns of `schema`.
fn uses_only(part: &Expr, schema: &Schema) -> bool {
    part.columns().iter().all(|label| schema.has(label))
}

/// Partitions conjuncts into those for which `holds` is true and the rest.
pub(in super::super) fn partition(
    parts: Vec<Expr>,
    holds: impl Fn(&Expr) -> bool,
) -> (Vec<Expr>, Vec<Expr>) {
    let (mut yes, mut no) = (Vec::new(), Vec::new());
    for part in parts {
        if holds(&part) { yes.push(part) } else { no.push(part) }
    }
    (yes, no)
}
