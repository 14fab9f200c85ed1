//! The model checks (**Proofs** in the lab), with their bounds.

use super::guarantees::{NO_STALE_SET, ONE_FILL};
use lesson::kit::tables::{CRASH, Commands, breaks, holds};
use lesson::{Bounds, Timers};
use pieces::{ModelChecks, model_checks};

pub(crate) const TWO_READS: Commands = &["read.A", "read.B"];
pub(crate) const READ_AND_WRITE: Commands = &["read.A", "write.B.30"];
const SALE: Commands = &["read.A", "write.B.30", "read.B"];
const WRITES: Commands = &["write.A.35", "write.B.30"];

/// A query ends with a timer, so two firings let both reads of a check finish.
const TIMERS: Timers = Timers::AtMost(2);
pub(crate) const NO_FAULTS: Bounds = Bounds { timers: TIMERS, ..Bounds::CALM };
const ONE_CRASH: Bounds = Bounds { timers: TIMERS, ..CRASH };

const LEASES: &str = "leases=on";
const UPDATES: &str = "leases=on&on_write=update";
const STATES: u32 = 126_657;

/// Each check ends in its expected result: the number of states that `holds` visits, or the length
/// of the shortest counterexample that `breaks` finds.
pub(crate) const CHECKS: ModelChecks = model_checks![
    ("stampede", breaks("Without leases, two readers miss", "", TWO_READS, NO_FAULTS, ONE_FILL, 4)),
    ("one-fill", holds("Only one lease is valid", LEASES, SALE, ONE_CRASH, ONE_FILL, STATES)),
    ("late-set", breaks("A Set undoes a Delete", "", READ_AND_WRITE, NO_FAULTS, NO_STALE_SET, 11)),
    ("leases", holds("Leases stop a late Set", LEASES, SALE, ONE_CRASH, NO_STALE_SET, STATES)),
    ("updates", breaks("Two updates can cross", UPDATES, WRITES, NO_FAULTS, NO_STALE_SET, 8)),
];
