//! The checks of a run: its history, guarantees and metrics, and the model checks.

pub(crate) mod excuses;
pub(crate) mod guarantees;
pub(crate) mod history;
pub(crate) mod measures;
pub(crate) mod model_checks;
pub(crate) mod theory;

use crate::Idempotency;
use lesson::Checks;

pub(crate) const CHECKS: Checks<Idempotency> = Checks { theory: theory::theory, ..Checks::DEFAULT };
