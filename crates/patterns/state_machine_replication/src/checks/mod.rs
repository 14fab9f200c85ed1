//! The checks of a run: its history, guarantees and metrics, and the model checks. Also the runs
//! from the paper and about lease reads, which the rules and the experiments share.

pub(crate) mod alerts;
mod appends;
pub(crate) mod calls;
pub(crate) mod deliveries;
mod excuses;
pub(crate) mod guarantees;
pub(crate) mod history;
pub(crate) mod leaderless;
pub(crate) mod leadership;
pub(crate) mod lease_runs;
pub(crate) mod logs;
pub(crate) mod measures;
pub(crate) mod model_checks;
pub(crate) mod paper;
pub(crate) mod timings;
pub(crate) mod violations;

use crate::Raft;
use lesson::Checks;

pub(crate) const CHECKS: Checks<Raft> = Checks {
    // Clocks stand still in a model check, but nodes act on the time since they last heard from
    // a leader. So a check does not cover every possible run, whatever the guarantee.
    covers: |_, _| false,
    theory: measures::expected,
    ..Checks::DEFAULT
};
