//! Carries the chapters over to other values of the settings above the scene: which of their texts
//! are still true, and how a script changes with the number of warehouses.

use super::guarantees::shown_at;
use super::message::ShownStock;
use super::story::{A, B, Now, compared};
use super::version::letter;
use super::{Resolve, Scheme, VersionVectors};
use crate::lesson::Values;
use crate::lesson::narration::Narration;
use crate::sim::NodeId;

const C: NodeId = NodeId(2);

/// Declares the chapters' texts that can replace general ones. Each condition may assume its
/// chapter's script.
pub(super) fn keep_texts(narration: Narration<VersionVectors>) -> Narration<VersionVectors> {
    narration
        .keeps("builds-on", "trucks", |now| !has_vectors(now) && now.protocol.opening == 100)
        .keeps("agree", "last-write", |now| !has_vectors(now) && is_at(now, 100, A, 130))
        .keeps("record", "vector", |now| has_same_numbers(now) && is_plain(now))
        .keeps("write", "own-entry", has_same_numbers)
        .keeps("apart", "fork", has_same_numbers)
        .keeps("builds-on", "descends", |now| has_same_numbers(now) && is_plain(now))
        .keeps("sends", "sends-record", has_same_numbers)
        .keeps("conflict", "compared", |now| now.protocol.opening == 100 && compares_at_b(now))
        .keeps("stock", "join", |now| has_same_numbers(now) && is_at(now, 100, B, 90))
        .keeps("agree", "spreads", |now| has_same_numbers(now) && is_at(now, 100, C, 90))
        .keeps("replaces-all", "next-write", |now| has_same_numbers(now) && is_at(now, 100, C, 65))
        .keeps("record", "last-item", |now| now.protocol.opening == 1 && is_plain(now))
        .keeps("split", "partition", |now| now.protocol.warehouses == 3)
        .keeps("sends", "first-sale", |now| now.protocol.warehouses > 2 && is_at(now, 1, A, 0))
        .keeps("apart", "second-sale", |now| now.protocol.opening == 1)
        .keeps("stock", "too-late", |now| {
            let have_heard = now.protocol.others(B).all(|id| is_at(now, 1, id, 0));
            now.protocol.warehouses > 2 && have_heard && is_at(now, 1, B, -1)
        })
        .keeps("oversold", "coordinate", |now| {
            has_vectors(now) && now.protocol.resolve == Resolve::MergeMovements
        })
}

fn has_vectors(now: &Now) -> bool {
    now.protocol.scheme != Scheme::LastWriterWins
}

fn is_plain(now: &Now) -> bool {
    now.protocol.scheme == Scheme::VersionVector
}

/// Whether the writes have the stocks and vectors of the second chapter.
fn has_same_numbers(now: &Now) -> bool {
    has_vectors(now) && (now.protocol.warehouses, now.protocol.opening) == (3, 100)
}

/// Whether the run began with `opening` items, and warehouse `id` now shows `stock`.
fn is_at(now: &Now, opening: i64, id: NodeId, stock: i64) -> bool {
    now.protocol.opening == opening
        && shown_at(now.protocol, now.world, id) == ShownStock::One(stock)
}

fn compares_at_b(now: &Now) -> bool {
    compared(now).is_some_and(|(node, _)| node == B)
}

/// Returns the script of the third chapter, whose partition names every warehouse.
pub(super) fn script(chapter: usize, values: &Values) -> Option<String> {
    let warehouses = values.count("warehouses") as u16;
    let others: Vec<String> = (1..warehouses).map(|id| letter(NodeId(id)).to_string()).collect();
    (chapter == 2 && warehouses != 3).then(|| {
        format!(
            "skip=all&do=2ms.split.A.{}~10ms.ship.A.1~12ms.sync.A~30ms.ship.B.1~100ms.heal~\
             110ms.sync.A~140ms.sync.B",
            others.join(",")
        )
    })
}
