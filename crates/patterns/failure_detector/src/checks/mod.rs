//! The checks of a run: its history, guarantees and metrics, and the model checks.

pub(crate) mod distorted_gaps;
pub(crate) mod guarantees;
pub(crate) mod history;
pub(crate) mod liveness;
pub(crate) mod measures;
pub(crate) mod model_checks;
pub(crate) mod swim;
pub(crate) mod violations;
