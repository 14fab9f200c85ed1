//! The experiments' runs, and the sweeps that plot a transfer's cost and duration against the
//! number of participants. Also the defaults of **Compare settings** and **Many runs**. The titles
//! and descriptions are in `text/experiments.rs`.

use crate::engine::algorithm;
use crate::kit::tables::Experiments;
use crate::lesson::phrase::phrase_by_id;
use crate::lesson::{Plot, Preset, Setting, Spacing, Study, Sweep};
use crate::text;
use crate::text::EXPERIMENTS;

const EXPERIMENT_TABLE: Experiments = Experiments(EXPERIMENTS);

/// The experiments. Each is a link that demonstrates one of the pattern's numbered claims (`claim`)
/// or shows what goes wrong when a rule is disabled (`broken`).
///
/// The fault times in the links follow the timeline of the default transfer, with constant delays
/// of 10 ms and forced writes of 10 ms. The transfer is requested at 5 ms. PREPARE arrives at 15,
/// PREPARED is durable at 25, and YES arrives at 35. COMMIT is durable at the coordinator at 45. It
/// reaches the participants at 55 and is durable there at 65. Their acknowledgments arrive at 75.
pub(crate) const PRESETS: &[Preset] = &[
    EXPERIMENT_TABLE.claim(1, "both-yes", "latency=constant"),
    EXPERIMENT_TABLE.claim(2, "one-no", "latency=constant&amount=3000"),
    EXPERIMENT_TABLE.claim(
        3,
        "no-protocol",
        "protocol=none&latency=constant&do=20ms.crash.C.0~300ms.restart.C~400ms.audit.C",
    ),
    EXPERIMENT_TABLE.claim(
        3,
        "same-crash",
        "latency=constant&do=20ms.crash.C.0~300ms.restart.C~500ms.audit.C",
    ),
    EXPERIMENT_TABLE.claim(4, "node-crashes", "latency=constant&do=20ms.crash.N2~500ms.restart.N2"),
    EXPERIMENT_TABLE.claim(
        4,
        "vote-never-leaves",
        "latency=constant&do=20ms.crash.N2.0~500ms.restart.N2",
    ),
    EXPERIMENT_TABLE.claim(5, "blocked", "latency=constant&do=30ms.crash.C"),
    EXPERIMENT_TABLE.claim(6, "none-told", "latency=constant&do=20ms.crash.C.0~400ms.restart.C"),
    EXPERIMENT_TABLE.claim(6, "one-told", "latency=constant&do=20ms.crash.C.1~400ms.restart.C"),
    EXPERIMENT_TABLE.claim(6, "nothing-saved", "latency=constant&do=30ms.crash.C~400ms.restart.C"),
    EXPERIMENT_TABLE.claim(7, "lost-vote", "latency=constant&do=0.drop.N2-C.1"),
    EXPERIMENT_TABLE.claim(7, "lost-decision", "latency=constant&do=0.drop.C-N2.2"),
    EXPERIMENT_TABLE.claim(8, "two-transfers", "latency=constant&concurrent=2&amount=1500"),
    EXPERIMENT_TABLE.claim(
        9,
        "peer-knows",
        "protocol=cooperative&latency=constant&do=20ms.crash.C.1",
    ),
    EXPERIMENT_TABLE.claim(
        9,
        "peer-has-not-voted",
        "protocol=cooperative&latency=constant&do=0.drop.C-N2.1~30ms.crash.C",
    ),
    EXPERIMENT_TABLE.claim(
        9,
        "peers-in-doubt",
        "protocol=cooperative&latency=constant&do=30ms.crash.C",
    ),
    EXPERIMENT_TABLE.claim(
        10,
        "three-phase",
        "protocol=three-phase&latency=constant&do=30ms.crash.C",
    ),
    EXPERIMENT_TABLE.claim(
        10,
        "three-phase-split",
        "protocol=three-phase&latency=constant&do=50ms.split.C,N1.N2~1.5s.heal",
    ),
    EXPERIMENT_TABLE.claim(11, "six-nodes", "participants=6"),
    EXPERIMENT_TABLE.claim(
        11,
        "presumed-abort",
        "protocol=presumed-abort&latency=constant&amount=3000",
    ),
    EXPERIMENT_TABLE.claim(11, "three-phase-cost", "protocol=three-phase&latency=constant"),
    EXPERIMENT_TABLE.claim(
        12,
        "waits-in-doubt",
        "latency=constant&concurrent=2&do=30ms.crash.C~2s.restart.C",
    ),
    EXPERIMENT_TABLE.broken(
        "log-then-vote",
        "mistake=vote-early&latency=constant&force=30ms&seed=2&do=20ms.crash.N2~200ms.restart.N2",
    ),
    EXPERIMENT_TABLE
        .broken("never-guess", "mistake=decide-alone&latency=constant&do=0.drop.C-N2.2"),
    EXPERIMENT_TABLE.broken(
        "commit-point",
        "mistake=send-early&latency=constant&force=30ms&do=0.drop.C-N2.2~65ms.crash.C~\
         200ms.restart.C",
    ),
    EXPERIMENT_TABLE.broken(
        "lock-again",
        "mistake=forget-prepared&latency=constant&do=30ms.crash.N2~40ms.restart.N2",
    ),
    EXPERIMENT_TABLE.broken("lock", "mistake=no-locks&latency=constant&concurrent=2&amount=1500"),
    EXPERIMENT_TABLE.claim(13, "saga-turns-back", algorithm::SAGA_COMPENSATES),
    EXPERIMENT_TABLE.claim(13, "saga-same-crash", "protocol=saga&latency=constant&do=30ms.crash.C"),
    EXPERIMENT_TABLE.claim(
        13,
        "saga-goes-on",
        "protocol=saga&latency=constant&do=30ms.crash.C~400ms.restart.C",
    ),
    EXPERIMENT_TABLE.claim(
        13,
        "saga-rejected",
        "protocol=saga&participants=3&latency=constant&skip=all&\
         do=5ms.transfer.C.N3.N1.2000~200ms.collect.C.N1.2000",
    ),
    EXPERIMENT_TABLE.claim(14, "saga-audit", "protocol=saga&latency=constant&do=30ms.audit.C"),
    EXPERIMENT_TABLE.claim(
        14,
        "saga-seen",
        "protocol=saga&latency=constant&do=50ms.crash.N2~100ms.transfer.C.N1.N2.2000~\
         1s.restart.N2",
    ),
    EXPERIMENT_TABLE.claim(14, "saga-pending", algorithm::SAGA_SPENDS_PENDING),
    EXPERIMENT_TABLE.broken(
        "pending",
        "protocol=saga&off=pending&participants=3&latency=constant&\
         do=60ms.crash.N3~100ms.transfer.C.N2.N1.2900~1s.restart.N3",
    ),
    EXPERIMENT_TABLE.broken(
        "undo-once",
        "protocol=saga&off=undo-once&latency=constant&\
         do=50ms.crash.N2~1s.restart.N2~0.dup.C-N1.2",
    ),
    EXPERIMENT_TABLE.claim(
        15,
        "three-coordinators",
        "coordinators=3&latency=constant&do=30ms.crash.C",
    ),
    EXPERIMENT_TABLE.claim(
        15,
        "commit-is-found",
        "coordinators=3&latency=constant&do=50ms.crash.C",
    ),
    EXPERIMENT_TABLE.claim(15, "replication-cost", "coordinators=3&latency=constant"),
    EXPERIMENT_TABLE.broken(
        "ask-majority",
        "coordinators=3&off=ask-majority&latency=constant&\
         do=0.drop.C-N3.1~0.drop.C-N2.2~70ms.crash.C",
    ),
];

