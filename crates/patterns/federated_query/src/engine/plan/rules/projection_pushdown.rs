//! Drops unused columns at the table scan (projection pushdown), so that the sources do not have to
//! send those columns.

use crate::engine::plan::logical::{Join, Plan};
use crate::engine::relation::{Aggregate, Error, Expr, Name, Named, Schema};
use std::rc::Rc;

/// Returns the plan with unused columns dropped. Its output has at least the `needed` columns. If
/// all columns are needed, the output is the same as before.
pub(in super::super) fn prune_columns(plan: &Plan, needed: &[Name]) -> Result<Plan, Error> {
    Ok(match plan {
        Plan::Nothing(_) => plan.clone(),
        Plan::Scan(scan) => project_needed(plan.clone(), &scan.schema, needed),
        Plan::Filter(input, predicate) => {
            let schema = input.schema()?;
            match &**input {
                // For a filter directly on a scan, project above the filter, so that columns used
                // only by the predicate are not sent.
                Plan::Scan(_) => project_needed(plan.clone(), &schema, needed),
                _ => {
                    let all = with_referenced(needed, [predicate]);
                    Plan::Filter(Rc::new(prune_columns(input, &all)?), predicate.clone())
                }
            }
        }
        Plan::Project(input, columns) => {
            let mut kept: Vec<Named> =
                columns.iter().filter(|named| needed.contains(&named.name)).cloned().collect();
            if kept.is_empty() {
                kept.extend(columns.first().cloned());
            }
            let below = with_referenced(&[], kept.iter().map(|named| &named.expr));
            Plan::Project(Rc::new(prune_columns(input, &below)?), kept.into())
        }
        Plan::Join(join) => {
            let all = with_referenced(needed, [&join.on]);
            let side = |side: &Plan| -> Result<Rc<Plan>, Error> {
                let schema = side.schema()?;
                let side_needed: Vec<Name> =
                    all.iter().filter(|label| schema.has(label)).cloned().collect();
                Ok(Rc::new(prune_columns(side, &side_needed)?))
            };
            let (left, right) = (side(&join.left)?, side(&join.right)?);
            Plan::Join(Join { kind: join.kind, left, right, on: join.on.clone() })
        }
        Plan::Aggregate(input, keys, aggregates) => {
            let mut kept: Vec<Aggregate> = aggregates
                .iter()
                .filter(|aggregate| needed.contains(&aggregate.name))
                .cloned()
                .collect();
            if kept.is_empty() && keys.is_empty() {
                kept.extend(aggregates.first().cloned());
            }
            let exprs = keys.iter().map(|key| &key.expr);
            let below = with_referenced(
                &[],
                exprs.chain(kept.iter().filter_map(|aggregate| aggregate.argument.as_ref())),
            );
            Plan::Aggregate(Rc::new(prune_columns(input, &below)?), keys.clone(), kept.into())
        }
        Plan::Sort(input, keys) => {
            let all = with_referenced(needed, keys.iter().map(|key| &key.expr));
            Plan::Sort(Rc::new(prune_columns(input, &all)?), keys.clone())
        }
        Plan::Limit(input, window) => Plan::Limit(Rc::new(prune_columns(input, needed)?), *window),
        // Keep all input columns. DISTINCT compares whole rows, and the branches of a UNION must
        // have matching columns.
        Plan::Distinct(_) | Plan::Union(_) => {
            let mut inputs = Vec::new();
            for input in plan.inputs() {
                inputs.push(prune_columns(input, &labels(&input.schema()?))?);
            }
            plan.with_inputs(inputs)
        }
    })
}

/// Returns the labels of all columns.
pub(in super::super) fn labels(schema: &Schema) -> Vec<Name> {
    schema.columns().iter().map(|column| column.label.clone()).collect()
}

/// Returns `needed` plus the columns that `exprs` reference.
fn with_referenced<'e>(needed: &[Name], exprs: impl IntoIterator<Item = &'e Expr>) -> Vec<Name> {
    let mut all = needed.to_vec();
    for label in exprs.into_iter().flat_map(Expr::columns) {
        if !all.contains(&label) {
            all.push(label);
        }
    }
    all
}

/// Projects a plan onto its needed columns, or onto the first column if none is needed.
fn project_needed(plan: Plan, schema: &Schema, needed: &[Name]) -> Plan {
    let all = labels(schema);
    let mut kept: Vec<Name> = all.iter().filter(|label| needed.contains(label)).cloned().collect();
    if kept.len() == all.len() {
        return plan;
    }
    if kept.is_empty() {
        kept.extend(all.first().cloned());
    }
    let column = |name: Name| Named { expr: Expr::Column(name.clone()), name };
    Plan::Project(Rc::new(plan), kept.into_iter().map(column).collect())
}
