//! The quorum pattern's experiments and sweeps. An experiment is a link to a run that demonstrates
//! one behavior. A sweep varies one setting, and plots the results over many seeds. The defaults
//! for **Compare settings** and **Many runs** are here too. Titles and hints are in
//! `text/experiments.rs`.

use crate::kit::tables::Experiments;
use crate::lesson::phrase::phrase_by_id;
use crate::lesson::{Plot, Preset, Setting, Spacing, Study, Sweep};
use crate::text::{self, EXPERIMENTS};

const PRESET_TEXTS: Experiments = Experiments(EXPERIMENTS);

/// The experiments. Most demonstrate a claim, which is a numbered statement about the pattern, and
/// are sorted by that number. Then comes one for each value of the `mistake` setting, and then
/// those about adding to the chart.
pub(crate) const PRESETS: &[Preset] = &[
    PRESET_TEXTS.claim(1, "two-down", "skip=all&do=1ms.crash.D~2ms.crash.E~6ms.write.A.penicillin"),
    PRESET_TEXTS.claim(
        2,
        "three-down",
        "skip=all&do=1ms.crash.C~2ms.crash.D~3ms.crash.E~6ms.write.A.penicillin~\
         120ms.restart.C~121ms.restart.D~122ms.restart.E~130ms.read.B",
    ),
    PRESET_TEXTS.claim(3, "busy", "workload=busy&clients=4&latency=exponential&timeout=2s"),
    PRESET_TEXTS.claim(
        4,
        "stale",
        "n=3&r=1&w=1&workload=probe&latency=exponential&read_repair=off&seed=5",
    ),
    PRESET_TEXTS.claim(
        4,
        "one-asked",
        "n=3&r=1&w=1&workload=probe&contact=quorum&read_repair=off&seed=2",
    ),
    PRESET_TEXTS.claim(
        5,
        "read-repair",
        "r=5&skip=all&do=1ms.crash.E~6ms.write.A.penicillin~30ms.restart.E~40ms.read.C",
    ),
    PRESET_TEXTS.claim(
        6,
        "split",
        "read_repair=off&anti_entropy=40ms&skip=all&\
         do=2ms.split.A,B,C.D,E~6ms.write.A.penicillin~90ms.heal",
    ),
    PRESET_TEXTS.claim(7, "wait-for-all", "r=5&w=5&workload=probe&latency=exponential"),
    PRESET_TEXTS.claim(7, "wait-for-one", "r=1&w=1&workload=probe&latency=exponential"),
    PRESET_TEXTS.claim(
        8,
        "sloppy",
        "n=3&handoff=sloppy&skip=all&\
         do=1ms.split.A,D,E.B,C~5ms.write.A.penicillin~60ms.read.B~100ms.heal",
    ),
    PRESET_TEXTS.claim(
        9,
        "last-writer-wins",
        "skip=all&do=5ms.write.A.penicillin~5ms.write.B.latex~40ms.read.C",
    ),
    PRESET_TEXTS.claim(
        9,
        "siblings",
        "conflict=siblings&skip=all&\
         do=5ms.write.A.penicillin~5ms.write.B.latex~40ms.read.C~\
         80ms.write.D.penicillin, latex~120ms.read.E",
    ),
    PRESET_TEXTS.claim(
        9,
        "clock-behind",
        "latency=constant&skip=all&do=1ms.clock.A.-1s,100%~0.delay.C-A.1.40ms~5ms.write.C.latex~\
         20ms.write.A.iodine~60ms.read.A",
    ),
    PRESET_TEXTS.claim(
        10,
        "new-then-old",
        "n=3&read_repair=off&latency=constant&skip=all&do=0.hold.A-B.1~0.hold.A-C.1~0.hold.A-C.3~\
         5ms.write.A.penicillin~20ms.read.A~40ms.read.C~80ms.deliver.A-B.1~81ms.deliver.A-C.1~\
         82ms.deliver.A-C.3",
    ),
    PRESET_TEXTS.claim(
        10,
        "write-back",
        "n=3&read_repair=off&write_back=on&latency=constant&skip=all&do=0.hold.A-B.2~0.hold.A-C.2~\
         5ms.write.A.penicillin~30ms.read.A~60ms.read.C~85ms.deliver.A-B.2~86ms.deliver.A-C.2",
    ),
    PRESET_TEXTS.claim(
        11,
        "hint",
        "n=3&handoff=hints&read_repair=off&skip=all&\
         do=1ms.crash.C~5ms.write.A.penicillin~60ms.restart.C",
    ),
    PRESET_TEXTS.claim(
        11,
        "hint-lost",
        "n=3&handoff=hints&read_repair=off&skip=all&\
         do=1ms.crash.C~5ms.write.A.penicillin~40ms.crash.A~50ms.restart.A~60ms.restart.C",
    ),
    PRESET_TEXTS.broken(
        "count-once",
        "mistake=count-duplicates&skip=all&\
         do=0.dup.A-A.2~0.dup.A-A.1~1ms.crash.C~2ms.crash.D~3ms.crash.E~6ms.write.A.penicillin",
    ),
    PRESET_TEXTS.broken(
        "newest-copy",
        "mistake=first-reply&n=3&latency=constant&skip=all&\
         do=0.hold.A-A.1~5ms.write.A.penicillin~20ms.read.C~60ms.deliver.A-A.1",
    ),
    PRESET_TEXTS.broken(
        "keep-newest",
        "mistake=arrival-order&n=3&read_repair=off&skip=all&do=0.delay.A-A.1.60ms~\
         0.delay.A-B.1.60ms~0.delay.A-C.1.60ms~5ms.write.A.penicillin~30ms.write.B.latex~\
         120ms.read.C",
    ),
    PRESET_TEXTS.broken(
        "save-first",
        "mistake=forgetful&skip=all&do=6ms.write.A.penicillin~40ms.crash.A~41ms.crash.B~\
         42ms.crash.C~50ms.restart.A~51ms.restart.B~52ms.restart.C~60ms.read.A",
    ),
    PRESET_TEXTS.claim(
        12,
        "add-in-turn",
        "latency=constant&skip=all&do=5ms.add.A.history.asthma~40ms.add.D.lab.anemia~80ms.read.C",
    ),
    PRESET_TEXTS.claim(
        12,
        "add-at-once",
        "latency=constant&skip=all&\
         do=5ms.add.A.history.asthma~6ms.add.D.prescription.iron~80ms.read.C",
    ),
    PRESET_TEXTS.claim(
        12,
        "add-siblings",
        "conflict=siblings&latency=constant&skip=all&\
         do=5ms.add.A.history.asthma~6ms.add.D.prescription.iron~80ms.read.C~\
         120ms.add.B.allergy.latex",
    ),
];

