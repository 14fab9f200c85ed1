//! The model checks that **Proofs** offers. Each check tests a guarantee in every order of
//! events, with its own commands and limits on faults.

use super::guarantees::{CAUSAL, COMPLETE, CONVERGED, GROWS, NO_MORE, OWNER, SAME};
use lesson::Bounds;
use lesson::kit::tables::{
    ONE_CRASH, ONE_DUPLICATE, ONE_LOST_MESSAGE, expect_holds, expect_violation,
};
use pieces::{ModelChecks, model_checks};

const LOSS_AND_DUPLICATE: Bounds =
    Bounds { max_drops: 1, max_duplicates: 1, ..Bounds::NO_FAULTS_OR_TIMERS };

const LIKES: &[&str] = &["like.S1.B", "like.S2.C", "sync.S1", "sync.S2", "sync.S1"];
const THREE_SERVERS: &[&str] =
    &["like.S1.B", "like.S2.C", "sync.S1", "sync.S2", "sync.S3", "sync.S1"];
const SYNC_BETWEEN_LIKES: &[&str] =
    &["like.S1.B", "sync.S1", "like.S2.C", "like.S1.D", "sync.S2", "sync.S1"];
const UNLIKE: &[&str] = &["like.S1.B", "sync.S1", "unlike.S2.B", "sync.S2", "like.S1.B", "sync.S1"];
const REPLY: &[&str] = &["comment.S1.B.Where to", "comment.S2.C.To the lake", "sync.S2"];

/// The model checks. `expect_holds` proves a guarantee by exhaustive search, and `expect_violation`
/// finds a shortest counterexample. The last argument is the expected number of states
/// (`expect_holds`) or steps (`expect_violation`).
///
/// Gossip is off so that runs terminate. Commands keep their order, but each may happen at any
/// moment. The messages of a sync may arrive in any order, before or after later commands.
pub(crate) const CHECKS: ModelChecks = model_checks![
    (
        "complete",
        expect_holds(
            "No like is missing, whatever is lost or arrives twice",
            "gossip=off",
            LIKES,
            LOSS_AND_DUPLICATE,
            COMPLETE,
            245
        )
    ),
    (
        "complete-between",
        expect_holds(
            "The same with an exchange between the likes",
            "gossip=off&users=4",
            SYNC_BETWEEN_LIKES,
            LOSS_AND_DUPLICATE,
            COMPLETE,
            376,
        )
    ),
    (
        "unlikes",
        expect_holds(
            "A counter shows likes less unlikes, whatever is lost or arrives twice",
            "gossip=off",
            UNLIKE,
            LOSS_AND_DUPLICATE,
            COMPLETE,
            454
        )
    ),
    (
        "unlikes-set",
        expect_holds(
            "In a set, a like stays that no unlike knew of",
            "gossip=off&merge=set-of-users",
            UNLIKE,
            LOSS_AND_DUPLICATE,
            COMPLETE,
            454,
        )
    ),
    (
        "converged",
        expect_holds(
            "After every exchange has arrived, both servers are identical",
            "gossip=off",
            LIKES,
            Bounds::NO_FAULTS_OR_TIMERS,
            CONVERGED,
            29
        )
    ),
    (
        "same-loss",
        expect_holds(
            "Three servers: the same version means the same likes, with a loss",
            "servers=3&gossip=off",
            THREE_SERVERS,
            ONE_LOST_MESSAGE,
            SAME,
            9_508
        )
    ),
    (
        "no-more-twice",
        expect_holds(
            "Three servers: a message that arrives twice does not count twice",
            "servers=3&gossip=off",
            THREE_SERVERS,
            ONE_DUPLICATE,
            NO_MORE,
            29_411
        )
    ),
    (
        "set-loss",
        expect_holds(
            "Three servers with a set of users: no like is missing, with a loss",
            "servers=3&gossip=off&merge=set-of-users",
            THREE_SERVERS,
            ONE_LOST_MESSAGE,
            COMPLETE,
            9_508,
        )
    ),
    (
        "causal",
        expect_holds(
            "Causal delivery: no reply is shown first, in any order",
            "servers=3&gossip=off",
            REPLY,
            LOSS_AND_DUPLICATE,
            CAUSAL,
            5_561
        )
    ),
    (
        "new-entry",
        expect_holds(
            "After a lost disk, no server is ahead of an entry's owner",
            "disk=lost&gossip=off",
            LIKES,
            ONE_CRASH,
            OWNER,
            396
        )
    ),
    (
        "add",
        expect_violation(
            "If the numbers are added, a like counts twice",
            "gossip=off&merge=add",
            LIKES,
            Bounds::NO_FAULTS_OR_TIMERS,
            NO_MORE,
            6
        )
    ),
    (
        "last-writer-wins",
        expect_violation(
            "If the last writer wins, a like is lost",
            "gossip=off&merge=last-writer-wins",
            LIKES,
            Bounds::NO_FAULTS_OR_TIMERS,
            COMPLETE,
            4,
        )
    ),
    (
        "not-causal",
        expect_violation(
            "Without causal delivery, a reply is shown first",
            "servers=3&gossip=off&causal=off",
            REPLY,
            Bounds::NO_FAULTS_OR_TIMERS,
            CAUSAL,
            4
        )
    ),
    (
        "by-entry",
        expect_violation(
            "Broken rule: versions compared by their sums are never merged",
            "gossip=off&mistake=compare-by-sum",
            LIKES,
            Bounds::NO_FAULTS_OR_TIMERS,
            CONVERGED,
            8,
        )
    ),
    (
        "keep-larger",
        expect_violation(
            "Broken rule: a copy that arrives replaces the own one",
            "gossip=off&mistake=overwrite",
            LIKES,
            Bounds::NO_FAULTS_OR_TIMERS,
            GROWS,
            4
        )
    ),
    (
        "old-entry",
        expect_violation(
            "Broken rule: an old entry is used again",
            "disk=lost&gossip=off&mistake=reuse-slot",
            &["like.S1.B", "sync.S1"],
            ONE_CRASH,
            OWNER,
            5,
        )
    ),
    (
        "own-entry",
        expect_violation(
            "Broken rule: two servers count in one entry",
            "gossip=off&mistake=shared-slot",
            LIKES,
            Bounds::NO_FAULTS_OR_TIMERS,
            COMPLETE,
            2
        )
    ),
];
