//! The experiments, the parameter sweeps, and the defaults for "Compare settings" and "Many runs".
//! The titles and hints are in `text/experiments.rs` and `text/swim/experiments.rs`.

use crate::kit::tables::Experiments;
use crate::lesson::phrase::phrase_by_id;
use crate::lesson::{Plot, Preset, Setting, Spacing, Study, Sweep};
use crate::text::{self, PHRASES};

const EXPERIMENTS: Experiments = Experiments(PHRASES.experiments);

/// The experiments, in the order of their topics.
pub(crate) const PRESETS: &[Preset] = &[
    EXPERIMENTS.claim(
        1,
        "crash-found",
        "services=1&latency=constant&workload=empty&do=20s.crash.S1",
    ),
    EXPERIMENTS.claim(
        1,
        "crash-exponential",
        "services=1&latency=constant&workload=empty&model=exponential&do=20s.crash.S1",
    ),
    EXPERIMENTS.claim(
        2,
        "jitter-timeout",
        "services=2&workload=empty&model=timeout&timeout=1.6s&jitter=350ms&seed=2&\
         do=15s.jitter.S1~75s.calm.S1",
    ),
    EXPERIMENTS.claim(
        2,
        "jitter-phi",
        "services=2&workload=empty&jitter=350ms&seed=2&do=15s.jitter.S1~75s.calm.S1",
    ),
    EXPERIMENTS.claim(3, "alert-only", "workload=empty&do=4100ms.slow.S2~6100ms.calm.S2"),
    EXPERIMENTS.claim(
        4,
        "low-threshold",
        "phi=1&services=1&workload=probe&latency=exponential&delay=300ms",
    ),
    EXPERIMENTS.claim(
        4,
        "high-threshold",
        "phi=12&services=1&workload=probe&latency=exponential&delay=300ms",
    ),
    EXPERIMENTS.claim(
        5,
        "unlike-connections",
        "model=timeout&timeout=2s&action=alert&workload=probe&jitter=400ms&\
         do=0.jitter.S1~0.jitter.S2",
    ),
    EXPERIMENTS.claim(
        5,
        "alike-connections",
        "action=alert&workload=probe&services=2&latency=exponential&delay=250ms&phi=4",
    ),
    EXPERIMENTS.claim(
        6,
        "lost-heartbeats",
        "services=1&workload=probe&loss=25%&pause=3s&action=alert&seed=3",
    ),
    EXPERIMENTS.claim(
        7,
        "outage",
        "services=1&latency=constant&workload=empty&action=alert&\
         do=15s.stop.S1~35s.restore.S1~50s.stop.S1~90s.restore.S1",
    ),
    EXPERIMENTS.claim(8, "monitor-paused", "workload=empty&do=5200ms.freeze.M.5000"),
    EXPERIMENTS.claim(9, "constant-load", "detector=swim&members=20&periods=10&skip=all"),
    EXPERIMENTS.claim(
        9,
        "all-to-all",
        "detector=swim&probe=everybody&members=20&periods=10&skip=all",
    ),
    EXPERIMENTS.claim(
        10,
        "first-probe",
        "detector=swim&probe=random&members=50&periods=12&skip=all&do=2s.crash.M50",
    ),
    EXPERIMENTS.claim(10, "to-the-last", "detector=swim&skip=all&do=2s.crash.M8"),
    EXPERIMENTS.claim(
        11,
        "others-reach-it",
        "detector=swim&suspicion=0&skip=all&do=0.cut.M1-M2~0.cut.M2-M1~20s.heal",
    ),
    EXPERIMENTS.claim(
        11,
        "nobody-asked",
        "detector=swim&suspicion=0&k=0&skip=all&do=0.cut.M1-M2~0.cut.M2-M1~20s.heal",
    ),
    EXPERIMENTS.claim(12, "slow-refutes", "detector=swim&skip=all&do=2s.pause.M3~5s.resume.M3"),
    EXPERIMENTS.claim(
        12,
        "no-time",
        "detector=swim&suspicion=0&skip=all&do=2s.pause.M3~5s.resume.M3",
    ),
    EXPERIMENTS.claim(
        12,
        "partition",
        "detector=swim&skip=all&do=2s.split.M1,M2,M3,M4.M5,M6,M7,M8~45s.heal~90s.heal",
    ),
    EXPERIMENTS.claim(13, "with-failover", "services=1&workload=empty&start=30s&do=20s.stop.S1"),
    EXPERIMENTS.claim(
        13,
        "restart-alone",
        "services=1&workload=empty&start=30s&action=restart&do=20s.stop.S1",
    ),
    EXPERIMENTS.broken(
        "skip-outage",
        "mistake=learns-outage&services=1&latency=constant&workload=empty&action=alert&\
         do=15s.stop.S1~35s.restore.S1~50s.stop.S1~90s.restore.S1",
    ),
    EXPERIMENTS
        .broken("own-pause", "mistake=no-pause-guard&workload=empty&do=5200ms.freeze.M.5000"),
    EXPERIMENTS.broken(
        "true-tail",
        "mistake=naive-tail&phi=16&services=1&latency=constant&workload=empty&do=20s.crash.S1",
    ),
    EXPERIMENTS.broken(
        "newer-only",
        "mistake=counts-duplicates&dup=40%&workload=empty&services=2&do=9s.stop.S2",
    ),
    EXPERIMENTS.broken(
        "two-thresholds",
        "mistake=acts-on-alert&workload=empty&do=4100ms.slow.S2~6100ms.calm.S2",
    ),
    EXPERIMENTS.broken(
        "own-incarnation",
        "detector=swim&mistake=raise-others&skip=all&do=2s.pause.M3~4.76s.resume.M3",
    ),
    EXPERIMENTS.broken(
        "refute",
        "detector=swim&mistake=no-refutation&skip=all&do=2s.pause.M3~5s.resume.M3",
    ),
    EXPERIMENTS.broken(
        "later-wins",
        "detector=swim&mistake=alive-again&skip=all&do=2s.pause.M3~5s.resume.M3",
    ),
    EXPERIMENTS.broken(
        "new-instance",
        "detector=swim&mistake=same-life&skip=all&do=2s.crash.M8~40s.restart.M8",
    ),
    EXPERIMENTS.claim(
        5,
        "calm-crash",
        "phi=4&jitter=400ms&workload=probe&after=30s&seed=11&do=0.jitter.S3~0.jitter.S4",
    ),
    EXPERIMENTS.claim(
        5,
        "jittery-crash",
        "phi=4&jitter=400ms&workload=probe&after=30s&seed=11&do=0.jitter.S1~0.jitter.S2",
    ),
];

