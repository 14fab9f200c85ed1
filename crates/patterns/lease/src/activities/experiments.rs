//! The settings of the lease experiments, the **Many runs** sweep and the **Measure** defaults.
//!
//! Titles and hints are in `text/experiments.rs`. `story/chapters.rs` picks the experiments to suggest.

use crate::kit::tables::Experiments;
use crate::lesson::phrase::phrase_by_id;
use crate::lesson::{Plot, Preset, Setting, Spacing, Study, Sweep};
use crate::text::{self, EXPERIMENTS};

const BUILDER: Experiments = Experiments(EXPERIMENTS);

/// The experiments. Each demonstrates one of the pattern's numbered claims, or switches off one
/// rule of the algorithm.
///
/// With constant delays of 20 ms, the default lease has this timeline. Node A asks at 0, the
/// coordinator grants at 20 ms, and Node A holds the lease from 40 ms until 3.3 s on its own clock.
/// The coordinator reserves it until 5.02 s. Without a renewal, Node B is notified at 5.04 s and
/// holds the lease at 5.08 s.
pub(crate) const PRESETS: &[Preset] = &[
    BUILDER.claim(1, "one-sets", "latency=constant&skip=5~6~7~8"),
    BUILDER.claim(2, "renews", "latency=constant&skip=all&do=11s.update.A.95"),
    BUILDER.claim(3, "crashes", "latency=constant"),
    BUILDER.claim(4, "no-leases", "coordination=none&latency=constant&skip=4~5~6"),
    BUILDER.claim(
        5,
        "paused",
        "fencing=off&latency=constant&skip=all&do=1s.update.A.95~1.01s.pause.A~6s.update.B.96~\
         8s.resume.A~9s.read.T1.B",
    ),
    BUILDER.claim(
        5,
        "paused-fenced",
        "latency=constant&skip=all&do=1s.update.A.95~1.01s.pause.A~6s.update.B.96~8s.resume.A~\
         9s.read.T1.B",
    ),
    BUILDER.claim(
        5,
        "slow-write",
        "latency=constant&skip=all&do=1s.update.A.95~0.delay.A-S.2.7s~0.drop.A-S.3~0.drop.A-S.4~\
         1.5s.cut.A-L~6s.update.B.96",
    ),
    BUILDER.claim(
        6,
        "slow-clock",
        "skew=-40%&latency=constant&skip=all&do=1s.cut.A-L~5.15s.update.B.97~5.35s.read.T1.A",
    ),
    BUILDER.claim(
        6,
        "fast-coordinator",
        "latency=constant&skip=all&do=0.clock.L.0,170%~1s.cut.A-L",
    ),
    BUILDER.claim(6, "within-ratio", "skew=-30%&latency=constant&skip=all&do=1s.cut.A-L"),
    BUILDER.claim(
        6,
        "offset",
        "offset=-10s&latency=constant&skip=all&do=1s.cut.A-L~2s.clock.A.7s,100%",
    ),
    BUILDER.claim(7, "short", "lease=1s&workload=crash"),
    BUILDER.claim(7, "long", "lease=20s&workload=crash"),
    BUILDER.claim(
        8,
        "coordinator-down",
        "latency=constant&skip=all&do=1s.crash.L~4s.update.A.95~4.5s.update.B.96",
    ),
    BUILDER.claim(9, "one-of-three", "coordinator=replicated&latency=constant&do=1s.crash.L1"),
    BUILDER.claim(
        9,
        "two-of-three",
        "coordinator=replicated&latency=constant&skip=all&do=1s.crash.L1~1.5s.crash.L2",
    ),
    BUILDER.claim(
        10,
        "forgets",
        "latency=constant&skip=all&do=50ms.crash.B~1s.crash.L~1.5s.restart.L~1.6s.restart.B",
    ),
    BUILDER.claim(
        10,
        "reads-disk",
        "coordinator=durable&latency=constant&skip=all&do=50ms.crash.B~1s.crash.L~1.5s.restart.L~\
         1.6s.restart.B",
    ),
    BUILDER.claim(11, "stops-first", "latency=constant&skip=all&do=1s.cut.A-L~4s.update.A.95"),
    BUILDER.broken(
        "count-from-request",
        "mistake=from-answer&latency=constant&skip=all&do=0.delay.L-A.1.2.5s~30ms.cut.A-L",
    ),
    BUILDER.broken(
        "own-clock",
        "mistake=wall-clock&offset=-3s&latency=constant&skip=all&do=1s.cut.A-L",
    ),
    BUILDER.broken(
        "wait-after-crash",
        "mistake=no-wait&latency=constant&skip=all&do=50ms.crash.B~1s.crash.L~1.5s.restart.L~\
         1.6s.restart.B",
    ),
    BUILDER.broken(
        "no-late-renewal",
        "mistake=renew-expired&renew=3s&retry=2.7s&latency=constant&skip=all&do=0.delay.A-L.2.2.5s~\
         0.drop.A-L.3",
    ),
    BUILDER.broken(
        "reject-lower",
        "mistake=lower-tokens&latency=constant&skip=all&do=1s.update.A.95~1.01s.pause.A~\
         6s.update.B.96~8s.resume.A~9s.read.T1.B",
    ),
    BUILDER.broken(
        "growing-token",
        "mistake=same-token&latency=constant&skip=all&do=1s.update.A.95~1.01s.pause.A~\
         6s.update.B.96~8s.resume.A~9s.read.T1.B",
    ),
    BUILDER.claim(
        12,
        "two-writers",
        "coordination=none&latency=constant&skip=all&do=1s.update.A.95~1s.delay.A-S.1.100ms~\
         1.01s.update.B.97~2s.read.T1.A~2s.read.T2.B",
    ),
    BUILDER.claim(
        12,
        "one-writer",
        "latency=constant&skip=all&do=1s.update.A.95~1.01s.update.B.97~2s.read.T1.A~2s.read.T2.B",
    ),
    BUILDER.claim(
        13,
        "never-told",
        "latency=constant&skip=all&do=0.cut.L-B~1s.update.A.95~1.5s.update.B.97~2s.read.T2.B",
    ),
];

/// A sweep over the lease duration, which shows the benefit and the cost of a shorter lease.
pub(crate) const SWEEPS: &[Sweep] = &[Sweep {
    name: "duration",
    title: phrase_by_id("duration", text::SWEEPS).title,
    watch: phrase_by_id("duration", text::SWEEPS).text,
    claim: 7,
    base: "workload=crash",
    over: "lease",
    values: &["1s", "2s", "5s", "10s", "20s", "60s"],
    spacing: Spacing::Log,
    lines: &[
        Setting { name: "one coordinator", link: "" },
        Setting { name: "three coordinators", link: "coordinator=replicated" },
    ],
    plots: &[Plot::of("unavailable_ms").logarithmic(), Plot::of("renewals_per_min").logarithmic()],
    seeds: 100,
}];

/// The defaults of **Measure**: the setting to compare, and the settings under which to measure.
pub(crate) const STUDY: Study = Study { compare: Some("coordinator"), measure: "workload=crash" };
