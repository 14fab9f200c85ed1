//! Estimates how many rows a filter, a join or a grouping returns, with default guesses where
//! statistics are missing. The units of a plan's cost are also here, with the tolerance within
//! which two costs count as equal.
//!
//! The *selectivity* of a predicate is the fraction of rows that satisfy the predicate. It is
//! estimated as in System R (Selinger et al. 1979). For `=`, the selectivity is 1 divided by the
//! number of distinct values, unless the frequency of each value is recorded. For `<`, it is the
//! fraction of the column's value range that lies below the constant, or 1/3 without statistics.
//!
//! Estimates are used only to choose between equivalent plans, so a wrong estimate cannot change a
//! result.

use super::catalog::{ColumnStatistics, Fragment, Statistics};
use super::hash_join::equi_join_keys;
use super::logical::{Join, JoinKind, Plan, Scan};
use crate::engine::relation::{Comparison, Error, Expr, Name, Named, ONE, Schema, Type, Value};

/// An estimated cost. All fields are integers, so that the estimate is the same on every platform.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Estimate {
    /// Number of output rows.
    pub rows: u64,
    /// Size of the output, in bytes.
    pub bytes: u64,
    /// Time until the output is available, in microseconds.
    pub time_us: u64,
    /// Number of messages sent.
    pub messages: u64,
}

/// Tolerance for comparing estimates, in percent. Byte estimates use mean value sizes that are
/// rounded up, so a small difference may be only a rounding error.
const TOLERANCE_PERCENT: u64 = 2;

/// Returns whether `one` exceeds `other` by more than the tolerance.
pub(super) fn exceeds(one: u64, other: u64) -> bool {
    one.saturating_mul(100) > other.saturating_mul(100 + TOLERANCE_PERCENT)
}

/// The estimated cardinality and column statistics of a result.
#[derive(Clone, Debug)]
pub(super) struct RelationStats {
    pub(super) rows: u64,
    pub(super) columns: Vec<(Name, ColumnStatistics)>,
}

/// A fraction of rows, in millionths.
type Selectivity = u64;
const ALL_ROWS: Selectivity = 1_000_000;

/// A cardinality estimator. Its fields supply the facts that cannot be read from the plan.
pub(super) struct Estimator<'k> {
    /// Returns the estimate for a scan.
    pub(super) scan: &'k dyn Fn(&Scan) -> RelationStats,
    /// Number of keys in a bind join. Such a join asks a source only for the rows with these keys.
    pub(super) keys: u64,
}

impl RelationStats {
    /// Merges the statistics of a table's fragments. `schema` supplies the column labels.
    pub(super) fn of(schema: &Schema, fragments: &[&Fragment]) -> RelationStats {
        let mut rows = 0;
        let mut columns: Vec<(Name, ColumnStatistics)> = Vec::new();
        for column in schema.columns() {
            columns.push((column.label.clone(), default_statistics(0, column.kind)));
        }
        for Statistics { rows: more, columns: fragment_stats } in
            fragments.iter().map(|f| &f.statistics)
        {
            rows = u64::saturating_add(rows, *more);
            for ((_, all), fragment_stats) in columns.iter_mut().zip(fragment_stats) {
                all.distinct = all.distinct.max(fragment_stats.distinct);
                all.nulls += fragment_stats.nulls;
                all.bytes = all.bytes.max(fragment_stats.bytes);
                widen_range(all, fragment_stats);
            }
        }
        // Assume that the fragments hold different values, so that their distinct counts add up.
        // For an integer column, the sum is capped by the number of integers between its bounds.
        for (at, (_, all)) in columns.iter_mut().enumerate() {
            let counts = fragments.iter().filter_map(|f| f.statistics.columns.get(at));
            let distinct_sum: u64 = counts.map(|fragment_stats| fragment_stats.distinct).sum();
            let spread = match (&all.least, &all.greatest) {
                (Value::Integer(least), Value::Integer(greatest)) => {
                    greatest.abs_diff(*least).saturating_add(1)
                }
                _ => distinct_sum,
            };
            all.distinct = distinct_sum.min(spread).max(all.distinct);
            let fragment_stats = fragments.iter().filter(|fragment| fragment.statistics.rows > 0);
            let fragment_stats = fragment_stats
                .map(|it| it.statistics.columns.get(at).map_or(&[][..], |it| &it.common));
            all.common = merge_frequencies(fragment_stats);
        }
        RelationStats { rows, columns }
    }

