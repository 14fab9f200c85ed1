//! The checks of a run: its history and the dependencies in it, its guarantees and its metrics.

pub(crate) mod boat;
pub(crate) mod dependencies;
pub(crate) mod guarantees;
pub(crate) mod history;
pub(crate) mod measures;
pub(crate) mod requests;
pub(crate) mod versions;

use crate::Isolation;
use lesson::Checks;

pub(crate) const CHECKS: Checks<Isolation> = Checks {
    depends_on_time: true,
    violation_at_end: guarantees::violation_at_end,
    ..Checks::DEFAULT
};
