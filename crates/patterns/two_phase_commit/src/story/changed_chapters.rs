//! Carries the chapters over to other values of the settings above the scene: adapts their scripts,
//! and says which of their texts are still true.

use super::{Now, in_doubt};
use crate::lesson::narration::Narration;
use crate::message::{Message, Note};
use crate::sim::NodeId;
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

/// Declares when each chapter text applies. The texts of "debit", "disappears" and "audit" are true
/// only of their own run, and "commit" states both balances before either general part could.
pub(super) fn keep_true_texts(narration: Narration<TwoPhaseCommit>) -> Narration<TwoPhaseCommit> {
    narration
        .keeps("accounts", "two-accounts", has_two_nodes)
        .keeps("accounts", "start", |now| has_two_nodes(now) && has_two_phases(now))
        .keeps("order", "ask-first", |now| {
            is_usual_transfer(now) && now.protocol.has_voting_phase()
        })
        .keeps("prepare", "check-and-lock", |now| {
            let is_payer =
                |(who, note)| who == NodeId(1) && matches!(note, &Note::Preparing { .. });
            now.notes().any(is_payer)
        })
        .keeps("yes", "promise", |now| can_pay(now.protocol) && has_two_phases(now))
        .keeps("votes", "every-vote", |now| has_two_nodes(now) && has_two_phases(now))
        .keeps("commit-point", "point-of-commit", has_two_phases)
        .keeps("end", "both-or-neither", |now| {
            has_two_nodes(now) && can_pay(now.protocol) && now.protocol.has_voting_phase()
        })
        .keeps("accounts", "once-more", |now| is_usual_transfer(now) && blocks(now))
        .keeps("crash", "crash-after-votes", |now| {
            let in_flight = now.flights.iter().filter(|it| it.journey.is_in_flight());
            let votes = in_flight.filter(|it| matches!(it.message, Message::Yes { .. }));
            has_two_nodes(now) && votes.count() == 2
        })
        .keeps("doubt", "blocking", |now| {
            has_two_nodes(now) && blocks(now) && in_doubt(now).len() == 2
        })
        .keeps("abort", "abort", |now| has_two_nodes(now) && blocks(now) && can_pay(now.protocol))
}

fn can_pay(lesson: &TwoPhaseCommit) -> bool {
    lesson.amount <= lesson.balance
}

fn has_two_nodes(now: &Now) -> bool {
    now.protocol.participants == 2
}

/// Whether the transfer is that of the chapters: $1,000 from A to B.
fn is_usual_transfer(now: &Now) -> bool {
    has_two_nodes(now) && now.protocol.amount == 1_000
}

fn has_two_phases(now: &Now) -> bool {
    blocks(now) || now.protocol.variant == Variant::Cooperative
}

/// Whether only the coordinator can end a participant's doubt.
fn blocks(now: &Now) -> bool {
    matches!(now.protocol.variant, Variant::Basic | Variant::PresumedAbort)
}
