//! The checks of a run: its history, guarantees and metrics, and the model checks.

pub(crate) mod abort_reasons;
pub(crate) mod balances;
pub(crate) mod decisions;
pub(crate) mod guarantees;
pub(crate) mod history;
pub(crate) mod lock_time;
pub(crate) mod majority;
pub(crate) mod lock_waits;
pub(crate) mod measures;
pub(crate) mod model_checks;
pub(crate) mod symmetry;
pub(crate) mod transit;
pub(crate) mod violations;
pub(crate) mod wait_times;

use crate::TwoPhaseCommit;
use lesson::Checks;

pub(crate) const CHECKS: Checks<TwoPhaseCommit> = Checks {
    covers: |lesson, guarantee| !lesson.is_restorable(guarantee),
    theory: measures::expected,
    ..Checks::DEFAULT
};
