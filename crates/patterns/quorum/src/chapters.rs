//! The three chapters of the quorum story, with their runs, texts and quizzes: a stale read,
//! overlapping quorums, and a read that returns older data than the one before. Also picks the
//! suggested experiments and the settings above the scene.

use super::scene::cue::{
    NO_OVERLAP, NO_QUORUMS, NO_REPAIR, REPAIR, RESTARTS, SETUP, TRADE_OFF, TWO_WRITERS, WRITE_BACK,
};
use crate::draw::Color;
use crate::lesson::storyboard::{Chapter, Part, Quiz, Storyboard, Word};

pub(super) static STORYBOARD: Storyboard = Storyboard {
    chapters: &[PROBLEM, PATTERN, LIMIT],
    settings: &[("n", "N"), ("r", "R"), ("w", "W")],
    value_names: &[],
    words: &[
        Word::new("Doctor 1", Color::Id(0)),
        Word::new("Doctor 2", Color::Id(1)),
        Word::new("write quorum", Color::Id(0)),
        Word::new("read quorum", Color::Id(1)),
        Word::new("both", Color::Answer),
        Word::new("crashed", Color::Bad),
        Word::new("“No allergies”", Color::Bad),
        Word::node("Clinic A", Color::Ink, "A"),
        Word::node("Clinic B", Color::Ink, "B"),
        Word::node("Clinic D", Color::Ink, "D"),
        Word::node("Clinic E", Color::Ink, "E"),
    ],
    suggested: &["add-at-once", "sloppy", "hint"],
};

const CLINICS: &[&str] = &["clinic-A", "clinic-B", "clinic-C", "clinic-D", "clinic-E"];

