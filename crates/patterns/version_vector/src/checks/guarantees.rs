//! Checks the pattern's guarantees, and decides when one is not promised. Some settings void a
//! guarantee. So does a stock count at a warehouse that had missed a write. `history.rs` detects
//! lost writes and false conflicts.
//!
//! A *movement* is a delivery or a shipment. A *stock count* sets the stock to the number of items
//! found on the shelves. *Siblings* are conflicting versions that a warehouse's record holds side
//! by side.

use super::laws;
use super::stock_counts::StockCount;
use super::violations::{broken, unless};
use crate::engine::message::ShownStock;
use crate::engine::record::Record;
use crate::engine::warehouse::Warehouse;
use crate::kit::guarantees::{FinalFinding, Unmet, final_guarantee, guarantee};
use crate::sim::When::{Always, Sometimes};
use crate::sim::{NodeId, Property, World};
use crate::{CausalContext, Resolve, Scheme, VersionVectors};

/// No lost updates: a write is replaced only by a write whose author had read it.
pub const KEEPS: &str = "keeps";
/// No false conflicts: an overwritten version never comes back as a sibling.
pub const TRUE_CONFLICTS: &str = "true_conflicts";
/// No entry of a record's version vector ever decreases.
pub const GROWS: &str = "grows";
/// Syncing is commutative, associative and idempotent.
pub const LAWS: &str = "laws";
/// Conflict resolution depends only on the versions, so equal versions give equal stocks.
pub const SAME: &str = "same";
/// If movements are merged, a warehouse that has seen every write shows the right stock.
pub const COUNTED: &str = "counted";
/// The stock never falls below zero. No setting guarantees this.
pub const NOT_OVERSOLD: &str = "not_oversold";
/// Reachability: at some point after the first write, all warehouses hold the same record.
pub const MET: &str = "met";
/// With periodic syncs, connected warehouses converge.
pub const CONVERGED: &str = "converged";
/// With periodic syncs and merged movements, every warehouse ends with the right stock.
pub const STOCK: &str = "stock";

pub(crate) fn all() -> Vec<Property<VersionVectors>> {
    vec![
        // The first four guarantees are marked `of_history`, so they are checked only when a note
        // changes the history. `LAWS` reads the records rather than the history, but every step
        // that changes a record emits a note.
        guarantee(KEEPS, Always, no_lost_update).of_history().given(prevents_lost_updates),
        guarantee(TRUE_CONFLICTS, Always, no_false_conflict).of_history().given(not_pruned),
        guarantee(GROWS, Always, never_decreases).of_history().given(not_pruned),
        guarantee(LAWS, Always, laws::check_sync_laws).of_history().given(not_pruned),
        guarantee(SAME, Always, equal_versions_agree),
        guarantee(COUNTED, Always, stock_matches_movements)
            .given(counts_every_movement)
            .within(nothing_discarded),
        guarantee(NOT_OVERSOLD, Always, not_oversold).given(never_promised),
        guarantee(MET, Sometimes, agreement_reached).given(has_periodic_sync),
        final_guarantee!(CONVERGED, converged).given(has_periodic_sync),
        final_guarantee!(STOCK, final_stock_is_correct).given(can_end_correct),
    ]
}

/// Returns the reason why `guarantee` does not apply to this run, if there is one. A physical stock
/// count that missed an earlier write cannot be merged correctly under any settings (see
/// `stock_counts.rs`).
///
/// `COUNTED` does not apply if any stock count missed a write. For `STOCK`, only the run's last
/// stock count matters, because a count that has seen every write repairs the stock. A
/// violation is excused only if the missed writes account for every wrong stock.
pub(crate) fn excuse(
    lesson: &VersionVectors,
    world: &World<VersionVectors>,
    guarantee: &str,
) -> Option<String> {
    let counts = world.history().stock_counts();
    let missed = |count: &StockCount| !count.missed.is_empty();
    let is_explained = |is_checked: &dyn Fn(NodeId) -> bool| {
        let expected = world.history().expected_stock(lesson.opening);
        all_warehouses(lesson, world).filter(|(id, _)| is_checked(*id)).all(|(id, _)| {
            let shown = shown_at(lesson, world, id);
            shown.agreed() == Some(expected.stock) || expected.is_explained(&shown)
        })
    };
    let is_excused = match guarantee {
        COUNTED => counts.iter().any(missed) && is_explained(&|id| has_seen_all(world, id)),
        STOCK => counts.last().is_some_and(missed) && is_explained(&|_| true),
        _ => false,
    };
    is_excused.then(|| unless::CONCURRENT_COUNT.to_string())
}