    /// Returns the total size of all rows, in bytes.
    pub(super) fn bytes(&self) -> u64 {
        let row: u64 = self.columns.iter().map(|(_, column)| column.bytes).sum();
        self.rows.saturating_mul(row)
    }

    pub(super) fn column(&self, label: &Name) -> Option<&ColumnStatistics> {
        self.columns.iter().find(|(other, _)| other == label).map(|(_, column)| column)
    }

    /// Scales the estimate to `rows`, which also caps each column's distinct count.
    fn with_rows(mut self, rows: u64) -> RelationStats {
        for (_, column) in &mut self.columns {
            column.distinct = column.distinct.min(rows);
            column.nulls = mul_div(column.nulls, rows, self.rows.max(1)).min(rows);
        }
        self.rows = rows;
        self
    }

    /// Estimates the number of groups that `GROUP BY keys` produces.
    fn groups(&self, keys: &[Named]) -> u64 {
        let values = |key: &Named| match &key.expr {
            Expr::Column(label) => self
                .column(label)
                .map_or(self.rows, |column| column.distinct + u64::from(column.nulls > 0)),
            _ => self.rows,
        };
        let all = keys.iter().fold(1, |all: u64, key| all.saturating_mul(values(key).max(1)));
        all.min(self.rows)
    }
}

/// Returns default statistics for a column of which only the type is known.
fn default_statistics(distinct: u64, kind: Type) -> ColumnStatistics {
    let bytes = kind.bytes();
    let (least, greatest, common) = (Value::Null, Value::Null, Vec::new());
    ColumnStatistics { distinct, nulls: 0, least, greatest, bytes, common }
}

/// Adds up the number of occurrences of each value. Returns an empty list if any input is empty,
/// because an empty input stands for unknown frequencies.
fn merge_frequencies<'s>(parts: impl Iterator<Item = &'s [(Value, u64)]>) -> Vec<(Value, u64)> {
    let mut all: Vec<(Value, u64)> = Vec::new();
    for part in parts {
        if part.is_empty() {
            return Vec::new();
        }
        for (value, count) in part {
            match all.iter_mut().find(|(other, _)| other == value) {
                Some((_, all)) => *all = all.saturating_add(*count),
                None => all.push((value.clone(), *count)),
            }
        }
    }
    all
}

fn widen_range(all: &mut ColumnStatistics, other: &ColumnStatistics) {
    if all.least.is_null() || !other.least.is_null() && other.least < all.least {
        all.least = other.least.clone();
    }
    if other.greatest > all.greatest {
        all.greatest = other.greatest.clone();
    }
}

/// Returns `amount × numerator / denominator`.
fn mul_div(amount: u64, numerator: u64, denominator: u64) -> u64 {
    amount.saturating_mul(numerator) / denominator.max(1)
}

