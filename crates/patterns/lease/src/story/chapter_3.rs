//! Chapter 3: a pause outlasts the lease, and fencing stops the late write.

use super::chapters::{NODE_A, NODE_B};
use crate::lesson::storyboard::{Chapter, Part, Quiz};
use crate::scene::cue;

/// Expands to the link query of the third chapter, prefixed with the extra parameters `$params`.
macro_rules! paused {
    ($params:literal) => {
        concat!(
            $params,
            "latency=constant&skip=all&do=1s.update.A.95~1.01s.pause.A~6s.update.B.96~\
             6.5s.read.T2.B~8s.resume.A~8.5s.read.T1.A~8.7s.read.T2.B"
        )
    };
}

pub(super) const LIMIT: Chapter = Chapter {
    title: "Where it breaks",
    query: paused!(""),
    cues: &[cue::NO_HISTORY],
    hidden_settings: &[],
    hides_mechanism: false,
    parts: &[
        Part::new(
            "from-the-start",
            0,
            "The same nodes, from the start",
            "The price is $100 again, and [[Node A]] asks the [[coordinator]] for the lease. This \
             time no node crashes, and every clock is right.",
        )
        .with_focus(NODE_A)
        .with_cues(&[cue::NO_FAULTS]),
        Part::new(
            "worst-pause",
            9,
            "A pause at the worst moment",
            "[[Node A]] checks that its lease is valid and prepares to write $95. Right before \
             sending, it [[pauses]]. A program can freeze for seconds, for example while it frees \
             unused memory (garbage collection).",
        )
        .with_focus(NODE_A),
        Part::new(
            "others-move-on",
            22,
            "The others move on",
            "The lease expires, so [[Node B]] gets a new one with [[token 34]] and sets the price \
             to $96. [[Node A]] is still paused and thinks it has 2.3\u{a0}s left.",
        )
        .with_focus(NODE_B)
        .with_cues(&[cue::TIMELINE]),
        Part::new(
            "old-holder",
            27,
            "The old holder resumes",
            "After 7\u{a0}s, [[Node A]] resumes and sends its write, unaware that its lease has \
             expired. Checking the lease again would not help, because a pause can come right \
             after any check.",
        )
        .with_focus(NODE_A)
        .with_cues(&[cue::STALE_CHECK, cue::RENEWED])
        .with_quiz(Quiz {
            question: "The write with token 33 is on its way. What will the store do?",
            options: &[
                "Reject it",
                "Accept it, because Node A checked its lease",
                "Ask the coordinator which node holds the lease",
            ],
            answer: 0,
            reason: "The store has seen token 34 and rejects every lower one. It needs neither a \
                     clock nor the coordinator for that.",
        }),
        Part::new(
            "late-write-arrives",
            30,
            "The late write reaches the store",
            "The [[store]] has seen [[token 34]], so it [[rejects]] the write with token 33. This \
             check is called fencing. Without it, the old $95 would overwrite the $96 that \
             [[Node B]] set.",
        )
        .with_focus(&["gate", "store"])
        .with_cues(&[cue::ONLY_WRITE])
        .with_detail(
            "Fencing protects only after the store has seen the newer token. Until then, it would \
             accept token 33, even from an expired lease. So a new holder sends its token to the \
             store before it uses the price. A shorter lease would not help, because Node\u{a0}A \
             has already decided to write when it pauses. A write that is delayed in the network \
             arrives late in the same way, and the token stops it too.",
        ),
        Part::new(
            "both-ask",
            43,
            "The traders ask again",
            "Both traders see the correct $96. The lease did not stop the late write, but the \
             token check did. That is why a [[store]] has to check the [[fencing token]] of every \
             write.",
        )
        .with_focus(&["gate"])
        .with_cues(&[cue::BOTH_TRADES, cue::TOKEN_CHECK])
        .with_runs(&[
            ("Play it without fencing", paused!("fencing=off&")),
            (
                "See fencing stop a delayed write",
                "latency=constant&skip=all&do=1s.update.A.95~0.delay.A-S.2.7s~0.drop.A-S.3~\
                 0.drop.A-S.4~1.5s.cut.A-L~6s.update.B.96",
            ),
        ]),
    ],
};
