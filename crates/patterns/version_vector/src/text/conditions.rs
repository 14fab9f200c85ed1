//! The conditions `has=NAME`, which only the settings or the typed state can decide.

use crate::checks::guarantees::shown_at;
use crate::engine::algorithm::Line;
use crate::engine::message::{Comparison, Note, ShownStock, StoredWrite, WriteKind};
use crate::{Resolve, VersionVectors};
use lesson::{Conditions, DerivedFact, Shot};

type Now<'s> = Shot<'s, VersionVectors>;

pub(crate) const CONDITIONS: Conditions<VersionVectors> = Conditions {
    names: &[
        "blind-rejection",
        "siblings",
        "merged-stock",
        "adoption",
        "write",
        "lost-write",
        "earlier-loss",
    ],
    holds,
    derived_facts,
};

fn holds(lesson: &VersionVectors, shot: &Now<'_>, name: &str) -> bool {
    let holds = shot.find_current_note(|node, note| match note {
        Note::Compared(comparison) => Some(of_comparison(lesson, shot, comparison, name)),
        Note::TooFew { known, .. } if name == "blind-rejection" => Some(
            node.0 < lesson.warehouses
                && shown_at(lesson, shot.world, node) != ShownStock::One(*known),
        ),
        _ => None,
    });
    holds == Some(true)
}

fn of_comparison(lesson: &VersionVectors, shot: &Now<'_>, it: &Comparison, name: &str) -> bool {
    let lacks = |write| !shot.world.history().includes(&it.held.dots, write);
    match name {
        "siblings" => it.held.dots.len() > 1,
        "merged-stock" => {
            lesson.resolve == Resolve::MergeMovements
                && [Line::MovementsOnce, Line::SameForAll].iter().all(|it| lesson.is_enabled(*it))
        }
        "adoption" => it.held.dots == it.came,
        "write" => !it.came.is_empty(),
        "lost-write" => it.had.iter().copied().any(lacks),
        "earlier-loss" => shot.world.history().first_lost_update().is_some_and(|it| lacks(it.1)),
        _ => false,
    }
}

/// Returns these facts:
///
/// - `ships`: A warehouse records a shipment.
fn derived_facts(_: &VersionVectors, shot: &Now<'_>) -> Vec<DerivedFact> {
    let is_shipment = |(.., note): &&(u32, _, Note)| {
        matches!(note, Note::Booked(StoredWrite { what: WriteKind::Movement(..0), .. }))
    };
    let shipments = shot.notes().iter().filter(is_shipment);
    shipments.map(|(event, node, _)| DerivedFact::new("ships", *event, *node)).collect()
}
