//! The last part of a story: the requests that failed, the harm done, and the final stock. The text
//! is in `wording/ending.rs`.

use super::wording::ending as text;
use crate::checks::guarantees::{
    CONVERGED, COUNTED, KEEPS, NOT_OVERSOLD, STOCK, groups, has_seen_all, shown_at,
};
use crate::engine::message::{Comparison, Message, Note, ShownStock, StoredWrite};
use crate::{Resolve, VersionVectors};
use lesson::narration::{Epilogue, FinishedRun};
use sim::simulation::DeliveryStatus;
use sim::{NodeId, OpId, SortedSet};

type Run<'r> = FinishedRun<'r, VersionVectors>;

pub(crate) fn ending(run: &Run) -> Epilogue {
    let (lesson, history) = (run.protocol, run.world.history());
    let mut ending = Epilogue::default();
    failures(run).into_iter().for_each(|sentence| ending.add_failed_requests(sentence));
    if let Some((_, dot)) = history.first_lost_update() {
        let delta = history.movements().get(&dot).copied().filter(|_| !history.is_reused(dot));
        ending.set_violation_text(&[KEEPS], &text::overwritten(dot, delta, history.losses()));
    }
    if let Some((node, stock)) = first_deficit(run) {
        ending.set_violation_text(&[NOT_OVERSOLD], &text::deficit(node, stock));
    }
    let shown: Vec<ShownStock> = lesson.ids().map(|id| shown_at(lesson, run.world, id)).collect();
    // A person who picks a sibling discards movements on purpose, so no stock is the right one.
    let expected = (history.picks() == 0).then(|| history.expected_stock(lesson.opening));
    let state = text::stock(&shown, expected.as_ref());
    let is_wrong = |id: NodeId| {
        let right = expected.as_ref().map(|it| it.stock);
        right.is_some() && has_seen_all(run.world, id) && shown[id.index()].agreed() != right
    };
    if lesson.ids().any(is_wrong) {
        ending.set_violation_text(&[COUNTED], &state);
    } else if lesson.resolve == Resolve::KeepSiblings {
        ending.set_violation_text(&[COUNTED], text::UNSETTLED);
    }
    ending.set_violation_text(&[STOCK], &state);
    if let Some(sentence) = hidden_difference(run, &shown) {
        ending.set_violation_text(&[CONVERGED], &sentence);
    }
    ending.add_final_state(state);
    ending
}

/// Says how the records of two connected warehouses differ, if the stocks do not reveal it.
fn hidden_difference(run: &Run, shown: &[ShownStock]) -> Option<String> {
    let is_everywhere = |stock: &i64| shown.iter().all(|it| it.all().contains(stock));
    if !shown.iter().flat_map(ShownStock::all).all(is_everywhere) {
        return None;
    }
    groups(run.protocol, run.world).into_iter().find_map(|group| {
        let record = |id: NodeId| Some((id, &run.world.node(id).as_warehouse()?.record));
        let mut records = group.into_iter().filter_map(record);
        let first = records.next()?;
        let other = records.find(|(_, record)| record.kind != first.1.kind)?;
        Some(text::different_records(first, other))
    })
}

/// Returns the first warehouse that showed a negative stock, with that stock.
fn first_deficit(run: &Run) -> Option<(NodeId, i64)> {
    run.notes.iter().find_map(|(_, node, note)| match note {
        Note::Booked(StoredWrite { held, .. }) | Note::Compared(Comparison { held, .. }) => {
            held.shows.agreed().filter(|stock| *stock < 0).map(|stock| (*node, stock))
        }
        _ => None,
    })
}

/// Describes the rejected shipments, and the clerks' requests that got no reply.
fn failures(run: &Run) -> Vec<String> {
    let (mut rejected, mut reads, mut writes) = (Vec::new(), SortedSet::new(), SortedSet::new());
    for (_, node, note) in run.notes {
        if let Note::TooFew { asked, .. } = note {
            rejected.push((run.protocol.writer(*node), *asked));
        }
    }
    for envelope in run.envelopes.iter().filter(|it| it.copy_of.is_none()) {
        match envelope.message {
            Message::Look { op } => reads.extend([op]),
            Message::Book { op, .. } => writes.extend([op]),
            _ => {}
        }
    }
    for envelope in
        run.envelopes.iter().filter(|it| matches!(it.status, DeliveryStatus::Arrived(_)))
    {
        if let Message::Stock { op, .. } | Message::Booked { op, .. } = envelope.message {
            reads.remove(&op);
            writes.remove(&op);
        }
    }
    let clerks = |all: SortedSet<OpId>| -> Vec<_> {
        all.into_iter().map(|op| run.protocol.writer(op.node)).collect()
    };
    let unanswered = [(clerks(reads), "read"), (clerks(writes), "write")];
    let unanswered = unanswered.iter().filter_map(|(all, kind)| text::unanswered(all, kind));
    text::rejected(&rejected).into_iter().chain(unanswered).collect()
}
