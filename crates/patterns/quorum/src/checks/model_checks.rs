//! The model checks that **Proofs** offers. The last argument of each is its expected
//! result: the number of states for `holds`, or the length of the counterexample for `breaks`.

use super::guarantees::{DURABLE, FRESH, LINEARIZABLE};
use lesson::Bounds;
use lesson::kit::tables::{CRASH, LOSS, TWICE, breaks, holds};
use pieces::{ModelChecks, model_checks};

/// The model checks. Each either shows that a guarantee holds in every order of events within its
/// bounds, or finds the shortest run that violates it.
pub(crate) const CHECKS: ModelChecks = model_checks![
    (
        "fresh-in-every-order",
        holds(
            "R + W > N: no read is out of date, whatever the order",
            "n=3&r=2&w=2&read_repair=off",
            &["write.A.penicillin", "read.B"],
            Bounds::CALM,
            FRESH,
            3538,
        ),
    ),
    (
        "fresh-despite-loss",
        holds(
            "R + W > N: no read is out of date when a message is lost",
            "n=2&r=1&w=2",
            &["write.A.penicillin", "read.B"],
            LOSS,
            FRESH,
            570,
        ),
    ),
    (
        "fresh-twice",
        holds(
            "R + W > N: no read is out of date when a message comes twice",
            "n=2&r=2&w=1",
            &["write.A.penicillin", "read.B"],
            TWICE,
            FRESH,
            2684,
        ),
    ),
    (
        "durable-crash",
        holds(
            "A crash and a restart lose no confirmed write",
            "n=3&r=2&w=2&read_repair=off",
            &["write.A.penicillin"],
            CRASH,
            DURABLE,
            164,
        ),
    ),
    (
        "write-back",
        holds(
            "With write-back, two clinics behave like a single copy",
            "n=2&r=1&w=2&write_back=on",
            &["write.A.penicillin", "read.B"],
            Bounds::CALM,
            LINEARIZABLE,
            23370,
        ),
    ),
    (
        "stale",
        breaks(
            "R + W ≤ N: a read misses the confirmed write",
            "n=3&r=1&w=1",
            &["write.A.penicillin", "read.B"],
            Bounds::CALM,
            FRESH,
            6,
        ),
    ),
    (
        "new-then-old",
        breaks(
            "Without write-back, one read sees what the next one misses",
            "n=3&r=2&w=2&read_repair=off",
            &["write.A.penicillin", "read.B", "read.C"],
            Bounds::CALM,
            LINEARIZABLE,
            12,
        ),
    ),
    (
        "save-first",
        breaks(
            "Broken rule: acknowledged before it is on disk",
            "n=2&r=1&w=2&mistake=forgetful",
            &["write.A.penicillin"],
            CRASH,
            DURABLE,
            5,
        ),
    ),
    (
        "count-once",
        breaks(
            "Broken rule: a second acknowledgement counts again",
            "n=3&r=2&w=2&mistake=count-duplicates",
            &["write.A.penicillin"],
            TWICE,
            DURABLE,
            5,
        ),
    ),
];
