//! Narrates version vector runs outside the chapters. Decides when each story part appears, and why
//! a write was lost. The default run is scheduled in `script.rs`, and the text is in
//! `wording/mod.rs`.
//!
//! In the default story, two warehouses write concurrently. Some parts of the story ask the learner
//! to predict what happens next.
//!
//! Each part is a function. If the part applies to the current step, the function returns the
//! part's text. A part depends only on the events of the run, so it can narrate any run.

mod ending;
mod questions;
pub(crate) mod wording;

use crate::checks::guarantees::{has_seen_all, have_same_versions, shown_at};
use crate::checks::stock_counts::ExpectedStock;
use crate::engine::algorithm::Line;
use crate::engine::message::{
    CompareBy, Comparison, Note, Read, ShownStock, StoredWrite, WriteKind,
};
use crate::engine::record::Tag;
use crate::engine::resolve::merge_movements;
use crate::engine::vectors::CausalOrder;
use crate::engine::warehouse::{Node, Warehouse};
use crate::{Resolve, Scheme, VersionVectors};
use lesson::kit::faults::fault_in_step;
use lesson::kit::story::part;
use lesson::kit::tables::alternate_answer;
use lesson::narration::Narration;
use lesson::{AlternateAnswer, Beat, Moment};
use sim::{Dot, Fault, NodeId, Status};
use wording::{self as text, BlindWriteOutcome, LossCause, ReplaceReason, Resolution};

pub(crate) type Now<'m> = Moment<'m, VersionVectors>;

pub(crate) const A: NodeId = NodeId(0);
pub(crate) const B: NodeId = NodeId(1);

/// Returns the story parts that can occur.
pub(crate) fn parts() -> Vec<Beat<VersionVectors>> {
    vec![
        part("record", record),
        part("write", write),
        part("builds-on", builds_on),
        part("apart", diverged),
        part("sends", sends),
        part("conflict", conflict),
        part("beside", adds_sibling),
        part("blind", blind),
        part("stock", stock),
        part("lost", write_lost),
        part("wrong-stock", wrong_stock),
        part("by-hand", manual_resolution),
        part("newer", newer),
        part("agree", converged),
        part("replaces-all", replaces_all),
        part("known", nothing_new),
        part("clerk-reads", clerk_reads),
        part("two-clerks", two_clerks),
        part("split", split),
        part("restart", restart),
        part("rejected", rejected),
        part("oversold", oversold),
        part("pruned", pruned),
        part("false-conflict", false_conflict),
    ]
}

pub(crate) fn narration() -> Narration<VersionVectors> {
    Narration::ending_with(ending::ending)
        .question("apart", questions::comparison)
        .question("sends", questions::movements)
        .question("agree", questions::next_write)
        .question("two-clerks", questions::which_write)
        .once_per_outcome("write", write_outcome)
        .once_per_outcome("blind", blind_outcome)
        .once_per_outcome("by-hand", |now| unseen_decision(now).map(|_| "rival"))
        .once_per_outcome("conflict", |now| has_rival_decisions(now).then_some("decisions"))
        .once_per_outcome("agree", agreement_outcome)
        .once_per_outcome("oversold", deficit_outcome)
}

fn write_outcome(now: &Now) -> Option<&'static str> {
    stored_write(now).map(|(_, it)| if it.tag.is_some() { "stored" } else { "dropped" })
}

fn blind_outcome(now: &Now) -> Option<&'static str> {
    let (_, stored) = stored_write(now)?;
    if stored.gone.is_empty() { write_outcome(now) } else { Some("replaces") }
}

fn agreement_outcome(now: &Now) -> Option<&'static str> {
    compared(now)?;
    let history = now.world.history();
    Some(match shown_stock(now, A).agreed() {
        None => "open",
        Some(stock) if stock == history.true_stock(now.protocol.opening) => "right",
        Some(_) if history.picks() > 0 => "right",
        Some(_) => "wrong",
    })
}

/// The parts whose text says that their step sends a message.
pub(crate) const SENDING_PARTS: &[&str] = &["sends"];

