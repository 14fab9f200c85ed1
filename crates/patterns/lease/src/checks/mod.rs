//! The checks of a run: its history, guarantees and metrics, and the model checks.

pub(crate) mod guarantees;
pub(crate) mod history;
pub(crate) mod ledger;
pub(crate) mod failover;
pub(crate) mod measures;
pub(crate) mod model_checks;
pub(crate) mod violations;

use crate::Lease;
use lesson::Checks;
use lesson::check::start_maybe_timed_check;

pub(crate) const CHECKS: Checks<Lease> = Checks {
    start: start_maybe_timed_check::<Lease>,
    depends_on_time: true,
    theory: measures::theory,
    ..Checks::DEFAULT
};
