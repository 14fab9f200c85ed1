//! The checks of a run: its history, guarantees and metrics, and the model checks.

pub(crate) mod delays;
pub(crate) mod excuses;
pub(crate) mod fills;
pub(crate) mod guarantees;
pub(crate) mod history;
pub(crate) mod measures;
pub(crate) mod model_checks;
pub(crate) mod open_reads;

use crate::Caching;
use lesson::Checks;

pub(crate) const CHECKS: Checks<Caching> = Checks {
    depends_on_time: true,
    violation_at_end: guarantees::violation_at_end,
    tests_each_fault: true,
    ..Checks::DEFAULT
};
