//! The model checks that **Proofs** offers. The last argument of each is its expected
//! result: the number of states for `expect_holds`, or the length of the counterexample for
//! `expect_violation`.

use super::guarantees::{DURABLE, FRESH, LINEARIZABLE};
use lesson::Bounds;
use lesson::kit::tables::{
    ONE_CRASH, ONE_DUPLICATE, ONE_LOST_MESSAGE, expect_holds, expect_violation,
};
use pieces::{ModelChecks, model_checks};

/// The model checks. Each either shows that a guarantee holds in every order of events within its
/// bounds, or finds the shortest run that violates it.
pub(crate) const CHECKS: ModelChecks = model_checks![
    (
        "fresh-in-every-order",
        expect_holds(
            "R + W > N: no read is out of date, whatever the order",
            "n=3&r=2&w=2&read_repair=off",
            &["write.A.penicillin", "read.B"],
            Bounds::NO_FAULTS_OR_TIMERS,
            FRESH,
            3538,
        ),
    ),
    (
        "fresh-despite-loss",
        expect_holds(
            "R + W > N: no read is out of date when a message is lost",
            "n=2&r=1&w=2",
            &["write.A.penicillin", "read.B"],
            ONE_LOST_MESSAGE,
            FRESH,
            570,
        ),
    ),
    (
        "fresh-twice",
        expect_holds(
            "R + W > N: no read is out of date when a message comes twice",
            "n=2&r=2&w=1",
            &["write.A.penicillin", "read.B"],
            ONE_DUPLICATE,
            FRESH,
            2684,
        ),
    ),
    (
        "durable-crash",
        expect_holds(
            "A crash and a restart lose no confirmed write",
            "n=3&r=2&w=2&read_repair=off",
            &["write.A.penicillin"],
            ONE_CRASH,
            DURABLE,
            164,
        ),
    ),
    (
        "write-back",
        expect_holds(
            "With write-back, two clinics behave like a single copy",
            "n=2&r=1&w=2&write_back=on",
            &["write.A.penicillin", "read.B"],
            Bounds::NO_FAULTS_OR_TIMERS,
            LINEARIZABLE,
            23370,
        ),
    ),
    (
        "stale",
        expect_violation(
            "R + W ≤ N: a read misses the confirmed write",
            "n=3&r=1&w=1",
            &["write.A.penicillin", "read.B"],
            Bounds::NO_FAULTS_OR_TIMERS,
            FRESH,
            6,
        ),
    ),
    (
        "new-then-old",
        expect_violation(
            "Without write-back, one read sees what the next one misses",
            "n=3&r=2&w=2&read_repair=off",
            &["write.A.penicillin", "read.B", "read.C"],
            Bounds::NO_FAULTS_OR_TIMERS,
            LINEARIZABLE,
            12,
        ),
    ),
    (
        "save-first",
        expect_violation(
            "Broken rule: acknowledged before it is on disk",
            "n=2&r=1&w=2&mistake=forgetful",
            &["write.A.penicillin"],
            ONE_CRASH,
            DURABLE,
            5,
        ),
    ),
    (
        "count-once",
        expect_violation(
            "Broken rule: a second acknowledgement counts again",
            "n=3&r=2&w=2&mistake=count-duplicates",
            &["write.A.penicillin"],
            ONE_DUPLICATE,
            DURABLE,
            5,
        ),
    ),
];
