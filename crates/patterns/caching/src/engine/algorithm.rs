//! The ids of the pseudocode's lines, and the rules. A rule is a line that the learner can switch
//! off. It names the guarantee that then breaks, a run that shows it, and a check that finds the
//! shortest such run.

use crate::checks::guarantees::{BOUNDED, NO_STALE_SET, ONE_FILL};
use crate::checks::model_checks::{NO_FAULTS, READ_AND_WRITE, TWO_READS};
use lesson::algorithm::rule_options;
use lesson::kit::tables::shortest_violation;
use lesson::{Rule, lines};
use pieces::rule;

lines! {
    /// The named lines of the pseudocode, in the order that exports and links use.
    pub(crate) enum Line {
        OnRead = "on-read",
        OnHit = "on-hit",
        OnMiss = "on-miss",
        OnWait = "on-wait",
        Bypass = "bypass",
        OnRow = "on-row",
        Fill = "fill",
        Fail = "fail",
        OnChange = "on-change",
        DbFirst = "db-first",
        TellCache = "tell-cache",
        OnGet = "on-get",
        Hit = "hit",
        Wait = "wait",
        Miss = "miss",
        OnSet = "on-set",
        CheckToken = "check-token",
        Store = "store",
        OnUpdate = "on-update",
        OnDelete = "on-delete",
        Revoke = "revoke",
        LeaseExpiry = "lease-expiry",
        Expire = "expire",
        OnQuery = "on-query",
        Answer = "answer",
        Save = "save",
    }
}

/// The values that the setting `off` accepts in links.
pub(crate) const OFF_VALUES: &[(&str, &str)] = &rule_options(&RULES);

const SLOW_FILL: &str =
    "leases=on&skip=all&do=0.delay.A-C.2.500ms~100ms.read.A~400ms.write.B.30~1s.read.B";

/// A rule's index is its bit in the value of `off`, so new rules go at the end.
pub(crate) static RULES: [Rule; 6] = [
    Rule {
        check: shortest_violation(
            "leases=on&off=db-first",
            READ_AND_WRITE,
            NO_FAULTS,
            NO_STALE_SET,
            10,
        ),
        ..rule(
            "db-first",
            NO_STALE_SET,
            "Until the write is saved, a reader can refill the cache with the old price.",
            "leases=on&skip=all&do=0.delay.B-D.1.500ms~100ms.write.B.30~200ms.read.A~1s.read.A",
        )
    },
    Rule {
        check: shortest_violation("leases=on&off=wait", TWO_READS, NO_FAULTS, ONE_FILL, 4),
        ..rule(
            "wait",
            ONE_FILL,
            "One reader is enough to refill the cache, and the others would only add load.",
            "leases=on&skip=all&do=100ms.rush.A.8",
        )
    },
    Rule {
        check: shortest_violation(
            "leases=on&off=check-token",
            READ_AND_WRITE,
            NO_FAULTS,
            NO_STALE_SET,
            11,
        ),
        ..rule(
            "check-token",
            NO_STALE_SET,
            "A Set without a valid token may carry a price from before the last write.",
            SLOW_FILL,
        )
    },
    Rule {
        check: shortest_violation(
            "leases=on&off=revoke",
            READ_AND_WRITE,
            NO_FAULTS,
            NO_STALE_SET,
            11,
        ),
        ..rule(
            "revoke",
            NO_STALE_SET,
            "A reader that missed before the Delete may have read the old price.",
            SLOW_FILL,
        )
    },
    // The model checker ignores durations, so it cannot check `BOUNDED`.
    rule(
        "lease-expiry",
        BOUNDED,
        "The TTL starts when a Set arrives, so the time until then needs a limit too. A crashed \
         holder would also keep every other reader waiting.",
        "leases=on&on_write=nothing&skip=all\
         &do=0.delay.A-C.2.7s~100ms.read.A~400ms.write.B.30~8s.read.B",
    ),
    rule(
        "expire",
        BOUNDED,
        "A Delete can be lost, and then only the TTL removes the stale copy.",
        "skip=all&do=0.drop.B-C.1~100ms.read.A~500ms.write.B.30~1s.read.A~7s.read.A",
    ),
];