impl Estimator<'_> {
    /// Estimates the cardinality and column statistics of a plan's result.
    pub(super) fn estimate(&self, plan: &Plan) -> Result<RelationStats, Error> {
        Ok(match plan {
            Plan::Scan(scan) => (self.scan)(scan),
            Plan::Nothing(schema) => RelationStats::of(schema, &[]),
            Plan::Filter(input, predicate) => {
                let stats = self.estimate(input)?;
                let kept = mul_div(stats.rows, self.selectivity(predicate, &stats), ALL_ROWS);
                let rows = kept.max(u64::from(stats.rows > 0));
                let mut stats = stats.with_rows(rows);
                for condition in predicate.conjuncts() {
                    self.narrow_statistics(&condition, &mut stats);
                }
                stats
            }
            Plan::Project(input, columns) => {
                let (stats, schema) = (self.estimate(input)?, plan.schema()?);
                let column = |(named, typed): (&Named, &_)| {
                    match &named.expr {
                        Expr::Column(label) => stats.column(label).cloned(),
                        _ => None,
                    }
                    .unwrap_or_else(|| {
                        let typed: &crate::engine::relation::Column = typed;
                        default_statistics(stats.rows, typed.kind)
                    })
                };
                let kept = columns
                    .iter()
                    .zip(schema.columns())
                    .map(|pair| (pair.0.name.clone(), column(pair)));
                RelationStats { rows: stats.rows, columns: kept.collect() }
            }
            Plan::Join(join) => self.estimate_join(join)?,
            Plan::Aggregate(input, keys, _) => {
                let (stats, schema) = (self.estimate(input)?, plan.schema()?);
                let rows = if keys.is_empty() { 1 } else { stats.groups(keys) };
                let mut columns = Vec::new();
                for (at, column) in schema.columns().iter().enumerate() {
                    let known = match keys.get(at).map(|key| &key.expr) {
                        Some(Expr::Column(label)) => stats.column(label).cloned(),
                        _ => None,
                    };
                    let known = known.unwrap_or_else(|| default_statistics(rows, column.kind));
                    columns.push((column.label.clone(), known));
                }
                RelationStats { rows, columns }.with_rows(rows)
            }
            Plan::Sort(input, _) => self.estimate(input)?,
            Plan::Limit(input, window) => {
                let stats = self.estimate(input)?;
                let rows = stats.rows.saturating_sub(window.skip).min(window.take);
                stats.with_rows(rows)
            }
            Plan::Distinct(input) => {
                let stats = self.estimate(input)?;
                let all = |all: u64, (_, column): &(Name, ColumnStatistics)| {
                    all.saturating_mul(column.distinct.max(1))
                };
                let rows = stats.columns.iter().fold(1, all).min(stats.rows);
                stats.with_rows(rows)
            }
            Plan::Union(branches) => {
                let mut all: Option<RelationStats> = None;
                for branch in branches.iter() {
                    let next = self.estimate(branch)?;
                    all = Some(all.map_or(next.clone(), |all| union_statistics(all, &next)));
                }
                all.ok_or(Error::Empty)?
            }
        })
    }

    fn estimate_join(&self, join: &Join) -> Result<RelationStats, Error> {
        let (left, right) = (self.estimate(&join.left)?, self.estimate(&join.right)?);
        let (a, b) = (join.left.schema()?, join.right.schema()?);
        let mut rows = left.rows.saturating_mul(right.rows);
        for condition in join.on.conjuncts() {
            let sides = equi_join_keys(&condition, &a, &b);
            let values = |expr: &Expr, stats: &RelationStats| match expr {
                Expr::Column(label) => stats.column(label).map_or(1, |column| column.distinct),
                _ => stats.rows,
            };
            rows = match &sides {
                Some((a, b)) => rows / values(a, &left).max(values(b, &right)).max(1),
                None => rows / 3,
            };
        }
        if join.kind == JoinKind::Left {
            rows = rows.max(left.rows);
        }
        let columns = left.columns.into_iter().chain(right.columns).collect();
        Ok(RelationStats { rows: left.rows.max(right.rows), columns }.with_rows(rows))
    }

    /// Estimates the selectivity of a predicate.
    fn selectivity(&self, predicate: &Expr, stats: &RelationStats) -> Selectivity {
        let statistics = |expr: &Expr| match expr {
            Expr::Column(label) => stats.column(label),
            _ => None,
        };
        let equality =
            |expr: &Expr| ALL_ROWS / statistics(expr).map_or(10, |column| column.distinct).max(1);
        match predicate {
            Expr::And(parts) => parts
                .iter()
                .fold(ALL_ROWS, |all, next| mul_div(all, self.selectivity(next, stats), ALL_ROWS)),
            Expr::Or(parts) => {
                parts.iter().map(|next| self.selectivity(next, stats)).sum::<u64>().min(ALL_ROWS)
            }
            Expr::Not(inner) => ALL_ROWS - self.selectivity(inner, stats).min(ALL_ROWS),
            Expr::IsNull(inner) => statistics(inner)
                .map_or(ALL_ROWS / 10, |column| mul_div(ALL_ROWS, column.nulls, stats.rows.max(1))),
            Expr::Compare(comparison, a, b) => match (&**a, &**b) {
                (column, Expr::Literal(value)) => {
                    comparison_selectivity(*comparison, statistics(column), value)
                }
                (Expr::Literal(value), column) => {
                    comparison_selectivity(comparison.flipped(), statistics(column), value)
                }
                _ if *comparison == Comparison::Equal => equality(a).min(equality(b)),
                _ => ALL_ROWS / 3,
            },
            Expr::In(operand, members) => match &**members {
                [Expr::Parameter(_)] => equality(operand).saturating_mul(self.keys).min(ALL_ROWS),
                _ => equality(operand).saturating_mul(members.len() as u64).min(ALL_ROWS),
            },
            Expr::Among(operand, set, _) => {
                equality(operand).saturating_mul(set.len() as u64).min(ALL_ROWS)
            }
            Expr::Literal(value) if value.is_true() => ALL_ROWS,
            Expr::Literal(_) => 0,
            _ => ALL_ROWS / 3,
        }
    }

    /// Narrows a column's statistics by an `=` or `IN` condition that is known to hold.
    fn narrow_statistics(&self, condition: &Expr, stats: &mut RelationStats) {
        let (label, max_distinct) = match condition {
            Expr::Compare(Comparison::Equal, a, b) => match (&**a, &**b) {
                (Expr::Column(label), Expr::Literal(_)) => (label, 1),
                _ => return,
            },
            Expr::In(a, members) => match &**a {
                Expr::Column(label) if matches!(**members, [Expr::Parameter(_)]) => {
                    (label, self.keys)
                }
                Expr::Column(label) => (label, members.len() as u64),
                _ => return,
            },
            _ => return,
        };
        if let Some((_, column)) = stats.columns.iter_mut().find(|(other, _)| other == label) {
            column.common.clear();
            column.distinct = column.distinct.min(max_distinct.max(1));
        }
    }
}

