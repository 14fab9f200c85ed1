//! Text that learners see: the pattern's overview, and the descriptions of its experiments
//! (prepared runs).

use super::{story, verdicts};
use crate::lesson::{About, Phrase, Phrases, Preset, phrase};
use crate::patterns::kit::tables::{Experiments, bad, cited, good};

pub(super) const ABOUT: About = About {
    name: "sharding",
    title: "Sharding and consistent hashing",
    scenario: "Shopping carts",
    idea: "A map gives every key one owner. A good map changes little when a node joins, and a \
           careful handoff keeps each key to one owner while it moves.",
    omitted: "Each cart has one copy, so there is no replication or failover, and the coordinator \
              is a single node. A cart is unavailable during its whole handoff, while many real \
              systems copy in the background. Key ranges, fixed slots, secondary indexes and \
              transactions across shards are left out. The remedies for a hot key are drawn but \
              not simulated.",
    trade_offs: &[
        good(1, "On a ring, a node that joins or leaves moves only its own share of the keys."),
        good(2, "Virtual nodes even out the shares, and spread a move over many nodes."),
        good(3, "A handoff that is safe to repeat survives crashes and lost messages."),
        bad(4, "Sharding adds no copies, so a node that is down takes its keys with it."),
        bad(5, "One hot key overloads its node, however many nodes there are."),
    ],
    sources: &[
        cited("Karger and others", "Consistent hashing and random trees", 1997),
        cited("DeCandia and others", "Dynamo: Amazon's highly available key-value store", 2007),
    ],
};

pub(super) const PHRASES: Phrases = Phrases {
    guarantees: verdicts::GUARANTEES,
    parts: story::PARTS,
    experiments: EXPERIMENTS,
    ..Phrases::exported(verdicts::EXPORTED)
};

const EXPERIMENTS: &[Phrase] = &[
    phrase(
        "careful-mod",
        "Mod N with handoffs still moves most carts",
        "Watch the table when Node D joins. Nothing is lost, but 9 of the 12 carts move, 6 of them \
         between nodes that were there before.",
    ),
    phrase(
        "remove-node",
        "A node leaves, and only its own carts move",
        "Watch Node B. It hands carts 22 and 88 to Node C, and cart 55 to Node D. Every other cart \
         stays where it is.",
    ),
    phrase(
        "thousand-carts",
        "With 1,000 carts, a fourth node takes about a quarter",
        "Watch the counts when Node D joins. With 128 points each, all three old nodes hand over a \
         similar number of carts.",
    ),
    phrase(
        "one-point",
        "With one point each, the nodes are uneven",
        "Nodes A, B and C start with 9, 1 and 2 carts. Node D takes 5, and all of them come from \
         Node A.",
    ),
    phrase(
        "crash-in-move",
        "A crash during the move loses no cart",
        "Node D crashes before the carts arrive, so Ana gets no answer. Watch the old owners keep \
         their copies and send them again after the restart.",
    ),
    phrase(
        "no-replication",
        "Sharding is not replication",
        "Node C has crashed. Cart 5 loads from Node A, but Ana's cart does not, because no other \
         node has a copy of it.",
    ),
    phrase(
        "hot-key",
        "A hot key overloads one node out of seven",
        "Watch the bars. The other nodes have room to spare, but every request for cart 1 goes to \
         one node, whose queue keeps growing.",
    ),
    phrase(
        "even-traffic",
        "Without a hot key, four nodes keep up",
        "Watch the bars. The same 24 requests a second now visit all carts in turn, so each node \
         gets 6 and stays below its limit.",
    ),
    phrase(
        "stale-map",
        "A node that trusts a stale map starts a second cart",
        "Watch Node C accept the tea for a cart that it has given away. Ana then sees only the \
         tea, while her book is on Node D.",
    ),
    phrase(
        "answer-early",
        "Answering before the cart arrives loses an item",
        "Watch Node D confirm the tea while Ana's cart is on its way. The handoff then replaces \
         the cart, and the tea is gone.",
    ),
    phrase(
        "delete-early",
        "Deleting on sending loses a cart",
        "Node C deletes cart 63 as it sends it, and that message is lost. Watch the second \
         handoff arrive empty.",
    ),
];

const EXPERIMENT_TABLE: Experiments = Experiments(EXPERIMENTS);

pub(super) const PRESETS: &[Preset] = &[
    EXPERIMENT_TABLE.claim(1, "careful-mod", "placement=mod&skip=all&do=200ms.join.K.D"),
    EXPERIMENT_TABLE.claim(1, "remove-node", "nodes=4&skip=all&do=200ms.leave.K.B"),
    EXPERIMENT_TABLE.claim(1, "thousand-carts", "vnodes=128&carts=1000&skip=all&do=200ms.join.K.D"),
    EXPERIMENT_TABLE.claim(2, "one-point", "vnodes=1&skip=all&do=200ms.join.K.D"),
    EXPERIMENT_TABLE.claim(
        3,
        "crash-in-move",
        "skip=all&do=200ms.join.K.D~250ms.crash.D~400ms.view.R.63~600ms.restart.D~2.5s.view.R.63",
    ),
    EXPERIMENT_TABLE.claim(
        4,
        "no-replication",
        "skip=all&do=100ms.crash.C~200ms.view.R.5~300ms.view.R.63",
    ),
    EXPERIMENT_TABLE.claim(5, "hot-key", "nodes=7&vnodes=16&carts=100&traffic=24&hot=50%"),
    EXPERIMENT_TABLE.claim(5, "even-traffic", "nodes=4&traffic=24"),
    EXPERIMENT_TABLE.broken("stale-map", "off=check-owner"),
    EXPERIMENT_TABLE.broken("answer-early", "off=wait-for-cart"),
    EXPERIMENT_TABLE.broken(
        "delete-early",
        "off=keep-until-ack&skip=all&do=0.drop.C-D.1~200ms.join.K.D~900ms.view.R.63",
    ),
];

pub(super) const TOPICS: &[Phrase] = &[
    phrase("careful-mod", "Placing the carts", "How much moves, and how even the nodes are"),
    phrase("crash-in-move", "Crashes", "What a crash costs, during a move and at rest"),
    phrase("hot-key", "Load", "Even shares of carts are not even shares of requests"),
];
