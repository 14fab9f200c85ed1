//! Chapter 2: on a hash ring, only a few carts move when a node joins.

use crate::lesson::storyboard::{Chapter, Part, Quiz};
use crate::scene::{COMPARE_POINTS, ONE_SERVER, SHOW_ANSWER, TRACE_KEY};

pub(super) const PATTERN: Chapter = Chapter {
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
