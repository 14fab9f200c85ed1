//! Helpers for a pattern's history, the record of a run by which its guarantees are judged.
//! `DisplayOnly` keeps data out of comparisons between histories. The linearizability check is
//! re-exported from `linearizability.rs`.

pub use super::linearizability::{
    ALWAYS_CHECKABLE_OPS, MAX_CHECKED_OPS, check_step_limit, non_linearizable_ops,
};
use std::hash::{Hash, Hasher};

/// A wrapper for display-only data. `Eq` and `Hash` ignore it, so the model checker treats states
/// that differ only in this data as one.
#[derive(Clone, Debug, Default)]
pub struct DisplayOnly<T>(pub T);

impl<T> PartialEq for DisplayOnly<T> {
    fn eq(&self, _: &DisplayOnly<T>) -> bool {
        true
    }
}

impl<T> Eq for DisplayOnly<T> {}

impl<T> Hash for DisplayOnly<T> {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}
