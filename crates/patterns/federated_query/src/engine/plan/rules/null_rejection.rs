//! Tests whether a predicate *rejects NULLs*, which means that it is never TRUE when certain
//! columns are all NULL. The planner uses this test to turn a left join into an inner join.
//!
//! A left join pads its unmatched rows with NULLs. If a filter above the join is never TRUE for
//! such a row, the join is equivalent to an inner join (Galindo-Legaria and Rosenthal 1997). For
//! example, `sal > 2000` rejects NULLs, while `sal IS NULL` and `COALESCE(sal, 0) = 0` do not.

use crate::engine::relation::{Expr, Schema, Value};

/// Returns whether `predicate` is never TRUE when all these columns are NULL. Returns false when in
/// doubt.
pub(in super::super) fn rejects_nulls(predicate: &Expr, columns: &Schema) -> bool {
    !may_be(predicate, true, columns)
}

/// Returns whether `expr` is always NULL when all these columns are NULL. Returns false when in
/// doubt.
fn is_null(expr: &Expr, columns: &Schema) -> bool {
    let null = |part: &Expr| is_null(part, columns);
    match expr {
        Expr::Column(label) => columns.has(label),
        Expr::Literal(value) => *value == Value::Null,
        Expr::Compare(_, a, b) | Expr::Arithmetic(_, a, b) => null(a) || null(b),
        Expr::Not(part) | Expr::Cast(part, _) => null(part),
        Expr::Coalesce(parts) => parts.iter().all(null),
        Expr::And(_) | Expr::Or(_) => !may_be(expr, true, columns) && !may_be(expr, false, columns),
        Expr::In(operand, members) => !members.is_empty() && null(operand),
        _ => false,
    }
}

/// Returns whether `expr` may evaluate to `truth` when all these columns are NULL. Returns true
/// when in doubt.
fn may_be(expr: &Expr, truth: bool, columns: &Schema) -> bool {
    let part = |part: &Expr| may_be(part, truth, columns);
    match expr {
        Expr::Literal(Value::Boolean(value)) => *value == truth,
        Expr::And(parts) if truth => parts.iter().all(part),
        Expr::And(parts) => parts.iter().any(part),
        Expr::Or(parts) if truth => parts.iter().any(part),
        Expr::Or(parts) => parts.iter().all(part),
        Expr::Not(inner) => may_be(inner, !truth, columns),
        Expr::IsNull(inner) => truth || !is_null(inner, columns),
        other => !is_null(other, columns),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::engine::relation::{Type, col, lit, null};

    #[test]
    fn detects_null_rejecting_predicates() {
        let right = Schema::new(&[("r.x", Type::Integer), ("r.y", Type::Integer)]);
        let (x, y, l) = (|| col("r.x"), || col("r.y"), || col("l.z"));
        for (predicate, rejects) in [
            (x().eq(1), true),
            (x().eq(l()), true),
            (l().eq(1), false),
            (x().is_null(), false),
            (x().is_not_null(), true),
            (x().or_else(0).eq(0), false),
            (x().or_else(y()).eq(0), true),
            (x().eq(1).or(l().eq(1)), false),
            (x().eq(1).or(y().lt(1)), true),
            (x().eq(1).and(l().eq(1)), true),
            (x().eq(1).not(), true),
            (x().is_null().not(), true),
            (x().eq(1).and(l().eq(1)).not(), false),
            (x().is_in([1, 2]), true),
            (x().not_in([1, 2]), true),
            (l().is_in([x()]), false),
            ((x() + 1).gt(l()), true),
            (lit(false), true),
            (null(), true),
            (x().eq(1).is_null(), false),
        ] {
            assert_eq!(rejects_nulls(&predicate, &right), rejects, "{predicate}");
        }
    }
}
