//! Adapts the chapters' scripts to other values of the settings above the scene.
//!
//! Participants turn to each other only at 425 ms, which is after both chapters' own restarts.

use super::facts::can_pay;
use crate::{TwoPhaseCommit, Variant};

pub(super) fn problem(lesson: &TwoPhaseCommit) -> Option<String> {
    let script = match lesson.variant {
        Variant::Cooperative | Variant::ThreePhase => {
            "do=20ms.crash.C.0~600ms.restart.C~700ms.audit.C"
        }
        // No message follows a rejected debit, so the crash would hit the audit instead.
        Variant::None | Variant::Saga if !can_pay(lesson) => "do=400ms.audit.C",
        _ => return None,
    };
    Some(script.to_string())
}

pub(super) fn limit(lesson: &TwoPhaseCommit) -> Option<String> {
    let script = match lesson.variant {
        // Asking a peer helps only if that peer knows more: it has either got COMMIT or voted no.
        Variant::Cooperative if can_pay(lesson) => "do=20ms.crash.C.1~1s.restart.C",
        Variant::Cooperative | Variant::ThreePhase => "do=30ms.crash.C~1s.restart.C",
        _ => return None,
    };
    Some(script.to_string())
}

/// Lets the coordinator crash once it has told one node its decision, if it has one to tell.
pub(super) fn resend(lesson: &TwoPhaseCommit) -> Option<String> {
    let script = match lesson.variant {
        Variant::None | Variant::Saga => "do=30ms.crash.C~400ms.restart.C",
        Variant::ThreePhase if can_pay(lesson) => "do=60ms.crash.C.1~400ms.restart.C",
        _ => return None,
    };
    Some(script.to_string())
}
