//! Chapter 2: sessions keep a user from reading older data than they wrote or saw.

use crate::lesson::storyboard::{Chapter, Part, Quiz};
use crate::scene::POSITIONS;

pub(super) const PATTERN: Chapter = Chapter {
    title: "The pattern",
    query: "",
    cues: &[],
    hidden_settings: &[],
    hides_mechanism: false,
    parts: &[
        Part::new(
            "positions",
            0,
            "Every change has a position",
            "The leader numbers the changes in its log. Each number, drawn as a coin, is a \
             position. Each app remembers the highest position that its user wrote or saw. That \
             position is the user’s session.",
        )
        .with_focus(&["inset"])
        .with_cues(&[POSITIONS]),
        Part::new(
            "remembers-position",
            4,
            "The app remembers the position",
            "[[Elm St]] gets position 2. The leader’s reply carries that number, so [[Ana]]’s \
             session moves to 2.",
        )
        .with_focus(&["phone-Ana"]),
        Part::new(
            "falls-behind",
            6,
            "One follower falls behind",
            "[[Follower B]] reaches position 2. [[Follower C]]’s copy is much slower than the \
             average lag. This is asynchronous replication: the leader confirmed without waiting \
             for either one.",
        )
        .with_focus(&["node-B", "node-C"])
        .with_quiz(Quiz {
            question: "Ana reloads at Follower C now. How can C tell that its address is too old?",
            options: &[
                "It compares its position with her session",
                "It checks how long ago she saved",
                "It asks the leader",
            ],
            answer: 0,
            reason: "Her read carries position 2, and C is at position 1. It needs no clock and no \
                     message to the leader.",
        }),
        Part::new(
            "read-waits-for-write",
            8,
            "Ana’s read reaches Follower C",
            "[[Ana]]’s read asks for position 2 or later. [[Follower C]] is only at position 1, so \
             it holds the read instead of returning [[Oak St]].",
        )
        .with_focus(&["node-C", "inset"])
        .with_detail(
            "A fixed wait would only be a guess, because the lag has no upper limit. Sending her \
             reads to the leader works too, but then the followers take none of that load.",
        )
        .with_runs(&[("See every read go to the leader", "reads=leader")]),
        Part::new(
            "reading-moves-session",
            13,
            "Ben’s session remembers what he saw",
            "[[Ben]] saw [[Elm St]] at [[Follower B]], so his session moved to position 2. His \
             next read goes to [[Follower C]] and waits as well.",
        )
        .with_focus(&["phone-Ben", "node-C"])
        .with_detail(
            "A session protects only its own user. Before Ben saw Elm St, his session was at \
             position 1, so Follower C would have shown him Oak St. Ana’s second device has its \
             own session, so it can show Oak St too.",
        ),
        Part::new(
            "both-see-elm",
            17,
            "Follower C catches up",
            "[[Follower C]] answers both reads. [[Ana]] sees her own change, which is called \
             read-your-writes. [[Ben]] never goes back in time, which is called monotonic reads. \
             The price was a short wait.",
        )
        .with_focus(&["phone-Ana", "phone-Ben"]),
    ],
};
