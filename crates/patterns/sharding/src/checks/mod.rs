//! The checks of a run: its history, guarantees and metrics, and the model checks.

pub(crate) mod guarantees;
pub(crate) mod history;
pub(crate) mod measures;
pub(crate) mod model_checks;

use crate::Sharding;
use lesson::Checks;

pub(crate) const CHECKS: Checks<Sharding> = Checks { theory: measures::theory, ..Checks::DEFAULT };
