//! Chapter 1: reads at a lagging follower are stale.

use crate::lesson::storyboard::{Chapter, Part, Quiz};
use crate::scene::{NO_POSITIONS, ROLES};

const NODES: &[&str] = &["node-A", "node-B", "node-C"];

pub(super) const PROBLEM: Chapter = Chapter {
    title: "The problem",
    query: "reads=any",
    cues: &[NO_POSITIONS],
    hidden_settings: &["replication", "reads", "lag"],
    hides_mechanism: true,
    parts: &[
        Part::new(
            "three-copies",
            0,
            "One address, three copies",
            "An online store keeps [[Ana]]’s address on three servers, called nodes. The leader \
             takes every change. Two followers copy it and share the reads. A [[failover manager]] \
             can replace a failed leader.",
        )
        .with_focus(NODES)
        .with_cues(&[ROLES]),
        Part::new(
            "ana-moves",
            4,
            "Ana moves to Elm St",
            "[[Ana]] saves her new address. [[Leader A]] adds [[Elm St]] to its log, the list of \
             all changes, and confirms at once. The copies for the followers are still on their \
             way.",
        )
        .with_focus(&["phone-Ana", "node-A"])
        .with_quiz(Quiz {
            question: "Ana was told “Saved”. What does she see if she reloads in a moment?",
            options: &["Always Elm St", "An error", "Either address, depending on the node"],
            answer: 2,
            reason: "“Saved” means only that the leader has the change. A follower may not have \
                     it yet.",
        }),
        Part::new(
            "ana-reloads",
            9,
            "Ana reloads the page",
            "[[Follower C]] answers. The change has not reached it yet, so [[Ana]] sees \
             [[Oak St]]. This is a stale read, and the follower’s delay is called replication lag.",
        )
        .with_focus(&["phone-Ana", "node-C"]),
        Part::new(
            "time-runs-backward",
            15,
            "Ben reloads twice",
            "[[Ben]] shares the account. He sees [[Elm St]] from [[Follower B]], reloads, and sees \
             [[Oak St]] from [[Follower C]]. For him, time runs backward.",
        )
        .with_focus(&["phone-Ben", "node-C"]),
    ],
};
