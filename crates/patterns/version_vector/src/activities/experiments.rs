//! The version vector experiments, each a link to a prepared run. Also has the sweeps, and the
//! defaults of **Compare settings** and **Many runs**. A sweep plots metrics over the values of one
//! setting. The wording is in `text/experiments.rs`.

use crate::kit::tables::Experiments;
use crate::lesson::phrase::phrase_by_id;
use crate::lesson::{Plot, Preset, Setting, Spacing, Study, Sweep};
use crate::text;

const PRESET_TEXTS: Experiments = Experiments(text::EXPERIMENTS);

/// The experiments: links that demonstrate the pattern's numbered claims, in claim order, followed
/// by links that each break one rule.
pub(crate) const PRESETS: &[Preset] = &[
    PRESET_TEXTS.claim(
        1,
        "conflict",
        "sync=off&skip=all&do=10ms.receive.A.20~14ms.ship.B.40~18ms.receive.A.10~40ms.sync.A",
    ),
    PRESET_TEXTS.claim(
        1,
        "conflict-dotted",
        "scheme=dotted&sync=off&skip=all&do=10ms.receive.A.20~14ms.ship.B.40~18ms.receive.A.10~\
         40ms.sync.A",
    ),
    PRESET_TEXTS.claim(
        1,
        "parker",
        "warehouses=4&sync=off&skip=all&do=2ms.split.A,B.C,D~10ms.receive.A.20~20ms.receive.A.10~\
         30ms.sync.A~60ms.heal~61ms.split.A.B,C.D~70ms.sync.B~100ms.ship.C.40~110ms.receive.A.5~\
         130ms.heal~140ms.sync.A",
    ),
    PRESET_TEXTS.claim(
        2,
        "newer",
        "sync=off&skip=all&do=10ms.receive.A.20~14ms.ship.B.40~18ms.receive.A.10~40ms.sync.A~\
         70ms.sync.B~100ms.ship.C.25",
    ),
    PRESET_TEXTS.claim(
        2,
        "dynamo",
        "sync=off&skip=all&do=10ms.receive.A.20~20ms.receive.A.10~30ms.sync.A~60ms.ship.B.40~\
         62ms.ship.C.25~80ms.sync.B~82ms.sync.C~120ms.receive.A.5~140ms.sync.A",
    ),
    PRESET_TEXTS.claim(3, "merge", "scheme=dotted"),
    PRESET_TEXTS.claim(
        3,
        "merge-by-hand",
        "resolve=keep-siblings&skip=6~7~8&do=100ms.merge.C~120ms.sync.C",
    ),
    PRESET_TEXTS.claim(
        3,
        "count-shelves",
        "resolve=keep-siblings&skip=6~7~8&do=100ms.count.B.88~120ms.sync.B~150ms.receive.A.10~\
         170ms.sync.A",
    ),
    PRESET_TEXTS.claim(4, "priority", "resolve=priority"),
    PRESET_TEXTS.claim(4, "highest", "resolve=keep-highest"),
    PRESET_TEXTS.claim(
        4,
        "keep-one",
        "resolve=keep-siblings&skip=6~7~8&do=100ms.pick.B.B.1~120ms.sync.B",
    ),
    PRESET_TEXTS.claim(5, "clock-ahead", "scheme=last-writer-wins&do=1ms.clock.B.3600s,100%"),
    PRESET_TEXTS.claim(5, "clocks-right", "scheme=last-writer-wins"),
    PRESET_TEXTS.claim(
        6,
        "split",
        "warehouses=4&sync=200ms&skip=all&do=2ms.split.A,B.C,D~10ms.receive.A.20~14ms.ship.C.30~\
         60ms.receive.B.10~80ms.ship.D.5~600ms.heal",
    ),
    PRESET_TEXTS.claim(
        7,
        "clerks",
        "warehouses=2&clerks=2&sync=off&skip=all&do=10ms.look.K1.A~12ms.look.K2.A~\
         30ms.in.K1.A.20~44ms.out.K2.A.40~70ms.sync.A",
    ),
    PRESET_TEXTS.claim(
        7,
        "clerks-dotted",
        "scheme=dotted&warehouses=2&clerks=2&sync=off&skip=all&do=10ms.look.K1.A~12ms.look.K2.A~\
         30ms.in.K1.A.20~44ms.out.K2.A.40~70ms.sync.A",
    ),
    PRESET_TEXTS.claim(
        8,
        "blind",
        "scheme=dotted&warehouses=2&clerks=1&sync=off&skip=all&do=10ms.in.K1.A.10~30ms.in.K1.A.20~\
         50ms.out.K1.A.5~80ms.look.K1.A~100ms.out.K1.A.40",
    ),
    PRESET_TEXTS.claim(8, "no-context", "scheme=dotted&context=omit"),
    PRESET_TEXTS.claim(9, "seven-warehouses", "warehouses=7&workload=busy&sync=200ms"),
    PRESET_TEXTS.claim(
        9,
        "pruned",
        "prune=2&sync=off&skip=all&do=10ms.receive.A.20~20ms.sync.A~50ms.receive.B.10~60ms.sync.B~\
         90ms.ship.C.30~110ms.sync.C",
    ),
    PRESET_TEXTS.claim(10, "often", "warehouses=6&workload=busy&sync=100ms"),
    PRESET_TEXTS.claim(
        11,
        "last-piece",
        "opening=1&sync=200ms&skip=all&do=2ms.split.A.B,C~10ms.ship.A.1~14ms.ship.B.1~100ms.heal",
    ),
    PRESET_TEXTS.broken("movements-once", "mistake=sum-stocks"),
    PRESET_TEXTS.broken(
        "replace-what-was-read",
        "mistake=replace-all&scheme=dotted&warehouses=2&clerks=2&sync=off&skip=all&do=\
         10ms.look.K1.A~12ms.look.K2.A~30ms.in.K1.A.20~44ms.out.K2.A.40~70ms.sync.A",
    ),
    PRESET_TEXTS.broken("same-for-all", "mistake=prefer-own&skip=6~7~8"),
    PRESET_TEXTS.broken("by-entry", "mistake=compare-by-sum"),
];

