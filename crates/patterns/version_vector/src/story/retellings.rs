//! Checks the claims of each chapter's texts against a changed run, and swaps its numbers.

use super::adaptive::{A, B};
use crate::checks::guarantees::shown_at;
use crate::engine::message::{Comparison, Note, ShownStock};
use crate::engine::vectors::CausalOrder;
use crate::engine::version::{letter, number};
use crate::kit::words::{pluralize, spelled};
use crate::lesson::Shot;
use crate::lesson::retelling::{Retellings, Retold};
use crate::scene::cue::{ABSORBED, CUSTOMERS, HISTORY, NO_ACKS, NO_REPLY, RESOLVED};
use crate::sim::NodeId;
use crate::{Resolve, Scheme, VersionVectors};

type Now<'s> = Shot<'s, VersionVectors>;

const C: NodeId = NodeId(2);

pub(crate) const RETELLINGS: Retellings = Retellings {
    retell: |part, trace, event| {
        trace.with_shot(event, |it: &VersionVectors, now| retell(it, part, now))?
    },
    self_placed: &[],
    layout_cues: &[ABSORBED, CUSTOMERS, HISTORY, NO_ACKS, NO_REPLY, RESOLVED],
};

fn retell(it: &VersionVectors, part: &str, now: &Now) -> Option<Retold> {
    let told = with_stocks_and_vectors(it);
    let has_vectors = it.scheme != Scheme::LastWriterWins;
    let is_plain = it.scheme == Scheme::VersionVector;
    let counts_changes = has_vectors && it.resolve == Resolve::MergeMovements;
    let has_changed = |id: NodeId, change: i64| {
        id.0 < it.warehouses && shown_at(it, now.world, id) == ShownStock::One(it.opening + change)
    };
    let has_forked = has_changed(A, 30) && has_changed(B, -40);
    let has_conflict = compared(now, B)
        .is_some_and(|it| it.found == CausalOrder::Concurrent && it.held.dots.len() == 2);
    let has_shipped =
        now.notes().iter().any(|(_, id, it)| *id == B && matches!(it, Note::Booked(_)));
    let is_last_item = it.opening == 1;
    match part {
        "one-stock" => Some(told),
        "trucks" => told.quiz_if(true).when(!has_vectors && has_forked),
        "last-write" => {
            told.when(!has_vectors && has_shipped && it.ids().all(|id| has_changed(id, 30)))
        }
        "vector" => told.when(is_plain),
        "own-entry" => told.when(has_vectors && has_changed(A, 20)),
        "fork" => told.when(has_vectors && has_changed(A, 20) && has_changed(B, -40)),
        "descends" => told.when(is_plain && has_changed(A, 30)),
        "sends-record" => {
            let changes = ", the vector, and its list of changes (+20, +10)";
            let told = told.swap_if(!counts_changes, changes, " and the vector");
            told.quiz_if(has_forked).when(has_vectors && has_changed(A, 30))
        }
        "compared" => told.when(has_conflict && has_changed(A, 30)),
        "join" => told.when(has_conflict && counts_changes && has_changed(B, -10)),
        "spreads" => {
            let have_merged = [A, B, C].into_iter().all(|id| has_changed(id, -10));
            told.when(counts_changes && have_merged && compared(now, C)?.from == A)
        }
        "next-write" => {
            let have_siblings = has_changed(A, -10) && has_changed(B, -10);
            let last = NodeId(it.warehouses - 1);
            let told = told.swap("C", letter(last));
            told.when(counts_changes && have_siblings && has_changed(last, -35))
        }
        "last-item" => told.when(is_last_item),
        "partition" => Some(told),
        "first-sale" => {
            told.quiz_if(has_vectors).when(is_last_item && it.warehouses > 2 && has_changed(A, -1))
        }
        "second-sale" => told.when(is_last_item && has_changed(A, -1) && has_changed(B, -1)),
        "too-late" => {
            told.when(is_last_item && has_conflict && has_changed(B, -2) && has_changed(C, -1))
        }
        "coordinate" => {
            let rejects = now.note_now(|_, note| matches!(note, Note::TooFew { .. }).then_some(()));
            told.when(has_vectors && rejects.is_some())
        }
        _ => None,
    }
}

/// Swaps the numbers that all texts share.
fn with_stocks_and_vectors(it: &VersionVectors) -> Retold {
    const STOCKS: [(&str, i64); 7] =
        [("100", 0), ("110", 10), ("120", 20), ("130", 30), ("60", -40), ("65", -35), ("90", -10)];
    const VECTORS: [(&str, [u8; 2]); 4] = [
        ("[1, 0, 0]", [1, 0]),
        ("[0, 1, 0]", [0, 1]),
        ("[2, 0, 0]", [2, 0]),
        ("[2, 1, 0]", [2, 1]),
    ];
    let warehouses = usize::from(it.warehouses);
    let mut told = Retold::new().swap("100 items", pluralize(it.opening.unsigned_abs(), "item"));
    for (text, change) in STOCKS {
        told = told.swap(text, number(it.opening + change));
    }
    for (text, [a, b]) in VECTORS {
        told = told.swap(text, format!("[{a}, {b}{}]", ", 0".repeat(warehouses - 2)));
    }
    told.swap("three", spelled(warehouses))
        .swap("other two", format!("other {}", spelled(warehouses - 1)))
}

/// Returns the comparison that `warehouse` makes now.
fn compared<'s>(now: &Now<'s>, warehouse: NodeId) -> Option<&'s Comparison> {
    now.note_now(|node, note| match note {
        Note::Compared(it) if node == warehouse => Some(it),
        _ => None,
    })
}
