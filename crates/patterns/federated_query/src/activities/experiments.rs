//! The experiments, the parameter sweeps, and the defaults of the **Compare settings** and
//! **Many runs** panels. The titles and hints are in `text/experiments.rs`.

use crate::kit::tables::Experiments;
use crate::lesson::phrase::phrase_by_id;
use crate::lesson::{Plot, Preset, Setting, Spacing, Study, Sweep};
use crate::text::{self, EXPERIMENTS};

const BUILDER: Experiments = Experiments(EXPERIMENTS);

/// The experiments (prepared runs). Each demonstrates one of the pattern's numbered claims, or
/// breaks a rule with the setting `mistake`.
///
/// Timing, for reading the links below: with constant delays of 10 ms and a service time of 10 ms,
/// parallel sub-queries take 30 ms. Each primary sends an update every 2 s, the first at 0.4 s
/// (portfolios), 0.8 s (Feed A), 1.2 s (Feed B) or 1.6 s (analytics). The replicas receive each
/// update 300 ms later.
pub(crate) const PRESETS: &[Preset] = &[
    BUILDER.claim(1, "stale-replica", "latency=constant"),
    BUILDER.claim(1, "bound", "freshness=3s&latency=constant"),
    BUILDER.claim(1, "bound-missing", "freshness=3s&latency=constant&do=6s.crash.FB1"),
    BUILDER.claim(2, "in-place", "latency=constant&skip=all&do=14s.ask.M"),
    BUILDER.claim(2, "central-copy", "centralised=on&latency=constant&skip=all&do=14s.ask.M"),
    BUILDER.claim(
        3,
        "at-once",
        "join=hash&latency=constant&service=exponential&rows=40&workload=probe",
    ),
    BUILDER.claim(
        3,
        "in-turn",
        "join=hash&execution=sequential&latency=constant&service=exponential&rows=40&\
         workload=probe",
    ),
    BUILDER.claim(4, "pushdown", "query=crowded&rows=2000&latency=constant&skip=all&do=2s.ask.M"),
    BUILDER.claim(
        4,
        "whole-tables",
        "query=crowded&rows=2000&pushdown=off&latency=constant&skip=all&do=2s.ask.M",
    ),
    BUILDER.claim(5, "cache", "cache=10s&latency=constant&skip=all&do=2s.ask.M~7s.ask.M"),
    BUILDER.claim(
        5,
        "cache-bound",
        "cache=10s&freshness=3s&latency=constant&skip=all&do=2s.ask.M~7s.ask.M",
    ),
    BUILDER.claim(6, "fail-over", "latency=constant&skip=all&do=1.9s.crash.FB2~2s.ask.M"),
    BUILDER.claim(6, "partial", "replicas=1&latency=constant&skip=all&do=1.9s.crash.FB1~2s.ask.M"),
    BUILDER.claim(7, "only-needed", "sources=6&latency=constant&skip=all&do=2s.ask.M"),
    BUILDER.claim(
        7,
        "stale-catalog",
        "sources=6&catalog=stale&latency=constant&skip=all&do=2s.ask.M",
    ),
    BUILDER.claim(
        8,
        "tail",
        "join=hash&service=tail&latency=constant&rows=40&workload=probe&asks=100",
    ),
    BUILDER.claim(
        8,
        "hedged",
        "join=hash&service=tail&hedge=p95&latency=constant&rows=40&workload=probe&asks=100",
    ),
    BUILDER.claim(9, "one-worker", "workload=burst&latency=constant&join=hash"),
    BUILDER.claim(9, "four-workers", "workload=burst&latency=constant&join=hash&workers=4"),
    BUILDER.claim(9, "eight-workers", "workload=burst&latency=constant&join=hash&workers=8"),
    BUILDER.claim(
        10,
        "few-rows",
        "query=limits&rows=50&delay=2ms&work=2ms&latency=constant&skip=all&do=2s.ask.M",
    ),
    BUILDER.claim(
        10,
        "many-rows",
        "query=limits&rows=10000&delay=2ms&work=2ms&latency=constant&skip=all&do=2s.ask.M",
    ),
    BUILDER.claim(11, "apart", "latency=constant&skip=all&do=6s.ask.M"),
    BUILDER.claim(11, "common-moment", "moment=common&latency=constant&skip=all&do=6s.ask.M"),
    BUILDER.broken(
        "count-once",
        "mistake=double&hedge=p95&execution=sequential&join=hash&latency=constant&skip=all&\
         do=1s.slow.FB2.10~1s.speed.R2.10~2s.ask.M",
    ),
    BUILDER.broken(
        "say-missing",
        "mistake=silent&replicas=1&latency=constant&skip=all&do=1.9s.crash.FB1~2s.ask.M",
    ),
    BUILDER.broken(
        "prove-first",
        "mistake=prune&catalog=stale&client=3&join=bind&latency=constant&skip=all&do=2s.ask.M",
    ),
    BUILDER.broken(
        "age-of-data",
        "mistake=age-of-request&freshness=2s&cache=10s&latency=constant&skip=all&\
         do=2s.ask.M~3.5s.ask.M",
    ),
    BUILDER.broken(
        "limit-again",
        "mistake=limit-once&query=largest&sources=5&latency=constant&skip=all&do=2s.ask.M",
    ),
    BUILDER.broken(
        "sum-and-count",
        "mistake=averages&query=crowded&sources=5&latency=constant&skip=all&do=2s.ask.M",
    ),
    BUILDER.broken("one-moment", "mistake=moments&latency=constant"),
    BUILDER.claim(12, "mixed-formats", "formats=mixed&latency=constant&skip=all&do=2s.ask.M"),
    BUILDER.claim(
        12,
        "csv-file",
        "formats=mixed&query=crowded&latency=constant&skip=all&do=2s.ask.M",
    ),
    BUILDER.claim(12, "changed-unit", "formats=changed&latency=constant&skip=all&do=2s.ask.M"),
];

