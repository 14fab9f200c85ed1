//! Chapter 2: vector clocks preserve the like.

use super::chapters::{INSET, SERVERS};
use crate::lesson::storyboard::{Chapter, Part, Quiz};
use crate::scene::cue::COMPARE;

pub(super) const PATTERN: Chapter = Chapter {
    title: "The pattern",
    query: "",
    cues: &[],
    hidden_settings: &[],
    hides_mechanism: false,
    parts: &[
        Part::new(
            "counters",
            0,
            "One entry for each server",
            "Now each server keeps a vector clock: a list with one number, or entry, for each \
             server. The entry [[S1]] counts likes made on [[Server 1]], and [[S2]] those made on \
             [[Server 2]].",
        )
        .with_focus(SERVERS),
        Part::new(
            "own-entry",
            1,
            "A server counts in its own entry",
            "[[User B]] likes the post. [[Server 1]] adds one to its own entry and answers right \
             away. Its clock is now [1,\u{a0}0].",
        )
        .with_focus(&["server-1"]),
        Part::new(
            "other-entry",
            2,
            "The other server does the same",
            "[[User C]] likes the post on [[Server 2]], whose clock becomes [0,\u{a0}1]. Both \
             phones show 1 like, but the clocks show that these are different likes.",
        )
        .with_focus(INSET),
        Part::new(
            "travels",
            3,
            "The clock travels with the count",
            "[[Server 1]] sends its count with the clock [1,\u{a0}0]. The clock says: this copy \
             has one like from [[S1]] and none from [[S2]].",
        )
        .with_focus(&["server-1"])
        .with_quiz(Quiz {
            question: "Server 2 has [0,\u{a0}1] and receives [1,\u{a0}0]. Which copy is newer?",
            options: &["Neither of them", "The one from Server 1", "The one at Server 2"],
            answer: 0,
            reason: "A newer copy must not be behind in any entry. Here, each clock is smaller in \
                     one entry.",
        }),
        Part::new(
            "compare",
            4,
            "The two clocks are compared",
            "[[Server 2]] compares the clocks entry by entry. Only [[Server 1]] has B’s like, and \
             only Server 2 has C’s. Neither copy is newer, so they are called [[concurrent]].",
        )
        .with_focus(INSET)
        .with_cues(&[COMPARE])
        .with_detail(
            "This clock counts only changes to the post, so it is also called a version vector. A \
             classic vector clock counts every event, including each send and receive. A receiver \
             of such a clock keeps the larger number in each entry. It then adds one to its own \
             entry, because receiving is an event too. One event came before another if its clock \
             is smaller in some entry and larger in none. The time of day plays no part.",
        ),
        Part::new(
            "maximum",
            4,
            "Merge: the maximum of each entry",
            "To merge the copies, [[Server 2]] keeps the larger number in each entry: \
             [1,\u{a0}1]. One like from each server makes [[2 likes]]. An acknowledgment (ACK) \
             tells [[Server 1]] that its copy arrived.",
        )
        .with_focus(INSET),
        Part::new(
            "catch-up",
            7,
            "A copy travels back",
            "[[Server 1]] has [1,\u{a0}0] and receives [1,\u{a0}1]. The received clock has \
             everything that its own has, plus one more like. So that copy is [[newer]], and \
             Server 1 takes it.",
        )
        .with_focus(INSET)
        .with_detail(
            "A clock is newer if it is larger in some entry and smaller in none. This rule uses no \
             timestamps, so it works even when servers disagree about the time.",
        ),
        Part::new(
            "repeat",
            10,
            "A repeat changes nothing",
            "[[Server 2]] receives [1,\u{a0}1], which it already has. The clocks are [[equal]], so \
             nothing is counted twice. Both phones show [[2 likes]], and no user had to wait for \
             the other server.",
        )
        .with_detail(
            "The price of vector clocks is size: every message carries one entry for each server. \
             An entry must never go down, because the next merge would bring the larger number \
             back. So removed likes are counted in a second list and subtracted. A server that \
             loses its disk counts from 0 again. Other servers still hold its old, higher count, \
             which would hide its new likes. So it gets a new entry.",
        )
        .with_focus(INSET),
    ],
};
