//! The model checks that **All orderings** offers, each with its expected result and its limits on
//! crashes, lost messages and timeouts. Their titles are in `violations.rs`. The searches for
//! the shortest counterexample when a rule is switched off are in `engine/algorithm.rs`.
//!
//! A model check tests a guarantee in every order of events within those limits. Larger model
//! checks would take too long in the browser, so they run as tests in `tests/runs/checker`.

use super::guarantees::{AGREEMENT, ATOMIC, ISOLATED, LOCKED, MONEY, TERMINATION};
use super::violations::check;
use crate::kit::tables::{breaks, holds};
use crate::lesson::{Bounds, Check, DeliveryMode, Timers};

/// Messages may be lost, duplicated or delayed without limit, and timers may fire at any moment.
const UNRELIABLE: Bounds = Bounds { mail: DeliveryMode::Kept, timers: Timers::Any, ..Bounds::CALM };
/// Like `UNRELIABLE`, and one node crashes and restarts.
const UNRELIABLE_AND_CRASH: Bounds = Bounds { crashes: 1, restarts: 1, ..UNRELIABLE };
/// Timers may fire at any moment, and messages arrive once.
const TIMEOUTS: Bounds = Bounds { timers: Timers::Any, ..Bounds::CALM };

const TRANSFER: &[&str] = &["transfer.C.N1.N2.1000"];
/// A transfer, and an audit at any moment after the transfer was requested.
const TRANSFER_AND_AUDIT: &[&str] = &["transfer.C.N1.N2.1000", "audit.C"];

/// The moves that are played before the search begins: both nodes vote yes, the coordinator crashes
/// after proposing COMMIT, and Node 1 asks it for the decision in vain. From there, Node 1 can ask
/// the backups, and one of them takes over.
const CRASH_AFTER_PROPOSAL: &[&str] = &[
    "command.C",
    "deliver.C-N1.PREPARE",
    "deliver.C-N2.PREPARE",
    "forced.N1",
    "forced.N2",
    "deliver.N1-C.YES",
    "deliver.N2-C.YES",
    "crash.C",
    "timer.N1",
];

/// The checks with their expected results. The last argument of `holds` is the number of states
/// explored. That of `breaks` is the length of the shortest counterexample.
pub(crate) const CHECKS: &[Check] = &[
    holds(check("basic-agrees"), "protocol=basic", TRANSFER, UNRELIABLE_AND_CRASH, AGREEMENT, 8390),
    holds(
        check("presumed-abort-agrees"),
        "protocol=presumed-abort",
        TRANSFER,
        Bounds { crashes: 2, restarts: 2, ..UNRELIABLE },
        AGREEMENT,
        13092,
    ),
    holds(
        check("basic-keeps-money"),
        "protocol=basic",
        TRANSFER,
        UNRELIABLE_AND_CRASH,
        MONEY,
        8390,
    ),
    holds(
        check("cooperative-agrees"),
        "protocol=cooperative",
        TRANSFER,
        UNRELIABLE,
        AGREEMENT,
        3127,
    ),
    breaks(
        check("no-protocol"),
        "protocol=none&latency=constant",
        TRANSFER,
        Bounds { crashes: 1, ..Bounds::CALM },
        MONEY,
        3,
    ),
    breaks(
        check("blocked"),
        "protocol=basic&latency=constant",
        TRANSFER,
        Bounds { crashes: 1, ..TIMEOUTS },
        TERMINATION,
        8,
    ),
    breaks(
        check("three-phase-disagrees"),
        "protocol=three-phase&latency=constant",
        TRANSFER,
        TIMEOUTS,
        AGREEMENT,
        12,
    ),
    breaks(
        check("never-guess"),
        "mistake=decide-alone&latency=constant",
        TRANSFER,
        TIMEOUTS,
        AGREEMENT,
        9,
    ),
    breaks(
        check("lock-again"),
        "mistake=forget-prepared&latency=constant",
        TRANSFER,
        Bounds { crashes: 1, restarts: 1, ..Bounds::CALM },
        LOCKED,
        4,
    ),
    holds(
        check("copies-agree"),
        "coordinators=3",
        TRANSFER,
        Bounds { crashes: 1, timers: Timers::AtMost(1), ..Bounds::CALM },
        AGREEMENT,
        21594,
    ),
    holds(
        check("takes-over"),
        "coordinators=3",
        TRANSFER,
        Bounds { opening: CRASH_AFTER_PROPOSAL, timers: Timers::AtMost(1), ..Bounds::CALM },
        AGREEMENT,
        32160,
    ),
    holds(check("saga-atomic"), "protocol=saga", TRANSFER, UNRELIABLE_AND_CRASH, ATOMIC, 3620),
    holds(check("saga-keeps-money"), "protocol=saga", TRANSFER, UNRELIABLE_AND_CRASH, MONEY, 3620),
    breaks(
        check("saga-seen"),
        "protocol=saga&latency=constant",
        TRANSFER_AND_AUDIT,
        Bounds::CALM,
        ISOLATED,
        11,
    ),
    // This check fits the page's limit on search states only because Nodes 2 and 3 are
    // interchangeable: states that differ only by swapping them are explored once.
    holds(
        check("three-agree"),
        "protocol=basic&participants=3",
        &["share.C.N1.1000"],
        UNRELIABLE_AND_CRASH,
        AGREEMENT,
        129322,
    ),
];
