//! The sharding experiments and sweeps. An experiment is a prepared run, and a sweep measures many
//! runs while varying one setting. The defaults for **Compare settings** and **Many runs** are here
//! too.

use lesson::{AxisScale, Phrase, Plot, Setting, StudyDefaults, Sweep, phrase};
use pieces::{Experiment, Experiments, experiments};

pub(crate) const EXPERIMENTS: Experiments = experiments![
    Experiment::claim(
        1,
        "careful-mod",
        "Mod N with handoffs still moves most carts",
        "Watch the table when Node D joins. Nothing is lost, but 9 of the 12 carts move, 6 of them \
         between nodes that were there before.",
        "placement=mod&skip=all&do=200ms.join.K.D",
    ),
    Experiment::claim(
        1,
        "remove-node",
        "A node leaves, and only its own carts move",
        "Watch Node B. It hands carts 22 and 88 to Node C, and cart 55 to Node D. Every other cart \
         stays where it is.",
        "nodes=4&skip=all&do=200ms.leave.K.B",
    ),
    Experiment::claim(
        1,
        "thousand-carts",
        "With 1,000 carts, a fourth node takes about a quarter",
        "Watch the counts when Node D joins. With 128 points each, all three old nodes hand over a \
         similar number of carts.",
        "vnodes=128&carts=1000&skip=all&do=200ms.join.K.D",
    ),
    Experiment::claim(
        2,
        "one-point",
        "With one point each, the nodes are uneven",
        "Nodes A, B and C start with 9, 1 and 2 carts. Node D takes 5, and all of them come from \
         Node A.",
        "vnodes=1&skip=all&do=200ms.join.K.D",
    ),
    Experiment::claim(
        3,
        "crash-in-move",
        "A crash during the move loses no cart",
        "Node D crashes before the carts arrive, so Ana gets no answer. Watch the old owners keep \
         their copies and send them again after the restart.",
        "skip=all&do=200ms.join.K.D~250ms.crash.D~400ms.view.R.63~600ms.restart.D~2.5s.view.R.63",
    ),
    Experiment::claim(
        4,
        "no-replication",
        "Sharding is not replication",
        "Node C has crashed. Cart 5 loads from Node A, but Ana's cart does not, because no other \
         node has a copy of it.",
        "skip=all&do=100ms.crash.C~200ms.view.R.5~300ms.view.R.63",
    ),
    Experiment::claim(
        5,
        "hot-key",
        "A hot key overloads one node out of seven",
        "Watch the bars. The other nodes have room to spare, but every request for cart 1 goes to \
         one node, whose queue keeps growing.",
        "nodes=7&vnodes=16&carts=100&traffic=24&hot=50%",
    ),
    Experiment::claim(
        5,
        "even-traffic",
        "Without a hot key, four nodes keep up",
        "Watch the bars. Shoppers send 24 requests a second, for all carts in turn, so each node \
         gets 6 and stays below its limit.",
        "nodes=4&traffic=24",
    ),
    Experiment::mistake(
        "stale-map",
        "A node that trusts a stale map starts a second cart",
        "Watch Node C accept the tea for a cart that it has given away. Ana then sees only the \
         tea, while her book is on Node D.",
        "off=check-owner",
    ),
    Experiment::mistake(
        "answer-early",
        "Answering before the cart arrives loses an item",
        "Watch Node D confirm the tea while Ana's cart is on its way. The handoff then replaces \
         the cart, and the tea is gone.",
        "off=wait-for-cart",
    ),
    Experiment::mistake(
        "delete-early",
        "Deleting on sending loses a cart",
        "Node C deletes cart 63 as it sends it, and that message is lost. Watch the second \
         handoff arrive empty.",
        "off=keep-until-ack&skip=all&do=0.drop.C-D.1~200ms.join.K.D~900ms.view.R.63",
    ),
];

pub(crate) const TOPICS: &[Phrase] = &[
    phrase("careful-mod", "Placing the carts", "How much moves, and how even the nodes are"),
    phrase("crash-in-move", "Crashes", "What a crash costs, during a move and at rest"),
    phrase("hot-key", "Load", "Even shares of carts are not even shares of requests"),
];

const NODES: &[&str] = &["2", "3", "4", "5", "6", "7"];

pub(crate) const SWEEPS: &[Sweep] = &[
    Sweep {
        name: "moved",
        title: "What share of the carts moves when a node joins?",
        watch: "On a ring, only the new node's share moves, so growing gets cheaper. With hash mod \
                N, almost every cart moves, and the share rises with each node.",
        claim_number: 1,
        base_query: "carts=1000",
        over: "nodes",
        values: NODES,
        x_scale: AxisScale::Linear,
        declared_series: &[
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
        claim_number: 2,
        base_query: "nodes=4&carts=1000&skip=all",
        over: "vnodes",
        values: &["1", "4", "16", "64", "256"],
        x_scale: AxisScale::Log,
        declared_series: &[],
        plots: &[Plot::of("variance").logarithmic()],
        seeds: 100,
    },
    Sweep {
        name: "hot-key",
        title: "What share of the requests goes to the hot cart's node?",
        watch: "More nodes spread the other carts, but the share of the hot cart's node never \
                falls below that of the hot cart itself.",
        claim_number: 5,
        base_query: "placement=mod&carts=20&traffic=20",
        over: "nodes",
        values: NODES,
        x_scale: AxisScale::Linear,
        declared_series: &[
            Setting { name: "half for one cart", link: "hot=50%" },
            Setting { name: "no hot cart", link: "hot=0%" },
        ],
        plots: &[Plot::of("hot_node_percent")],
        seeds: 40,
    },
];

/// The defaults for **Compare settings** and **Many runs**: the setting to compare, and the
/// run to measure.
pub(crate) const STUDY: StudyDefaults =
    StudyDefaults { compared_setting: Some("placement"), many_runs_query: "carts=1000" };
