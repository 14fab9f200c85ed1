//! Finds the facts that the chapters tell: deliveries and orders, the sync in which two versions
//! meet, and how its result spreads.

use super::Run;
use crate::checks::guarantees::shown_at;
use crate::engine::algorithm::Line;
use crate::engine::message::{Comparison, Note, Read, StoredWrite, WriteKind};
use crate::{Resolve, Scheme};
use sim::{Dot, NodeId};

pub(super) const A: NodeId = NodeId(0);
pub(super) const B: NodeId = NodeId(1);

pub(super) fn has_vectors(run: &Run) -> bool {
    run.settings.scheme != Scheme::LastWriterWins
}

pub(super) fn true_stock(run: &Run, event: u32) -> i64 {
    run.at(event, |shot| shot.world.history().true_stock(run.settings.opening))
}

/// Returns the change in stock that a delivery or an order asks for.
fn requested_change(note: &Note) -> Option<i64> {
    match note {
        Note::Booked(StoredWrite { what: WriteKind::Movement(delta), .. }) => Some(*delta),
        Note::TooFew { asked, .. } => Some(-asked),
        _ => None,
    }
}

/// A delivery or an order that a warehouse has handled.
pub(super) struct Movement<'r> {
    pub(crate) at: u32,
    /// The stock from which the warehouse started.
    pub(crate) base: i64,
    /// The stock that it wrote, or `base` if it rejected the order.
    pub(crate) stock: i64,
    /// The write, or `None` if the order was rejected.
    pub(crate) write: Option<&'r StoredWrite>,
}

impl<'r> Movement<'r> {
    /// Finds the first request from event `from` on to change the stock at `id` by `delta`.
    pub(crate) fn find(run: &Run<'r>, from: u32, id: NodeId, delta: i64) -> Option<Movement<'r>> {
        let mut notes = run.notes(from).iter();
        let (at, _, note) =
            notes.find(|(_, node, note)| *node == id && requested_change(note) == Some(delta))?;
        match note {
            Note::TooFew { known, .. } => {
                Some(Movement { at: *at, base: *known, stock: *known, write: None })
            }
            // A write without a tag was discarded at once, because a clock is wrong.
            Note::Booked(write) if write.tag.is_some() => {
                let base = if write.read == Read::Nothing {
                    run.settings.opening
                } else {
                    run.with_world_before(*at, |world| shown_at(run.settings, world, id))
                        .agreed()?
                };
                Some(Movement { at: *at, base, stock: base + delta, write: Some(write) })
            }
            _ => None,
        }
    }

    /// Finds a movement at a warehouse that has not heard of any write yet.
    pub(crate) fn first(run: &Run<'r>, id: NodeId, delta: i64) -> Option<Movement<'r>> {
        let movement = Movement::find(run, 0, id, delta)?;
        let seen = run.with_world_before(movement.at, |world| world.history().seen_by(id));
        seen.is_empty().then_some(movement)
    }
}

/// A warehouse's comparison of a received record with its own.
#[derive(Copy, Clone)]
pub(super) struct Arrival<'r> {
    pub(crate) at: u32,
    pub(crate) node: NodeId,
    pub(crate) comparison: &'r Comparison,
}

pub(super) fn arrivals<'r>(run: &Run<'r>) -> impl Iterator<Item = Arrival<'r>> + use<'r> {
    run.notes(0).iter().filter_map(|(at, node, note)| match note {
        Note::Compared(comparison) => Some(Arrival { at: *at, node: *node, comparison }),
        _ => None,
    })
}

/// Returns the arrivals that change a warehouse's versions.
pub(super) fn news<'r>(run: &Run<'r>) -> impl Iterator<Item = Arrival<'r>> + use<'r> {
    arrivals(run).filter(|arrival| arrival.comparison.held.dots != arrival.comparison.had)
}

/// Finds the first comparison of what A and B have written. If B has rejected its order, that is
/// the arrival of A's version at B.
pub(super) fn meeting<'r>(run: &Run<'r>, at_a: &Movement, at_b: &Movement) -> Option<Arrival<'r>> {
    let of_a = [at_a.write?.dot];
    let of_b = at_b.write.map(|write| [write.dot]);
    arrivals(run).find(|arrival| {
        let Comparison { came, had, .. } = arrival.comparison;
        match of_b {
            Some(of_b) => (*came == of_a && *had == of_b) || (*came == of_b && *had == of_a),
            None => arrival.node == B && *came == of_a,
        }
    })
}

/// Returns the arrivals that give a warehouse exactly these versions, in order.
pub(super) fn spread<'r>(run: &Run<'r>, versions: &[Dot]) -> Vec<Arrival<'r>> {
    news(run).filter(|arrival| arrival.comparison.held.dots == versions).collect()
}

/// Returns the event at which every warehouse has the result of `meeting`.
pub(super) fn agreement(run: &Run, meeting: Arrival) -> Option<u32> {
    let versions = &meeting.comparison.held.dots;
    let event = spread(run, versions).last()?.at.max(meeting.at);
    let all_agree = run.at(event, |shot| {
        let mut all = run.settings.ids().filter_map(|id| shot.world.node(id).as_warehouse());
        all.all(|warehouse| warehouse.record.dots() == *versions)
    });
    all_agree.then_some(event)
}

/// Returns the first event from `from` on at which A sends its record to all the others.
pub(super) fn sync_of_a(run: &Run, from: u32) -> Option<u32> {
    let others = usize::from(run.settings.warehouses) - 1;
    let is_to_all = |note: &Note| matches!(note, Note::Pushed { to, .. } if to.len() == others);
    run.notes(from).iter().find(|(_, id, note)| *id == A && is_to_all(note)).map(|it| it.0)
}

/// The way in which a stock is derived from siblings.
#[derive(Copy, Clone, PartialEq, Eq)]
pub(super) enum Resolution {
    /// The setting "On conflict" applies.
    Chosen(Resolve),
    /// The rule `movements-once` is off.
    AddsStocks,
    /// The rule `same-for-all` is off.
    PrefersOwn,
}

impl Resolution {
    pub(crate) const MERGES: Resolution = Resolution::Chosen(Resolve::MergeMovements);
    pub(crate) const WAITS: Resolution = Resolution::Chosen(Resolve::KeepSiblings);

    pub(crate) fn of(run: &Run) -> Resolution {
        if !run.settings.is_enabled(Line::MovementsOnce) {
            Resolution::AddsStocks
        } else if !run.settings.is_enabled(Line::SameForAll) {
            Resolution::PrefersOwn
        } else {
            Resolution::Chosen(run.settings.resolve)
        }
    }
}
