//! The model checks that **All orderings** offers. The last argument of each is its expected
//! result: the number of states for `holds`, or the length of the counterexample for `breaks`. The
//! titles are in `text/guarantees.rs`.

use super::guarantees::{DURABLE, FRESH, LINEARIZABLE};
use crate::kit::tables::{CRASH, LOSS, TWICE, breaks, holds};
use crate::lesson::{Bounds, Check};
use crate::text::check;

/// The model checks. Each either shows that a guarantee holds in every order of events within its
/// bounds, or finds the shortest run that violates it.
pub(crate) const CHECKS: &[Check] = &[
    holds(
        check("fresh-in-every-order"),
        "n=3&r=2&w=2&read_repair=off",
        &["write.A.penicillin", "read.B"],
        Bounds::CALM,
        FRESH,
        3538,
    ),
    holds(
        check("fresh-despite-loss"),
        "n=2&r=1&w=2",
        &["write.A.penicillin", "read.B"],
        LOSS,
        FRESH,
        570,
    ),
    holds(
        check("fresh-twice"),
        "n=2&r=2&w=1",
        &["write.A.penicillin", "read.B"],
        TWICE,
        FRESH,
        2684,
    ),
    holds(
        check("durable-crash"),
        "n=3&r=2&w=2&read_repair=off",
        &["write.A.penicillin"],
        CRASH,
        DURABLE,
        164,
    ),
    holds(
        check("write-back"),
        "n=2&r=1&w=2&write_back=on",
        &["write.A.penicillin", "read.B"],
        Bounds::CALM,
        LINEARIZABLE,
        23370,
    ),
    breaks(
        check("stale"),
        "n=3&r=1&w=1",
        &["write.A.penicillin", "read.B"],
        Bounds::CALM,
        FRESH,
        6,
    ),
    breaks(
        check("new-then-old"),
        "n=3&r=2&w=2&read_repair=off",
        &["write.A.penicillin", "read.B", "read.C"],
        Bounds::CALM,
        LINEARIZABLE,
        12,
    ),
    breaks(
        check("save-first"),
        "n=2&r=1&w=2&mistake=forgetful",
        &["write.A.penicillin"],
        CRASH,
        DURABLE,
        7,
    ),
    breaks(
        check("count-once"),
        "n=3&r=2&w=2&mistake=count-duplicates",
        &["write.A.penicillin"],
        TWICE,
        DURABLE,
        5,
    ),
];
