//! Chapter 1: with R = 1 and W = 1, a read misses a confirmed write.

use crate::lesson::storyboard::{Chapter, Part, Quiz};
use crate::scene::cue::NO_QUORUMS;

const CLINICS: &[&str] = &["clinic-A", "clinic-B", "clinic-C", "clinic-D", "clinic-E"];

pub(super) const PROBLEM: Chapter = Chapter {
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
