//! Declares and checks the pattern's guarantees, and decides when one is not promised. Some
//! settings void a guarantee. So does a stock count at a warehouse that had missed a write.
//! `history.rs` detects lost writes and false conflicts.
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
use crate::{CausalContext, Resolve, Scheme, VersionVectors};
use lesson::kit::guarantees::{FinalGuaranteeResult, Unmet, final_guarantee, guarantee, require};
use pieces::{Guarantee, Guarantees, guarantees};
use sim::When::{Always, Sometimes};
use sim::{NodeId, World};

/// No lost updates: a write is replaced only by a write whose author had read it.
pub(crate) const KEEPS: &str = "keeps";
/// No false conflicts: an overwritten version never comes back as a sibling.
pub(crate) const TRUE_CONFLICTS: &str = "true_conflicts";
/// No entry of a record's version vector ever decreases.
pub(crate) const GROWS: &str = "grows";
/// Syncing is commutative, associative and idempotent.
pub(crate) const LAWS: &str = "laws";
/// Conflict resolution depends only on the versions, so equal versions give equal stocks.
pub(crate) const SAME: &str = "same";
/// If movements are merged, a warehouse that has seen every write shows the right stock.
pub(crate) const COUNTED: &str = "counted";
/// The stock never falls below zero. No setting guarantees this.
pub(crate) const NOT_OVERSOLD: &str = "not_oversold";
/// Reachability: at some point after the first write, all warehouses hold the same record.
pub(crate) const MET: &str = "met";
/// With periodic syncs, connected warehouses converge.
pub(crate) const CONVERGED: &str = "converged";
/// With periodic syncs and merged movements, every warehouse ends with the right stock.
pub(crate) const STOCK: &str = "stock";

/// The guarantees, ranked by how directly a user would notice a violation.
///
/// `MET` is a goal, so its statements mean "reached" and "not reached".
pub(crate) const GUARANTEES: Guarantees<VersionVectors> = guarantees![
    // The first four guarantees are marked `of_history`, so they are checked only when a note
    // changes the history. `LAWS` reads the records rather than the history, but every step
    // that changes a record emits a note.
    Guarantee::new(
        KEEPS,
        "A write is replaced only by one whose author had read it",
        "Whatever a warehouse has written or heard of is in its record, or was read by the author \
         of something that is. This is judged from what each author had really read, not from \
         the vectors.",
    )
    .exported_as("No acknowledged write vanishes unless somebody who had read it wrote")
    .reported(
        "a write was replaced by an author who had not read it",
        "no write has been replaced unread",
    )
    .ranked(2)
    .checked(|id| guarantee(id, Always, no_lost_update)
        .of_history()
        .promised_if(prevents_lost_updates)),
    Guarantee::new(
        TRUE_CONFLICTS,
        "Every conflict is a real one",
        "Two versions are kept side by side only if neither author had read the other version.",
    )
    .exported_as("No version stands beside one whose writer had read it")
    .reported("a warehouse reported a false conflict", "no warehouse has reported a false conflict")
    .ranked(5)
    .checked(|id| guarantee(id, Always, no_false_conflict).of_history().promised_if(not_pruned)),
    Guarantee::new(
        GROWS,
        "No entry of a record's version vector ever decreases",
        "The vector goes on counting every write that it has counted, even one that was lost.",
    )
    .exported_as("What a record has heard of only grows")
    .reported(
        "a vector forgot a write that it had counted",
        "no vector has forgotten a write that it had counted",
    )
    .ranked(8)
    .checked(|id| guarantee(id, Always, never_decreases)
        .of_history()
        .promised_if(not_pruned)
        .with_limit_check(has_vectors)),
    Guarantee::new(
        LAWS,
        "Records may be synced in any order, and more than once",
        "The records of this moment are synced in every order, also repeatedly: the result is \
         always the same (commutative, associative, idempotent).",
    )
    .exported_as("Syncing is commutative, associative and idempotent")
    .reported(
        "a check found that another order, or a repeat, would change a sync",
        "no sync has depended on order or repetition",
    )
    .ranked(9)
    .checked(|id| guarantee(id, Always, laws::check_sync_laws)
        .of_history()
        .promised_if(not_pruned)),
    Guarantee::new(
        SAME,
        "Warehouses with the same versions show the same stock",
        "A rule looks at the versions and at nothing else. Two writes that share a number are \
         different versions.",
    )
    .reported(
        "two warehouses had the same versions but showed different stock",
        "no two warehouses with the same versions have shown different stock",
    )
    .ranked(7)
    .checked(|id| guarantee(id, Always, equal_versions_agree)),
    Guarantee::new(
        COUNTED,
        "A warehouse that knows every movement shows the right stock",
        "That is the opening stock + receipts − shipments, and each movement counts once. After a \
         count of the shelves, it is the latest count and the movements since. This is not judged \
         after a person has kept one version and given up others.",
    )
    .exported_as("Who has heard of every movement shows opening + receipts − shipments")
    .reported(
        "a warehouse knew every movement and still showed the wrong stock",
        "no warehouse that knew every movement has shown the wrong stock",
    )
    .ranked(4)
    .checked(|id| {
        guarantee(id, Always, stock_matches_movements)
            .promised_if(counts_every_movement)
            .with_limit_check(nothing_discarded)
    })
    .excused(excuse_any_count),
    Guarantee::new(
        NOT_OVERSOLD,
        "The stock never falls below zero",
        "This covers the true stock, which all movements make together, and the stock in each \
         record. A shipment is checked only against what its author knows.",
    )
    .reported("the stock fell below zero", "no stock has fallen below zero")
    .ranked(1)
    .checked(|id| guarantee(id, Always, not_oversold).promised_if(never_promised)),
    Guarantee::new(
        MET,
        "At some point all warehouses hold the same record",
        "After the first write there is a moment at which all records are the same.",
    )
    .exported_as("Once something is booked, all warehouses hold the same record")
    .reported(
        "all warehouses held the same record",
        "no write has led to equal records at all warehouses",
    )
    .ranked(10)
    .checked(|id| guarantee(id, Sometimes, agreement_reached).promised_if(has_periodic_sync)),
    Guarantee::new(
        CONVERGED,
        "Connected warehouses end up with the same record",
        "When nothing more happens, warehouses that are up and can reach each other, also by way \
         of others, have the same record.",
    )
    .exported_as("In the end all connected warehouses hold the same record")
    .reported(
        "the warehouses ended up with different records",
        "connected warehouses ended up with the same record",
    )
    .ranked(6)
    .checked(|id| final_guarantee!(id, converged).promised_if(has_periodic_sync)),
    Guarantee::new(
        STOCK,
        "The final stock is opening + receipts − shipments",
        "When nothing more happens and all warehouses are up and connected, each shows this stock. \
         A count of the shelves takes the place of everything before it. It is not judged after a \
         person has kept one version and given up others.",
    )
    .exported_as("In the end the stock is opening + receipts − shipments")
    .reported(
        "a warehouse ended up with the wrong stock",
        "every warehouse ended up with the right stock",
    )
    .ranked(3)
    .checked(|id| final_guarantee!(id, final_stock_is_correct).promised_if(can_end_correct))
    .excused(excuse_last_count),
];