const PROBLEM: Chapter = Chapter {
    title: "The problem",
    query: "r=1&w=1&read_repair=off&seed=2",
    cues: &[NO_QUORUMS],
    hidden_settings: &["n", "w", "r"],
    hides_mechanism: false,
    parts: &[
        Part::new(
            "five-charts",
            0,
            "One patient, five charts",
            "Five clinics each keep a copy of a patient’s chart, so one outage cannot stop \
             treatment. Every copy is at version 1 (v1): no allergies.",
        )
        .with_focus(CLINICS),
        Part::new(
            "records-allergy",
            8,
            "A doctor records an allergy",
            "[[Doctor 1]] records a penicillin allergy. A program at her clinic, the coordinator, \
             sends it to all five clinics. After one reply, it reports success. [[Clinic D]] and \
             [[Clinic E]] still have the old chart.",
        )
        .with_focus(&["writer"]),
        Part::new(
            "another-clinic",
            12,
            "The patient visits another clinic",
            "[[Clinic E]] is back after a crash. At [[Clinic D]], [[Doctor 2]] wants to prescribe \
             penicillin and opens the chart. Her coordinator asks all five clinics and will trust \
             the first reply.",
        )
        .with_focus(&["reader"])
        .with_quiz(Quiz {
            question: "Doctor 1 was told that the allergy is saved. Is Doctor 2 sure to see it?",
            options: &["Yes, because it was saved", "Yes, because most clinics have it", "No"],
            answer: 2,
            reason: "She sees only the first reply, and two of the five clinics still have the old \
                     chart.",
        }),
        Part::new(
            "dangerous-answer",
            18,
            "A dangerous answer",
            "The first reply comes from [[Clinic D]], which does not have the write yet. \
             [[Doctor 2]] sees [[“No allergies”]], although the allergy was saved.",
        )
        .with_focus(&["reader", "clinic-D"]),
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
            "three-of-five",
            0,
            "Wait for three of five",
            "Now every request waits for a quorum: three of the five clinics. A write needs three \
             acknowledgments (ACKs), which mean “stored”. A read needs three replies. Each ACK or \
             reply fills a circle.",
        )
        .with_detail(
            "The settings use the usual letters. N is the number of copies, R the number of \
             replies that a read needs, and W the number of ACKs that a write needs.",
        )
        .with_cues(&[SETUP]),
        Part::new(
            "to-every-clinic",
            2,
            "The write goes to every clinic",
            "[[Clinic E]] has [[crashed]]. [[Doctor 1]] records a penicillin allergy as version 2 \
             (v2). Her coordinator sends it to all five clinics and starts counting.",
        )
        .with_focus(&["writer"])
        .with_detail(
            "Every write also gets a timestamp, the time at which it was made. Of two versions, \
             the one with the later timestamp counts as newer.",
        ),
        Part::new(
            "three-acks",
            10,
            "Three ACKs confirm the write",
            "Clinics A, B, and C have stored the allergy. They form the [[write quorum]]. \
             [[Doctor 1]] does not wait for the slow clinic or the [[crashed]] one.",
        )
        .with_focus(&["write-row"]),
        Part::new(
            "asks-every-clinic",
            12,
            "A read asks every clinic",
            "[[Clinic E]] is back with its old chart. [[Doctor 2]] opens the chart at \
             [[Clinic D]], whose copy is old, too. Her coordinator asks all five clinics.",
        )
        .with_focus(&["reader"])
        .with_quiz(Quiz {
            question: "Could all three replies say “No allergies”?",
            options: &["Yes, if the old clinics are fastest", "No"],
            answer: 1,
            reason: "Only two clinics lack the write. Any three replies must include one from A, \
                     B, or C.",
        }),
        Part::new(
            "replies-disagree",
            19,
            "The replies disagree",
            "[[Clinic A]] replies with v2, and [[Clinic D]] with v1. That is two replies out of \
             the three required, so [[Doctor 2]] keeps waiting.",
        )
        .with_focus(&["read-row"]),
        Part::new(
            "newest-wins",
            20,
            "The newest version wins",
            "The third reply completes the [[read quorum]]. The coordinator returns the newest \
             version among the replies. Even one v2 would beat two v1 replies.",
        )
        .with_focus(&["reader", "read-row"])
        .with_cues(&[NO_OVERLAP, NO_REPAIR]),
        Part::new(
            "quorums-overlap",
            20,
            "The quorums overlap",
            "Three clinics stored the write (W), and three replied to the read (R). There are \
             only five (N), so at least one is in [[both]] quorums. This holds whenever \
             R\u{a0}+\u{a0}W\u{a0}>\u{a0}N.",
        )
        .with_focus(&["overlap-A", "overlap-C"])
        .with_cues(&[NO_REPAIR])
        .with_runs(&[("See a stale read with R = 1 and W = 1", "r=1&w=1&seed=2")]),
        Part::new(
            "read-repairs",
            24,
            "The read repairs old copies",
            "[[Clinic D]] replied with the old chart, and so did [[Clinic E]] a little later. The \
             coordinator of the read sends v2 to them. This is called read repair.",
        )
        .with_focus(&["clinic-D", "clinic-E"])
        .with_cues(&[NO_OVERLAP, REPAIR]),
        Part::new(
            "choose-quorums",
            26,
            "Choosing R and W",
            "R\u{a0}=\u{a0}3 and W\u{a0}=\u{a0}3 is the usual choice, because it survives two \
             crashes. Reading one clinic (R\u{a0}=\u{a0}1) is faster, but safe only with \
             W\u{a0}=\u{a0}5. Then one [[crashed]] clinic stops all writes.",
        )
        .with_focus(&["writer", "clinic-E"])
        .with_cues(&[NO_OVERLAP, TRADE_OFF])
        .lasting()
        .with_runs(&[(
            "Play it with R = 1 and W = 5",
            "r=1&w=5&skip=all&do=1ms.read.D~16ms.crash.E~20ms.write.A.penicillin&at=23",
        )]),
    ],
};

