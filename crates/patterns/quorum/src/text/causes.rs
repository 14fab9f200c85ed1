//! The facts that `causes.txt` needs, and that no single note reports.

use crate::Quorum;
use crate::engine::note::Note;
use lesson::{DerivedFact, Shot};

/// Returns these facts:
///
/// - `reuses-version`: A clinic gives a write the version of an earlier one.
/// - `answers-siblings`: It answers a read with several versions.
pub(crate) fn derived_facts(_: &Quorum, shot: &Shot<'_, Quorum>) -> Vec<DerivedFact> {
    let (mut facts, mut versions) = (Vec::new(), Vec::new());
    for &(event, node, ref note) in shot.notes() {
        match note {
            Note::Writing { version, .. } if versions.contains(version) => {
                facts.push(DerivedFact::new("reuses-version", event, node));
            }
            Note::Writing { version, .. } => versions.push(*version),
            Note::Answered { copy, .. } if copy.items().len() > 1 => {
                facts.push(DerivedFact::new("answers-siblings", event, node));
            }
            _ => {}
        }
    }
    facts
}