/// Excuses a wrong stock if any stock count missed an earlier write. Such a count cannot be merged
/// correctly under any settings (see `stock_counts.rs`).
fn excuse_any_count(lesson: &VersionVectors, world: &World<VersionVectors>) -> Option<String> {
    let has_missed = world.history().stock_counts().iter().any(missed_a_write);
    let is_excused = has_missed && is_explained(lesson, world, &|id| has_seen_all(world, id));
    is_excused.then(|| unless::CONCURRENT_COUNT.to_string())
}

/// Excuses a wrong final stock. Only the run's last stock count matters, because a count that has
/// seen every write repairs the stock.
fn excuse_last_count(lesson: &VersionVectors, world: &World<VersionVectors>) -> Option<String> {
    let has_missed = world.history().stock_counts().last().is_some_and(missed_a_write);
    let is_excused = has_missed && is_explained(lesson, world, &|_| true);
    is_excused.then(|| unless::CONCURRENT_COUNT.to_string())
}

fn missed_a_write(count: &StockCount) -> bool {
    !count.missed.is_empty()
}

/// Whether the missed writes account for every wrong stock at the checked warehouses.
fn is_explained(
    lesson: &VersionVectors,
    world: &World<VersionVectors>,
    is_checked: &dyn Fn(NodeId) -> bool,
) -> bool {
    let expected = world.history().expected_stock(lesson.opening);
    all_warehouses(lesson, world).filter(|(id, _)| is_checked(*id)).all(|(id, _)| {
        let shown = shown_at(lesson, world, id);
        shown.agreed() == Some(expected.stock) || expected.is_explained(&shown)
    })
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
        Some((node, dot)) if world.history().is_reused(dot) => {
            Err(broken::lost_namesake(node, dot))
        }
        Some((node, dot)) => Err(broken::lost_update(node, dot)),
    }
}

fn no_false_conflict(_: &VersionVectors, world: &World<VersionVectors>) -> Result<(), String> {
    match world.history().false_conflict() {
        None => Ok(()),
        Some((node, old, new)) => Err(broken::false_conflict(node, old, new)),
    }
}

fn has_vectors(lesson: &VersionVectors, _: &World<VersionVectors>) -> Result<(), String> {
    require(lesson.scheme != Scheme::LastWriterWins, unless::NO_VECTORS)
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
    let expected = world.history().expected_stock(lesson.opening);
    for id in lesson.ids() {
        if let Some(stock) = shown_at(lesson, world, id).all().iter().find(|stock| **stock < 0) {
            return Err(broken::not_oversold(id, *stock, &expected));
        }
    }
    if expected.stock < 0 {
        return Err(broken::oversold_unnoticed(&expected));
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

pub(crate) fn groups(lesson: &VersionVectors, world: &World<VersionVectors>) -> Vec<Vec<NodeId>> {
    world.connected_components(lesson.ids(), |id| lesson.others(id).collect())
}

fn converged(lesson: &VersionVectors, world: &World<VersionVectors>) -> FinalGuaranteeResult {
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

fn final_stock_is_correct(
    lesson: &VersionVectors,
    world: &World<VersionVectors>,
) -> FinalGuaranteeResult {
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