const LIMIT: Chapter = Chapter {
    title: "Where it breaks",
    query: "read_repair=off&latency=constant&skip=all&do=0.delay.A-D.2.30ms~0.delay.C-D.1.20ms~\
            0.delay.A-D.3.30ms~0.delay.B-D.2.20ms~1ms.crash.C~2ms.crash.D~3ms.crash.E~\
            6ms.write.A.penicillin~120ms.restart.C~121ms.restart.D~122ms.restart.E~130ms.read.D~\
            180ms.read.D",
    cues: &[],
    hidden_settings: &[],
    hides_mechanism: false,
    parts: &[
        Part::new(
            "same-quorums",
            0,
            "The same quorums, a worse day",
            "All five charts say “No allergies” again, and a write still needs three ACKs. Read \
             repair is off in this run.",
        )
        .with_focus(&["rules"])
        .with_cues(&[SETUP]),
        Part::new(
            "three-down",
            8,
            "Three clinics are down",
            "[[Doctor 1]] records the allergy after three clinics have [[crashed]]. Only two can \
             answer, and the write needs three.",
        )
        .with_focus(&["writer"]),
        Part::new(
            "not-undone",
            16,
            "The write fails but is not undone",
            "Without a quorum, the write times out. Nothing rolls it back: [[Clinic A]] and \
             [[Clinic B]] keep v2. [[Doctor 1]] cannot tell whether it was saved.",
        )
        .with_focus(&["writer", "clinic-A", "clinic-B"]),
        Part::new(
            "finds-allergy",
            28,
            "One read finds the allergy",
            "The clinics are back. [[Doctor 2]] opens the chart, and B, D, and E reply first. \
             [[Clinic B]] has v2, so she sees the allergy.",
        )
        .with_cues(&[RESTARTS])
        .with_focus(&["reader"])
        .with_quiz(Quiz {
            question: "Doctor 2 has seen the allergy, and R\u{a0}+\u{a0}W\u{a0}>\u{a0}N. Is her \
                       next read sure to show it?",
            options: &["No", "Yes, because quorums overlap", "Yes, because she has seen it"],
            answer: 0,
            reason: "The write reached only two clinics. The other three can form a read quorum \
                     without them.",
        }),
        Part::new(
            "disappears-again",
            39,
            "The second read",
            "[[Doctor 2]] reads again. Now C, D, and E reply first, and she sees [[“No \
             allergies”]]. A read can miss any write that has not reached three clinics, whether \
             it failed or is still running.",
        )
        .with_focus(&["reader", "second-read-row"])
        .with_detail(
            "Some systems let a spare server store a write in place of a clinic that is down. \
             This is called a sloppy quorum. Reads do not ask the spare, so they can miss even a \
             confirmed write.",
        ),
        Part::new(
            "write-back-first",
            40,
            "Write back before answering",
            "The fix is called write-back: a read first stores what it found at three clinics, and \
             only then answers. The next read must reach one of those three, so the allergy stays \
             visible.",
        )
        .with_detail(
            "Read repair happens after the doctor has her answer, so she may read again before the \
             repair is done. Write-back comes before the answer. To behave like a single copy \
             (linearizable), the clinics also need versions that do not depend on clocks. So a \
             write must first ask a quorum for the highest version, and then use a higher one. \
             Both rules together are the ABD algorithm, and the Write-back setting turns on \
             both.",
        )
        .with_focus(&["reader"])
        .with_cues(&[WRITE_BACK])
        .lasting()
        .with_runs(&[(
            "Play it with write-back",
            "read_repair=off&write_back=on&latency=constant&skip=all&do=0.drop.A-C.2~\
             0.drop.A-D.2~0.drop.A-E.2~0.delay.A-D.3.30ms~0.delay.C-D.1.20ms~0.delay.A-D.5.7ms~\
             0.delay.B-D.3.7ms~6ms.write.A.penicillin~130ms.read.D~180ms.read.D&at=66",
        )]),
        Part::new(
            "two-writers",
            41,
            "Two writes at almost the same time",
            "Suppose both doctors write at almost the same time. Both writes are confirmed, but \
             clinics keep only the later one. The penicillin allergy is silently lost. To prevent \
             that, clinics can keep both versions (siblings).",
        )
        .with_detail(
            "With siblings, the next reader gets both versions and merges them. Without them, the \
             timestamps decide. A clinic whose clock is behind gives too early a timestamp, so \
             even the later write can lose. If all writes must take effect in one order, let one \
             machine order them, as in the lesson on Raft.",
        )
        .with_focus(&["writer", "write-row"])
        .with_cues(&[TWO_WRITERS])
        .lasting()
        .with_runs(&[
            (
                "Play the two writes",
                "latency=constant&skip=all&do=6ms.write.A.penicillin~7ms.write.D.latex&at=22",
            ),
            ("See both writes kept", "conflict=siblings&do=6ms.write.B.latex"),
        ]),
    ],
};