/// Runs in which a question has a different correct answer than in the default story. Each row
/// gives the story part that asks, the index of the answer, and a link that opens at the event
/// where the question is asked.
pub(crate) const ALTERNATE_ANSWERS: &[AlternateAnswer] = &[
    alternate_answer("apart", 0, "mistake=compare-by-sum&at=2"),
    alternate_answer("apart", 2, "scheme=last-writer-wins&at=2"),
    alternate_answer("apart", 3, "mistake=compare-by-sum&do=20ms.ship.B.5&at=2"),
    alternate_answer("sends", 1, "resolve=priority&at=4"),
    alternate_answer("sends", 2, "resolve=keep-siblings&at=4"),
    alternate_answer("agree", 1, "resolve=keep-siblings&at=12"),
    alternate_answer("agree", 2, "resolve=keep-siblings&skip=6~7~8&do=100ms.receive.A.10&at=12"),
    alternate_answer(
        "two-clerks",
        0,
        "scheme=dotted&warehouses=2&clerks=2&sync=off&skip=all&do=10ms.look.K1.A~12ms.look.K2.A~\
         30ms.in.K1.A.20~44ms.out.K2.A.40&at=6",
    ),
    alternate_answer(
        "two-clerks",
        1,
        "warehouses=2&clerks=2&sync=off&skip=all&do=10ms.look.K1.A~12ms.look.K2.A~\
         30ms.in.K1.A.20~44ms.out.K2.A.40&at=6",
    ),
    alternate_answer(
        "two-clerks",
        2,
        "scheme=last-writer-wins&warehouses=2&clerks=2&sync=off&skip=all&do=10ms.look.K1.A~\
         12ms.look.K2.A~30ms.in.K1.A.20~40ms.clock.A.-1s,100%~44ms.out.K2.A.40&at=6",
    ),
];

// Accessors for the current step and state.

pub(crate) fn compared<'m>(now: &Now<'m>) -> Option<(NodeId, &'m Comparison)> {
    now.notes().find_map(|(node, note)| match note {
        Note::Compared(comparison) => Some((node, comparison)),
        _ => None,
    })
}

pub(crate) fn stored_write<'m>(now: &Now<'m>) -> Option<(NodeId, &'m StoredWrite)> {
    now.notes().find_map(|(node, note)| match note {
        Note::Booked(stored) => Some((node, stored)),
        _ => None,
    })
}

pub(crate) fn warehouse_at<'m>(now: &Now<'m>, id: NodeId) -> &'m Warehouse {
    now.world.node(id).as_warehouse().expect("the first nodes are warehouses")
}

fn shown_stock(now: &Now, id: NodeId) -> ShownStock {
    shown_at(now.protocol, now.world, id)
}

/// Returns a write that only `a` has seen and one that only `b` has seen, if there are both.
pub(crate) fn divergence(now: &Now, a: NodeId, b: NodeId) -> Option<[Dot; 2]> {
    let history = now.world.history();
    Some([history.seen_only_by(a, b)?, history.seen_only_by(b, a)?])
}

/// Returns the first two warehouses that have each seen a write that the other has not.
pub(crate) fn diverged_pair(now: &Now) -> Option<(NodeId, NodeId)> {
    let pairs = now.protocol.ids().flat_map(|a| now.protocol.ids().map(move |b| (a, b)));
    pairs.filter(|(a, b)| a < b).find(|(a, b)| divergence(now, *a, *b).is_some())
}

/// Returns the correct stock according to the writes that `id` has seen.
pub(crate) fn expected_at(now: &Now, id: NodeId) -> ExpectedStock {
    now.world.history().expected_stock_at(now.protocol.opening, id)
}

// Parts about writing.

fn record(now: &Now) -> Option<String> {
    let text = || text::record(now.protocol, &warehouse_at(now, A).record.context());
    (now.step.index == 0).then(text)
}

fn write(now: &Now) -> Option<String> {
    let (node, stored) = stored_write(now)?;
    let WriteKind::Movement(delta) = stored.what else { return None };
    Some(text::write(node, stored, delta))
}

fn builds_on(now: &Now) -> Option<String> {
    let (node, StoredWrite { by, read, gone, dot, tag, .. }) = stored_write(now)?;
    let [old] = gone.as_slice() else { return None };
    if *read == Read::Nothing || !now.world.history().is_past(*old, *dot) {
        return None;
    }
    let how = match tag {
        // A pruned vector may not cover the older version's vector, so the text must not cite the
        // vector as evidence.
        Some(Tag::Vector(_)) if !now.protocol.is_enabled(Line::KeepEntries) => {
            ReplaceReason::Context
        }
        // The text must not cite the vector here either: the warehouse lost its write counter in a
        // crash and restarted its entry at 1.
        Some(Tag::Vector(vector)) if vector.counts.0.get(old.participant) < old.sequence_number => {
            ReplaceReason::Context
        }
        Some(Tag::Vector(vector)) => ReplaceReason::Vector(vector),
        Some(Tag::Dot(_)) => ReplaceReason::Context,
        Some(Tag::Time(_)) | None => ReplaceReason::Time,
    };
    let all = warehouse_at(now, node).record.versions();
    let new = all.into_iter().find(|version| version.dot == *dot);
    let kept_movement = new.and_then(|version| version.value.movements.get(old).copied());
    Some(text::builds_on(*by, (*old, *dot), how, kept_movement))
}

