//! Executes ORDER BY with a stable merge sort. The sort can be suspended between two merges.

use super::logical::{Direction, Nulls};
use super::operator::take_rows;
use crate::engine::relation::{Error, Expr, Row, Value};
use std::cmp::Ordering;

/// The state of a bottom-up merge sort. It computes the keys and then merges pairs of runs of 1, 2,
/// 4, … rows.
pub(super) struct MergeSort {
    by: Vec<(Expr, Direction, Nulls)>,
    /// The sort keys computed so far: `by.len()` values for row 0, then those for row 1, and so on.
    keys: Vec<Value>,
    /// Number of rows whose keys have been computed.
    keyed: usize,
    /// Row indices, in sorted runs.
    order: Vec<u32>,
    /// The output of the current merge pass.
    merged: Vec<u32>,
    /// The length of each sorted run in `order`.
    width: usize,
}

impl MergeSort {
    pub(super) fn new(by: Vec<(Expr, Direction, Nulls)>) -> MergeSort {
        let (order, merged) = (Vec::new(), Vec::new());
        MergeSort { by, keys: Vec::new(), keyed: 0, order, merged, width: 1 }
    }

    /// Continues sorting. Returns the row indices in sorted order once the sort is done.
    pub(super) fn advance(
        &mut self,
        rows: &[Row],
        budget: &mut u64,
    ) -> Result<Option<&[u32]>, Error> {
        for row in take_rows(rows, &mut self.keyed, budget) {
            for (expr, ..) in &self.by {
                self.keys.push(expr.eval(row)?);
            }
            self.order.push(self.order.len() as u32);
        }
        if self.keyed < rows.len() {
            return Ok(None);
        }
        while self.width < rows.len() {
            while self.merged.len() < rows.len() {
                if *budget == 0 {
                    return Ok(None);
                }
                let before = self.merged.len();
                self.merge();
                *budget = budget.saturating_sub((self.merged.len() - before) as u64);
            }
            std::mem::swap(&mut self.order, &mut self.merged);
            self.merged.clear();
            self.width *= 2;
        }
        Ok(Some(&self.order))
    }

    /// Merges the next two runs.
    fn merge(&mut self) {
        let from = self.merged.len();
        let middle = (from + self.width).min(self.order.len());
        let end = (middle + self.width).min(self.order.len());
        let (mut a, mut b) = (from, middle);
        while a < middle && b < end {
            let first = self.compare(self.order[a], self.order[b]) != Ordering::Greater;
            let at = if first { &mut a } else { &mut b };
            self.merged.push(self.order[*at]);
            *at += 1;
        }
        self.merged.extend_from_slice(&self.order[a..middle]);
        self.merged.extend_from_slice(&self.order[b..end]);
    }

    fn compare(&self, a: u32, b: u32) -> Ordering {
        let width = self.by.len();
        let key = |row: u32| &self.keys[row as usize * width..][..width];
        for ((a, b), (_, direction, nulls)) in key(a).iter().zip(key(b)).zip(&self.by) {
            let order = match (a.is_null(), b.is_null(), nulls) {
                (true, true, _) => Ordering::Equal,
                (true, false, Nulls::First) | (false, true, Nulls::Last) => Ordering::Less,
                (true, false, Nulls::Last) | (false, true, Nulls::First) => Ordering::Greater,
                _ if *direction == Direction::Descending => b.cmp(a),
                _ => a.cmp(b),
            };
            if order != Ordering::Equal {
                return order;
            }
        }
        Ordering::Equal
    }
}
