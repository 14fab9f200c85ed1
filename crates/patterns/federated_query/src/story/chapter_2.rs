//! Chapter 2: a federated query reads the sources directly.

use super::chapters::{ENGINE, FEED_B, SCREEN};
use crate::lesson::storyboard::{Chapter, Part, Quiz};
use crate::scene::cue::{CLOSE_UP, FEED, JOIN, LATENCY, PRICE, RESULT, ROWS};

pub(super) const PATTERN: Chapter = Chapter {
    title: "The pattern",
    query: "",
    cues: &[CLOSE_UP],
    hidden_settings: &[],
    hides_mechanism: false,
    parts: &[
        Part::new(
            "data-stays",
            9,
            "Leave the data where it is",
            "Now there is no central copy. For each query, a [[query engine]] scans (reads) the \
             sources and joins (combines) their rows. This is called a federated query.",
        )
        .with_focus(ENGINE)
        .with_detail(
            "Each source runs on two machines. The primary has the live data. The replica has a \
             copy, which the primary updates every 2 seconds.",
        ),
        Part::new(
            "four-sub-queries",
            10,
            "One query becomes four",
            "The engine sends a [[sub-query]] to all four sources at once. Each source has a \
             primary with the live data, and a replica that copies it. Replicas answer, so the \
             primaries have less work.",
        )
        .with_focus(ENGINE)
        .with_detail(
            "The engine's catalog lists which source holds which rows. A source that cannot have \
             any of the rows is skipped. Sending requests to many nodes and combining their \
             replies is also called scatter-gather.",
        ),
        Part::new(
            "pushdown",
            18,
            "The sources do the filtering",
            "[[Portfolio DB]] has 200 rows, with the holdings of all clients. It sends only the 7 \
             rows of client 1. Running a filter at the source is called predicate pushdown.",
        )
        .with_cues(&[ROWS])
        .lasting()
        .with_focus(&["replica-0-1"])
        .with_detail(
            "A source can also add up rows, or send only its top 5, instead of sending them all. \
             For an average, each source sends a sum and a count, because an average of averages \
             would be wrong.",
        ),
        Part::new(
            "rows-return",
            20,
            "The rows come back",
            "[[Feed B]] and [[Analytics]] have answered. The join needs the rows of all four \
             sources, so it still waits for [[Portfolio DB]] and [[Feed A]].",
        )
        .with_focus(ENGINE)
        .with_quiz(Quiz {
            question: "The four sub-queries take 34, 34, 30 and 32\u{a0}ms. How long does the \
                       engine wait in all?",
            options: &["34\u{a0}ms", "68\u{a0}ms", "130\u{a0}ms"],
            answer: 0,
            reason: "They run at the same time, and the join needs all of them, so the slowest one \
                     sets the time.",
        }),
        Part::new(
            "slowest",
            22,
            "The last rows arrive",
            "The sub-queries ran in parallel and took [[34\u{a0}ms]]. One by one, they would take \
             130\u{a0}ms. A federated query is as slow as its slowest source.",
        )
        .with_focus(ENGINE)
        .with_cues(&[LATENCY]),
        Part::new(
            "join-and-sum",
            23,
            "Join and sum",
            "The join matches each holding with its price, and the sum is $156,551.05. The \
             [[manager]] waited 57\u{a0}ms: [[34\u{a0}ms]] for the sources, and 23\u{a0}ms for the \
             trip to the engine and back.",
        )
        .with_focus(&["engine", "screen"])
        .with_cues(&[JOIN, RESULT])
        .lasting()
        .with_detail(
            "Each row says how old its price was when the engine read it. The prices come from \
             different moments, so the holdings may never have been worth exactly this total. If \
             the sources keep past versions, the engine can ask them all for the same past \
             moment. That result is consistent, but a little older.",
        )
        .with_runs(&[("Read all prices as of one moment", "moment=common")]),
        Part::new(
            "falls-behind",
            32,
            "A replica falls behind",
            "The connection between Feed B's primary and its [[replica]] is cut, so the replica \
             gets no more updates. SAGE falls to [[$166.24]], but the replica still says \
             [[$181.79]].",
        )
        .with_focus(FEED_B)
        .with_cues(&[FEED, PRICE])
        .with_quiz(Quiz {
            question: "The manager sends the same query again. What does she get?",
            options: &[
                "A result with the primary's price",
                "A result without Feed B",
                "A full result with the old price",
            ],
            answer: 2,
            reason: "The replica is up and answers quickly, so the engine has no reason to ask the \
                     primary.",
        }),
        Part::new(
            "stale-result",
            58,
            "The next result",
            "The result shows SAGE at [[$181.79]], although it trades at [[$165.36]]. The only \
             hint for the [[manager]] is the age beside the price, 5.2 seconds. A stale replica \
             gives a stale result.",
        )
        .with_focus(SCREEN)
        .with_cues(&[FEED, PRICE, RESULT])
        .lasting()
        .with_detail(
            "If the manager now sells her 135 shares, she gets $2,218.05 less than her screen \
             shows. The next chapter keeps such a replica out of the result.",
        ),
    ],
};