fn diverged(now: &Now) -> Option<String> {
    stored_write(now)?;
    let (a, b) = diverged_pair(now)?;
    let held = |id| now.protocol.summary(warehouse_at(now, id), id);
    Some(text::diverged((a, &held(a)), (b, &held(b))))
}

// Parts about syncing.

fn sends(now: &Now) -> Option<String> {
    now.notes().find_map(|(node, note)| match note {
        Note::Pushed { to, .. } => Some(text::sends(node, to, &warehouse_at(now, node).record)),
        _ => None,
    })
}

fn conflict(now: &Now) -> Option<String> {
    let (node, it) = compared(now).filter(|(_, it)| it.found == CausalOrder::Concurrent)?;
    let cause = if has_rival_decisions(now) { text::RIVAL_DECISIONS } else { "" };
    Some(text::conflict(node, it, &warehouse_at(now, node).record) + cause)
}

/// Whether a sync brings together versions that people have picked or merged independently.
fn has_rival_decisions(now: &Now) -> bool {
    let Some((_, it)) = compared(now).filter(|(_, it)| it.is_conflict()) else { return false };
    let has_own = |one: &[Dot], other: &[Dot]| {
        one.iter().any(|dot| is_decision(now, *dot) && !now.world.history().includes(other, *dot))
    };
    has_own(&it.had, &it.came) && has_own(&it.came, &it.had)
}

/// Whether the write `dot` is a pick or a merge. Every other write is a movement.
fn is_decision(now: &Now, dot: Dot) -> bool {
    now.world.history().movements().get(&dot).is_none()
}

fn newer(now: &Now) -> Option<String> {
    let (node, it) = compared(now)?;
    let is_newer = it.found == CausalOrder::After && !it.had.is_empty() && it.held.dots == it.came;
    let vector_rules = [Line::NumberOnce, Line::KeepEntries];
    let is_unreliable = it.by == CompareBy::Vector
        && !vector_rules.into_iter().all(|rule| now.protocol.is_enabled(rule));
    let text = if is_unreliable { text::looks_newer } else { text::newer };
    is_newer.then(|| text(node, it))
}

fn nothing_new(now: &Now) -> Option<String> {
    let (node, it) = compared(now)?;
    let history = now.world.history();
    let is_known = !it.came.is_empty() && it.came.iter().all(|dot| history.includes(&it.had, *dot));
    is_known.then(|| text::nothing_new(node, it))
}

/// Triggers when a sync leaves every warehouse with the same versions and vectors.
fn converged(now: &Now) -> Option<String> {
    compared(now)?;
    let history = now.world.history();
    history.last_write_at()?;
    if !have_same_versions(now.protocol, now.world) {
        return None;
    }
    let held = now.protocol.summary(warehouse_at(now, A), A);
    let is_same_stock = now.protocol.ids().all(|id| shown_stock(now, id) == held.shows);
    // If a user has picked one sibling, the movements in the others were discarded on purpose. The
    // sum of all movements is then not the right stock, so the text does not compare with it.
    let expected = (history.picks() == 0).then(|| history.expected_stock(now.protocol.opening));
    Some(text::converged(now.protocol.warehouses, &held, is_same_stock, expected.as_ref()))
}

fn replaces_all(now: &Now) -> Option<String> {
    let (_, stored) = stored_write(now).filter(|(_, it)| it.gone.len() > 1)?;
    let is_past = |old: &Dot| now.world.history().is_past(*old, stored.dot);
    Some(text::replaces_all(stored, stored.gone.iter().all(is_past)))
}

// Versions in conflict.

/// Returns the dots of the other versions that the record holds right after the write `stored`.
/// These are the new version's siblings.
fn siblings_of(stored: &StoredWrite) -> Vec<Dot> {
    stored.held.dots.iter().copied().filter(|dot| *dot != stored.dot).collect()
}

fn adds_sibling(now: &Now) -> Option<String> {
    let (_, stored) = stored_write(now)?;
    let others = siblings_of(stored);
    let is_sibling = stored.read != Read::Nothing && !others.is_empty() && stored.tag.is_some();
    is_sibling.then(|| text::adds_sibling(stored.dot, &others))
}

