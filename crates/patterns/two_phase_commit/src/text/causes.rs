//! The facts that `causes.txt` needs, and that no single note reports.

use crate::TwoPhaseCommit;
use crate::engine::message::Note;
use crate::engine::nodes::COORDINATOR;
use crate::engine::record::Decision;
use lesson::{DerivedFact, Shot};

/// Returns these facts:
///
/// - `forgets-commit`: The coordinator restarts, and does not take up a COMMIT that it had declared
///   and not finished.
pub(crate) fn derived_facts(
    _: &TwoPhaseCommit,
    shot: &Shot<'_, TwoPhaseCommit>,
) -> Vec<DerivedFact> {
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
