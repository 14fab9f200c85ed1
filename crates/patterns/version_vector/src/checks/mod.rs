//! The checks of a run: its history, guarantees and metrics, and the model checks.

pub(crate) mod dot_ranges;
pub(crate) mod guarantees;
pub(crate) mod history;
pub(crate) mod laws;
pub(crate) mod lineage;
pub(crate) mod measures;
pub(crate) mod model_checks;
pub(crate) mod reused_dots;
pub(crate) mod stock_counts;
pub(crate) mod violations;

use crate::VersionVectors;
use crate::engine::algorithm::Line;
use crate::settings::Scheme;
use lesson::Checks;

pub(crate) const CHECKS: Checks<VersionVectors> =
    Checks { covers, theory: measures::theory, ..Checks::DEFAULT };

fn covers(lesson: &VersionVectors, _guarantee: &str) -> bool {
    // Pruning and last-writer-wins compare timestamps, and the untimed checker does not model
    // time.
    let prunes = lesson.prune.is_some() || !lesson.is_enabled(Line::KeepEntries);
    lesson.scheme != Scheme::LastWriterWins && !prunes
}
