//! The conditions `has=NAME`, which only the settings or the typed state can decide.

use crate::checks::majority::lacks_majority;
use crate::engine::message::Note;
use crate::engine::nodes::COORDINATOR;
use crate::engine::record::Decision;
use crate::{TwoPhaseCommit, Variant};
use lesson::{Conditions, DerivedFact, Shot};
use sim::{NodeId, Protocol, Status};

pub(crate) const CONDITIONS: Conditions<TwoPhaseCommit> = Conditions {
    names: &["down", "no-majority", "binding", "earlier-takeover", "step-done"],
    holds,
    derived_facts,
};

fn holds(lesson: &TwoPhaseCommit, shot: &Shot<'_, TwoPhaseCommit>, name: &str) -> bool {
    let Some(node) = shot.trace.record(shot.event).node else { return false };
    match name {
        "down" => shot.status(node) == Status::Down,
        "no-majority" => lacks_majority(lesson, shot.world, node),
        // With a rule off, or in three-phase commit, a node may act against the decision.
        "binding" => lesson.switched_off().is_empty() && lesson.variant != Variant::ThreePhase,
        "earlier-takeover" => has_taken_over_before(shot, node),
        "step-done" => has_done_compensated_step(shot, node),
        _ => false,
    }
}

/// Whether `node` takes over a transaction that it has taken over before.
fn has_taken_over_before(shot: &Shot<'_, TwoPhaseCommit>, node: NodeId) -> bool {
    let own = shot.notes().iter().rev().filter(|(_, by, _)| *by == node);
    let mut takeovers = own.filter(|(.., note)| matches!(note, Note::TakesOver { .. }));
    let Some((.., latest)) = takeovers.next() else { return false };
    takeovers.any(|(.., earlier)| earlier == latest)
}

/// Whether the step that `node` compensates was in effect until now.
fn has_done_compensated_step(shot: &Shot<'_, TwoPhaseCommit>, node: NodeId) -> bool {
    let tx = shot.find_current_note(|_, note| match note {
        Note::Compensated { tx, .. } => Some(tx),
        _ => None,
    });
    let bank = shot.before.node(node).bank();
    tx.zip(bank).is_some_and(|(tx, bank)| bank.done.get(tx) == Some(&Decision::Commit))
}

/// Returns these facts:
///
/// - `forgets-commit`: The coordinator restarts, and does not take up a COMMIT that it had declared
///   and not finished.
fn derived_facts(_: &TwoPhaseCommit, shot: &Shot<'_, TwoPhaseCommit>) -> Vec<DerivedFact> {
    let (mut facts, mut unfinished) = (Vec::new(), Vec::new());
    let notes = shot.notes().iter().filter(|(_, node, _)| *node == COORDINATOR);
    let committed = |note: &Note| match *note {
        Note::Verdict { tx, decision: Decision::Commit, .. } => Some(tx),
        _ => None,
    };
    for &(event, node, ref note) in notes.clone() {
        match note {
            Note::Ended { tx, .. } => unfinished.retain(|it| it != tx),
            Note::Recovered { .. } => {
                let here = notes.clone().filter(|it| it.0 == event);
                let resumed: Vec<_> = here.filter_map(|(.., note)| committed(note)).collect();
                if unfinished.drain(..).any(|tx| !resumed.contains(&tx)) {
                    facts.push(DerivedFact::new("forgets-commit", event, node));
                }
            }
            _ => unfinished.extend(committed(note)),
        }
    }
    facts
}
