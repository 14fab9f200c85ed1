//! Runs the linearizability check of a pattern's history, and sets its two limits: the number of
//! operations and the number of search steps. The search itself is in
//! `crates/sim/src/linearizable.rs`.

use crate::lesson::text;
use sim::linearizable::{History, Model, Verdict, check_linearizable};

/// Maximum number of search steps in one linearizability check. It is enough for any history that a
/// user creates by hand.
const MAX_STEPS: u32 = 5_000;
/// A history of up to this many operations never reaches `MAX_STEPS`. The search visits each
/// ordering of each subset of the operations at most once, and six operations have only 1,957 of
/// those.
pub const ALWAYS_CHECKABLE_OPS: usize = 6;
/// Maximum number of operations in a history that is checked for linearizability.
pub const MAX_CHECKED_OPS: usize = 150;

/// Returns the indices of a minimal set of operations that is not linearizable. The result is empty
/// if the history is linearizable. It is also empty if the check reached its step limit; call
/// [`check_step_limit`] to tell the two cases apart.
pub fn non_linearizable_ops<M: Model>(model: &M, history: &History<M>) -> Vec<usize> {
    match check_linearizable(model, history, MAX_STEPS) {
        Verdict::Linearizable | Verdict::Unknown => Vec::new(),
        Verdict::NotLinearizable(ops) => ops,
    }
}

/// Returns an error if the check of `history` reaches its step limit.
pub fn check_step_limit<M: Model>(model: &M, history: &History<M>) -> Result<(), String> {
    match check_linearizable(model, history, MAX_STEPS) {
        Verdict::Unknown => Err(text::TOO_CONCURRENT_REASON.to_string()),
        Verdict::Linearizable | Verdict::NotLinearizable(_) => Ok(()),
    }
}
