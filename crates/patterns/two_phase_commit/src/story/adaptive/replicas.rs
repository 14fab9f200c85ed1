//! Decides when the story shows its parts about a replicated coordinator. These parts describe the
//! proposal, the commit point, a backup's takeover, and the backup's decision. The wording is in
//! `wording/replicas.rs`.
//!
//! Each function returns the text of one story part, or `None` if the current event does not match
//! that part.

use super::wording::replicas as text;
use super::{Now, committed_at, find_note, is_decision_final, name, name_form};
use crate::engine::coordinator::Phase;
use crate::engine::message::{Message, Note, Why};
use crate::engine::nodes::COORDINATOR;
use crate::engine::replicas::is_chosen;
use lesson::kit::faults::crashed_node;
use sim::Event;

/// Narrates the coordinator's proposal.
pub(crate) fn proposal(now: &Now) -> Option<String> {
    let coordinator = now.world.node(COORDINATOR).coordinator()?;
    let sent = now.step.sent_envelopes.iter().map(|id| &now.envelopes[*id as usize]);
    let mut proposed = sent.filter_map(|envelope| match envelope.message {
        Message::Accept { tx, .. } if envelope.name.from == COORDINATOR => Some(tx),
        _ => None,
    });
    let tx = proposed.next()?;
    let waits = coordinator
        .transactions
        .get(&tx)
        .is_some_and(|transaction| transaction.phase == Phase::Proposing);
    waits
        .then(|| text::proposal(&name(now, tx), now.protocol.coordinators, now.protocol.majority()))
}

/// Narrates the commit point: the first event after which a majority has COMMIT on disk. The nodes
/// learn of it only later.
pub(crate) fn commit_point(now: &Now) -> Option<String> {
    // Only a completed write or a crash can be the commit point. A crash counts because the disk
    // may finish a write in progress as its node goes down.
    if !matches!(now.step.event, Some(Event::Fsynced { .. })) && crashed_node(now).is_none() {
        return None;
    }
    let (tx, _) = now.world.history().transactions().find(|(tx, _)| is_chosen(now.world, *tx))?;
    Some(text::commit_point(&name(now, tx), is_decision_final(now.protocol)))
}

pub(crate) fn takes_over(now: &Now) -> Option<String> {
    find_note(now, |who, note| match note {
        Note::TakesOver { tx } => Some(text::takes_over(who, &name(now, *tx))),
        _ => None,
    })
}

pub(crate) fn backup_decides(now: &Now) -> Option<String> {
    find_note(now, |who, note| match note {
        Note::Verdict { tx, decision, why: Why::Majority } => {
            Some(text::backup_decides(who, name_form(now, *tx), *decision, committed_at(now, *tx)))
        }
        _ => None,
    })
}