/// Sweeps over many seeds that measure vector growth and the costs of pruning and syncing.
pub(crate) const SWEEPS: &[Sweep] = &[
    Sweep {
        name: "vectors",
        title: phrase_by_id("vectors", text::SWEEPS).title,
        watch: phrase_by_id("vectors", text::SWEEPS).text,
        claim: 9,
        base: "workload=busy&sync=200ms",
        over: "warehouses",
        values: &["2", "3", "4", "5", "6", "7"],
        spacing: Spacing::Linear,
        lines: &[
            Setting { name: "dotted", link: "scheme=dotted" },
            Setting { name: "version vector", link: "scheme=version-vector" },
            Setting { name: "last writer wins", link: "scheme=last-writer-wins" },
        ],
        plots: &[Plot::of("vector_bytes"), Plot::of("sync_vector_bytes")],
        seeds: 12,
    },
    Sweep {
        name: "pruning",
        title: phrase_by_id("pruning", text::SWEEPS).title,
        watch: phrase_by_id("pruning", text::SWEEPS).text,
        claim: 9,
        base: "workload=busy&sync=200ms&warehouses=5",
        over: "prune",
        values: &["2", "3", "4", "5", "off"],
        spacing: Spacing::Linear,
        lines: &[
            Setting { name: "dotted", link: "scheme=dotted" },
            Setting { name: "version vector", link: "scheme=version-vector" },
        ],
        plots: &[
            Plot::of("vector_bytes"),
            Plot::of("sync_vector_bytes"),
            Plot::of("false_conflicts"),
        ],
        seeds: 12,
    },
    Sweep {
        name: "sync",
        title: phrase_by_id("sync", text::SWEEPS).title,
        watch: phrase_by_id("sync", text::SWEEPS).text,
        claim: 10,
        base: "workload=busy&scheme=dotted",
        over: "sync",
        values: &["100ms", "200ms", "500ms", "1s", "2s"],
        spacing: Spacing::Log,
        lines: &[
            Setting { name: "3 warehouses", link: "warehouses=3" },
            Setting { name: "4 warehouses", link: "warehouses=4" },
            Setting { name: "5 warehouses", link: "warehouses=5" },
        ],
        plots: &[Plot::of("sync_bytes"), Plot::of("converge_ms")],
        seeds: 12,
    },
];

/// Returns the study: the setting to compare, and the settings under which to measure.
pub(crate) fn study() -> Study {
    // In the busy workload every warehouse writes, so the vectors grow to their full size.
    Study { compare: Some("scheme"), measure: "workload=busy&sync=200ms" }
}
