//! The checks of a run: its history, guarantees and metrics, and the model checks.

pub(crate) mod distorted_gaps;
pub(crate) mod guarantees;
pub(crate) mod history;
pub(crate) mod liveness;
pub(crate) mod measures;
pub(crate) mod model_checks;
pub(crate) mod swim;
pub(crate) mod violations;

use crate::FailureDetector;
use crate::settings::Detector;
use lesson::{Checks, TheoreticalMean};

pub(crate) const CHECKS: Checks<FailureDetector> =
    Checks { depends_on_time: true, theory, ..Checks::DEFAULT };

fn theory(lesson: &FailureDetector) -> Vec<TheoreticalMean> {
    match lesson.detector {
        Detector::Phi => measures::expected(lesson),
        Detector::Swim => swim::measures::expected(lesson),
    }
}
