//! Defines the three chapters of the sharding story, with their runs, texts and quiz questions.
//! Also picks the suggested experiments, and the settings that appear above the scene.
//!
//! In the story, shopping carts are spread over N nodes.
//!
//! In the first chapter, a cart's hash mod N determines which node owns the cart. After a node
//! joins, most carts can no longer be found. The second chapter uses a hash ring, so only a few
//! carts move when a node joins. The third chapter shows a hot key: one cart that gets a large
//! share of the requests.

use super::scene::{COMPARE_POINTS, EVEN, MISPLACED, NO_MOVE, ONE_SERVER, SHOW_ANSWER, TRACE_KEY};
use crate::draw::Color;
use crate::lesson::storyboard::{Chapter, Part, Quiz, Storyboard, Word};

pub(super) static STORYBOARD: Storyboard = Storyboard {
    chapters: &[PROBLEM, PATTERN, LIMIT],
    settings: &[("placement", "Placement"), ("nodes", "Nodes"), ("vnodes", "Virtual nodes")],
    value_names: &[("ring", "Ring"), ("mod", "Mod N"), ("story", "hand-picked")],
    words: &[
        Word::new("Ana", Color::Id(3)),
        Word::new("Moved", Color::Answer),
        Word::new("Mia’s cart", Color::Bad),
        Word::node("app server", Color::Ink, "R"),
        Word::node("coordinator", Color::Ink, "K"),
        Word::node("Node A", Color::Id(0), "A"),
        Word::node("Node B", Color::Id(1), "B"),
        Word::node("Node C", Color::Id(2), "C"),
        Word::node("Node D", Color::Id(4), "D"),
        Word::node("Node E", Color::Id(3), "E"),
    ],
    suggested: &["one-point", "crash-in-move", "stale-map"],
};

const PROBLEM: Chapter = Chapter {
    title: "The problem",
    query: "placement=mod&latency=constant&off=hand-off&skip=all&\
            do=100ms.view.R.63~200ms.join.K.D~400ms.view.R.63",
    cues: &[NO_MOVE],
    hidden_settings: &["placement", "nodes"],
    hides_mechanism: true,
    parts: &[
        Part::new(
            "too-many-carts",
            0,
            "Too many carts for one node",
            "A store splits its carts into three parts, called shards, one per node. Each cart’s \
             key (its ID) becomes a number, its hash. The hash mod 3, the remainder after \
             division, picks the node.",
        )
        .with_focus(&["inset"])
        .with_detail(
            "The number on each cart is its hash. Real hashes look random, so many carts spread \
             about evenly. These 12 were chosen to spread exactly evenly. Remainder 0 means Node \
             A, 1 means Node B, and 2 means Node C.",
        ),
        Part::new(
            "finds-her-cart",
            3,
            "Ana finds her cart",
            "[[Ana]]’s cart has hash 63, and 63 mod 3 is 0. So the [[app server]] asks the first \
             node, [[Node A]], which owns the cart. Her book is there.",
        )
        .with_focus(&["shopper", "node-A"])
        .with_cues(&[SHOW_ANSWER])
        .with_quiz(Quiz {
            question: "A fourth node joins, and mod 3 becomes mod 4. How many of the 12 carts get \
                       a new owner?",
            options: &["3 carts", "6 carts", "9 carts"],
            answer: 2,
            reason: "A cart stays only if mod 3 and mod 4 give the same remainder. That is true \
                     for 3 of the 12 carts.",
        }),
        Part::new(
            "cart-is-empty",
            16,
            "Ana looks again",
            "The [[coordinator]], which keeps the list of nodes, has added [[Node D]]. 63 mod 4 is \
             3, so the [[app server]] asks there. But [[Ana]]’s cart is still on [[Node A]].",
        )
        .with_focus(&["shopper"]),
        Part::new(
            "almost-everything",
            16,
            "The cost of one more node",
            "Adding one node gave 9 of the 12 carts a new owner, so all 9 must move. With 100 \
             nodes, adding one more would move about 99% of all carts.",
        )
        .with_focus(&["inset"])
        .with_cues(&[MISPLACED]),
    ],
};

