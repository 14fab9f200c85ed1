//! The three chapters, with their runs, text and questions: a like is lost, vector clocks preserve
//! it, and a bad merge counts a like twice. The settings above the scene (with their short names),
//! the story's colored words and the suggested experiments are listed here too.

use crate::draw::Color;
use crate::lesson::storyboard::{Chapter, Part, Quiz, Storyboard, Word};
use crate::scene::cue::{COMPARE, NO_CLOCKS, SAFE_MERGE, SEEN, SETUP};

pub(crate) static STORYBOARD: Storyboard = Storyboard {
    chapters: &[PROBLEM, PATTERN, LIMIT],
    settings: &[("servers", "Servers"), ("users", "Users"), ("merge", "Merge")],
    value_names: &[
        ("per-slot-max", "Max of each"),
        ("set-of-users", "Set of users"),
        ("last-writer-wins", "Last write wins"),
        ("add", "Add totals"),
    ],
    words: &[
        Word::node("Server 1", Color::Id(0), "S1"),
        Word::node("Server 2", Color::Id(1), "S2"),
        Word::node("S1", Color::Id(0), "S1"),
        Word::node("S2", Color::Id(1), "S2"),
        Word::new("User B", Color::Id(0)),
        Word::new("User C", Color::Id(1)),
        Word::new("User D", Color::Id(0)),
        Word::new("overwritten", Color::Bad),
        Word::new("concurrent", Color::Warn),
        Word::new("newer", Color::Answer),
        Word::new("equal", Color::Ink),
        Word::new("2 likes", Color::Answer),
        Word::new("3 likes", Color::Answer),
        Word::new("counts it twice", Color::Bad),
    ],
    suggested: &["wrong-clock", "split", "reply-waits"],
};

const SERVERS: &[&str] = &["server-1", "server-2"];
const INSET: &[&str] = &["inset"];

const PROBLEM: Chapter = Chapter {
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

const PATTERN: Chapter = Chapter {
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

const LIMIT: Chapter = Chapter {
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
