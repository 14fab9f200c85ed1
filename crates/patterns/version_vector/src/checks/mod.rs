//! The checks of a run: its history, guarantees and metrics, and the model checks.

pub(crate) mod dot_ranges;
pub(crate) mod guarantees;
pub(crate) mod history;
pub(crate) mod laws;
pub(crate) mod lineage;
pub(crate) mod measures;
pub(crate) mod model_checks;
pub(crate) mod reused_dots;
pub(crate) mod stock_counts;
pub(crate) mod violations;
