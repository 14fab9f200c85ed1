//! Plans that are being carried out, and those carried out of late.
//!
//! A page that looks at another moment replays the run up to it, the tree beside the stage shows
//! the rows of operators that the engine has carried out, and a large query is carried out [in
//! slices](in_slices) so that the page goes on drawing itself. So plans are kept with how far they
//! are and what came of them. All of that follows from the plan and its tables: nobody can tell.

use super::plan::{Cursor, Plan, Progress};
use super::relation::{Error, Relation, Row, Schema, Snapshot};
use crate::run::in_slices;
use std::cell::RefCell;

/// As many rows are kept as results and between operators, the latest plans first.
const ROWS_MAX: usize = 500_000;
/// At most so many plans, for most are small.
const PLANS_MAX: usize = 64;
const STACKS_MAX: usize = 16;
/// So many rows are handled before anybody looks whether there is time.
const SLICE: u64 = 1_000;

/// A plan over tables, and how far it is.
struct Known {
    plan: Plan,
    tables: Snapshot,
    cursor: Cursor,
    result: Option<Result<Relation, Error>>,
    /// Rows that are kept for it.
    rows: usize,
}

/// Relations, and their rows one after the other.
type Stack = (Vec<Relation>, Relation);

thread_local! {
    static PLANS: RefCell<Vec<Known>> = const { RefCell::new(Vec::new()) };
    static STACKS: RefCell<Vec<Stack>> = const { RefCell::new(Vec::new()) };
}

/// The result of a plan over these tables; no rows, when it was cut short.
pub(super) fn evaluate(plan: &Plan, tables: &Snapshot) -> Result<Relation, Error> {
    carried_out(plan, tables, |known| match &known.result {
        Some(result) => result.clone(),
        None => Ok(Relation::empty(plan.schema()?)),
    })?
}

/// The rows that every operator of a plan has handed on, by its number.
pub(super) fn handed_on(plan: &Plan, tables: &Snapshot) -> Vec<Vec<Row>> {
    let rows = |cursor: &Cursor| (0..plan.size()).map(|at| cursor.rows(at).to_vec()).collect();
    carried_out(plan, tables, |known| rows(&known.cursor)).unwrap_or_default()
}

/// What `see` says of a plan that has been carried out as far as there is time.
fn carried_out<T>(
    plan: &Plan,
    tables: &Snapshot,
    see: impl FnOnce(&Known) -> T,
) -> Result<T, Error> {
    let is = |known: &Known| same(&known.tables, tables) && known.plan == *plan;
    let found = PLANS.with_borrow_mut(|all| all.iter().position(is).map(|at| all.remove(at)));
    let mut known = match found {
        Some(known) => known,
        None => {
            let cursor = Cursor::new(plan, tables)?;
            Known { plan: plan.clone(), tables: tables.clone(), cursor, result: None, rows: 0 }
        }
    };
    if known.result.is_none() {
        let mut error = None;
        let done = in_slices(SLICE, || match known.cursor.advance(SLICE) {
            Ok(progress) => progress == Progress::Done,
            Err(wrong) => {
                error = Some(wrong);
                true
            }
        });
        known.rows = (0..known.plan.size()).map(|at| known.cursor.rows(at).len()).sum();
        known.result = match error {
            Some(error) => Some(Err(error)),
            None => known.cursor.result().filter(|_| done).map(Ok),
        };
    }
    let said = see(&known);
    PLANS.with_borrow_mut(|all| {
        all.insert(0, known);
        let mut rows = 0;
        let fits = |known: &&Known| {
            rows += known.rows;
            rows <= ROWS_MAX
        };
        let kept = all.iter().take(PLANS_MAX).take_while(fits).count();
        // The one that is being carried out stays, however large.
        all.truncate(kept.max(1));
    });
    Ok(said)
}

/// The rows of these relations, one after the other. For the same ones it is the same relation, so
/// that a plan over it is known again.
pub(super) fn stacked(schema: Schema, parts: &[Relation]) -> Relation {
    let is = |(known, _): &Stack| {
        known.len() == parts.len() && known.iter().zip(parts).all(|(a, b)| a.is(b))
    };
    let found = STACKS.with_borrow_mut(|all| all.iter().position(is).map(|at| all.remove(at)));
    let (parts, rows) = found.unwrap_or_else(|| {
        let rows = parts.iter().flat_map(|part| part.rows().iter().cloned()).collect();
        (parts.to_vec(), Relation::trusted(schema.clone(), rows))
    });
    let relation = rows.renamed(schema);
    STACKS.with_borrow_mut(|all| {
        all.insert(0, (parts, rows));
        all.truncate(STACKS_MAX);
    });
    relation
}

fn same(a: &Snapshot, b: &Snapshot) -> bool {
    a.iter().count() == b.iter().count()
        && a.iter().zip(b.iter()).all(|((a, one), (b, other))| a == b && one.is(other))
}
