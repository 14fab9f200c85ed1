//! The sharding experiments and sweeps. An experiment is a prepared run, and a sweep measures many
//! runs while varying one setting. The defaults for **Compare settings** and **Many runs** are here
//! too. The experiments' titles and hints are in `text/experiments.rs`.

use crate::kit::tables::Experiments;
use crate::lesson::{Plot, Preset, Setting, Spacing, Study, Sweep};
use crate::text;

const EXPERIMENTS: Experiments = Experiments(text::EXPERIMENTS);

pub(crate) const PRESETS: &[Preset] = &[
    EXPERIMENTS.claim(1, "careful-mod", "placement=mod&skip=all&do=200ms.join.K.D"),
    EXPERIMENTS.claim(1, "remove-node", "nodes=4&skip=all&do=200ms.leave.K.B"),
    EXPERIMENTS.claim(1, "thousand-carts", "vnodes=128&carts=1000&skip=all&do=200ms.join.K.D"),
    EXPERIMENTS.claim(2, "one-point", "vnodes=1&skip=all&do=200ms.join.K.D"),
    EXPERIMENTS.claim(
        3,
        "crash-in-move",
        "skip=all&do=200ms.join.K.D~250ms.crash.D~400ms.view.R.63~600ms.restart.D~2.5s.view.R.63",
    ),
    EXPERIMENTS.claim(
        4,
        "no-replication",
        "skip=all&do=100ms.crash.C~200ms.view.R.5~300ms.view.R.63",
    ),
    EXPERIMENTS.claim(5, "hot-key", "nodes=7&vnodes=16&carts=100&traffic=24&hot=50%"),
    EXPERIMENTS.claim(5, "even-traffic", "nodes=4&traffic=24"),
    EXPERIMENTS.broken("stale-map", "off=check-owner"),
    EXPERIMENTS.broken("answer-early", "off=wait-for-cart"),
    EXPERIMENTS.broken(
        "delete-early",
        "off=keep-until-ack&skip=all&do=0.drop.C-D.1~200ms.join.K.D~900ms.view.R.63",
    ),
];

const NODES: &[&str] = &["2", "3", "4", "5", "6", "7"];

pub(crate) const SWEEPS: &[Sweep] = &[
    Sweep {
        name: "moved",
        title: "What share of the carts moves when a node joins?",
        watch: "On a ring, only the new node's share moves, so growing gets cheaper. With hash mod \
                N, almost every cart moves, and the share rises with each node.",
        claim: 1,
        base: "carts=1000",
        over: "nodes",
        values: NODES,
        spacing: Spacing::Linear,
        lines: &[
            Setting { name: "ring", link: "vnodes=16" },
            Setting { name: "mod N", link: "placement=mod" },
        ],
        plots: &[Plot::of("moved_percent")],
        seeds: 40,
    },
    Sweep {
        name: "balance",
        title: "How uneven are the nodes?",
        watch: "A variance of 0.6 means that a node is typically 78% off its fair share. Four \
                times the points halve that error, until the number of carts limits it.",
        claim: 2,
        base: "nodes=4&carts=1000&skip=all",
        over: "vnodes",
        values: &["1", "4", "16", "64", "256"],
        spacing: Spacing::Log,
        lines: &[],
        plots: &[Plot::of("variance").logarithmic()],
        seeds: 100,
    },
    Sweep {
        name: "hot-key",
        title: "What share of the requests goes to the hot cart's node?",
        watch: "More nodes spread the other carts, but the share of the hot cart's node never \
                falls below that of the hot cart itself.",
        claim: 5,
        base: "placement=mod&carts=20&traffic=20",
        over: "nodes",
        values: NODES,
        spacing: Spacing::Linear,
        lines: &[
            Setting { name: "half for one cart", link: "hot=50%" },
            Setting { name: "no hot cart", link: "hot=0%" },
        ],
        plots: &[Plot::of("hot_node_percent")],
        seeds: 40,
    },
];

/// Returns the defaults for **Compare settings** and **Many runs**: the setting to compare, and the
/// run to measure.
pub(crate) fn study() -> Study {
    Study { compare: Some("placement"), measure: "carts=1000" }
}
