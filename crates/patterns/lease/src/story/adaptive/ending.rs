//! Gathers the facts for the story's last part: the requests that failed, the harm that was done,
//! and the final price and holder. The wording is in `wording/ending.rs`.

use super::has_paid_newer;
use super::wording::ending::{self as text, Failure};
use super::writers::is_untold;
use crate::Lease;
use crate::checks::guarantees::{FRESH, HIGHEST, ORDER};
use crate::checks::ledger::Entry;
use crate::engine::message::Note;
use lesson::narration::{Epilogue, FinishedRun};
use sim::sorted::{SortedMap, SortedSet};
use sim::{NodeId, OpId, Status};

pub(crate) fn ending(run: &FinishedRun<'_, Lease>) -> Epilogue {
    let (mut ending, history) = (Epilogue::default(), run.world.history());
    match &failures(run)[..] {
        few @ ([] | [_] | [_, _]) => {
            few.iter().for_each(|it| ending.add_failed_requests(text::failure(*it)))
        }
        many => ending.add_failed_requests(text::failures(many)),
    }
    if let Some(first) = history.trades.first {
        let paid_newer = has_paid_newer(run.protocol, run.world);
        let describe = if paid_newer { text::trades_after_overwrite } else { text::stale_trades };
        ending.set_violation_text(
            &[FRESH],
            &describe(first, history.trades.stale, history.trades.off),
        );
    }
    if let Some(write) = history.writes.disorder {
        ending.set_violation_text(&[ORDER, HIGHEST], &text::overwrote(write));
    }
    let ledger = history.ledger();
    if let Some(Entry { price, newer: Some(newer), .. }) = ledger.first_out_of_order {
        ending.add_final_state(text::out_of_order((price, newer), ledger.out_of_order));
    }
    ending.add_final_state(final_state(run));
    ending
}

/// Returns the requests that had no effect. In an incomplete run, open requests do not count.
fn failures(run: &FinishedRun<'_, Lease>) -> Vec<Failure> {
    let mut all: SortedMap<OpId, Failure> = SortedMap::new();
    // A resent write can be rejected although its first copy was accepted.
    let mut succeeded: SortedSet<OpId> = SortedSet::new();
    let no_price = |op: OpId| Failure::NoPrice(op.node.0 - run.protocol.store().0);
    for (.., note) in run.notes {
        let (op, failure) = match *note {
            Note::Accepted { op, .. } | Note::Traded { op, .. } => {
                succeeded.insert(op);
                continue;
            }
            Note::Checked { op, price, .. } | Note::Unchecked { op, price, .. }
                if run.is_complete =>
            {
                (op, Failure::NotApplied(op.node, price))
            }
            Note::Asked { op, .. } if run.is_complete => (op, no_price(op)),
            Note::Unanswered { op } => (op, no_price(op)),
            Note::NotHolder { op, price } => (op, Failure::NoLease(op.node, price)),
            Note::Dropped { op, price } => (op, Failure::Dropped(op.node, price)),
            Note::Rejected { op, price, .. } => (op, Failure::Fenced(op.node, price)),
            _ => continue,
        };
        all.insert(op, failure);
    }
    all.iter().filter(|(op, _)| !succeeded.contains(op)).map(|(_, failure)| *failure).collect()
}

fn final_state(run: &FinishedRun<'_, Lease>) -> String {
    let client = |id: NodeId| run.world.node(id).client();
    if !run.protocol.is_leased() {
        let copies = run.protocol.clients().filter_map(|id| Some(client(id)?.copied?.price));
        let distinct: SortedSet<i64> = copies.collect();
        return text::final_copies(&distinct.iter().copied().collect::<Vec<i64>>());
    }
    let holds = |id: &NodeId| {
        let slot = run.world.slot(*id);
        let now = slot.clock.monotonic(run.time);
        slot.status != Status::Down
            && client(*id).is_some_and(|it| run.protocol.valid_lease(it, now).is_some())
    };
    let holders: Vec<NodeId> = run.protocol.clients().filter(holds).collect();
    let state = text::final_state(run.world.history().price(), &holders);
    let is_stranded = |id: &NodeId| {
        run.world.is_up(*id) && is_untold(run.protocol, (run.world, run.envelopes), *id)
    };
    match run.protocol.clients().filter(|_| holders.is_empty()).find(is_stranded) {
        Some(id) => format!("{} {state}", text::stranded(id)),
        None => state,
    }
}
