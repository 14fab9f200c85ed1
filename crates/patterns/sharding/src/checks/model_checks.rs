//! The model checks that **Proofs** offers, with their titles and bounds.

use super::guarantees::{FRESH, KEPT, MINIMAL, ONE_OWNER, SETTLED};
use lesson::kit::tables::{Commands, expect_holds, expect_violation};
use lesson::{Bounds, TimerModel};
use pieces::{ModelChecks, model_checks};

/// The smallest settings under which a cart moves. When Node C joins, it takes the only cart from
/// Node A. The optional argument names a rule to switch off.
macro_rules! small {
    ($($off:literal)?) => {
        concat!("nodes=2&vnodes=1&carts=1" $(, "&off=", $off)?)
    };
}
pub(crate) use small;

/// Bounds for a search that starts as Node C joins. No cart moves to or from Node B, so it reports
/// Done before the search begins.
pub(crate) const JOINING: Bounds = Bounds {
    opening_moves: &["command.K", "deliver.K-B.NewMap", "deliver.B-K.Done"],
    ..Bounds::NO_FAULTS_OR_TIMERS
};
const FAULTY: Bounds =
    Bounds { max_drops: 1, max_duplicates: 1, max_crashes: 1, max_restarts: 1, ..JOINING };
const RESENDING: Bounds = Bounds { timers: TimerModel::AtMost(1), max_drops: 1, ..JOINING };
pub(crate) const DUPLICATING: Bounds = Bounds { max_duplicates: 1, ..JOINING };

pub(crate) const JOIN: Commands = &["join.K.C"];
pub(crate) const VIEW: Commands = &["join.K.C", "view.R.63"];
pub(crate) const ADD: Commands = &["join.K.C", "add.R.63.tea"];
const ADD_VIEW: Commands = &["join.K.C", "add.R.63.tea", "view.R.63"];
pub(crate) const LEAVE_VIEW: Commands = &["join.K.C", "leave.K.C", "view.R.63"];

/// The last argument of `expect_holds` is the expected number of states. That of `expect_violation`
/// is the number of moves in the shortest counterexample.
pub(crate) const CHECKS: ModelChecks = model_checks![
    (
        "fresh",
        expect_holds(
            "A view during a move misses nothing",
            small!(),
            ADD_VIEW,
            JOINING,
            FRESH,
            1_398
        )
    ),
    (
        "resend",
        expect_holds(
            "A view misses nothing after a loss and a resend",
            small!(),
            ADD_VIEW,
            RESENDING,
            FRESH,
            57_117,
        )
    ),
    (
        "leave",
        expect_holds(
            "A view misses nothing if the new node leaves at once",
            small!(),
            LEAVE_VIEW,
            JOINING,
            FRESH,
            1_802,
        )
    ),
    (
        "kept",
        expect_holds(
            "No item is lost to a loss, a duplicate and a crash",
            small!(),
            ADD,
            FAULTY,
            KEPT,
            49_048,
        )
    ),
    (
        "one-owner",
        expect_holds(
            "A cart never has two owners, despite faults",
            small!(),
            JOIN,
            FAULTY,
            ONE_OWNER,
            3_786
        )
    ),
    (
        "settled",
        expect_holds(
            "A move finishes in every order of messages",
            small!(),
            JOIN,
            DUPLICATING,
            SETTLED,
            159
        )
    ),
    (
        "minimal",
        expect_holds(
            "On a ring, carts move only to the new node",
            "nodes=2",
            JOIN,
            Bounds::NO_FAULTS_OR_TIMERS,
            MINIMAL,
            67
        )
    ),
    (
        "mod",
        expect_violation(
            "With hash mod N, carts move between old nodes",
            "nodes=2&placement=mod",
            JOIN,
            Bounds::NO_FAULTS_OR_TIMERS,
            MINIMAL,
            2,
        )
    ),
    (
        "check-owner",
        expect_violation(
            "Broken rule: a stale map is trusted",
            small!("check-owner"),
            VIEW,
            JOINING,
            FRESH,
            7
        )
    ),
    (
        "import-once",
        expect_violation(
            "Broken rule: a repeated handoff is stored again",
            small!("import-once"),
            ADD,
            DUPLICATING,
            KEPT,
            12,
        )
    ),
];
