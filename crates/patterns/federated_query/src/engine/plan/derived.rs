//! SQL operations that have no plan operator of their own and are built from the basic ones: right
//! and full joins, `IN` and `EXISTS` subqueries, `UNION`, `INTERSECT` and `EXCEPT`.
//!
//! In this list, `a` and `b` are the two input queries, and `x` is an expression over a row of `a`:
//!
//! - `a RIGHT JOIN b` is `b LEFT JOIN a`, with the columns reordered.
//! - `a FULL JOIN b` is `a LEFT JOIN b`, plus the unmatched rows of `b`.
//! - `a WHERE x IN (b)` joins `a` with the distinct values of `b`.
//! - `a WHERE x NOT IN (b)` left-joins `a` with the distinct values of `b`, and keeps the unmatched
//!   rows. It keeps no rows if `b` contains a NULL.
//! - `a WHERE EXISTS (b)` finds the distinct rows of `a` that have a match in `b`, and joins `a`
//!   with those rows.
//! - `a INTERSECT b` groups the equal rows of both inputs, and keeps the groups that occur in both.
//! - `a EXCEPT b` forms the same groups, and keeps those that occur only in `a`.

use super::build::Query;
use super::logical::Plan;
use crate::engine::relation::{
    Decimal, Error, Expr, Named, Schema, Type, Value, col, count, count_rows, lit, max, min, null,
};

/// The two operands of a binary operation, with their schemas.
struct Operands {
    left: Plan,
    right: Plan,
    a: Schema,
    b: Schema,
}

impl Operands {
    fn of(left: Query, right: Query) -> Result<Operands, Error> {
        let (left, right) = (left.build()?, right.build()?);
        let (a, b) = (left.schema()?, right.schema()?);
        Ok(Operands { left, right, a, b })
    }

    /// Returns a fresh column label that neither side uses.
    fn fresh_label(&self, base: &str) -> String {
        let mut name = base.to_string();
        while self.a.has(&name) || self.b.has(&name) {
            name.push('_');
        }
        name
    }
}

/// Returns the identity projection of a schema.
fn all_columns(schema: &Schema) -> Vec<Named> {
    schema.columns().iter().map(|column| Named::from(&*column.label)).collect()
}

/// Returns a fixed value of this type, which replaces NULL in a NULL-safe comparison.
fn placeholder(kind: Type) -> Value {
    match kind {
        Type::Unknown => Value::Null,
        Type::Boolean => Value::Boolean(false),
        Type::Integer => Value::Integer(0),
        Type::Decimal => Value::Decimal(Decimal(0)),
        Type::Time => Value::Time(0),
        Type::Text => "".into(),
    }
}

/// Returns the only column of a subquery.
fn only_column(schema: &Schema) -> Result<Expr, Error> {
    match schema.columns() {
        [column] => Ok(col(&column.label)),
        columns => Err(Error::Branches(1, columns.len() as u32)),
    }
}

impl Query {
    fn combine(self, other: Query, build: impl FnOnce(Operands) -> Result<Query, Error>) -> Query {
        Query::checked(Operands::of(self, other).and_then(build).and_then(Query::build))
    }

    /// `RIGHT JOIN`: unmatched rows of `other` are kept.
    pub fn right_join(self, other: Query, on: Expr) -> Query {
        self.combine(other, |sides| {
            let columns = [all_columns(&sides.a), all_columns(&sides.b)].concat();
            let joined = Query::from(sides.right).left_join(Query::from(sides.left), on);
            Ok(joined.select(columns))
        })
    }

    /// `FULL JOIN`: unmatched rows of both sides are kept.
    pub fn full_join(self, other: Query, on: Expr) -> Query {
        self.combine(other, |sides| {
            let mark = sides.fresh_label("matched");
            let marked = [all_columns(&sides.a), vec![lit(true).named(&mark)]].concat();
            let nulls = sides.a.columns().iter().map(|column| null().named(&column.label));
            let columns = nulls.chain(all_columns(&sides.b)).collect::<Vec<_>>();
            let left = Query::from(sides.left.clone()).select(marked);
            let unmatched = Query::from(sides.right.clone())
                .left_join(left, on.clone())
                .filter(col(&mark).is_null())
                .select(columns);
            Ok(Query::from(sides.left).left_join(Query::from(sides.right), on).union_all(unmatched))
        })
    }

    /// `WHERE operand IN (SELECT …)`, a semi-join. The subquery must have one column.
    pub fn where_in(self, operand: Expr, members: Query) -> Query {
        self.combine(members, |sides| {
            let key = sides.fresh_label("member");
            let columns = all_columns(&sides.a);
            let members =
                Query::from(sides.right).select([only_column(&sides.b)?.named(&key)]).distinct();
            let operand = operand.resolved(&sides.a)?;
            Ok(Query::from(sides.left).join(members, operand.eq(col(&key))).select(columns))
        })
    }

