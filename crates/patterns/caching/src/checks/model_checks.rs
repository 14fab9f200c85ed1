//! The model checks (**Proofs** in the lab), with their bounds.

use super::guarantees::{NO_STALE_SET, ONE_FILL};
use lesson::kit::tables::{Commands, ONE_CRASH, expect_holds, expect_violation};
use lesson::{Bounds, TimerModel};
use pieces::{ModelChecks, model_checks};

pub(crate) const TWO_READS: Commands = &["read.A", "read.B"];
pub(crate) const READ_AND_WRITE: Commands = &["read.A", "write.B.30"];
const SALE: Commands = &["read.A", "write.B.30", "read.B"];
const WRITES: Commands = &["write.A.35", "write.B.30"];

/// A query ends with a timer, so two firings let both reads of a check finish.
const TIMERS: TimerModel = TimerModel::AtMost(2);
pub(crate) const NO_FAULTS: Bounds = Bounds { timers: TIMERS, ..Bounds::NO_FAULTS_OR_TIMERS };
const CRASH_WITH_TIMERS: Bounds = Bounds { timers: TIMERS, ..ONE_CRASH };

const LEASES: &str = "leases=on";
const UPDATES: &str = "leases=on&on_write=update";
const STATES: u32 = 126_657;

/// Each check ends in its expected result: the number of states that `expect_holds` visits, or the
/// length of the shortest counterexample that `expect_violation` finds.
pub(crate) const CHECKS: ModelChecks = model_checks![
    (
        "stampede",
        expect_violation("Without leases, two readers miss", "", TWO_READS, NO_FAULTS, ONE_FILL, 4)
    ),
    (
        "one-fill",
        expect_holds("Only one lease is valid", LEASES, SALE, CRASH_WITH_TIMERS, ONE_FILL, STATES)
    ),
    (
        "late-set",
        expect_violation("A Set undoes a Delete", "", READ_AND_WRITE, NO_FAULTS, NO_STALE_SET, 11)
    ),
    (
        "leases",
        expect_holds(
            "Leases stop a late Set",
            LEASES,
            SALE,
            CRASH_WITH_TIMERS,
            NO_STALE_SET,
            STATES
        )
    ),
    (
        "updates",
        expect_violation("Two updates can cross", UPDATES, WRITES, NO_FAULTS, NO_STALE_SET, 8)
    ),
];