const PATTERN: Chapter = Chapter {
    title: "The pattern",
    query: "",
    cues: &[],
    hidden_settings: &[],
    hides_mechanism: false,
    parts: &[
        Part::new(
            "hash-ring",
            0,
            "Put the hashes on a ring",
            "Arrange the hashes 0 to 99 in a ring, and place the nodes on it too. Each cart \
             belongs to the next node clockwise, so cart 63 goes to [[Node C]]. This is consistent \
             hashing.",
        )
        .with_focus(&["inset"])
        .with_cues(&[TRACE_KEY]),
        Part::new(
            "virtual-nodes",
            3,
            "Several points for each node",
            "With one point each on the ring, [[Node A]] would own 9 of the 12 carts. So each node \
             gets three points, called virtual nodes, and the carts spread more evenly.",
        )
        .with_focus(&["inset"])
        .with_cues(&[COMPARE_POINTS])
        .with_runs(&[("See one point for each node", "vnodes=1&skip=all&do=200ms.join.K.D")]),
        Part::new(
            "three-arcs",
            4,
            "A new node takes only its share",
            "[[Node D]] joins at three points and takes over the thick arcs, so only three carts \
             move. The [[coordinator]] sends every server the new map, the list of nodes on the \
             ring.",
        )
        .with_focus(&["inset"])
        .with_detail(
            "When a node joins N others on a ring, it takes about 1/(N + 1) of the carts, and no \
             other cart moves. Each map has a version number, so a server can tell which of two \
             maps is newer. Some databases use no ring. They hash keys into a fixed number of \
             slots, and a table says which node owns each slot.",
        ),
        Part::new(
            "hand-off",
            10,
            "Stop serving, then hand off",
            "Each old owner stops serving its moving cart and sends it to [[Node D]]. During this \
             handoff, it keeps a copy until D acknowledges. Meanwhile, the new map never reaches \
             the [[app server]].",
        )
        .with_focus(&["node-D"])
        .with_cues(&[ONE_SERVER])
        .with_detail(
            "The old owner resends the handoff until it gets an acknowledgment (ACK), so a crash \
             or a lost message loses no cart. The new owner ignores a repeated handoff, which \
             would erase the items added since the cart arrived.",
        ),
        Part::new(
            "old-map",
            17,
            "Ana adds tea during the move",
            "Carts 13 and 38 have arrived, but cart 63 is still on its way when [[Ana]] adds tea. \
             The [[app server]] has the old map, so it asks [[Node C]].",
        )
        .with_focus(&["shopper", "app"])
        .with_quiz(Quiz {
            question: "Node C still has its copy of cart 63. What should it do with “Add tea”?",
            options: &["Add the tea to its copy", "Redirect the request", "Drop the request"],
            answer: 1,
            reason: "Node C has already sent the cart to Node D. Tea added to C’s copy would be \
                     lost when C deletes that copy.",
        }),
        Part::new(
            "moved",
            18,
            "The old owner replies",
            "[[Node C]] checks its own map and finds that it no longer owns cart 63. It replies \
             [[Moved]] and includes the new map, so the [[app server]] can ask the right node.",
        )
        .with_focus(&["node-C"])
        .with_runs(&[("See a node that does not check", "off=check-owner")]),
        Part::new(
            "new-owner-waits",
            20,
            "The new owner waits",
            "The [[app server]] now asks [[Node D]], which holds the request until the cart \
             arrives. [[Ana]] waits a moment, but two nodes never serve her cart at the same time.",
        )
        .with_focus(&["node-C", "node-D"])
        .with_cues(&[ONE_SERVER])
        .with_runs(&[("See a node that does not wait", "off=wait-for-cart")]),
        Part::new(
            "nothing-is-lost",
            28,
            "Nothing is lost",
            "Cart 63 has arrived, so [[Node D]] has added the tea and [[Node C]] has deleted its \
             copy. Every node has reported Done. Only now may the [[coordinator]] add or remove \
             another node.",
        )
        .with_focus(&["shopper", "node-D"])
        .with_cues(&[SHOW_ANSWER])
        .with_detail(
            "A node reports Done when all its handoffs have finished. Suppose Node D were removed \
             before that: it would have to hand back carts that it has not received, and they \
             would be lost. Waiting has a price, because one crashed node can block all changes.",
        ),
    ],
};

const LIMIT: Chapter = Chapter {
    title: "Where it breaks",
    query: "nodes=4&traffic=24&hot=50%&latency=constant&do=1.1s.join.K.E",
    cues: &[],
    hidden_settings: &[],
    hides_mechanism: false,
    parts: &[
        Part::new(
            "famous-cart",
            0,
            "One cart becomes famous",
            "Mia shares her cart, number 55, with her fans. The store now gets 24 requests a \
             second. Each of its four nodes can serve 10 a second, so there seems to be room.",
        )
        .with_focus(&["shopper"])
        .with_cues(&[EVEN]),
        Part::new(
            "hot-key",
            88,
            "One cart overloads one node",
            "The fans send half of all requests to [[Mia’s cart]], which makes it a hot key. Its \
             owner, [[Node B]], falls behind, so requests for all three of B’s carts wait in its \
             queue.",
        )
        .with_focus(&["node-B"])
        .with_quiz(Quiz {
            question: "Can a change to the ring get every node under its limit?",
            options: &["No", "Yes, with more nodes", "Yes, with more virtual nodes"],
            answer: 0,
            reason: "The fans alone send 12 requests a second to cart 55. It always has one owner, \
                     which can serve only 10.",
        }),
        Part::new(
            "another-node",
            180,
            "Another node joins",
            "[[Node E]] takes one of [[Node B]]’s carts, but B still gets 14 requests a second. \
             Moving carts helps a node that has too many carts, but not a node with a hot key.",
        )
        .with_focus(&["inset"]),
        Part::new(
            "copy-or-split",
            180,
            "Cache the hot cart",
            "With a cache, its own copy of the cart, the [[app server]] answers the fans itself. \
             That helps only reads. Data with many writes is stored in pieces, on several nodes.",
        )
        .with_focus(&["app", "inset"])
        .with_detail(
            "With several app servers, a cache may be out of date, because it misses the writes \
             that go through the others. The parts of a split key go to different nodes, and a \
             read combines them. Copies of a hot key on several nodes (replicas) can share its \
             reads, as a cache does. Sharding alone does not protect against crashes: each cart is \
             on one node, so real systems also replicate every shard.",
        )
        .with_runs(&[
            ("Play it with a cache", "nodes=4&traffic=24&hot=50%&latency=constant&cache=on&at=38"),
            ("See the same traffic without a hot key", "nodes=4&traffic=24"),
        ]),
    ],
};
