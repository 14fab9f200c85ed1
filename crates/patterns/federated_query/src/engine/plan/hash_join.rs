//! Executes inner and left joins as hash joins. A hash join indexes the rows of the right side, and
//! then looks up each left row in that index. NULL keys never match. The choice between a bind join
//! and a hash join is in `join_strategy.rs`.

use super::logical::{Join, JoinKind};
use super::operator::Rows;
use crate::engine::relation::{Comparison, Error, Expr, Index, Row, Schema, Value};

/// The state of a running hash join.
pub(super) struct HashJoin {
    kind: JoinKind,
    /// The equi-join keys of the left and the right side. May be empty.
    keys: (Vec<Expr>, Vec<Expr>),
    /// The rest of the join condition, evaluated on each pair of rows.
    residual: Option<Expr>,
    /// The NULL padding for an unmatched left row.
    null_padding: Row,
    index: Index,
    /// For each key in `index`, the 1-based index of the first right row with that key; 0 for none.
    first: Vec<u32>,
    /// For each right row, the 1-based index of the next right row with the same key; 0 for none.
    next: Vec<u32>,
    built: usize,
    probed: usize,
}

impl HashJoin {
    pub(super) fn new(join: &Join) -> Result<HashJoin, Error> {
        let (left, right) = (join.left.schema()?, join.right.schema()?);
        let mut keys = (Vec::new(), Vec::new());
        let mut rest = Vec::new();
        for part in join.on.conjuncts() {
            match equi_join_keys(&part, &left, &right) {
                Some((a, b)) => {
                    let ((a, a_kind), (b, b_kind)) = (a.bind(&left)?, b.bind(&right)?);
                    let kind = a_kind.common(b_kind).unwrap_or(a_kind);
                    keys.0.push(a.widened(a_kind, kind));
                    keys.1.push(b.widened(b_kind, kind));
                }
                None => rest.push(part),
            }
        }
        let both = left.concat(&right)?;
        let residual = if rest.is_empty() { None } else { Some(Expr::all(rest).bind(&both)?.0) };
        Ok(HashJoin {
            kind: join.kind,
            keys,
            residual,
            null_padding: std::iter::repeat_n(Value::Null, right.len()).collect(),
            index: Index::default(),
            first: Vec::new(),
            next: Vec::new(),
            built: 0,
            probed: 0,
        })
    }

    /// Continues the join of `inputs` (left, right) until `budget`, a number of rows to examine, is
    /// used up. Returns whether the join is finished.
    pub(super) fn advance(
        &mut self,
        inputs: &[&[Row]],
        out: &mut Rows,
        budget: &mut u64,
    ) -> Result<bool, Error> {
        let [left, right] = inputs else { return Ok(true) };
        let mut key = Vec::new();
        self.next.resize(right.len(), 0);
        // Build phase. Each row is prepended to the linked list of its key, so go from the last row
        // to the first to leave every list in input order.
        while self.built < right.len() {
            if *budget == 0 {
                return Ok(false);
            }
            *budget -= 1;
            self.built += 1;
            let at = right.len() - self.built;
            if key_of(&self.keys.1, &right[at], &mut key)? {
                let key_id = self.index.intern(&key);
                self.first.resize(self.index.len(), 0);
                self.next[at] = std::mem::replace(&mut self.first[key_id], at as u32 + 1);
            }
        }
        while self.probed < left.len() {
            if *budget == 0 {
                return Ok(false);
            }
            let row = &left[self.probed];
            let has_key = key_of(&self.keys.0, row, &mut key)?;
            let key_id = if has_key { self.index.find(&key) } else { None };
            let pairs = self.emit_matches(row, right, key_id, out)?;
            *budget = budget.saturating_sub(1 + pairs);
            self.probed += 1;
        }
        Ok(true)
    }

    /// Emits the join output for a left row, and returns the number of right rows examined.
    /// `key_id` is the position of the row's key in `index`, if any right row has that key.
    fn emit_matches(
        &self,
        row: &Row,
        right: &[Row],
        key_id: Option<usize>,
        out: &mut Rows,
    ) -> Result<u64, Error> {
        let mut next = key_id.map_or(0, |key_id| self.first[key_id]);
        let (mut examined, mut unmatched) = (0, true);
        while let Some(at) = next.checked_sub(1) {
            let pair = concat_rows(row, &right[at as usize]);
            let is_match = match &self.residual {
                Some(residual) => residual.holds(&pair)?,
                None => true,
            };
            if is_match {
                out.push(pair);
                unmatched = false;
            }
            examined += 1;
            next = self.next[at as usize];
        }
        if unmatched && self.kind == JoinKind::Left {
            out.push(concat_rows(row, &self.null_padding));
        }
        Ok(examined)
    }
}

fn concat_rows(left: &Row, right: &Row) -> Row {
    left.iter().chain(right.iter()).cloned().collect()
}

/// Writes a row's key into `key`. Returns false if any part of it is NULL.
fn key_of(keys: &[Expr], row: &Row, key: &mut Vec<Value>) -> Result<bool, Error> {
    key.clear();
    for expr in keys {
        let value = expr.eval(row)?;
        if value.is_null() {
            return Ok(false);
        }
        key.push(value);
    }
    Ok(true)
}

/// Returns the left and the right key, if this conjunct is an equi-join condition.
pub(super) fn equi_join_keys(part: &Expr, left: &Schema, right: &Schema) -> Option<(Expr, Expr)> {
    let Expr::Compare(Comparison::Equal, a, b) = part else { return None };
    let within = |expr: &Expr, schema: &Schema| {
        let columns = expr.columns();
        !columns.is_empty() && columns.iter().all(|column| schema.has(column))
    };
    if within(a, left) && within(b, right) {
        return Some(((**a).clone(), (**b).clone()));
    }
    (within(b, left) && within(a, right)).then(|| ((**b).clone(), (**a).clone()))
}
