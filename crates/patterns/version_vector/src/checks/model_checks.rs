//! The model checks that **Proofs** offers. Each check tests a guarantee in every order of
//! events, with its own commands and limits on faults.

use super::guarantees::{
    CONVERGED, COUNTED, GROWS, KEEPS, LAWS, NOT_OVERSOLD, SAME, TRUE_CONFLICTS,
};
use lesson::Bounds;
use lesson::kit::tables::{
    ONE_CRASH, ONE_DUPLICATE, ONE_LOST_MESSAGE, expect_holds, expect_violation,
};
use pieces::{ModelChecks, model_checks};

const LOSS_AND_DUPLICATE: Bounds =
    Bounds { max_drops: 1, max_duplicates: 1, ..Bounds::NO_FAULTS_OR_TIMERS };

const CONFLICT: &[&str] = &["receive.A.20", "ship.B.40", "receive.A.10", "sync.A", "sync.B"];
const THREE_WAREHOUSES: &[&str] = &["receive.A.20", "ship.B.40", "sync.A", "ship.C.25", "sync.C"];
const CLERKS: &[&str] = &["look.K1.A", "look.K2.A", "in.K1.A.20", "out.K2.A.40", "sync.A"];
const BLIND: &[&str] = &["in.K1.A.10", "in.K1.A.20", "look.K1.A", "out.K1.A.5", "sync.A"];
const CHAIN: &[&str] = &["receive.A.20", "sync.A", "receive.B.10", "sync.B", "ship.C.30", "sync.C"];
const LAST_ITEM: &[&str] = &["ship.A.1", "ship.B.1", "sync.A"];

/// The model checks. `expect_holds` proves a guarantee by exhaustive search, and `expect_violation`
/// finds a shortest counterexample. The last argument is the expected number of states
/// (`expect_holds`) or steps (`expect_violation`).
///
/// Periodic syncs are off so that runs terminate. Commands keep their order, but each may happen at
/// any time. Messages may arrive in any order, before or after later commands.
pub(crate) const CHECKS: ModelChecks = model_checks![
    (
        "keeps",
        expect_holds(
            "No write is lost unread, with a loss and a repeat",
            "warehouses=2&sync=off",
            CONFLICT,
            LOSS_AND_DUPLICATE,
            KEEPS,
            125
        )
    ),
    (
        "counted",
        expect_holds(
            "A warehouse that knows every movement is right",
            "warehouses=2&sync=off&scheme=dotted",
            CONFLICT,
            LOSS_AND_DUPLICATE,
            COUNTED,
            125,
        )
    ),
    (
        "true-conflicts",
        expect_holds(
            "Three warehouses: nothing that was replaced comes back",
            "sync=off",
            THREE_WAREHOUSES,
            ONE_LOST_MESSAGE,
            TRUE_CONFLICTS,
            1_010
        )
    ),
    (
        "laws",
        expect_holds(
            "Three warehouses with dots: syncs work in any order",
            "sync=off&scheme=dotted",
            THREE_WAREHOUSES,
            ONE_DUPLICATE,
            LAWS,
            4_360
        )
    ),
    (
        "converged",
        expect_holds(
            "After every exchange, both records are the same",
            "warehouses=2&sync=off",
            CONFLICT,
            Bounds::NO_FAULTS_OR_TIMERS,
            CONVERGED,
            20
        )
    ),
    (
        "grows",
        expect_holds(
            "A crash in between forgets no write",
            "warehouses=2&sync=off&scheme=dotted",
            CONFLICT,
            ONE_CRASH,
            GROWS,
            235
        )
    ),
    (
        "clerks-dotted",
        expect_holds(
            "With dots, two clerks at one warehouse lose nothing",
            "warehouses=2&clerks=2&sync=off&scheme=dotted",
            CLERKS,
            ONE_LOST_MESSAGE,
            KEEPS,
            8_405,
        )
    ),
    (
        "blind-dotted",
        expect_holds(
            "With dots, writes without reading bring nothing back",
            "warehouses=2&clerks=1&sync=off&scheme=dotted",
            BLIND,
            ONE_DUPLICATE,
            TRUE_CONFLICTS,
            64_008,
        )
    ),
    (
        "last-writer-wins",
        expect_violation(
            "With last write wins, a write is lost",
            "warehouses=2&sync=off&scheme=last-writer-wins",
            CONFLICT,
            Bounds::NO_FAULTS_OR_TIMERS,
            KEEPS,
            5,
        )
    ),
    (
        "clerks",
        expect_violation(
            "Without dots, two clerks at one warehouse lose a write",
            "warehouses=2&clerks=2&sync=off",
            CLERKS,
            Bounds::NO_FAULTS_OR_TIMERS,
            KEEPS,
            6
        )
    ),
    (
        "blind",
        expect_violation(
            "Without dots, a write without reading replaces another",
            "warehouses=2&clerks=1&sync=off",
            BLIND,
            Bounds::NO_FAULTS_OR_TIMERS,
            KEEPS,
            4
        )
    ),
    (
        "pruned",
        expect_violation(
            "A pruned vector reports a false conflict",
            "prune=2&sync=off",
            CHAIN,
            Bounds::NO_FAULTS_OR_TIMERS,
            TRUE_CONFLICTS,
            8
        )
    ),
    (
        "priority",
        expect_violation(
            "Priority ignores a movement that all have heard of",
            "warehouses=2&sync=off&resolve=priority",
            CONFLICT,
            Bounds::NO_FAULTS_OR_TIMERS,
            COUNTED,
            5,
        )
    ),
    (
        "last-piece",
        expect_violation(
            "Two warehouses ship the same last item",
            "warehouses=2&sync=off&opening=1",
            LAST_ITEM,
            Bounds::NO_FAULTS_OR_TIMERS,
            NOT_OVERSOLD,
            2,
        )
    ),
    (
        "movements-once",
        expect_violation(
            "Broken rule: added stocks count the opening stock twice",
            "warehouses=2&sync=off&mistake=sum-stocks",
            CONFLICT,
            Bounds::NO_FAULTS_OR_TIMERS,
            COUNTED,
            5,
        )
    ),
    (
        "replace-what-was-read",
        expect_violation(
            "Broken rule: a write replaces what was not read",
            "warehouses=2&clerks=1&sync=off&scheme=dotted&mistake=replace-all",
            BLIND,
            Bounds::NO_FAULTS_OR_TIMERS,
            KEEPS,
            4,
        )
    ),
    (
        "same-for-all",
        expect_violation(
            "Broken rule: each warehouse prefers its own version",
            "warehouses=2&sync=off&mistake=prefer-own",
            CONFLICT,
            Bounds::NO_FAULTS_OR_TIMERS,
            SAME,
            6,
        )
    ),
    (
        "by-entry",
        expect_violation(
            "Broken rule: vectors compared by their sums lose a write",
            "warehouses=2&sync=off&mistake=compare-by-sum",
            CONFLICT,
            Bounds::NO_FAULTS_OR_TIMERS,
            KEEPS,
            5,
        )
    ),
];
