//! The prepared runs: the experiments, the parameter sweeps of **Many runs**, and the defaults of
//! **Measure**. The experiments' titles and hints are in `text/experiments.rs`.

use crate::kit::tables::Experiments;
use crate::lesson::{Plot, Preset, Setting, Spacing, Study, Sweep};
use crate::text;

const EXPERIMENTS: Experiments = Experiments(text::EXPERIMENTS);

pub(crate) const PRESETS: &[Preset] = &[
    EXPERIMENTS.claim(
        1,
        "other-user",
        "latency=constant&skip=all&do=100ms.save.Ana.elm~150ms.reload.Ana.C~200ms.reload.Ben.C",
    ),
    EXPERIMENTS.claim(2, "leader-reads", "reads=leader"),
    EXPERIMENTS.claim(
        2,
        "wait-for-all",
        "replication=sync&reads=any&latency=constant&skip=all&\
         do=0.delay.A-C.1.500ms~100ms.save.Ana.elm~700ms.reload.Ben.C",
    ),
    EXPERIMENTS.claim(
        2,
        "follower-down",
        "replication=sync&latency=constant&skip=all&do=50ms.crash.C~100ms.save.Ana.elm",
    ),
    EXPERIMENTS.claim(
        2,
        "safe-but-stale",
        "replication=semi&latency=constant&skip=all&\
         do=0.delay.A-C.1.500ms~100ms.save.Ana.elm~400ms.reload.Ben.C",
    ),
    EXPERIMENTS.claim(
        3,
        "safe-failover",
        "replication=semi&latency=constant&skip=all&\
         do=0.drop.A-B.1~100ms.save.Ana.elm~350ms.crash.A~400ms.failover.M~700ms.reload.Ana.B",
    ),
    EXPERIMENTS.claim(4, "stay-available", STAY_AVAILABLE),
    EXPERIMENTS.claim(4, "stay-consistent", STAY_CONSISTENT),
    EXPERIMENTS.broken(
        "no-fencing",
        "replication=semi&latency=constant&off=fence&skip=all&\
         do=50ms.cut.M-A~100ms.failover.M~100ms.save.Ana.elm~200ms.save.Ben.pine",
    ),
    EXPERIMENTS.broken(
        "first-reply",
        "replication=semi&latency=constant&off=promote-newest&skip=all&\
         do=0.drop.A-B.1~100ms.save.Ana.elm~350ms.crash.A~400ms.failover.M~700ms.reload.Ana.B",
    ),
];

// These two experiment queries have names because the story's last chapter also links to them.

pub(crate) const STAY_AVAILABLE: &str = "latency=constant&skip=all&\
    do=50ms.split.A,Ana~100ms.failover.M~200ms.save.Ana.elm~200ms.save.Ben.pine~600ms.heal";
pub(crate) const STAY_CONSISTENT: &str = "replication=semi&latency=constant&skip=all&\
    do=50ms.split.A,Ana~100ms.failover.M~200ms.save.Ana.elm~200ms.save.Ben.pine~600ms.heal";

const MODES: &[Setting] = &[
    Setting { name: "asynchronous", link: "replication=async" },
    Setting { name: "semi-synchronous", link: "replication=semi" },
    Setting { name: "synchronous", link: "replication=sync" },
];

pub(crate) const SWEEPS: &[Sweep] = &[
    Sweep {
        name: "stale",
        title: "How often is a reload stale?",
        watch: "Ana reloads at a random follower 100 ms after “Saved”, without a session. Waiting \
                for one of the two followers only halves her risk.",
        claim: 2,
        base: "workload=reload&reads=any&latency=exponential&timeout=60s",
        over: "lag",
        values: &["50ms", "100ms", "200ms", "400ms", "800ms"],
        spacing: Spacing::Log,
        lines: MODES,
        plots: &[Plot::share("stale")],
        seeds: 200,
    },
    Sweep {
        name: "latency",
        title: "What does saving cost?",
        watch: "More followers make a semi-synchronous save faster, because it waits for the \
                fastest one. A synchronous save waits for the slowest.",
        claim: 2,
        base: "workload=reload&latency=exponential&timeout=60s",
        over: "nodes",
        values: &["2", "3", "4", "5"],
        spacing: Spacing::Linear,
        lines: MODES,
        plots: &[Plot::of("save_latency_ms")],
        seeds: 200,
    },
    Sweep {
        name: "lost",
        title: "How many saved changes does a failover lose?",
        watch: "Ana saves 20 times per second until the leader is cut off. Asynchronous \
                replication loses every change that was still on its way.",
        claim: 3,
        base: "workload=writes&latency=constant&timeout=60s",
        over: "lag",
        values: &["25ms", "100ms", "200ms", "400ms"],
        spacing: Spacing::Linear,
        lines: MODES,
        plots: &[Plot::of("lost_writes")],
        seeds: 40,
    },
];

/// Returns the defaults of **Measure**: the setting to compare, and the settings under which to
/// measure.
pub(crate) fn study() -> Study {
    Study { compare: Some("replication"), measure: "workload=reload&latency=exponential" }
}
