//! Chapter 2: overlapping quorums let a read find the latest confirmed write.

use crate::lesson::storyboard::{Chapter, Part, Quiz};
use crate::scene::cue::{NO_OVERLAP, NO_REPAIR, REPAIR, SETUP, TRADE_OFF};

pub(super) const PATTERN: Chapter = Chapter {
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
