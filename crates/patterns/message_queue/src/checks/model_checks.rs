//! The model checks (**Proofs** in the lab), with their bounds.

use super::guarantees::{FORWARD, IN_ORDER, ONCE};
use lesson::kit::tables::{Commands, expect_holds, expect_violation};
use lesson::{Bounds, Check, TimerModel};
use pieces::{ModelChecks, model_checks};

pub(crate) const TWO_ORDERS: Commands = &["order.S.Ana", "order.S.Ana"];

/// Returns the bounds of a search that starts once both orders are in the log, and Packer 1 has got
/// the first one and made `moves`. Three timers let a session expire and two orders be packed.
///
/// A counterexample becomes a link only if each node's timers can fire in its order. So Packer 2's
/// session starts last, and the checks that expect one pack faster than a heartbeat.
macro_rules! takeover {
    ($($moves:expr),+) => {{
        let opening = &[
            "deliver.P1-B.Poll",
            "command.S", "deliver.S-B.Order", "deliver.B-S.Stored", "deliver.B-P1.Record",
            "command.S", "deliver.S-B.Order", "deliver.B-S.Stored",
            $($moves,)+
            "deliver.P2-B.Poll",
        ];
        Bounds {
            opening_moves: opening,
            max_crashes: 1,
            timers: TimerModel::AtMost(3),
            ..Bounds::NO_FAULTS_OR_TIMERS
        }
    }};
}

const PACKS: &str = "timer.P1.Pack";
pub(crate) const PACKED: Bounds = takeover!(PACKS);
pub(crate) const COMMITTED: Bounds =
    takeover!(PACKS, "deliver.P1-D.Ship", "deliver.D-P1.ACK", "deliver.P1-B.Commit");
const CLAIMED: Bounds = takeover!("deliver.P1-B.Commit", "deliver.B-P1.Committed", PACKS);

const fn survives(title: &'static str, guarantee: &'static str) -> Check {
    expect_holds(title, "partitions=1", TWO_ORDERS, PACKED, guarantee, 44_945)
}

const fn commit_first(title: &'static str) -> Check {
    expect_violation(
        title,
        "commit=before&partitions=1&work=100ms",
        TWO_ORDERS,
        CLAIMED,
        IN_ORDER,
        19,
    )
}

pub(crate) const CHECKS: ModelChecks = model_checks![
    ("once", survives("One parcel despite a takeover and a crash", ONCE)),
    ("in-order", survives("Parcels stay in order despite a takeover and a crash", IN_ORDER)),
    ("forward", survives("No offset moves back despite a takeover and a crash", FORWARD)),
    ("commit-first", commit_first("Committing first lets a later order overtake")),
];