const SIZES: &[&str] = &["1", "2", "3", "4", "5"];

/// Sweeps over many seeds: the latency of quorums, and the freshness of their reads.
pub(crate) const SWEEPS: &[Sweep] = &[
    Sweep {
        name: "latency",
        title: phrase_by_id("latency", text::SWEEPS).title,
        watch: phrase_by_id("latency", text::SWEEPS).text,
        claim: 7,
        base: "workload=probe&n=5&r=1",
        over: "w",
        values: SIZES,
        spacing: Spacing::Linear,
        lines: &[
            Setting { name: "exponential", link: "latency=exponential" },
            Setting { name: "uniform", link: "latency=uniform" },
            Setting { name: "LinkedIn, solid state", link: "latency=linkedin-ssd" },
        ],
        plots: &[Plot::of("write_latency_ms").logarithmic(), Plot::share("fresh")],
        seeds: 200,
    },
    Sweep {
        name: "fresh",
        title: phrase_by_id("fresh", text::SWEEPS).title,
        watch: phrase_by_id("fresh", text::SWEEPS).text,
        claim: 4,
        base: "workload=probe&n=5&contact=quorum&read_repair=off&latency=exponential",
        over: "r",
        values: SIZES,
        spacing: Spacing::Linear,
        lines: &[
            Setting { name: "W = 1", link: "w=1" },
            Setting { name: "W = 2", link: "w=2" },
            Setting { name: "W = 3", link: "w=3" },
        ],
        plots: &[Plot::share("fresh")],
        seeds: 200,
    },
];

/// The defaults for **Compare settings** and **Many runs**.
pub(crate) const STUDY: Study = Study { compare: Some("w"), measure: "workload=probe" };