fn blind(now: &Now) -> Option<String> {
    let (node, stored) = stored_write(now).filter(|(_, it)| it.read == Read::Nothing)?;
    let others = siblings_of(stored);
    if stored.gone.is_empty() && others.is_empty() {
        return None;
    }
    let outcome = match (stored.gone.as_slice(), stored.tag.is_some()) {
        ([], true) => BlindWriteOutcome::Sibling(&others),
        ([], false) => BlindWriteOutcome::Dropped,
        (gone, _) => BlindWriteOutcome::Replaced(gone),
    };
    Some(text::blind(node, stored.dot, outcome))
}

fn stock(now: &Now) -> Option<String> {
    let wrote_sibling =
        stored_write(now).filter(|(_, it)| it.held.dots.len() > 1).map(|(node, _)| node);
    let conflicted = compared(now).filter(|(_, it)| it.is_conflict()).map(|(node, _)| node);
    let node = conflicted.or(wrote_sibling)?;
    let (lesson, record) = (now.protocol, &warehouse_at(now, node).record);
    let versions = record.versions();
    let how = if !lesson.is_enabled(Line::MovementsOnce) {
        Resolution::AddsStocks
    } else if !lesson.is_enabled(Line::SameForAll) {
        let has_own = versions.iter().any(|version| version.dot.participant == node);
        if has_own { Resolution::PrefersItsOwn } else { Resolution::ByPriority }
    } else {
        match lesson.resolve {
            Resolve::MergeMovements => {
                let merged = merge_movements(lesson.opening, &versions);
                Resolution::Merges(merged.movements.into_values().collect())
            }
            Resolve::Priority => Resolution::ByPriority,
            Resolve::KeepHighest => Resolution::TakesHighest,
            Resolve::KeepSiblings => Resolution::Waits,
        }
    };
    let stocks: Vec<i64> = versions.iter().map(|version| version.value.stock).collect();
    Some(text::stock(
        node,
        &stocks,
        how,
        &shown_stock(now, node),
        lesson.opening,
        &record.context(),
    ))
}

fn write_lost(now: &Now) -> Option<String> {
    let (node, dot) = now.world.history().first_lost_update()?;
    if now.world.history().is_reused(dot) {
        return Some(text::namesake_lost(node, dot));
    }
    let (lesson, record) = (now.protocol, &warehouse_at(now, node).record);
    let left = record.dots();
    // With plain version vectors, a later write through the same warehouse increments the same
    // entry, so it seems to include the lost write. That happens even with all rules on. Check for
    // this cause first, before blaming a rule that is off.
    let is_hidden = lesson.scheme == Scheme::VersionVector
        && left.iter().any(|later| {
            later.participant == dot.participant && later.sequence_number > dot.sequence_number
        });
    let is_covered = record.context().counts.0.get(dot.participant) >= dot.sequence_number;
    let why = if lesson.scheme == Scheme::LastWriterWins {
        LossCause::LaterTime
    } else if is_hidden {
        LossCause::SameEntry
    } else if stored_write(now).is_some() && !lesson.is_enabled(Line::ReplaceWhatWasRead) {
        LossCause::ReplacedAll
    } else if compared(now).is_some() && !is_covered && !lesson.is_enabled(Line::ByEntry) {
        LossCause::SmallerSum
    } else {
        LossCause::SeemsIncluded
    };
    Some(text::write_lost(node, dot, &left, why))
}

fn wrong_stock(now: &Now) -> Option<String> {
    if now.world.history().picks() > 0 {
        return None;
    }
    let (opening, history) = (now.protocol.opening, now.world.history());
    let expected = history.expected_stock(opening);
    let wrong = |id: &NodeId| {
        has_seen_all(now.world, *id)
            && shown_stock(now, *id).agreed().is_some_and(|stock| stock != expected.stock)
    };
    let node = now.protocol.ids().find(wrong)?;
    let movements: Vec<i64> = history.movements().values().copied().collect();
    Some(text::wrong_stock(node, &movements, opening, &expected, &shown_stock(now, node)))
}

fn manual_resolution(now: &Now) -> Option<String> {
    let (node, stored) = stored_write(now)?;
    let rival = unseen_decision(now).map(text::unseen_decision).unwrap_or_default();
    Some(text::manual_resolution(node, stored)? + &rival)
}

/// If a person decides in this step, returns an earlier decision that has not reached them.
fn unseen_decision(now: &Now) -> Option<Dot> {
    let (node, _) = stored_write(now).filter(|(_, it)| is_decision(now, it.dot))?;
    let mut held = now.protocol.others(node).flat_map(|id| warehouse_at(now, id).record.dots());
    held.find(|dot| is_decision(now, *dot) && !now.world.history().has_seen(node, *dot))
}

// Clerks.