    /// `WHERE operand NOT IN (SELECT …)`. The subquery must have one column. If it contains a NULL,
    /// no row is kept. If it is empty, all rows are kept.
    pub fn where_not_in(self, operand: Expr, members: Query) -> Query {
        self.combine(members, |sides| {
            let (key, rows) = (sides.fresh_label("member"), sides.fresh_label("members"));
            let non_null_count = sides.fresh_label("members_known");
            let columns = all_columns(&sides.a);
            let member = only_column(&sides.b)?.named(&key);
            let members = || Query::from(sides.right.clone()).select([member.clone()]);
            let counted = [count_rows().named(&rows), count(col(&key)).named(&non_null_count)];
            let operand = operand.resolved(&sides.a)?;
            let none = col(&key).is_null().and(col(&rows).eq(col(&non_null_count)));
            let absent = none.and(operand.clone().is_not_null());
            let joined = Query::from(sides.left)
                .cross_join(members().aggregate(counted))
                .left_join(members().distinct(), operand.eq(col(&key)));
            Ok(joined.filter(col(&rows).eq(0).or(absent)).select(columns))
        })
    }

    /// `WHERE NOT EXISTS (SELECT … WHERE on)`, an anti-join: keeps the rows that have no match.
    pub fn where_not_exists(self, other: Query, on: Expr) -> Query {
        self.combine(other, |sides| {
            let mark = sides.fresh_label("matched");
            let columns = all_columns(&sides.a);
            let marked = [all_columns(&sides.b), vec![lit(true).named(&mark)]].concat();
            let joined =
                Query::from(sides.left).left_join(Query::from(sides.right).select(marked), on);
            Ok(joined.filter(col(&mark).is_null()).select(columns))
        })
    }

    /// `WHERE EXISTS (SELECT … WHERE on)`, a semi-join: keeps the rows that have a match, with
    /// their original multiplicity.
    pub fn where_exists(self, other: Query, on: Expr) -> Query {
        self.combine(other, |sides| {
            let (columns, mut same, mut kept) = (all_columns(&sides.a), Vec::new(), Vec::new());
            for (at, column) in (1..).zip(sides.a.columns()) {
                let (original, name) =
                    (col(&column.label), sides.fresh_label(&format!("found_{at}")));
                kept.push(original.clone().named(&name));
                // Here NULL must equal NULL. Express that as two plain equalities, which a hash
                // join can use as keys: both sides agree on `IS NULL`, and they are equal once NULL
                // is replaced by a placeholder.
                let coalesced = |it: Expr| it.or_else(placeholder(column.kind));
                same.push(original.clone().is_null().eq(col(&name).is_null()));
                same.push(coalesced(original).eq(coalesced(col(&name))));
            }
            let found = Query::from(sides.left.clone()).join(Query::from(sides.right), on);
            let joined =
                Query::from(sides.left).join(found.select(kept).distinct(), Expr::all(same));
            Ok(joined.select(columns))
        })
    }

    /// `UNION`: the distinct rows of both sides.
    pub fn union(self, other: Query) -> Query {
        self.union_all(other).distinct()
    }

    /// `INTERSECT`: the distinct rows that occur on both sides.
    pub fn intersect(self, other: Query) -> Query {
        self.set_operation(other, |first, last| first.eq(1).and(last.eq(2)))
    }

    /// `EXCEPT`: the distinct rows that do not occur in `other`.
    pub fn except(self, other: Query) -> Query {
        self.set_operation(other, |_, last| last.eq(1))
    }

    /// Implements `INTERSECT` and `EXCEPT`. Each distinct row gets two numbers: (1, 1) if only the
    /// left input has it, (2, 2) if only the right one does, and (1, 2) if both do. The predicate
    /// `wanted` selects rows by these numbers.
    fn set_operation(self, other: Query, wanted: impl FnOnce(Expr, Expr) -> Expr) -> Query {
        self.combine(other, |sides| {
            let side = sides.fresh_label("side");
            let (first, last) = (sides.fresh_label("first_side"), sides.fresh_label("last_side"));
            let tagged = |schema: &Schema, number: i64| {
                [all_columns(schema), vec![lit(number).named(&side)]].concat()
            };
            let left = Query::from(sides.left).select(tagged(&sides.a, 1));
            let right = Query::from(sides.right).select(tagged(&sides.b, 2));
            let aggregates = [min(col(&side)).named(&first), max(col(&side)).named(&last)];
            let grouped = left.union_all(right).group_by(all_columns(&sides.a), aggregates);
            Ok(grouped.filter(wanted(col(&first), col(&last))).select(all_columns(&sides.a)))
        })
    }
}
