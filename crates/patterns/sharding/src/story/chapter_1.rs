//! Chapter 1: a cart's hash mod N determines its owner. After a node joins, most carts can no
//! longer be found.

use crate::lesson::storyboard::{Chapter, Part, Quiz};
use crate::scene::{MISPLACED, NO_MOVE, SHOW_ANSWER};

pub(super) const PROBLEM: Chapter = Chapter {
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
