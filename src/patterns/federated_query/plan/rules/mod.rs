//! Rewrite rules that preserve a plan's result.

pub(super) mod columns;
pub(super) mod filters;
pub(super) mod nulls;
pub(super) mod ranges;
