//! The model checks that **All orderings** offers. Each check tests a guarantee in every order of
//! events, with its own commands and limits on faults. The titles of the checks are in
//! `violations.rs`.

use super::guarantees::{
    CONVERGED, COUNTED, GROWS, KEEPS, LAWS, NOT_OVERSOLD, SAME, TRUE_CONFLICTS,
};
use super::violations::check;
use crate::kit::tables::{CRASH, LOSS, TWICE, breaks, holds};
use crate::lesson::{Bounds, Check};

const LOSS_AND_DUPLICATE: Bounds = Bounds { drops: 1, duplicates: 1, ..Bounds::CALM };

const CONFLICT: &[&str] = &["receive.A.20", "ship.B.40", "receive.A.10", "sync.A", "sync.B"];
const THREE_WAREHOUSES: &[&str] = &["receive.A.20", "ship.B.40", "sync.A", "ship.C.25", "sync.C"];
const CLERKS: &[&str] = &["look.K1.A", "look.K2.A", "in.K1.A.20", "out.K2.A.40", "sync.A"];
const BLIND: &[&str] = &["in.K1.A.10", "in.K1.A.20", "look.K1.A", "out.K1.A.5", "sync.A"];
const CHAIN: &[&str] = &["receive.A.20", "sync.A", "receive.B.10", "sync.B", "ship.C.30", "sync.C"];
const LAST_ITEM: &[&str] = &["ship.A.1", "ship.B.1", "sync.A"];

/// The model checks. `holds` proves a guarantee by exhaustive search, and `breaks` finds a shortest
/// counterexample. The last argument is the expected number of states (`holds`) or steps
/// (`breaks`).
///
/// Periodic syncs are off so that runs terminate. Commands keep their order, but each may happen at
/// any time. Messages may arrive in any order, before or after later commands.
pub(crate) const CHECKS: &[Check] = &[
    holds(check("keeps"), "warehouses=2&sync=off", CONFLICT, LOSS_AND_DUPLICATE, KEEPS, 125),
    holds(
        check("counted"),
        "warehouses=2&sync=off&scheme=dotted",
        CONFLICT,
        LOSS_AND_DUPLICATE,
        COUNTED,
        125,
    ),
    holds(check("true-conflicts"), "sync=off", THREE_WAREHOUSES, LOSS, TRUE_CONFLICTS, 1_010),
    holds(check("laws"), "sync=off&scheme=dotted", THREE_WAREHOUSES, TWICE, LAWS, 4_360),
    holds(check("converged"), "warehouses=2&sync=off", CONFLICT, Bounds::CALM, CONVERGED, 20),
    holds(check("grows"), "warehouses=2&sync=off&scheme=dotted", CONFLICT, CRASH, GROWS, 235),
    holds(
        check("clerks-dotted"),
        "warehouses=2&clerks=2&sync=off&scheme=dotted",
        CLERKS,
        LOSS,
        KEEPS,
        8_405,
    ),
    holds(
        check("blind-dotted"),
        "warehouses=2&clerks=1&sync=off&scheme=dotted",
        BLIND,
        TWICE,
        TRUE_CONFLICTS,
        64_008,
    ),
    breaks(
        check("last-writer-wins"),
        "warehouses=2&sync=off&scheme=last-writer-wins",
        CONFLICT,
        Bounds::CALM,
        KEEPS,
        5,
    ),
    breaks(check("clerks"), "warehouses=2&clerks=2&sync=off", CLERKS, Bounds::CALM, KEEPS, 6),
    breaks(check("blind"), "warehouses=2&clerks=1&sync=off", BLIND, Bounds::CALM, KEEPS, 4),
    breaks(check("pruned"), "prune=2&sync=off", CHAIN, Bounds::CALM, TRUE_CONFLICTS, 8),
    breaks(
        check("priority"),
        "warehouses=2&sync=off&resolve=priority",
        CONFLICT,
        Bounds::CALM,
        COUNTED,
        5,
    ),
    breaks(
        check("last-piece"),
        "warehouses=2&sync=off&opening=1",
        LAST_ITEM,
        Bounds::CALM,
        NOT_OVERSOLD,
        4,
    ),
    breaks(
        check("movements-once"),
        "warehouses=2&sync=off&mistake=sum-stocks",
        CONFLICT,
        Bounds::CALM,
        COUNTED,
        5,
    ),
    breaks(
        check("replace-what-was-read"),
        "warehouses=2&clerks=1&sync=off&scheme=dotted&mistake=replace-all",
        BLIND,
        Bounds::CALM,
        KEEPS,
        4,
    ),
    breaks(
        check("same-for-all"),
        "warehouses=2&sync=off&mistake=prefer-own",
        CONFLICT,
        Bounds::CALM,
        SAME,
        6,
    ),
    breaks(
        check("by-entry"),
        "warehouses=2&sync=off&mistake=compare-by-sum",
        CONFLICT,
        Bounds::CALM,
        KEEPS,
        5,
    ),
];
