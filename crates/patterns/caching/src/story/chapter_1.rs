//! Chapter 1: without a cache, every read waits for the database.

use crate::lesson::storyboard::{Chapter, Part, Quiz};

pub const PROBLEM: Chapter = Chapter {
    title: "The problem",
    query: "cache=off&skip=all&do=100ms.rush.A.8",
    cues: &[],
    hidden_settings: &["ttl", "on_write", "leases"],
    hides_mechanism: false,
    parts: &[
        Part::new(
            "online-shop",
            0,
            "An online shop",
            "[[Ana]] and [[Ben]] shop on two web servers. Whenever a shopper opens a product's \
             page, the server reads its price from the [[database]].",
        )
        .with_focus(&["database"]),
        Part::new(
            "popular-product",
            16,
            "One popular product",
            "[[Ana]] and 7 other shoppers open the same page. [[Server A]] asks the [[database]] \
             for the price 8 times.",
        )
        .with_focus(&["server-A"]),
        Part::new(
            "queries-line-up",
            20,
            "The queries line up",
            "The [[database]] runs one query at a time, and each takes 100\u{a0}ms. Every result \
             is the same $40.",
        )
        .with_focus(&["database"])
        .with_quiz(Quiz {
            question: "Ana's query is the last of the 8. How long does she wait in all?",
            options: &["About 100\u{a0}ms", "About 400\u{a0}ms", "About 800\u{a0}ms"],
            answer: 2,
            reason: "Her query starts only when the other 7 are done.",
        }),
        Part::new(
            "anas-turn",
            32,
            "Ana's turn",
            "[[Ana]] waits 820\u{a0}ms for a price that the [[database]] has already looked up 7 \
             times.",
        )
        .with_focus(&["server-A"]),
    ],
};
