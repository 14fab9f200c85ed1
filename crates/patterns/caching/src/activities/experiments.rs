//! The experiments: prepared runs, each of which shows one claim of `text/about.rs` or a broken
//! rule.

use lesson::StudyDefaults;
use pieces::{Experiment, Experiments, experiments};

pub(crate) const EXPERIMENTS: Experiments = experiments![
    Experiment::claim(
        1,
        "lifetime",
        "How long should a copy live?",
        "Ana reads 40 times, and the cache never hears of the sale. Watch the counts above the \
         scene: 2 queries, but 20 stale reads. Then set the lifetime to 1\u{a0}s.",
        "on_write=nothing&skip=all&do=100ms.browse.A.40~300ms.write.B.30",
    ),
    Experiment::claim(
        2,
        "crossed-updates",
        "Two updates arrive out of order",
        "Watch the cache at 620\u{a0}ms. The Update to $35 arrives after the newer one to $30, so \
         Ben sees $35. Leases do not help, but deleting on a write does.",
        "on_write=update&skip=all\
         &do=0.delay.A-C.1.500ms~100ms.write.A.35~300ms.write.B.30~1s.read.B",
    ),
    Experiment::claim(
        3,
        "lost-delete",
        "A Delete is lost",
        "Watch the cache after 520\u{a0}ms. It never hears of the sale, so Ana sees $40 until the \
         copy expires. With the lifetime switched off, she would see $40 forever.",
        "leases=on&skip=all&do=0.drop.B-C.1~100ms.read.A~500ms.write.B.30~1s.read.A~7s.read.A",
    ),
    Experiment::mistake(
        "delete-first",
        "Why not delete first?",
        "The Delete arrives before the slow Write. Watch Ana's read in between: it refills the \
         cache with $40 under a valid lease, and no Delete follows.",
        "leases=on&off=db-first&skip=all\
         &do=0.delay.B-D.1.500ms~100ms.write.B.30~200ms.read.A~1s.read.A",
    ),
    Experiment::claim(
        4,
        "cold-start",
        "The cache restarts empty",
        "Watch the database at 1\u{a0}s. All 20 reads miss, and the last waits over 2\u{a0}s. With \
         leases, one query serves them all.",
        "skip=all&do=100ms.read.A~500ms.crash.C~800ms.restart.C~1s.rush.B.20",
    ),
    Experiment::claim(
        5,
        "holder-crashes",
        "The lease holder crashes",
        "Server A crashes with the token. Watch Ben, who is told to wait until the lease expires \
         after 1\u{a0}s. Without leases, he would have the price in 140\u{a0}ms.",
        "leases=on&skip=all&do=100ms.read.A~150ms.crash.A~200ms.read.B",
    ),
];

/// The defaults for **Compare settings** and **Many runs**.
pub(crate) const STUDY: StudyDefaults =
    StudyDefaults { compared_setting: Some("on_write"), many_runs_query: "" };
