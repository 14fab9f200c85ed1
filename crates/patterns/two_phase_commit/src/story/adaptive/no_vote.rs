//! Works out why a participant refused a transaction, so that the story can explain the refusal.
//!
//! The balance may have changed since then, so this file replays the participant's log up to the
//! REFUSED record.

use super::Now;
use crate::TwoPhaseCommit;
use crate::engine::message::Message;
use crate::engine::record::{Log, Record, Tx};
use sim::simulation::DeliveryStatus;
use sim::{Event, NodeId};

/// The reason why a participant wrote REFUSED.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum Refusal {
    /// The balance was too low.
    Balance,
    /// Saga: the balance was high enough, but this many dollars of it were pending credits, which
    /// cannot be spent yet.
    Pending(i64),
    /// Another node asked for the decision before this one had voted.
    Asked,
}

/// Returns the reason why `who` refused `tx`, if the run shows it.
pub(crate) fn reason(now: &Now, who: NodeId, tx: Tx) -> Option<Refusal> {
    let asked_at = |at: &dyn Fn(u32) -> bool| {
        now.envelopes.iter().any(|envelope| {
            (envelope.name.to, &envelope.message) == (who, &Message::Ask { tx })
                && matches!(envelope.status, DeliveryStatus::Arrived(step) if at(step))
        })
    };
    match now.step.event {
        // The REFUSED record has just become durable. If the step that started this write was the
        // arrival of a decision request, that request is the reason.
        Some(Event::Fsynced { node, .. }) if node == who => {
            let caused_by_request = asked_at(&|step| Some(step) == now.step.cause);
            if caused_by_request {
                return Some(Refusal::Asked);
            }
        }
        // The node is reporting an earlier refusal again. If the node was ever asked for the
        // decision, it may have refused because of that request or because of its balance. The
        // reason is then unknown.
        _ if asked_at(&|_| true) => return None,
        _ => {}
    }
    let change = *now.world.history().transaction(tx)?.changes.get(&who)?;
    shortfall(now.protocol, now.world.node(who).wal(), tx, change)
}

/// Returns why the account could not cover `change` when the node wrote REFUSED for `tx`.
fn shortfall(lesson: &TwoPhaseCommit, log: &Log, tx: Tx, change: i64) -> Option<Refusal> {
    let position = log.records().position(|record| *record == Record::Refused { tx })?;
    let mut earlier = Log::default();
    log.records().take(position).for_each(|record| earlier.write(record.clone()));
    let bank = lesson.replay_log(earlier);
    let spendable = lesson.spendable_balance(&bank);
    if bank.balance + change < 0 {
        Some(Refusal::Balance)
    } else {
        (spendable + change < 0).then_some(Refusal::Pending(bank.balance - spendable))
    }
}
