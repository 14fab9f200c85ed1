//! The experiments, such as the zombie that moves the flag back. Each shows one claim of
//! `text/about.rs` or a broken rule.

use lesson::StudyDefaults;
use pieces::{Experiment, Experiments, experiments};

pub(crate) const EXPERIMENTS: Experiments = experiments![
    Experiment::claim(
        1,
        "commit-first",
        "Committing first loses an order",
        "Watch the flag at 250 ms: it passes Ana's order before any packing. Packer 1 then \
         crashes, so no parcel ships, although the lag is 0. Set Commit to after, and the order \
         ships.",
        "commit=before&skip=all&do=100ms.order.S.Ana~600ms.crash.P1",
    ),
    Experiment::mistake(
        "commit-last",
        "Committing last repeats an order",
        "Watch the dock. Packer 1 crashes after it ships and before it commits, so the flag \
         stays, and Packer 2 ships Ana's order again. A dock that remembers its parcels would \
         skip the repeat.",
        "off=dedup&skip=all&do=100ms.order.S.Ana~975ms.crash.P1",
    ),
    Experiment::claim(
        2,
        "third-packer",
        "Does a third packer help?",
        "Watch Packer 3. Each partition has one owner, so it has nothing to do, and the rush ends \
         at 3.95 s, as with 2 packers. With 3 partitions, it ends at 1.95 s.",
        "packers=3&skip=all&do=100ms.rush.S.6",
    ),
    Experiment::mistake(
        "no-keys",
        "Without keys, orders overtake",
        "Watch Ana's orders land in different partitions. Packer 1 pauses, so her second order \
         ships first. Both are done at 1.55 s instead of 2.55 s, but out of order.",
        "off=by-key&skip=all&do=100ms.order.S.Ana~200ms.order.S.Ana~600ms.pause.P1~1.5s.resume.P1",
    ),
    Experiment::mistake(
        "zombie",
        "A zombie moves the flag back",
        "Watch partition 0 after 5 s. The broker accepts Packer 1's old commit, so offset 2 \
         becomes 1. Finished work is handed out again, and the dock has to skip it.",
        "off=fence&skip=all&do=100ms.order.S.Ana~200ms.order.S.Ana~600ms.pause.P1~5s.resume.P1",
    ),
    Experiment::mistake(
        "poison",
        "One order blocks a partition",
        "Watch partition 0. Packer 1 retries a bad address forever, so 4 good orders are stuck \
         behind it, and only Ben's 2 orders ship. With dead letters, all 6 good orders ship.",
        "off=dead-letter&skip=all&do=100ms.poison.S.Ana~200ms.rush.S.6",
    ),
];

/// The defaults for **Compare settings** and **Many runs**.
pub(crate) const STUDY: StudyDefaults =
    StudyDefaults { compared_setting: Some("packers"), many_runs_query: "" };
