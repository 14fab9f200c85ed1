//! The order in which the scene shows the causes of a move, and of each chapter's key moment.

use lesson::telling::{AnimationOrder, KeyMoment};

/// A tally or a label changes together with the clinics that it counts.
pub(crate) const CHANGE_ORDER: AnimationOrder = AnimationOrder {
    simultaneous_keys: "clinic-*, *seat, *-row, result-*, legend, has it-*, slow-*, missed-*",
    ..AnimationOrder::DEFAULT
};

pub(crate) const KEY_MOMENTS: &[KeyMoment] = &[
    // “Saved”; Clinic D still has v1; Doctor 2 sees “No allergies”.
    KeyMoment::new("dangerous-answer", &["writer, writer-speech", "clinic-D", "reader*"]),
    // The write quorum; the read quorum; the clinics in both.
    KeyMoment::new("quorums-overlap", &["write-row", "read-row", "overlap-*, result-*"])
        .in_any_run(),
    // The write reached two clinics; the second read used the other three; the allergy is gone.
    KeyMoment::new("disappears-again", &["write-row", "second-read-row, result-2", "reader*"]),
];
