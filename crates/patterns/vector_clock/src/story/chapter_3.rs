//! Chapter 3: a bad merge counts a like twice.

use super::chapters::INSET;
use crate::lesson::storyboard::{Chapter, Part, Quiz};
use crate::scene::cue::{SAFE_MERGE, SEEN, SETUP};

pub(super) const LIMIT: Chapter = Chapter {
    title: "Where it breaks",
    query: "merge=add&users=4&gossip=off&skip=all&\
            do=10ms.like.S1.D~20ms.sync.S1~40ms.like.S1.B~42ms.like.S2.C~60ms.sync.S1",
    cues: &[],
    hidden_settings: &[],
    hides_mechanism: false,
    parts: &[
        Part::new(
            "add-totals",
            0,
            "The same clocks, another merge",
            "Three users are about to like the post. The servers still compare vector clocks, but \
             this time they merge two copies by adding their totals.",
        )
        .with_focus(INSET)
        .with_cues(&[SETUP]),
        Part::new(
            "shared-like",
            3,
            "A like that both servers know",
            "[[User D]] likes the post, and [[Server 1]] tells [[Server 2]]. Both servers have now \
             seen this like, and both show 1.",
        )
        .with_focus(INSET)
        .with_cues(&[SEEN]),
        Part::new(
            "two-more",
            5,
            "Two more likes",
            "[[User B]] and [[User C]] like the post on different servers. Each server now shows \
             2 likes. In all, three people have liked the post.",
        )
        .with_focus(INSET)
        .with_quiz(Quiz {
            question: "Server 2 receives the copy from Server 1 and adds the totals. What will it \
                       show?",
            options: &["3 likes", "4 likes", "Still 2 likes"],
            answer: 1,
            reason: "2 + 2 = 4. A total does not say which likes it contains, so the shared like \
                     is counted again.",
        }),
        Part::new(
            "counted-twice",
            7,
            "The totals are added",
            "The clocks correctly say [[concurrent]]. But both totals include the like from \
             [[User D]], so adding them [[counts it twice]].",
        )
        .with_focus(INSET),
        Part::new(
            "safe-merge",
            7,
            "A safe merge counts each like once",
            "Vector clocks detect concurrent copies, but the merge rule decides the count. Taking \
             the maximum of each entry counts D’s like only once. That gives [[3 likes]] \
             instead of 4.",
        )
        .with_detail(
            "Concurrent copies of the same data are also called a conflict. Some data can be \
             merged in any order, even twice, with the same result. Such data is called a CRDT \
             (conflict-free replicated data type). This like count, merged by maximum, is one.",
        )
        .with_focus(INSET)
        .with_cues(&[SAFE_MERGE])
        .with_runs(&[(
            "Play it with the safe merge",
            "users=4&gossip=off&skip=all&do=10ms.like.S1.D~20ms.sync.S1~40ms.like.S1.B~\
             42ms.like.S2.C~60ms.sync.S1~80ms.sync.S2&at=7",
        )]),
    ],
};