/// Whether the settings can cause a vector entry to be pruned.
pub(crate) fn prunes(lesson: &VersionVectors) -> bool {
    let is_limited = lesson.prune.is_some_and(|limit| limit < lesson.warehouses);
    is_limited && lesson.scheme != Scheme::LastWriterWins
}

fn not_pruned(lesson: &VersionVectors) -> Result<(), String> {
    if prunes(lesson) { Err(unless::PRUNED.to_string()) } else { Ok(()) }
}

fn prevents_lost_updates(lesson: &VersionVectors) -> Result<(), String> {
    let why = match (lesson.scheme, lesson.context, lesson.resolve, lesson.clerks) {
        (Scheme::LastWriterWins, ..) => unless::LATER_WINS,
        (Scheme::Dotted, ..) => return Ok(()),
        // With clerks, any of several causes can apply, so the reason states what they share.
        (_, _, _, 1..) => unless::UNREAD,
        (_, CausalContext::Omit, ..) => unless::BLIND,
        (_, _, Resolve::KeepSiblings, _) => unless::WAITING,
        _ => return Ok(()),
    };
    Err(why.to_string())
}

fn counts_every_movement(lesson: &VersionVectors) -> Result<(), String> {
    match lesson.resolve {
        _ if lesson.scheme == Scheme::LastWriterWins => prevents_lost_updates(lesson),
        Resolve::MergeMovements => prevents_lost_updates(lesson),
        _ if lesson.scheme == Scheme::VersionVector
            && (lesson.clerks > 0 || lesson.context == CausalContext::Omit) =>
        {
            Err(unless::NOT_MERGED.to_string())
        }
        Resolve::Priority | Resolve::KeepHighest => Err(unless::ONE_VERSION.to_string()),
        Resolve::KeepSiblings => Err(unless::UNDECIDED.to_string()),
    }
}

fn never_promised(lesson: &VersionVectors) -> Result<(), String> {
    Err(if lesson.clerks == 0 { unless::LAST_ITEM } else { unless::OWN_READ }.to_string())
}

fn has_periodic_sync(lesson: &VersionVectors) -> Result<(), String> {
    lesson.sync.map(|_| ()).ok_or_else(|| unless::NOT_SENT_AGAIN.to_string())
}

fn can_end_correct(lesson: &VersionVectors) -> Result<(), String> {
    match (counts_every_movement(lesson), has_periodic_sync(lesson)) {
        (Err(one), Err(other)) => Err(format!("{one}; {other}")),
        (one, other) => one.and(other),
    }
}

/// Returns the warehouses with their ids.
pub(crate) fn all_warehouses<'w>(
    lesson: &VersionVectors,
    world: &'w World<VersionVectors>,
) -> impl Iterator<Item = (NodeId, &'w Warehouse)> {
    let one = |id: NodeId| Some((id, world.node(id).as_warehouse()?));
    lesson.ids().filter_map(one)
}

/// Whether all warehouses have the same record.
pub(crate) fn have_same_record(lesson: &VersionVectors, world: &World<VersionVectors>) -> bool {
    let mut all = all_warehouses(lesson, world).map(|(_, one)| &one.record);
    let first = all.next();
    all.all(|record| Some(record) == first)
}

/// Whether all warehouses have the same versions and vectors. Unlike `have_same_record`, this
/// ignores `Record::ages`, because those times are only used for pruning and are never displayed.
pub(crate) fn have_same_versions(lesson: &VersionVectors, world: &World<VersionVectors>) -> bool {
    let mut all = all_warehouses(lesson, world).map(|(_, one)| &one.record.kind);
    let first = all.next();
    all.all(|kind| Some(kind) == first)
}

/// Whether `node` has seen every acknowledged write.
pub(crate) fn has_seen_all(world: &World<VersionVectors>, node: NodeId) -> bool {
    world.history().has_seen_all(node)
}

/// Returns the stock that warehouse `id` shows. Unlike `shown_stock`, this does not merge the
/// movements of its siblings again.
pub(crate) fn shown_at(
    lesson: &VersionVectors,
    world: &World<VersionVectors>,
    id: NodeId,
) -> ShownStock {
    world.history().shown(id).cloned().unwrap_or(ShownStock::One(lesson.opening))
}

/// Returns the end of a sentence about a wrong stock, which names a write that the warehouse lost.
fn loss_at(world: &World<VersionVectors>, id: NodeId, warehouse: &Warehouse) -> String {
    let lost = world.history().first_missing(id, &warehouse.record.dots());
    lost.map_or(String::new(), broken::overwritten)
}

fn no_lost_update(_: &VersionVectors, world: &World<VersionVectors>) -> Result<(), String> {
    match world.history().first_lost_update() {
        None => Ok(()),
        Some((node, dot)) => Err(broken::lost_update(node, dot)),
    }
}

