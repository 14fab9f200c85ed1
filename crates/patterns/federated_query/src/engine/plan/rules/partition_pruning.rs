//! Partition pruning: proves from a key range that none of a source's rows can satisfy a filter, so
//! that the planner can skip that source. `plan/placement.rs` decides whether the ranges can be
//! trusted.
//!
//! A table is split into fragments (partitions), which the sources store. Each fragment may declare
//! the range of its values in a column.
//!
//! For example, take a fragment whose `client_id` ranges from 1 to 50. With the filter
//! `client_id = 7`, the fragment is queried, because one of its rows may match. With the filter
//! `client_id > 50`, the fragment is pruned.

use crate::engine::plan::catalog::Range;
use crate::engine::relation::{Comparison, Decimal, Expr, Name, Nullable, Value};
use std::cmp::Ordering;

/// Whether the range proves that no row satisfies `condition`. The condition refers to the range's
/// column as `label`.
pub(in super::super) fn excludes(condition: &Expr, label: &Name, range: &Range) -> bool {
    let is_column = |expr: &Expr| matches!(expr, Expr::Column(other) if other == label);
    match condition {
        Expr::And(parts) => parts.iter().any(|part| excludes(part, label, range)),
        Expr::Or(parts) => parts.iter().all(|part| excludes(part, label, range)),
        Expr::Compare(comparison, a, b) => match (&**a, &**b) {
            (column, Expr::Literal(value)) if is_column(column) => {
                is_unsatisfiable(*comparison, value, range)
            }
            (Expr::Literal(value), column) if is_column(column) => {
                is_unsatisfiable(comparison.flipped(), value, range)
            }
            _ => false,
        },
        Expr::In(operand, members) if is_column(operand) => members.iter().all(|member| {
            matches!(member, Expr::Literal(value)
                if is_unsatisfiable(Comparison::Equal, value, range))
        }),
        Expr::IsNull(operand) => is_column(operand) && range.nulls == Nullable::WithoutNull,
        Expr::Literal(value) => !value.is_true(),
        _ => false,
    }
}

/// Returns whether no value in the range satisfies the comparison with `value`.
fn is_unsatisfiable(comparison: Comparison, value: &Value, range: &Range) -> bool {
    if value.is_null() {
        return true;
    }
    // `order` returns `None` for a missing bound or one of an incomparable type. Such a bound
    // proves nothing.
    let least = order(&range.least, value);
    let greatest = order(&range.greatest, value);
    let below = greatest == Some(Ordering::Less);
    let above = least == Some(Ordering::Greater);
    match comparison {
        Comparison::Equal => below || above,
        Comparison::Unequal => least == Some(Ordering::Equal) && greatest == least,
        Comparison::Less => above || least == Some(Ordering::Equal),
        Comparison::AtMost => above,
        Comparison::Greater => below || greatest == Some(Ordering::Equal),
        Comparison::AtLeast => below,
    }
}

fn order(bound: &Value, value: &Value) -> Option<Ordering> {
    let wide = |value: &Value| match value {
        Value::Integer(number) => Decimal::whole(*number).map(Value::Decimal),
        other => Some(other.clone()),
    };
    match (bound, value) {
        (Value::Null, _) => None,
        (a, b) if a.kind() == b.kind() => Some(a.cmp(b)),
        (Value::Integer(_), Value::Decimal(_)) | (Value::Decimal(_), Value::Integer(_)) => {
            Some(wide(bound)?.cmp(&wide(value)?))
        }
        _ => None,
    }
}

/// Returns whether two ranges are disjoint, counting NULL as a value.
pub(in super::super) fn are_disjoint(a: &Range, b: &Range) -> bool {
    let before = |a: &Range, b: &Range| {
        !b.least.is_null() && order(&a.greatest, &b.least) == Some(Ordering::Less)
    };
    let nulls = a.nulls == Nullable::WithNull && b.nulls == Nullable::WithNull;
    !nulls && (before(a, b) || before(b, a))
}

/// Returns a predicate that holds for every non-NULL value in the range.
pub(in super::super) fn range_predicate(label: &Name, range: &Range) -> Expr {
    let column = || Expr::Column(label.clone());
    let mut parts = Vec::new();
    if !range.least.is_null() {
        parts.push(column().ge(range.least.clone()));
    }
    if !range.greatest.is_null() {
        parts.push(column().le(range.greatest.clone()));
    }
    Expr::all(parts)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::engine::relation::{col, dec, lit, null};

    #[test]
    fn a_range_excludes_unsatisfiable_conditions() {
        let (label, range) = (Name::from("p.id"), Range::new("id", 10, 20));
        let id = || col("p.id");
        for (condition, proved) in [
            (id().eq(9), true),
            (id().eq(10), false),
            (id().eq(20), false),
            (lit(21).eq(id()), true),
            (id().lt(10), true),
            (id().le(10), false),
            (lit(20).lt(id()), true),
            (id().ge(20), false),
            (id().ge(21), true),
            (id().ne(10), false),
            (id().between(15, 30), false),
            (id().between(21, 30), true),
            (id().is_in([1, 2, 30]), true),
            (id().is_in([1, 15]), false),
            (id().eq(dec("9.5")), true),
            (id().is_null(), true),
            (id().eq(null()), true),
            (id().eq(1).or(id().eq(2)), true),
            (id().eq(1).or(col("p.x").eq(2)), false),
            (col("p.x").eq(1), false),
            ((id() + 1).eq(1), false),
            (lit(false), true),
            // Text is not comparable with numbers, and NOT is not analyzed.
            (id().eq("x"), false),
            (id().eq(1).not(), false),
        ] {
            assert_eq!(excludes(&condition, &label, &range), proved, "{condition}");
        }
    }

    #[test]
    fn an_open_bound_proves_nothing() {
        let label = Name::from("id");
        let range = Range::new("id", Value::Null, 20);
        assert!(!excludes(&col("id").eq(-1_000), &label, &range));
        assert!(excludes(&col("id").gt(20), &label, &range));
        assert!(!are_disjoint(&range, &Range::new("id", 20, 30)));
        assert!(are_disjoint(&range, &Range::new("id", 21, Value::Null)));
        let maybe = Range { nulls: Nullable::WithNull, ..range };
        assert!(!excludes(&col("id").is_null(), &label, &maybe));
        assert!(!are_disjoint(
            &maybe,
            &Range { nulls: Nullable::WithNull, ..Range::new("id", 21, 30) }
        ));
    }
}
