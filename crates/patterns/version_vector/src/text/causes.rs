//! The facts that `causes.txt` needs, and that no single note reports.

use crate::VersionVectors;
use crate::engine::message::{Note, StoredWrite, WriteKind};
use lesson::{DerivedFact, Shot};

/// Returns these facts:
///
/// - `ships`: A warehouse records a shipment.
pub(crate) fn derived_facts(
    _: &VersionVectors,
    shot: &Shot<'_, VersionVectors>,
) -> Vec<DerivedFact> {
    let is_shipment = |(.., note): &&(u32, _, Note)| {
        matches!(note, Note::Booked(StoredWrite { what: WriteKind::Movement(..0), .. }))
    };
    let shipments = shot.notes().iter().filter(is_shipment);
    shipments.map(|(event, node, _)| DerivedFact::new("ships", *event, *node)).collect()
}
