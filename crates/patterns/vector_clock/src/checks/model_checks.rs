//! The model checks that **All orderings** offers. Each check tests a guarantee in every order of
//! events, with its own commands and limits on faults. The titles of the checks are in
//! `violations.rs`.

use super::guarantees::{CAUSAL, COMPLETE, CONVERGED, GROWS, NO_MORE, OWNER, SAME};
use super::violations::check;
use crate::kit::tables::{CRASH, LOSS, TWICE, breaks, holds};
use crate::lesson::{Bounds, Check};

const LOSS_AND_DUPLICATE: Bounds = Bounds { drops: 1, duplicates: 1, ..Bounds::CALM };

const LIKES: &[&str] = &["like.S1.B", "like.S2.C", "sync.S1", "sync.S2", "sync.S1"];
const THREE_SERVERS: &[&str] =
    &["like.S1.B", "like.S2.C", "sync.S1", "sync.S2", "sync.S3", "sync.S1"];
const SYNC_BETWEEN_LIKES: &[&str] =
    &["like.S1.B", "sync.S1", "like.S2.C", "like.S1.D", "sync.S2", "sync.S1"];
const UNLIKE: &[&str] = &["like.S1.B", "sync.S1", "unlike.S2.B", "sync.S2", "like.S1.B", "sync.S1"];
const REPLY: &[&str] = &["comment.S1.B.Where to", "comment.S2.C.To the lake", "sync.S2"];

/// The model checks. `holds` proves a guarantee by exhaustive search, and `breaks` finds a shortest
/// counterexample. The last argument is the expected number of states (`holds`) or steps
/// (`breaks`).
///
/// Gossip is off so that runs terminate. Commands keep their order, but each may happen at any
/// moment. The messages of a sync may arrive in any order, before or after later commands.
pub(crate) const CHECKS: &[Check] = &[
    holds(check("complete"), "gossip=off", LIKES, LOSS_AND_DUPLICATE, COMPLETE, 245),
    holds(
        check("complete-between"),
        "gossip=off&users=4",
        SYNC_BETWEEN_LIKES,
        LOSS_AND_DUPLICATE,
        COMPLETE,
        376,
    ),
    holds(check("unlikes"), "gossip=off", UNLIKE, LOSS_AND_DUPLICATE, COMPLETE, 454),
    holds(
        check("unlikes-set"),
        "gossip=off&merge=set-of-users",
        UNLIKE,
        LOSS_AND_DUPLICATE,
        COMPLETE,
        454,
    ),
    holds(check("converged"), "gossip=off", LIKES, Bounds::CALM, CONVERGED, 29),
    holds(check("same-loss"), "servers=3&gossip=off", THREE_SERVERS, LOSS, SAME, 9_508),
    holds(check("no-more-twice"), "servers=3&gossip=off", THREE_SERVERS, TWICE, NO_MORE, 29_411),
    holds(
        check("set-loss"),
        "servers=3&gossip=off&merge=set-of-users",
        THREE_SERVERS,
        LOSS,
        COMPLETE,
        9_508,
    ),
    holds(check("causal"), "servers=3&gossip=off", REPLY, LOSS_AND_DUPLICATE, CAUSAL, 5_561),
    holds(check("new-entry"), "disk=lost&gossip=off", LIKES, CRASH, OWNER, 396),
    breaks(check("add"), "gossip=off&merge=add", LIKES, Bounds::CALM, NO_MORE, 6),
    breaks(
        check("last-writer-wins"),
        "gossip=off&merge=last-writer-wins",
        LIKES,
        Bounds::CALM,
        COMPLETE,
        4,
    ),
    breaks(check("not-causal"), "servers=3&gossip=off&causal=off", REPLY, Bounds::CALM, CAUSAL, 4),
    breaks(
        check("by-entry"),
        "gossip=off&mistake=compare-by-sum",
        LIKES,
        Bounds::CALM,
        CONVERGED,
        8,
    ),
    breaks(check("keep-larger"), "gossip=off&mistake=overwrite", LIKES, Bounds::CALM, GROWS, 4),
    breaks(
        check("old-entry"),
        "disk=lost&gossip=off&mistake=reuse-slot",
        &["like.S1.B", "sync.S1"],
        CRASH,
        OWNER,
        5,
    ),
    breaks(check("own-entry"), "gossip=off&mistake=shared-slot", LIKES, Bounds::CALM, COMPLETE, 2),
];
