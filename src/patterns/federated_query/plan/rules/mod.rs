//! Rules with which the planner rewrites a query plan to make it cheaper, without changing its
//! result.

pub(super) mod projection_pushdown;
pub(super) mod predicate_pushdown;
pub(super) mod null_rejection;
pub(super) mod partition_pruning;
