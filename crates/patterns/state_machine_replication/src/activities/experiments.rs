//! Raft's experiments and parameter sweeps, and the defaults of **Compare settings** and **Many
//! runs**. An experiment is a prepared run, given as a link. Some of those links are in `checks/paper.rs`
//! and `checks/lease_runs.rs`. The titles are in `text/experiments.rs`.

use crate::checks::paper;
use crate::engine::lease;
use crate::kit::tables::Experiments;
use crate::lesson::phrase::phrase_by_id;
use crate::lesson::{Plot, Preset, Setting, Spacing, Study, Sweep};
use crate::text;
use crate::text::EXPERIMENTS;

const BUILDER: Experiments = Experiments(EXPERIMENTS);

/// The experiments. `BUILDER.claim(n, …)` demonstrates claim `n`, one of the numbered statements
/// about the pattern. These entries are sorted by `n`. `BUILDER.broken` shows what goes wrong when
/// a rule of the algorithm is broken.
///
/// The times in these links rely on the following facts:
///
/// - With constant delays of 8 ms and fsyncs of 5 ms, the default seed elects Node C at 248 ms. All
///   nodes know that by 256 ms.
/// - A sensor's request is committed 21 ms after it reaches the leader.
/// - When the order of candidates matters, all timeouts are 200 ms, and clock rates set the order.
///   A clock at 200% times out after 100 ms.
pub(crate) const PRESETS: &[Preset] = &[
    BUILDER.claim(
        1,
        "apart",
        "replication=none&nodes=2&latency=constant&skip=all&\
         do=100ms.reading.S1.temperature.71~200ms.alert.S1~400ms.read.OP",
    ),
    BUILDER.claim(
        2,
        "same-order",
        "latency=constant&skip=all&do=350ms.reading.S1.temperature.71~\
         350ms.reading.S2.vibration.9~450ms.alert.S1~450ms.reading.S2.energy.40",
    ),
    BUILDER.claim(
        3,
        "leader-crashes",
        "latency=constant&skip=all&do=350ms.alert.S1~0.drop.C-S1.1~396ms.crash.C~\
         1.3s.restart.C",
    ),
    BUILDER.claim(
        4,
        "minority",
        "latency=constant&skip=all&do=320ms.reading.S1.temperature.71~\
         400ms.split.B,C,S1.A,D,E,S2,ES,DB,OP~420ms.alert.S1~900ms.reading.S2.vibration.5~\
         1.3s.heal",
    ),
    BUILDER.claim(5, "catches-up", "latency=constant"),
    BUILDER.claim(5, "figure-7", paper::FIGURE_7),
    BUILDER.claim(
        6,
        "snapshot",
        "snapshot=3&latency=constant&skip=all&do=320ms.reading.S1.temperature.71~\
         400ms.crash.E~450ms.reading.S1.temperature.72~520ms.reading.S1.temperature.73~\
         590ms.reading.S1.temperature.74~660ms.reading.S1.temperature.75~800ms.restart.E",
    ),
    BUILDER.claim(
        7,
        "lost-log",
        "latency=constant&skip=all&do=320ms.reading.S1.temperature.71~400ms.damage.E~\
         420ms.crash.E~500ms.restart.E~700ms.alert.S1~1s.repair.E",
    ),
    BUILDER.claim(8, "answer-lost", "latency=constant&skip=all&do=320ms.alert.S1~0.drop.C-S1.1"),
    BUILDER.claim(
        8,
        "alert-twice",
        "latency=constant&skip=all&do=320ms.reading.S1.temperature.71~400ms.alert.S1~\
         0.dup.S1-C.2",
    ),
    BUILDER.claim(
        9,
        "narrow",
        "workload=election&prevote=off&check_quorum=off&latency=constant&\
         election_most=175ms",
    ),
    BUILDER.claim(
        10,
        "no-prevote",
        "prevote=off&check_quorum=off&latency=constant&skip=all&do=350ms.split.E.A,B,C,D~\
         1.2s.heal",
    ),
    BUILDER.claim(
        10,
        "prevote",
        "check_quorum=off&latency=constant&skip=all&do=350ms.split.E.A,B,C,D~1.2s.heal",
    ),
    BUILDER.claim(11, "figure-8", paper::FIGURE_8_D),
    BUILDER.claim(11, "figure-8-own", paper::FIGURE_8_E),
    BUILDER.claim(
        12,
        "cost",
        "latency=constant&skip=all&do=350ms.reading.S1.temperature.71~\
         450ms.reading.S1.temperature.72~550ms.reading.S1.temperature.73",
    ),
    BUILDER.claim(
        12,
        "cost-nine",
        "nodes=9&latency=constant&skip=all&do=450ms.reading.S1.temperature.71~\
         550ms.reading.S1.temperature.72~650ms.reading.S1.temperature.73",
    ),
    BUILDER.claim(
        13,
        "majority",
        "latency=constant&skip=all&do=320ms.reading.S1.temperature.71~400ms.crash.A~\
         400ms.crash.B~440ms.alert.S1~600ms.crash.D~650ms.reading.S1.temperature.60~\
         1.6s.restart.A",
    ),
    BUILDER.claim(
        14,
        "subscribers",
        "latency=constant&skip=all&do=320ms.reading.S1.temperature.90~450ms.crash.DB~\
         480ms.alert.S1~600ms.reset.OP~900ms.restart.DB~1.3s.unsubscribe.OP~1.4s.alert.S1",
    ),
    BUILDER.broken(
        "vote-on-disk",
        "mistake=forget-vote&nodes=3&prevote=off&check_quorum=off&election=200ms&\
         election_most=200ms&latency=constant&skip=all&\
         do=100ms.crash.B~150ms.restart.B~0.delay.C-B.1.23ms~220ms.crash.B~222ms.restart.B~\
         227ms.cut.A-C",
    ),
    BUILDER.broken("own-term", paper::FIGURE_8_MISTAKE),
    BUILDER.broken(
        "compare-logs",
        "mistake=no-check&nodes=3&prevote=off&check_quorum=off&election=200ms&\
         election_most=200ms&latency=constant&skip=all&\
         do=0.clock.C.0,200%~150ms.clock.C.0,100%~200ms.alert.S1~220ms.crash.A~260ms.crash.C~\
         261ms.restart.A~261ms.clock.A.0,400%~340ms.clock.A.0,100%",
    ),
    BUILDER.broken(
        "disk-first",
        "mistake=early-answer&nodes=3&prevote=off&check_quorum=off&election=200ms&\
         election_most=200ms&latency=constant&skip=all&\
         do=0.clock.C.0,200%~150ms.clock.C.0,100%~200ms.alert.S1~220ms.crash.A~235ms.crash.B",
    ),
    BUILDER.broken(
        "cut-on-conflict",
        "mistake=truncate&nodes=3&prevote=off&check_quorum=off&election=200ms&\
         election_most=200ms&latency=constant&skip=all&\
         do=0.clock.C.0,200%~150ms.clock.C.0,100%~0.delay.C-B.4.100ms~\
         200ms.alert.S1~220ms.crash.A",
    ),
    BUILDER.broken(
        "committed-only",
        "mistake=uncommitted&latency=constant&skip=all&do=320ms.reading.S1.temperature.71~\
         400ms.split.B,C,S1.A,D,E,S2,ES,DB,OP~420ms.alert.S1~900ms.reading.S2.vibration.5~\
         1.3s.heal",
    ),
    BUILDER.broken(
        "apply-once",
        "mistake=no-sessions&latency=constant&skip=all&do=320ms.alert.S1~0.drop.C-S1.1",
    ),
    BUILDER.broken(
        "ask-before-read",
        "mistake=local-read&check_quorum=off&latency=constant&skip=all&do=320ms.read.OP~\
         400ms.split.C,OP.A,B,D,E,S1,S2,ES,DB~900ms.alert.S2~1.4s.read.OP",
    ),
    BUILDER.claim(
        15,
        "replace",
        "nodes=4&standby=1&latency=constant&skip=all&do=320ms.reading.S1.temperature.71~\
         400ms.crash.B~500ms.add.C.D~500ms.remove.C.B~800ms.alert.S1",
    ),
    BUILDER.claim(15, "leaves", "latency=constant&skip=all&do=400ms.remove.C.C~900ms.alert.S1"),
    BUILDER.claim(
        16,
        "disturbs",
        "prevote=off&check_quorum=off&latency=constant&skip=all&do=400ms.remove.C.E~1s.alert.S1",
    ),
    BUILDER.claim(16, "undisturbed", "latency=constant&skip=all&do=400ms.remove.C.E~1s.alert.S1"),
    BUILDER.broken("removed-stands", paper::REMOVED_CAMPAIGNS),
    BUILDER.broken("gap", paper::EMPTY_LOG),
    BUILDER.broken("added-at-once", paper::ADDED_AT_ONCE),
    BUILDER.broken("disjoint", paper::FIGURE_4_3_MISTAKE),
    BUILDER.broken("two-removed", paper::TWO_REMOVED),
    BUILDER.broken("two-changes", paper::TWO_CHANGES_MISTAKE),
    BUILDER.claim(17, "read-index", "latency=constant&skip=all&do=400ms.read.OP"),
    BUILDER.claim(17, "read-lease", "reads=lease&latency=constant&skip=all&do=400ms.read.OP"),
    BUILDER.claim(18, "slow-leader", lease::SLOW_LEADER),
    BUILDER.claim(18, "slow-leader-allowed", lease::SLOW_LEADER_ALLOWED),
    BUILDER.broken("wait-after-restart", lease::RESTARTED_MISTAKE),
    BUILDER.broken("lease-start", lease::LATE_ANSWER_MISTAKE),
    BUILDER.broken("lease-margin", lease::SLOW_LEADER_MISTAKE),
    BUILDER.claim(
        19,
        "false-alert",
        "latency=constant&skip=all&do=320ms.reading.S1.temperature.20~400ms.alert.S2~\
         600ms.read.OP",
    ),
    BUILDER.claim(
        19,
        "unheard-alert",
        "latency=constant&skip=all&do=0.cut.S1-A,B,C,D,E~400ms.alert.S1~800ms.read.OP",
    ),
];

