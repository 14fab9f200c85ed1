//! The checks of a run: its history, guarantees and metrics, and the model checks.

pub(crate) mod excuses;
pub(crate) mod guarantees;
pub(crate) mod history;
pub(crate) mod measures;
pub(crate) mod model_checks;

use crate::MessageQueue;
use lesson::Checks;

pub(crate) const CHECKS: Checks<MessageQueue> = Checks {
    // The checker treats heartbeats and polls as idle, so it would stop before a takeover.
    covers: |_, guarantee| guarantee != guarantees::HANDLED,
    tests_each_fault: true,
    ..Checks::DEFAULT
};
