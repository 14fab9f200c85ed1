//! Keeps the page responsive by evaluating query plans [in slices](in_slices) and caching their
//! results. The slice size and the limits on cached plans and rows are here. The simulated query
//! engine's own cache (the setting `cache`) is in `cache.rs`.
//!
//! The same plan is often evaluated again, for example when the page replays the run or shows an
//! operator's output. Caching never changes a result, because an evaluation's progress and result
//! depend only on the plan and its tables.

use super::plan::{Cursor, Plan, Progress};
use super::relation::{Decimal, Error, Relation, Row, Schema, Snapshot, Value};
use lesson::run::in_slices;
use std::cell::RefCell;

/// Maximum number of cached result and intermediate rows. The least recently used plans are evicted
/// first.
const ROWS_MAX: usize = 500_000;
/// Maximum number of cached plans. Most plans have few rows, so `ROWS_MAX` alone would let very
/// many of them accumulate.
const PLANS_MAX: usize = 64;
const CONCATENATIONS_MAX: usize = 16;
const SCALINGS_MAX: usize = 16;
/// Number of rows processed between two checks of the time budget.
const SLICE: u64 = 1_000;

/// A plan, its input tables, and the progress of its evaluation.
struct CacheEntry {
    plan: Plan,
    tables: Snapshot,
    cursor: Cursor,
    result: Option<Result<Relation, Error>>,
    /// Number of rows that this entry retains.
    rows: usize,
}

/// Several relations and their concatenation.
type Concatenation = (Vec<Relation>, Relation);

/// A change of the unit of all decimals.
#[derive(Copy, Clone, PartialEq)]
pub(crate) enum Scale {
    ToCents,
    ToDollars,
}

/// A relation before and after a change of its unit.
type Scaling = (Relation, Scale, Relation);

thread_local! {
    static SCALINGS: RefCell<Vec<Scaling>> = const { RefCell::new(Vec::new()) };
    static PLANS: RefCell<Vec<CacheEntry>> = const { RefCell::new(Vec::new()) };
    static CONCATENATIONS: RefCell<Vec<Concatenation>> = const { RefCell::new(Vec::new()) };
}

/// Evaluates a plan over these tables. If the time budget runs out, returns an empty placeholder,
/// and a later call resumes the work. Anything computed from the placeholder is discarded. See
/// `in_slices`.
pub(crate) fn evaluate(plan: &Plan, tables: &Snapshot) -> Result<Relation, Error> {
    with_evaluated(plan, tables, |entry| match &entry.result {
        Some(result) => result.clone(),
        None => Ok(Relation::empty(plan.schema()?)),
    })?
}

/// Returns the output of every operator of a plan, indexed by operator number.
pub(crate) fn operator_outputs(plan: &Plan, tables: &Snapshot) -> Vec<Vec<Row>> {
    let rows = |cursor: &Cursor| (0..plan.size()).map(|at| cursor.rows(at).to_vec()).collect();
    with_evaluated(plan, tables, |entry| rows(&entry.cursor)).unwrap_or_default()
}

/// Evaluates a plan as far as the time budget allows, and applies `inspect` to its cache entry.
fn with_evaluated<T>(
    plan: &Plan,
    tables: &Snapshot,
    inspect: impl FnOnce(&CacheEntry) -> T,
) -> Result<T, Error> {
    let is_match = |entry: &CacheEntry| same_tables(&entry.tables, tables) && entry.plan == *plan;
    let found = PLANS.with_borrow_mut(|all| all.iter().position(is_match).map(|at| all.remove(at)));
    let mut entry = match found {
        Some(entry) => entry,
        None => {
            let cursor = Cursor::new(plan, tables)?;
            CacheEntry { plan: plan.clone(), tables: tables.clone(), cursor, result: None, rows: 0 }
        }
    };
    if entry.result.is_none() {
        let mut error = None;
        let done = in_slices(SLICE, || match entry.cursor.advance(SLICE) {
            Ok(progress) => progress == Progress::Done,
            Err(failure) => {
                error = Some(failure);
                true
            }
        });
        entry.rows = (0..entry.plan.size()).map(|at| entry.cursor.rows(at).len()).sum();
        entry.result = match error {
            Some(error) => Some(Err(error)),
            None => entry.cursor.result().filter(|_| done).map(Ok),
        };
    }
    let output = inspect(&entry);
    PLANS.with_borrow_mut(|all| {
        all.insert(0, entry);
        let mut rows = 0;
        let fits = |entry: &&CacheEntry| {
            rows += entry.rows;
            rows <= ROWS_MAX
        };
        let kept = all.iter().take(PLANS_MAX).take_while(fits).count();
        // Never evict the current plan, however large it is.
        all.truncate(kept.max(1));
    });
    Ok(output)
}

/// Concatenates relations. The same inputs give the same allocation of rows, because the plan cache
/// compares tables by identity.
pub(crate) fn concatenated(schema: Schema, parts: &[Relation]) -> Relation {
    let is_match = |(entry, _): &Concatenation| {
        entry.len() == parts.len() && entry.iter().zip(parts).all(|(a, b)| a.shares_rows_with(b))
    };
    let found = CONCATENATIONS
        .with_borrow_mut(|all| all.iter().position(is_match).map(|at| all.remove(at)));
    let (parts, rows) = found.unwrap_or_else(|| {
        let rows = parts.iter().flat_map(|part| part.rows().iter().cloned()).collect();
        (parts.to_vec(), Relation::new_unchecked(schema.clone(), rows))
    });
    let relation = rows.renamed(schema);
    CONCATENATIONS.with_borrow_mut(|all| {
        all.insert(0, (parts, rows));
        all.truncate(CONCATENATIONS_MAX);
    });
    relation
}

/// Changes the unit of every decimal. As with [`concatenated`], the same input gives the same
/// allocation of rows.
pub(crate) fn scaled(input: &Relation, scale: Scale) -> Relation {
    let value = |value: &Value| match (value, scale) {
        (Value::Decimal(it), Scale::ToCents) => Value::Decimal(Decimal(it.0.saturating_mul(100))),
        (Value::Decimal(it), Scale::ToDollars) => Value::Decimal(Decimal(it.0 / 100)),
        _ => value.clone(),
    };
    SCALINGS.with_borrow_mut(|all| {
        let found = all.iter().position(|it| it.1 == scale && it.0.shares_rows_with(input));
        let entry = found.map(|at| all.remove(at)).unwrap_or_else(|| {
            let rows = input.rows().iter().map(|row| row.iter().map(value).collect()).collect();
            (input.clone(), scale, Relation::new_unchecked(input.schema().clone(), rows))
        });
        let output = entry.2.renamed(input.schema().clone());
        all.truncate(SCALINGS_MAX - 1);
        all.insert(0, entry);
        output
    })
}

fn same_tables(a: &Snapshot, b: &Snapshot) -> bool {
    a.iter().count() == b.iter().count()
        && a.iter()
            .zip(b.iter())
            .all(|((a, one), (b, other))| a == b && one.shares_rows_with(other))
}