/// Returns the defaults of **Compare settings** and **Many runs**.
pub(crate) fn study() -> Study {
    Study { compare: Some("protocol"), measure: "latency=exponential&concurrent=2" }
}

const PARTICIPANTS: &[&str] = &["2", "3", "4", "5", "6"];

/// Sweeps over many seeds: the cost and the duration of a transfer.
pub(crate) const SWEEPS: &[Sweep] = &[
    Sweep {
        name: "cost",
        title: phrase_by_id("cost", text::SWEEPS).title,
        watch: phrase_by_id("cost", text::SWEEPS).text,
        claim: 11,
        base: "",
        over: "participants",
        values: PARTICIPANTS,
        spacing: Spacing::Linear,
        lines: &[
            Setting { name: "no protocol", link: "protocol=none" },
            Setting { name: "basic", link: "protocol=basic" },
            Setting { name: "three-phase", link: "protocol=three-phase" },
        ],
        plots: &[Plot::of("messages"), Plot::of("forced_writes")],
        seeds: 20,
    },
    Sweep {
        name: "time",
        title: phrase_by_id("time", text::SWEEPS).title,
        watch: phrase_by_id("time", text::SWEEPS).text,
        claim: 11,
        base: "",
        over: "participants",
        values: PARTICIPANTS,
        spacing: Spacing::Linear,
        lines: &[
            Setting { name: "two-phase", link: "protocol=basic" },
            Setting { name: "three-phase", link: "protocol=three-phase" },
        ],
        plots: &[Plot::of("commit_ms")],
        seeds: 200,
    },
];
