//! The checks of a run: its history, guarantees and metrics, and the model checks. Also the runs
//! from the paper and about lease reads, which the rules and the experiments share.

pub(crate) mod alerts;
mod appends;
pub mod calls;
pub mod deliveries;
mod excuses;
pub mod guarantees;
pub mod history;
pub(crate) mod leaderless;
pub(crate) mod leadership;
pub(crate) mod lease_runs;
pub(crate) mod logs;
pub mod measures;
pub(crate) mod model_checks;
pub mod paper;
pub mod timings;
pub(crate) mod violations;
