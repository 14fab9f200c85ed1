//! The facts that `causes.txt` needs, and that no single note reports.

use crate::Lease;
use crate::engine::note::Note;
use lesson::{DerivedFact, Shot};

/// Returns these facts:
///
/// - `late-write`: The store accepts a write of the second node, after a higher token has been
///   held.
pub(crate) fn derived_facts(_: &Lease, shot: &Shot<'_, Lease>) -> Vec<DerivedFact> {
    let (mut facts, mut highest) = (Vec::new(), 0);
    for &(event, node, ref note) in shot.notes() {
        match *note {
            Note::Holds { token, .. } => highest = highest.max(token),
            Note::Accepted { op, token, .. } if (1..highest).contains(&token) => {
                facts.push(DerivedFact::new("late-write", event, node).to(op.node));
            }
            _ => {}
        }
    }
    facts
}
