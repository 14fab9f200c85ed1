//! The experiments, the parameter sweep, and the defaults of **Compare settings** and **Many
//! runs**. The sweep's values, plots and seeds are set here. The wording is in
//! `text/experiments.rs`.

use crate::kit::tables::Experiments;
use crate::lesson::phrase::phrase_by_id;
use crate::lesson::{Plot, Preset, Setting, Spacing, Study, Sweep};
use crate::text;

const BUILDER: Experiments = Experiments(text::EXPERIMENTS);

/// The experiments: links that demonstrate the pattern's numbered claims, in claim order, followed
/// by links that each break one rule.
pub(crate) const PRESETS: &[Preset] = &[
    BUILDER.claim(
        1,
        "concurrent",
        "gossip=off&skip=all&do=10ms.like.S1.B~12ms.like.S2.C~30ms.sync.S1",
    ),
    BUILDER.claim(
        2,
        "one-sync",
        "gossip=off&skip=all&do=10ms.like.S1.B~12ms.like.S2.C~30ms.sync.S1~50ms.sync.S2",
    ),
    BUILDER.claim(2, "gossip", "servers=6&users=8&topology=line&skip=8~9~10"),
    BUILDER.claim(3, "last-writer-wins", "merge=last-writer-wins"),
    BUILDER.claim(
        3,
        "wrong-clock",
        "merge=last-writer-wins&gossip=off&users=4&skip=all&do=1ms.clock.S1.3600s,100%~\
         10ms.like.S1.B~20ms.like.S2.C~24ms.like.S2.D~40ms.sync.S1~60ms.sync.S2",
    ),
    BUILDER.claim(4, "add", "merge=add"),
    BUILDER.claim(4, "double-click", "gossip=off&skip=all&do=10ms.double.S1.B~30ms.sync.S1"),
    BUILDER.claim(
        4,
        "double-click-set",
        "merge=set-of-users&gossip=off&skip=all&do=10ms.double.S1.B~12ms.like.S2.B~\
         30ms.sync.S1~50ms.sync.S2",
    ),
    BUILDER.claim(
        4,
        "unlike",
        "gossip=off&skip=all&do=10ms.like.S1.C~20ms.unlike.S1.B~30ms.sync.S1",
    ),
    BUILDER.claim(
        5,
        "split",
        "servers=4&users=6&gossip=100ms&skip=all&do=2ms.split.S1,S2.S3,S4~10ms.like.S1.B~\
         12ms.like.S3.C~14ms.like.S4.D~60ms.unlike.S3.C~80ms.like.S2.E~600ms.heal",
    ),
    BUILDER.claim(
        6,
        "reply-first",
        "causal=off&servers=3&gossip=off&skip=all&do=0.delay.S1-S3.1.80ms~\
         10ms.comment.S1.B.Where to?~30ms.comment.S2.C.To the lake!",
    ),
    BUILDER.claim(
        6,
        "reply-waits",
        "servers=3&gossip=off&skip=all&do=0.delay.S1-S3.1.80ms~10ms.comment.S1.B.Where to?~\
         30ms.comment.S2.C.To the lake!",
    ),
    BUILDER.claim(
        7,
        "twice-and-late",
        "gossip=off&users=5&skip=all&do=0.dup.S1-S2.1~0.hold.S1-S2.2~10ms.like.S1.B~\
         12ms.like.S2.C~30ms.sync.S1~50ms.like.S1.D~55ms.sync.S1~60ms.like.S1.E~65ms.sync.S1~\
         85ms.sync.S2~105ms.deliver.S1-S2.2",
    ),
    BUILDER.claim(
        7,
        "bad-network",
        "servers=6&users=8&topology=ring&gossip=200ms&latency=exponential&delay=50ms&loss=10%&\
         dup=30%",
    ),
    BUILDER.claim(
        8,
        "new-entry",
        "disk=lost&gossip=off&users=4&skip=all&do=10ms.like.S1.B~12ms.like.S2.C~20ms.sync.S1~\
         40ms.crash.S1~60ms.restart.S1~80ms.like.S1.D~100ms.sync.S1~120ms.sync.S2",
    ),
    BUILDER.claim(
        8,
        "old-entry",
        "disk=lost&gossip=off&users=4&mistake=reuse-slot&skip=all&do=10ms.like.S1.B~\
         12ms.like.S2.C~20ms.sync.S1~40ms.crash.S1~60ms.restart.S1~80ms.like.S1.D~\
         100ms.sync.S1~120ms.sync.S2",
    ),
    BUILDER.claim(9, "six-servers", "servers=6&users=8"),
    BUILDER.broken("by-entry", "mistake=compare-by-sum"),
    BUILDER.broken("keep-larger", "mistake=overwrite"),
    BUILDER.broken(
        "used-again",
        "disk=lost&gossip=off&users=4&mistake=reuse-slot&skip=all&do=10ms.like.S1.B~\
         20ms.sync.S1~40ms.crash.S1~60ms.restart.S1~80ms.like.S1.D~100ms.sync.S1",
    ),
    BUILDER.broken("own-entry", "mistake=shared-slot"),
];

/// The only sweep. It measures clock bytes per message and convergence time for 2 to 6 servers in
/// each topology.
pub(crate) const SWEEPS: &[Sweep] = &[Sweep {
    name: "clock-size",
    title: phrase_by_id("clock-size", text::SWEEPS).title,
    watch: phrase_by_id("clock-size", text::SWEEPS).text,
    claim: 9,
    base: "users=8&gossip=200ms&latency=exponential",
    over: "servers",
    values: &["2", "3", "4", "5", "6"],
    spacing: Spacing::Linear,
    lines: &[
        Setting { name: "full", link: "topology=full" },
        Setting { name: "ring", link: "topology=ring" },
        Setting { name: "line", link: "topology=line" },
    ],
    plots: &[Plot::of("clock_bytes"), Plot::of("converge_ms")],
    seeds: 60,
}];

/// Returns the defaults for **Compare settings** and **Many runs**: the setting to compare, and the
/// run to measure.
pub(crate) fn study() -> Study {
    // These settings lose, delay and duplicate messages, so that the study measures the
    // convergence time on an unreliable network.
    Study {
        compare: Some("merge"),
        measure: "servers=4&users=5&topology=ring&gossip=200ms&latency=exponential&delay=50ms&\
                      loss=20%&dup=10%",
    }
}
