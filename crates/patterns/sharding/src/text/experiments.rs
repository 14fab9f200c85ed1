//! The titles, hints and topics of the experiments.

use crate::lesson::{Phrase, phrase};

pub(crate) const EXPERIMENTS: &[Phrase] = &[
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

pub(crate) const TOPICS: &[Phrase] = &[
    phrase("careful-mod", "Placing the carts", "How much moves, and how even the nodes are"),
    phrase("crash-in-move", "Crashes", "What a crash costs, during a move and at rest"),
    phrase("hot-key", "Load", "Even shares of carts are not even shares of requests"),
];
