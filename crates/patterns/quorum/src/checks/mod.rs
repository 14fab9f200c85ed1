//! The checks of a run: its history, guarantees and metrics, and the model checks.

pub(crate) mod completeness;
pub mod guarantees;
pub(crate) mod history;
pub(crate) mod inclusion;
pub(crate) mod linearizability;
pub(crate) mod measures;
pub(crate) mod model_checks;
pub(crate) mod symmetry;
pub mod theory;
pub(crate) mod violations;

use crate::Quorum;
use lesson::Checks;

pub(crate) const CHECKS: Checks<Quorum> = Checks { theory: theory::expected, ..Checks::DEFAULT };
