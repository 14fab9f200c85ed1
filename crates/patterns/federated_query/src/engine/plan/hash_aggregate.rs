//! Executes GROUP BY with a hash table: each row updates the accumulators of its group. The
//! aggregate functions are in `relation/aggregate.rs`.

use super::operator::{Rows, take_rows};
use crate::engine::relation::{Accumulator, Error, Expr, Function, Index, Row, Value};

/// The state of a running aggregation.
pub(super) struct HashAggregate {
    keys: Vec<Expr>,
    functions: Vec<(Function, Expr)>,
    index: Index,
    /// One accumulator per group and function: all those of group 0, then those of group 1, and so
    /// on.
    accumulators: Vec<Accumulator>,
    at: usize,
    emitted: usize,
}

impl HashAggregate {
    pub(super) fn new(keys: Vec<Expr>, functions: Vec<(Function, Expr)>) -> HashAggregate {
        let (index, accumulators) = (Index::default(), Vec::new());
        let mut grouping =
            HashAggregate { keys, functions, index, accumulators, at: 0, emitted: 0 };
        // Without GROUP BY, the result has one row even if the input is empty.
        if grouping.keys.is_empty() {
            grouping.group(&[]);
        }
        grouping
    }

    /// Returns the index of this key's group, and creates the group if it is new.
    fn group(&mut self, key: &[Value]) -> usize {
        let number = self.index.intern(key);
        self.accumulators.resize(self.index.len() * self.functions.len(), Accumulator::new());
        number
    }

    /// Continues the aggregation, and returns whether it is finished. Each row that is read or
    /// emitted costs one unit of `budget`.
    pub(super) fn advance(
        &mut self,
        input: &[Row],
        out: &mut Rows,
        budget: &mut u64,
    ) -> Result<bool, Error> {
        let mut key = Vec::new();
        for row in take_rows(input, &mut self.at, budget) {
            key.clear();
            for expr in &self.keys {
                key.push(expr.eval(row)?);
            }
            let from = self.group(&key) * self.functions.len();
            for ((function, argument), accumulator) in
                self.functions.iter().zip(&mut self.accumulators[from..])
            {
                accumulator.update(*function, argument.eval(row)?)?;
            }
        }
        if self.at < input.len() {
            return Ok(false);
        }
        while self.emitted < self.index.len() {
            if *budget == 0 {
                return Ok(false);
            }
            *budget -= 1;
            let from = self.emitted * self.functions.len();
            let mut row = self.index.key(self.emitted).to_vec();
            for ((function, _), accumulator) in
                self.functions.iter().zip(&self.accumulators[from..])
            {
                row.push(accumulator.result(*function)?);
            }
            out.push(row.into());
            self.emitted += 1;
        }
        Ok(true)
    }
}
