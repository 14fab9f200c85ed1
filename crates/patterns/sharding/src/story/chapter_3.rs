//! Chapter 3: a hot key, which is one cart that gets a large share of the requests.

use crate::lesson::storyboard::{Chapter, Part, Quiz};
use crate::scene::EVEN;

pub(super) const LIMIT: Chapter = Chapter {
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