fn clerk_reads(now: &Now) -> Option<String> {
    now.notes().find_map(|(node, note)| match note {
        Note::HasRead { at, held } => {
            let sends_context = now.protocol.is_enabled(Line::SayWhatYouRead);
            Some(text::clerk_reads(now.protocol.writer(node), *at, held, sends_context))
        }
        _ => None,
    })
}

/// Returns two clerks that have read the same versions, and those versions.
pub(crate) fn same_readers<'m>(now: &Now<'m>) -> Option<([NodeId; 2], &'m [Dot])> {
    // A crashed clerk has lost its cached read.
    let running = now.world.nodes().filter(|(id, _)| now.world.slot(*id).status != Status::Down);
    let readings = running.filter_map(|(id, node)| match node {
        Node::Clerk(clerk) => Some((id, clerk.read.as_ref()?.versions.as_slice())),
        Node::Warehouse(_) => None,
    });
    let all: Vec<(NodeId, &[Dot])> = readings.collect();
    all.iter().find_map(|&(a, read)| {
        all.iter().find(|(b, other)| a < *b && read == *other).map(|(b, _)| ([a, *b], read))
    })
}

fn two_clerks(now: &Now) -> Option<String> {
    now.notes().find(|(_, note)| matches!(note, Note::HasRead { .. }))?;
    same_readers(now).map(|(_, versions)| text::two_clerks(versions))
}

// Faults and anomalies.

fn split(now: &Now) -> Option<String> {
    let Some(Fault::Cut(pairs)) = fault_in_step(now) else { return None };
    pairs.iter().any(|(from, to)| from != to).then(|| text::SPLIT.to_string())
}

fn restart(now: &Now) -> Option<String> {
    now.notes().find_map(|(node, note)| match note {
        Note::Booted { held } => Some(text::restart(node, &held.shows, now.protocol.sync_period())),
        _ => None,
    })
}

fn rejected(now: &Now) -> Option<String> {
    now.notes().find_map(|(node, note)| match note {
        Note::TooFew { asked, known } => {
            let is_blind = now.world.node(node).as_warehouse().is_some()
                && shown_stock(now, node) != ShownStock::One(*known);
            let (who, history) = (now.protocol.writer(node), now.world.history());
            if is_blind {
                return Some(text::rejected_blindly(who, *asked, *known));
            }
            let mut deliveries = history.movements().iter().filter(|(_, delta)| **delta > 0);
            let is_needless = history.true_stock(now.protocol.opening) >= *asked
                && deliveries.any(|(dot, _)| !history.has_seen(node, *dot));
            let cause = if is_needless { text::UNHEARD_DELIVERIES } else { "" };
            Some(text::rejected(who, *asked, *known) + cause)
        }
        _ => None,
    })
}

/// Returns the first warehouse whose record shows a stock below zero.
fn in_deficit(now: &Now) -> Option<NodeId> {
    now.protocol.ids().find(|id| shown_stock(now, *id).all().iter().any(|stock| *stock < 0))
}

fn deficit_outcome(now: &Now) -> Option<&'static str> {
    now.notes().next()?;
    Some(if in_deficit(now).is_some() { "shown" } else { "unnoticed" })
}

fn oversold(now: &Now) -> Option<String> {
    // A record can be negative without overselling, because a stock count was merged wrongly or a
    // delivery has not been synced here yet. Require that the true stock is negative too.
    let stock = now.world.history().true_stock(now.protocol.opening);
    if stock >= 0 {
        return None;
    }
    let Some(node) = in_deficit(now) else { return Some(text::oversold_unnoticed(stock)) };
    // The text may say that every shipment was checked against the record. That is false for a
    // blind write, which is checked only against the opening stock. Clerks, kept siblings and a
    // disabled `SayWhatYouRead` can each cause blind writes.
    let VersionVectors { resolve, clerks, .. } = now.protocol;
    let was_checked = *clerks == 0
        && *resolve != Resolve::KeepSiblings
        && [Line::CheckStock, Line::SayWhatYouRead]
            .into_iter()
            .all(|it| now.protocol.is_enabled(it));
    Some(text::oversold(node, &shown_stock(now, node), was_checked))
}

fn pruned(now: &Now) -> Option<String> {
    now.notes().find_map(|(node, note)| match note {
        Note::Pruned { gone, vector } => Some(text::pruned(node, gone, vector)),
        _ => None,
    })
}

fn false_conflict(now: &Now) -> Option<String> {
    let (node, old, new) = now.world.history().false_conflict()?;
    let is_pruned =
        !now.protocol.is_enabled(Line::KeepEntries) && now.protocol.is_enabled(Line::NumberOnce);
    Some(text::false_conflict(node, old, new, is_pruned))
}