/// Returns the setting to compare and the run to measure by default.
pub(crate) fn study() -> Study {
    Study { compare: Some("replication"), measure: "workload=election" }
}

/// Sweeps over many seeds: elections compared with theory, and the cost of consensus.
pub(crate) const SWEEPS: &[Sweep] = &[
    Sweep {
        name: "election",
        title: phrase_by_id("election", text::SWEEPS).title,
        watch: phrase_by_id("election", text::SWEEPS).text,
        claim: 9,
        base: "workload=election&latency=constant&delay=10ms&prevote=off&election=150ms",
        over: "election_most",
        values: &["180ms", "200ms", "225ms", "250ms", "300ms", "400ms", "600ms", "900ms"],
        spacing: Spacing::Log,
        lines: &[
            Setting { name: "3 nodes", link: "nodes=3" },
            Setting { name: "5 nodes", link: "nodes=5" },
            Setting { name: "9 nodes", link: "nodes=9" },
        ],
        plots: &[Plot::share("split_share"), Plot::of("election_ms")],
        seeds: 80,
    },
    Sweep {
        name: "commit",
        title: phrase_by_id("commit", text::SWEEPS).title,
        watch: phrase_by_id("commit", text::SWEEPS).text,
        claim: 12,
        base: "workload=steady&sensors=1&delay=5ms&election=1s",
        over: "nodes",
        values: &["1", "2", "3", "5", "7", "9"],
        spacing: Spacing::Linear,
        lines: &[
            Setting { name: "constant", link: "latency=constant" },
            Setting { name: "uniform", link: "latency=uniform" },
            Setting { name: "exponential", link: "latency=exponential" },
        ],
        plots: &[Plot::of("commit_ms"), Plot::of("messages")],
        seeds: 10,
    },
];
