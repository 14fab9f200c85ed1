//! The checks of a run: its history, guarantees and metrics, and the model checks.

pub(crate) mod guarantees;
pub(crate) mod history;
pub(crate) mod measures;
pub(crate) mod missed_save;
pub(crate) mod model_checks;

use crate::LeaderFollower;
use lesson::Checks;

pub(crate) const CHECKS: Checks<LeaderFollower> =
    Checks { theory: measures::theory, ..Checks::DEFAULT };
