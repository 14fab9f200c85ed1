//! [`Checks`]: how a pattern's guarantees are checked, and what theory expects of its metrics.

use crate::check::{AnyRunningCheck, Check, start_untimed_check};
use crate::{Lesson, TheoreticalMean};
use sim::World;

/// The options of a pattern's model checks, verdicts and surveys.
pub struct Checks<L: Lesson> {
    /// Starts one of the [model checks](crate::Tables::checks). The default explores orders of
    /// events and ignores durations. A pattern with timed checks sets
    /// [`start_maybe_timed_check`](crate::check::start_maybe_timed_check).
    pub start: fn(&Check) -> Box<dyn AnyRunningCheck>,
    /// Whether the protocol depends on timing. If so, results of the untimed model checker do not
    /// apply to its runs, so they are not used to prove that an exercise's solution is minimal.
    pub depends_on_time: bool,
    /// Whether the untimed model checker can find every possible violation of a guarantee under
    /// these settings. Proofs for exercises rely on this. Return false if the guarantee depends on
    /// timing, or if [`message_may_restore`](sim::Protocol::message_may_restore) applies to it.
    /// Not called if the whole protocol [depends on time](Self::depends_on_time).
    pub covers: fn(&L, guarantee: &str) -> bool,
    /// Explains why an invariant is broken if the run ends in this world, although it held for as
    /// long as unfinished work could still finish.
    pub violation_at_end: fn(&World<L>, guarantee: &'static str) -> Option<String>,
    /// Whether an excuse is also tested against single faults while a rule is off. This repeats the
    /// run twice for each fault, so it suits patterns with short runs.
    pub tests_each_fault: bool,
    /// Returns the means that theory predicts for the metrics, without running the protocol.
    pub theory: fn(&L) -> Vec<TheoreticalMean>,
}

impl<L: Lesson> Checks<L> {
    /// The untimed checker, which covers every guarantee.
    pub const DEFAULT: Self = Checks {
        start: start_untimed_check::<L>,
        depends_on_time: false,
        covers: |_, _| true,
        violation_at_end: |_, _| None,
        tests_each_fault: false,
        theory: |_| Vec::new(),
    };
}
