//! Chapter 3: a read returns older data than the one before.

use crate::lesson::storyboard::{Chapter, Part, Quiz};
use crate::scene::cue::{RESTARTS, SETUP, TWO_WRITERS, WRITE_BACK};

pub(super) const LIMIT: Chapter = Chapter {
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
