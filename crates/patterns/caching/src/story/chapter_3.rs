//! Chapter 3: a slow fill stores a stale price, and a crowd misses at once.

use crate::lesson::storyboard::{Chapter, Part, Quiz};

pub const LIMITS: Chapter = Chapter {
    title: "Where it breaks",
    query: "skip=all&do=0.delay.A-C.2.500ms~100ms.read.A~400ms.write.B.30~1s.read.B~7s.rush.A.8",
    cues: &[],
    hidden_settings: &[],
    hides_mechanism: false,
    parts: &[
        Part::new(
            "sale-again",
            0,
            "The same sale again",
            "The [[cache]] is empty, and the price is $40. This time, the sale begins while \
             [[Server A]] is still filling the cache for [[Ana]].",
        )
        .with_focus(&["cache"]),
        Part::new(
            "slow-fill",
            7,
            "A slow fill",
            "[[Server A]] reads $40 from the [[database]], but its Set is delayed on the way to \
             the [[cache]].",
        )
        .with_focus(&["server-A"]),
        Part::new(
            "sale-overtakes",
            11,
            "The sale overtakes it",
            "[[Server B]] saves $30 and sends Delete. The [[cache]] is still empty, so there is \
             nothing to remove.",
        )
        .with_focus(&["cache"])
        .with_quiz(Quiz {
            question: "The Set arrives, then Ben reads. What does he see?",
            options: &["$30", "$40", "An error"],
            answer: 1,
            reason: "The cache does not remember the Delete.",
        }),
        Part::new(
            "ben-opens",
            15,
            "Ben opens the page",
            "The Set arrived after the Delete, so the [[cache]] stored $40. [[Ben]] sees a \
             [[stale]] price, and it stays until the copy expires.",
        )
        .with_focus(&["cache", "timeline"])
        .with_detail(
            "No message was lost, and no node made a mistake. Server A read the price before the \
             write, but stored it afterward. The cache cannot tell that from an up-to-date Set.",
        )
        .with_quiz(Quiz {
            question: "The copy expires, then 8 shoppers arrive at once. How many queries follow?",
            options: &["0", "1", "8"],
            answer: 2,
            reason: "A fill takes 140\u{a0}ms, and every read in that time misses too.",
        }),
        Part::new(
            "stampede",
            48,
            "A crowd after expiry",
            "The copy has expired, and 8 reads miss before any can refill it. All of them query \
             the [[database]]. This is a stampede.",
        )
        .with_focus(&["database"]),
        Part::new(
            "fill-with-leases",
            48,
            "The slow fill, with leases",
            "In this run, a miss grants a [[lease]]: a token that permits one fill. Delete revokes \
             the token, so the [[cache]] rejects the late Set.",
        )
        .with_focus(&["cache"])
        .with_runs(&[(
            "See the slow fill with leases",
            "leases=on&skip=all\
             &do=0.delay.A-C.2.500ms~100ms.read.A~400ms.write.B.30~1s.read.B~7s.rush.A.8&at=12",
        )]),
        Part::new(
            "crowd-with-leases",
            48,
            "The crowd, with leases",
            "The [[cache]] grants one [[lease]] at a time. The other 7 reads wait and ask again, \
             so the [[database]] gets 1 query. Play on to see them hit.",
        )
        .with_detail(
            "Waiting has a price. If the server with the lease crashes, no read is answered until \
             its token expires after 1\u{a0}s.",
        )
        .with_focus(&["database"])
        .with_runs(&[("See the crowd with leases", "leases=on&skip=all&do=100ms.rush.A.8&at=25")]),
    ],
};