/// The parameter sweeps. Each varies one setting, such as the number of sources, and plots metrics.
pub(crate) const SWEEPS: &[Sweep] = &[
    Sweep {
        name: "sources",
        title: phrase_by_id("sources", text::SWEEPS).title,
        watch: phrase_by_id("sources", text::SWEEPS).text,
        claim: 3,
        base: "query=sectors&join=hash&latency=constant&delay=1ms&service=exponential&rows=40&\
               workload=probe&asks=40",
        over: "sources",
        values: &["4", "5", "6", "7", "8"],
        spacing: Spacing::Linear,
        lines: &[
            Setting { name: "one after another", link: "execution=sequential" },
            Setting { name: "at once", link: "" },
            Setting { name: "at once, hedged", link: "hedge=p95" },
        ],
        plots: &[Plot::of("latency_ms")],
        seeds: 20,
    },
    Sweep {
        name: "pushdown",
        title: phrase_by_id("pushdown", text::SWEEPS).title,
        watch: phrase_by_id("pushdown", text::SWEEPS).text,
        claim: 4,
        base: "query=crowded&latency=constant&skip=all&do=2s.ask.M",
        over: "rows",
        values: &["20", "50", "100", "200", "500", "1000", "2000", "5000"],
        spacing: Spacing::Log,
        lines: &[
            Setting { name: "without", link: "pushdown=off" },
            Setting { name: "with pushdown", link: "" },
        ],
        plots: &[Plot::of("bytes").logarithmic()],
        seeds: 10,
    },
    Sweep {
        name: "cache",
        title: phrase_by_id("cache", text::SWEEPS).title,
        watch: phrase_by_id("cache", text::SWEEPS).text,
        claim: 5,
        base: "latency=constant&rows=40&workload=probe&asks=100",
        over: "cache",
        values: &["100ms", "500ms", "1s", "2s", "4s", "8s"],
        spacing: Spacing::Log,
        lines: &[
            Setting { name: "any age", link: "" },
            Setting { name: "no older than 3 s", link: "freshness=3s" },
        ],
        plots: &[Plot::of("age_ms"), Plot::of("latency_ms")],
        seeds: 10,
    },
    Sweep {
        name: "workers",
        title: phrase_by_id("workers", text::SWEEPS).title,
        watch: phrase_by_id("workers", text::SWEEPS).text,
        claim: 9,
        base: "latency=constant&join=hash&service=exponential&rows=40&workload=burst&asks=60",
        over: "workers",
        values: &["1", "2", "3", "4", "5", "6", "7", "8"],
        spacing: Spacing::Linear,
        lines: &[
            Setting { name: "one replica", link: "" },
            Setting { name: "two replicas in turn", link: "replicas=3" },
        ],
        plots: &[Plot::of("per_second")],
        seeds: 20,
    },
];

/// The defaults of **Compare settings** and **Many runs**: the setting to compare, and the workload
/// to measure.
pub(crate) const STUDY: Study = Study { compare: Some("execution"), measure: "workload=probe" };