/// Estimates the selectivity of comparing a column with a constant.
fn comparison_selectivity(
    c: Comparison,
    column: Option<&ColumnStatistics>,
    value: &Value,
) -> Selectivity {
    if value.is_null() {
        return 0;
    }
    let equality = ALL_ROWS / column.map_or(10, |column| column.distinct).max(1);
    let below = column.and_then(|column| {
        let (low, high) = (position(&column.least)?, position(&column.greatest)?);
        let at = match (&column.least, value) {
            (Value::Decimal(_), Value::Integer(whole)) => whole.saturating_mul(ONE),
            (Value::Integer(_), Value::Decimal(number)) => number.truncated(),
            _ => position(value)?,
        };
        let at = at.clamp(low, high);
        Some(ratio(at.abs_diff(low), high.abs_diff(low)))
    });
    let equality = column.and_then(|column| frequency(&column.common, value)).unwrap_or(equality);
    match c {
        Comparison::Equal => equality,
        Comparison::Unequal => ALL_ROWS - equality.min(ALL_ROWS),
        Comparison::Less | Comparison::AtMost => below.unwrap_or(ALL_ROWS / 3),
        Comparison::Greater | Comparison::AtLeast => {
            below.map_or(ALL_ROWS / 3, |below| ALL_ROWS - below.min(ALL_ROWS))
        }
    }
}

/// Returns the relative frequency of a value, if frequencies were recorded.
fn frequency(common: &[(Value, u64)], value: &Value) -> Option<Selectivity> {
    let all: u64 = common.iter().map(|(_, count)| count).sum();
    let occurrences =
        common.iter().find(|(other, _)| other == value).map_or(0, |(_, count)| *count);
    (all > 0).then(|| ratio(occurrences, all))
}

/// Returns `some / all` in millionths, capped at `ALL_ROWS`.
fn ratio(some: u64, all: u64) -> Selectivity {
    if all > u64::MAX / ALL_ROWS { some / (all / ALL_ROWS) } else { some * ALL_ROWS / all.max(1) }
        .min(ALL_ROWS)
}

/// Maps a number or a time to an integer, for locating it between a column's minimum and maximum.
fn position(value: &Value) -> Option<i64> {
    match value {
        Value::Integer(number) | Value::Time(number) => Some(*number),
        Value::Decimal(number) => Some(number.0),
        _ => None,
    }
}

/// Returns the estimate for the union of two results.
fn union_statistics(mut all: RelationStats, next: &RelationStats) -> RelationStats {
    all.rows = all.rows.saturating_add(next.rows);
    for ((_, column), (_, other)) in all.columns.iter_mut().zip(&next.columns) {
        column.distinct = column.distinct.max(other.distinct);
        column.nulls = column.nulls.saturating_add(other.nulls);
        column.bytes = column.bytes.max(other.bytes);
        column.common = merge_frequencies([&*column.common, &*other.common].into_iter());
        widen_range(column, other);
    }
    all
}