/// The parameter sweeps of both detectors.
pub(crate) const SWEEPS: &[Sweep] = &[
    Sweep {
        name: "threshold",
        title: phrase_by_id("threshold", text::SWEEPS).title,
        watch: phrase_by_id("threshold", text::SWEEPS).text,
        claim: 4,
        base: "workload=probe&action=alert&services=2&after=120s&latency=exponential&delay=250ms",
        over: "phi",
        values: &["0.5", "1", "2", "3", "4", "6", "8", "12"],
        spacing: Spacing::Linear,
        lines: &[
            Setting { name: "normal", link: "model=normal" },
            Setting { name: "logistic", link: "model=logistic" },
            Setting { name: "exponential", link: "model=exponential" },
        ],
        plots: &[
            Plot::of("detection_ms").logarithmic(),
            Plot::of("false_alarms_per_hour").logarithmic(),
        ],
        seeds: 60,
    },
    Sweep {
        name: "probing",
        title: phrase_by_id("probing", text::SWEEPS).title,
        watch: phrase_by_id("probing", text::SWEEPS).text,
        claim: 9,
        base: "detector=swim&workload=probe",
        over: "members",
        values: &["3", "5", "8", "12", "16"],
        spacing: Spacing::Linear,
        lines: &[
            Setting { name: "round-robin", link: "probe=round-robin" },
            Setting { name: "random", link: "probe=random" },
            Setting { name: "everybody", link: "probe=everybody" },
        ],
        plots: &[Plot::of("messages"), Plot::of("first_probe")],
        seeds: 30,
    },
    Sweep {
        name: "relays",
        title: phrase_by_id("relays", text::SWEEPS).title,
        watch: phrase_by_id("relays", text::SWEEPS).text,
        claim: 11,
        base: "detector=swim&workload=empty&members=20&periods=10",
        over: "k",
        values: &["0", "1", "2", "3", "4", "5"],
        spacing: Spacing::Linear,
        lines: &[
            Setting { name: "10 % lost", link: "loss=10%" },
            Setting { name: "20 % lost", link: "loss=20%" },
            Setting { name: "30 % lost", link: "loss=30%" },
        ],
        plots: &[Plot::of("unanswered"), Plot::of("messages")],
        seeds: 30,
    },
    Sweep {
        name: "downtime",
        title: phrase_by_id("downtime", text::SWEEPS).title,
        watch: phrase_by_id("downtime", text::SWEEPS).text,
        claim: 13,
        base: "services=1&workload=probe&start=30s",
        over: "model",
        values: &["normal", "logistic", "exponential", "timeout", "adaptive"],
        spacing: Spacing::Linear,
        lines: &[
            Setting { name: "failover", link: "action=failover" },
            Setting { name: "restart", link: "action=restart" },
        ],
        plots: &[Plot::of("downtime_ms")],
        seeds: 30,
    },
    Sweep {
        name: "uneven",
        title: phrase_by_id("uneven", text::SWEEPS).title,
        watch: phrase_by_id("uneven", text::SWEEPS).text,
        claim: 5,
        base: "workload=probe&action=alert&after=120s",
        over: "jitter",
        values: &["100ms", "200ms", "300ms", "400ms", "600ms"],
        spacing: Spacing::Linear,
        lines: &[
            Setting { name: "φ, calm", link: "phi=4&do=0.jitter.S3~0.jitter.S4" },
            Setting {
                name: "timeout, calm",
                link: "model=timeout&timeout=2s&do=0.jitter.S3~0.jitter.S4",
            },
            Setting { name: "φ, jittery", link: "phi=4&do=0.jitter.S1~0.jitter.S2" },
            Setting {
                name: "timeout, jittery",
                link: "model=timeout&timeout=2s&do=0.jitter.S1~0.jitter.S2",
            },
        ],
        plots: &[Plot::of("detection_ms"), Plot::of("false_alarms_per_hour")],
        seeds: 60,
    },
];

/// The defaults of **Measure**: the setting to compare, and the workload under which to measure.
pub(crate) const STUDY: Study = Study { compare: Some("model"), measure: "workload=probe" };
