//! The planner's rules for rewriting a query plan. The rules make a plan cheaper without changing
//! the plan's result.

pub(super) mod null_rejection;
pub(super) mod partition_pruning;
pub(super) mod predicate_pushdown;
pub(super) mod projection_pushdown;
