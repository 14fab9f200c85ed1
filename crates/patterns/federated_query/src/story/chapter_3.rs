//! Chapter 3: a source can be stale or missing.

use super::chapters::{ENGINE, FEED_B, SCREEN};
use crate::lesson::storyboard::{Chapter, Part, Quiz};
use crate::scene::cue::{BOUND, CLOSE_UP, FEED, LATENCY, RESULT};

pub(super) const LIMIT: Chapter = Chapter {
    title: "Where it breaks",
    query: "freshness=3s&do=7.5s.crash.FB1",
    cues: &[CLOSE_UP, FEED],
    hidden_settings: &[],
    hides_mechanism: false,
    parts: &[
        Part::new(
            "set-bound",
            9,
            "Set a freshness bound",
            "This time every sub-query carries a [[freshness bound]]: the data must be at most 3 \
             seconds old. A replica normally gets an update every 2 seconds, so it meets the \
             bound.",
        )
        .with_focus(ENGINE)
        .with_cues(&[BOUND]),
        Part::new(
            "behind-again",
            44,
            "The replica falls behind again",
            "As before, the [[replica]] of [[Feed B]] misses its updates while prices fall. Its \
             data is 5.2 seconds old when the [[manager]] sends her next query.",
        )
        .with_focus(FEED_B)
        .with_cues(&[BOUND]),
        Part::new(
            "too-old",
            50,
            "The sub-query reaches the replica",
            "The [[replica]] rejects the sub-query, because its data is 5.2 seconds old and the \
             bound is 3 seconds. The engine then sends the sub-query to the primary of \
             [[Feed B]].",
        )
        .with_focus(&["replica-2-1"])
        .with_cues(&[BOUND])
        .lasting(),
        Part::new(
            "from-primary",
            60,
            "The primary answers",
            "The primary of [[Feed B]] returns the real price, [[$165.36]]. Freshness costs an \
             extra round trip and puts more load on the primary.",
        )
        .with_focus(&["screen", "primary-2"])
        .with_cues(&[LATENCY, RESULT])
        .lasting(),
        Part::new(
            "primary-down",
            87,
            "The primary crashes",
            "The primary of [[Feed B]] crashes, and its [[replica]] is still too old. Three \
             sources answer the next query within 33\u{a0}ms, but the join waits for the fourth.",
        )
        .with_focus(FEED_B)
        .with_cues(&[LATENCY])
        .with_quiz(Quiz {
            question: "Neither Feed B's primary nor its replica can send fresh prices. What does \
                       the manager get?",
            options: &[
                "A full result with old prices",
                "A result marked as partial",
                "No result at all",
            ],
            answer: 1,
            reason: "The bound rules out the replica, and a timeout ends the wait for the primary. \
                     The engine joins the rows it has and names the missing source.",
        }),
        Part::new(
            "partial-result",
            90,
            "The engine stops waiting",
            "After a 500\u{a0}ms timeout, the engine returns a partial result with 4 of the 7 \
             holdings. It warns that [[Feed B]] is [[missing]]. A second replica with fresh data \
             would have made the result complete.",
        )
        .with_focus(SCREEN)
        .with_cues(&[LATENCY, RESULT])
        .lasting()
        .with_detail(
            "If another replica has fresh data, the engine asks it, and the result is complete. \
             The worst choice is to leave a source out silently, because the total then looks \
             complete but is too low.",
        )
        .with_runs(&[
            (
                "Play it with a second replica that stays fresh",
                "freshness=3s&replicas=3&skip=2~6&do=2.8s.cut.FB1-FB2~8.2s.crash.FB1",
            ),
            ("Leave the source out silently", "freshness=3s&off=say-missing&do=7.5s.crash.FB1"),
        ]),
    ],
};
