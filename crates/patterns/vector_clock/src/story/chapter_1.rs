//! Chapter 1: a like is lost.

use super::chapters::{INSET, SERVERS};
use crate::lesson::storyboard::{Chapter, Part, Quiz};
use crate::scene::cue::NO_CLOCKS;

pub(super) const PROBLEM: Chapter = Chapter {
    title: "The problem",
    query: "merge=last-writer-wins&gossip=off&skip=all&\
            do=10ms.like.S1.B~12ms.like.S2.C~30ms.sync.S1~50ms.sync.S2",
    cues: &[NO_CLOCKS],
    hidden_settings: &["merge"],
    hides_mechanism: true,
    parts: &[
        Part::new(
            "two-servers",
            0,
            "One post, two servers",
            "User A posts an update. [[Server 1]] and [[Server 2]] each keep a copy, so every user \
             gets a fast answer from a server nearby.",
        )
        .with_focus(SERVERS),
        Part::new(
            "two-likes",
            2,
            "Two likes at almost the same time",
            "[[User B]] likes the post on [[Server 1]]. Two milliseconds later, [[User C]] likes \
             it on [[Server 2]]. Each server counts 1.",
        )
        .with_focus(SERVERS)
        .with_quiz(Quiz {
            question: "The servers exchange counts and keep the one written last. What will the \
                       phones show?",
            options: &["2 likes on both", "A different count on each", "1 like on both"],
            answer: 2,
            reason: "Each server wrote a count of 1. Keeping either write throws the other away, \
                     however accurate the timestamps are.",
        }),
        Part::new(
            "later-write",
            4,
            "The later write wins",
            "[[Server 1]] sends its count, written at 10\u{a0}ms. [[Server 2]] wrote its own \
             count at 12\u{a0}ms. The later write wins, so Server 2 ignores the count from Server \
             1.",
        )
        .with_focus(&["server-2"]),
        Part::new(
            "lost-like",
            6,
            "The count after the exchange",
            "[[Server 1]] replaces its count with the later one, so the like from [[User B]] is \
             [[overwritten]]. Two people liked the post, but both phones show 1.",
        )
        .with_detail(
            "A timestamp says only when a count was written, not which likes it includes. \
             Timestamps can also be wrong. If one server’s time is an hour ahead, its old count \
             replaces every newer count for an hour.",
        )
        .with_focus(INSET),
    ],
};