fn no_false_conflict(_: &VersionVectors, world: &World<VersionVectors>) -> Result<(), String> {
    match world.history().false_conflict() {
        None => Ok(()),
        Some((node, old, new)) => Err(broken::false_conflict(node, old, new)),
    }
}

fn never_decreases(_: &VersionVectors, world: &World<VersionVectors>) -> Result<(), String> {
    match world.history().first_regression() {
        None => Ok(()),
        Some((node, before, after)) => Err(broken::grows(*node, before, after)),
    }
}

fn equal_versions_agree(
    lesson: &VersionVectors,
    world: &World<VersionVectors>,
) -> Result<(), String> {
    let all: Vec<(NodeId, &Warehouse)> = all_warehouses(lesson, world).collect();
    for (a, one) in &all {
        for (b, other) in all.iter().filter(|(b, _)| a < b) {
            let (shown_a, shown_b) = (shown_at(lesson, world, *a), shown_at(lesson, world, *b));
            if shown_a != shown_b && one.record.versions() == other.record.versions() {
                let held = one.record.dots();
                return Err(broken::same(&held, (*a, &shown_a), (*b, &shown_b)));
            }
        }
    }
    Ok(())
}

fn stock_matches_movements(
    lesson: &VersionVectors,
    world: &World<VersionVectors>,
) -> Result<(), String> {
    if nothing_discarded(lesson, world).is_err() {
        return Ok(());
    }
    let expected = world.history().expected_stock(lesson.opening);
    for (id, warehouse) in all_warehouses(lesson, world).filter(|(id, _)| has_seen_all(world, *id))
    {
        let shown = shown_at(lesson, world, id);
        if shown.agreed() != Some(expected.stock) {
            return Err(broken::counted(id, &shown, &expected) + &loss_at(world, id, warehouse));
        }
    }
    Ok(())
}

fn nothing_discarded(_: &VersionVectors, world: &World<VersionVectors>) -> Result<(), String> {
    match world.history().picks() {
        0 => Ok(()),
        _ => Err(unless::SIBLINGS_DISCARDED.to_string()),
    }
}

fn not_oversold(lesson: &VersionVectors, world: &World<VersionVectors>) -> Result<(), String> {
    for id in lesson.ids() {
        if let ShownStock::One(stock @ ..0) = shown_at(lesson, world, id) {
            return Err(broken::not_oversold(
                id,
                stock,
                &world.history().expected_stock(lesson.opening),
            ));
        }
    }
    Ok(())
}

fn agreement_reached(lesson: &VersionVectors, world: &World<VersionVectors>) -> Result<(), String> {
    if world.history().last_write_at().is_some() && have_same_versions(lesson, world) {
        Ok(())
    } else {
        Err(broken::MET.to_string())
    }
}

fn groups(lesson: &VersionVectors, world: &World<VersionVectors>) -> Vec<Vec<NodeId>> {
    world.groups(lesson.ids(), |id| lesson.others(id).collect())
}

fn converged(lesson: &VersionVectors, world: &World<VersionVectors>) -> FinalFinding {
    let groups = groups(lesson, world);
    for group in &groups {
        let record =
            |id: NodeId| -> Option<&Record> { Some(&world.node(id).as_warehouse()?.record) };
        for id in &group[1..] {
            let (Some(first), Some(other)) = (record(group[0]), record(*id)) else { continue };
            if first != other {
                return Err(Unmet::Broken(broken::converged((group[0], first), (*id, other))));
            }
        }
    }
    let has_pair = groups.iter().any(|group| group.len() > 1);
    if !has_pair && !have_same_record(lesson, world) {
        return Err(Unmet::NotJudged(unless::NO_PAIR.to_string()));
    }
    Ok(())
}

fn final_stock_is_correct(lesson: &VersionVectors, world: &World<VersionVectors>) -> FinalFinding {
    can_judge_final_stock(lesson, world).map_err(Unmet::NotJudged)?;
    let expected = world.history().expected_stock(lesson.opening);
    for (id, warehouse) in all_warehouses(lesson, world) {
        let shown = shown_at(lesson, world, id);
        if shown.agreed() != Some(expected.stock) {
            let why = broken::stock(id, &shown, &expected) + &loss_at(world, id, warehouse);
            return Err(Unmet::Broken(why));
        }
    }
    Ok(())
}

/// Checks that the final stock can be judged: no user has discarded siblings by picking one, and
/// all warehouses can reach each other.
fn can_judge_final_stock(
    lesson: &VersionVectors,
    world: &World<VersionVectors>,
) -> Result<(), String> {
    nothing_discarded(lesson, world)?;
    match groups(lesson, world).as_slice() {
        [all] if all.len() == usize::from(lesson.warehouses) => Ok(()),
        _ => Err(unless::CUT_OFF.to_string()),
    }
}
