//! The checks of a run: its guarantee and its metric.

pub(crate) mod guarantees;
pub(crate) mod measures;
