//! Chapter 1: without a lease, two nodes show different prices.

use crate::lesson::storyboard::{Chapter, Part, Quiz};
use crate::scene::cue;

const NODES: &[&str] = &["node-A", "node-B"];

pub(super) const PROBLEM: Chapter = Chapter {
    title: "The problem",
    query: "coordination=none&latency=constant&skip=4~5~6",
    cues: &[cue::NO_HISTORY],
    hidden_settings: &["lease"],
    hides_mechanism: false,
    parts: &[
        Part::new(
            "two-nodes",
            0,
            "Two nodes, one stock",
            "A stock costs $100. To answer traders quickly, [[Node A]] and [[Node B]] each keep \
             their own copy of the price, and either may change it.",
        )
        .with_focus(NODES),
        Part::new(
            "price-drops",
            2,
            "The price drops",
            "[[Node A]] sets the price to $95 and saves it in the [[store]]. [[Node B]] is never \
             told.",
        )
        .with_focus(&["node-A", "store"]),
        Part::new(
            "first-trader",
            6,
            "The first trader buys",
            "[[Trader 1]] asks [[Node A]] and buys 100 shares at $95.",
        )
        .with_focus(&["trader-1"])
        .with_quiz(Quiz {
            question: "Trader 2 now asks Node B. Which price will Trader 2 get?",
            options: &["$95", "None, because Node B waits for Node A", "$100"],
            answer: 2,
            reason: "Node B answers from its own copy and has no way to know that the copy is \
                     outdated.",
        }),
        Part::new(
            "second-trader",
            9,
            "The second trader buys",
            "[[Node B]] never heard of the change and still shows [[$100]]. [[Trader 2]] pays $500 \
             too much for the same 100 shares.",
        )
        .with_focus(&["trader-2"]),
    ],
};
