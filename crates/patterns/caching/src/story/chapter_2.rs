//! Chapter 2: a miss fills the cache, a crowd gets hits, and a write deletes the copy.

use crate::lesson::storyboard::{Chapter, Part, Quiz};

pub const PATTERN: Chapter = Chapter {
    title: "The pattern",
    query: "",
    cues: &[],
    hidden_settings: &[],
    hides_mechanism: false,
    parts: &[
        Part::new(
            "shared-cache",
            0,
            "The shop adds a cache",
            "A [[cache]] keeps copies in memory, where they are quick to read. The panel at the \
             bottom will compare its copy with the price in the [[database]].",
        )
        .with_focus(&["cache"]),
        Part::new(
            "ask-the-cache",
            2,
            "Ask the cache first",
            "[[Ana]] opens the page, and [[Server A]] asks the [[cache]] with a Get. The cache has \
             no price yet, so her read is a miss.",
        )
        .with_focus(&["cache"]),
        Part::new(
            "fills-the-cache",
            7,
            "The server fills the cache",
            "[[Server A]] queries the [[database]] and leaves a copy in the [[cache]] with a Set. \
             This is called cache-aside.",
        )
        .with_focus(&["cache"])
        .with_detail(
            "The cache never talks to the database, so the servers can go on without it. A \
             read-through cache would fetch the price itself.",
        )
        .with_quiz(Quiz {
            question: "Now 8 shoppers ask Server B. How many queries reach the database?",
            options: &["8", "1", "0"],
            answer: 2,
            reason: "Both servers share the cache.",
        }),
        Part::new(
            "crowd-arrives",
            31,
            "The crowd arrives",
            "All 8 reads find the copy in the [[cache]]. Each of these [[hits]] takes 20\u{a0}ms, \
             and the [[database]] stays idle.",
        )
        .with_focus(&["cache"]),
        Part::new(
            "sale-begins",
            35,
            "A sale begins",
            "[[Server B]] saves $30 in the [[database]], which makes the copy [[stale]]. So it \
             deletes the copy. This is called invalidation.",
        )
        .with_focus(&["cache"]),
        Part::new(
            "looks-again",
            42,
            "Ana looks again",
            "Her read misses, so [[Server A]] fetches $30 and fills the cache again.",
        )
        .with_focus(&["server-A"]),
        Part::new(
            "copy-expires",
            43,
            "The copy's lifetime",
            "The copy expires after 5\u{a0}s, its time to live (TTL). If a Delete is ever lost, \
             this limits how long shoppers see a [[stale]] price.",
        )
        .with_focus(&["timeline"]),
    ],
};
