//! The checks of a run: its history, guarantees and metrics, and the model checks.

pub(crate) mod event_order;
pub(crate) mod guarantees;
pub(crate) mod history;
pub(crate) mod laws;
pub(crate) mod measures;
pub(crate) mod model_checks;
pub(crate) mod violations;

use crate::VectorClocks;
use crate::settings::Merge;
use lesson::Checks;

pub(crate) const CHECKS: Checks<VectorClocks> = Checks { covers, ..Checks::DEFAULT };

fn covers(lesson: &VectorClocks, guarantee: &str) -> bool {
    // The checker does not model time. So exclude the last-writer-wins merge and the check of
    // the event clocks, which both compare timestamps.
    lesson.merge != Merge::LastWriterWins && guarantee != guarantees::ORDERED
}
