//! The result of a test, which can be sent between threads and workers.

use super::RUNS_WITH_FAULTS;
use super::costs::Cost;
use crate::guarantees::OVER_LIMIT_ID;
use crate::history::{Exhibit, Violation};
use lesson::link::Link;
use lesson::with_thousands_separators;
use serde::{Deserialize, Serialize};
use std::fmt;

#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[expect(clippy::large_enum_variant, reason = "a test has one verdict")]
pub enum Verdict {
    Passed { runs: u32, costs: Vec<Cost> },
    Failed(FailedRun),
}

/// A shortened failing run. Its texts may quote the learner's data, so show them as plain text.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub struct FailedRun {
    /// The seed of the run, or `None` for the run without faults.
    pub seed: Option<u32>,
    /// The id of the broken guarantee.
    pub guarantee: String,
    /// A heading without a period.
    pub title: String,
    /// The answers or states that conflict.
    pub exhibits: Vec<Exhibit>,
    /// The explanation.
    pub text: String,
    /// The live run, at the moment of the violation.
    pub link: Link,
    /// Number of requests in the run.
    pub requests: u32,
    /// Number of faults in the run. A fault and its repair count as one.
    pub faults: u32,
}

impl FailedRun {
    /// Creates a failure without a seed, requests or faults.
    pub(super) fn new(violation: Violation, link: Link) -> FailedRun {
        let Violation { guarantee, title, exhibits, text, .. } = violation;
        let guarantee = guarantee.to_string();
        FailedRun { seed: None, guarantee, title, exhibits, text, link, requests: 0, faults: 0 }
    }

    pub(super) fn too_slow(link: Link, seed: u32) -> FailedRun {
        let text = "The runs together take too many steps. Keep less state, or run timers and send \
                    messages less often.";
        let violation = Violation::new(OVER_LIMIT_ID, "The code is too slow to test", text);
        FailedRun { seed: Some(seed), ..FailedRun::new(violation, link) }
    }

    /// Returns a key that is lower for a run that is easier to follow.
    pub(super) fn size(&self) -> (u32, u32) {
        (self.requests + self.faults, self.faults)
    }

    /// Whether the run is so short that looking for a simpler one is not worth the wait.
    pub(super) fn is_simple(&self) -> bool {
        self.faults <= 1 && self.requests <= 2 || self.guarantee == OVER_LIMIT_ID
    }

    /// Returns the words that say which run failed: "Failed in run 16 of 1,000".
    pub fn heading(&self) -> String {
        let number = |count: u32| with_thousands_separators(count as usize);
        match self.seed {
            None => "Failed in the run without faults".to_string(),
            Some(seed @ 1..=RUNS_WITH_FAULTS) => {
                format!("Failed in run {} of {}", number(seed), number(RUNS_WITH_FAULTS))
            }
            Some(seed) => format!("Failed in the run with seed {seed}"),
        }
    }
}

impl fmt::Display for FailedRun {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}. {}. ", self.heading(), self.title)?;
        self.exhibits.iter().try_for_each(|it| write!(f, "{}: {}. ", it.label, it.value))?;
        f.write_str(&self.text)
    }
}

impl fmt::Display for Verdict {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Verdict::Passed { runs: 1, .. } => f.write_str("Passed 1 run"),
            Verdict::Passed { runs, .. } => {
                write!(f, "Passed {} runs", with_thousands_separators(*runs as usize))
            }
            Verdict::Failed(failed) => failed.fmt(f),
        }
    }
}
