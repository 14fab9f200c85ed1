//! Adapts the chapters' scripts to other values of the settings above the scene.

use crate::{TwoPhaseCommit, Variant};

// The indexes of the chapters that have a crash.
const PROBLEM: usize = 0;
const LIMIT: usize = 2;

/// Returns the script with which `chapter` makes its point under these settings, if its own does
/// not.
pub(crate) fn script(chapter: usize, lesson: &TwoPhaseCommit) -> Option<&'static str> {
    // Participants turn to each other only at 425 ms, after both chapters' own restarts.
    match (chapter, lesson.variant) {
        (PROBLEM, Variant::Cooperative | Variant::ThreePhase) => {
            Some("do=20ms.crash.C.0~600ms.restart.C~700ms.audit.C")
        }
        // No message follows a rejected debit, so the crash would hit the audit instead.
        (PROBLEM, Variant::None | Variant::Saga) if !can_pay(lesson) => Some("do=400ms.audit.C"),
        // Asking a peer helps only if that peer knows more: it has either got COMMIT or voted no.
        (LIMIT, Variant::Cooperative) if can_pay(lesson) => Some("do=20ms.crash.C.1~1s.restart.C"),
        (LIMIT, Variant::Cooperative | Variant::ThreePhase) => Some("do=30ms.crash.C~1s.restart.C"),
        _ => None,
    }
}

pub(crate) fn can_pay(lesson: &TwoPhaseCommit) -> bool {
    lesson.amount <= lesson.balance
}
