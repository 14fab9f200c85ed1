//! Detects the failures that the story narrates: a crash, a restart, a node in doubt, a wait for a
//! lock, or a skipped rule. The wording is in `wording/`.
//!
//! A participant is *in doubt* if it has prepared a transaction and has not learned the decision.

use super::{
    Now, find_note, has_sent_yes, in_doubt, name, names, saga, three_phase, tx_history, wording,
};
use crate::Variant;
use crate::checks::decisions::is_committed;
use crate::engine::algorithm::first_skipped_line;
use crate::engine::message::{Message, Note, Why};
use crate::engine::nodes::COORDINATOR;
use lesson::kit::faults::crashed_node;
use sim::{Event, Fault};

/// Narrates a step in which a node skips a line of the algorithm because that line is disabled.
pub(super) fn broken_rule(now: &Now) -> Option<String> {
    let line = first_skipped_line(now.protocol, now.step.applied.reached_lines)?;
    let who = match &now.step.event {
        Some(Event::Deliver { to, .. }) => *to,
        Some(Event::Timer { node, .. } | Event::Fsynced { node, .. }) => *node,
        Some(Event::Fault(Fault::Restart(node))) => *node,
        _ => COORDINATOR,
    };
    Some(wording::skipped_rule(line, who))
}

pub(super) fn crash(now: &Now) -> Option<String> {
    let who = crashed_node(now)?;
    if who != COORDINATOR {
        return Some(wording::crash(who, &[]));
    }
    let can_go_on = now.world.history().unsettled().find_map(|(tx, it)| {
        let ready = three_phase::can_commit_alone(now, tx);
        let is_open = it.decisions.is_empty() && !is_committed(now.world, tx, it);
        (is_open && !ready.is_empty())
            .then(|| wording::three_phase::can_go_on(&ready, &name(now, tx)))
    });
    if let Some(sentence) = can_go_on {
        return Some(wording::crash(who, &[]) + &sentence);
    }
    Some(saga::left_by_crash(now).unwrap_or_else(|| wording::crash(who, &in_doubt(now))))
}

pub(super) fn doubt(now: &Now) -> Option<String> {
    find_note(now, |who, note| match note {
        Note::InDoubt { tx, .. } if three_phase::precommitted(now, *tx).contains(&who) => {
            Some(wording::three_phase::doubts_again(who, &name(now, *tx)))
        }
        Note::InDoubt { tx, peers } => {
            // A node can be in doubt without having voted: it may have crashed after PREPARED
            // reached the disk but before it sent its vote.
            let has_voted = has_sent_yes(now, who, *tx);
            let is_locked = now.world.node(who).bank()?.lock.is_some();
            let doubt = wording::doubt(who, &name(now, *tx), has_voted, *peers, is_locked);
            let asks_peers_later = now.protocol.variant == Variant::Cooperative && !peers;
            Some(doubt + if asks_peers_later { wording::ASKS_PEERS_LATER } else { "" })
        }
        _ => None,
    })
}

pub(super) fn all_in_doubt(now: &Now) -> Option<String> {
    find_note(now, |who, note| match note {
        Note::Blocked { tx } => Some(wording::all_in_doubt(who, &name(now, *tx))),
        _ => None,
    })
}

/// Three-phase: narrates that a restarted participant finds all its peers in doubt too. The
/// restarted participant is not allowed to take over, but its peers still can.
pub(super) fn back_in_doubt(now: &Now) -> Option<String> {
    find_note(now, |who, note| match note {
        Note::Blocked { tx } => Some(wording::back_in_doubt(who, &name(now, *tx))),
        _ => None,
    })
}

pub(super) fn peer_knows(now: &Now) -> Option<String> {
    find_note(now, |who, note| match note {
        Note::Applied { tx, decision, why: Why::Told(peer), .. } if *peer != COORDINATOR => {
            let history = tx_history(now, *tx)?;
            // PRECOMMIT ends the doubt but not the wait, so that time would understate the wait.
            let doubt = history.doubt.get(&who).filter(|_| !history.precommitted.contains(&who));
            let doubt = doubt.map(|it| it.until(now.step.time));
            let status = now.world.slot(COORDINATOR).status;
            Some(wording::peer_knows(*peer, who, &name(now, *tx), *decision, doubt, status))
        }
        _ => None,
    })
}

pub(super) fn takes_over(now: &Now) -> Option<String> {
    find_note(now, |who, note| match note {
        Note::TakesOver { tx } => {
            Some(wording::takes_over(who, &name(now, *tx), now.world.slot(COORDINATOR).status))
        }
        _ => None,
    })
}

pub(super) fn waits(now: &Now) -> Option<String> {
    find_note(now, |who, note| match note {
        Note::Queued { tx, behind } => {
            Some(wording::waits(who, &name(now, *tx), &name(now, *behind)))
        }
        _ => None,
    })
}

pub(super) fn lock_free(now: &Now) -> Option<String> {
    find_note(now, |who, note| match note {
        Note::Preparing { tx, .. } => {
            let waited = tx_history(now, *tx)?.queued.get(&who)?.until(now.step.time);
            Some(wording::lock_free(who, &name(now, *tx), waited))
        }
        _ => None,
    })
}

pub(super) fn restart(now: &Now) -> Option<String> {
    find_note(now, |who, note| match note {
        Note::Recovered { .. } if who == COORDINATOR && now.protocol.variant == Variant::None => {
            Some(wording::RESTARTS_WITHOUT_LOG.to_string())
        }
        Note::Recovered { .. } if who == COORDINATOR && !now.protocol.reads_log() => {
            Some(wording::RESTARTS_UNREAD.to_string())
        }
        Note::Recovered { .. } => {
            let log = now.world.node(who).wal();
            let names = names(now);
            let records: Vec<String> = log.durable().map(|record| names.record(record)).collect();
            let resent = now.sent().find_map(|it| match it.message {
                Message::Commit { .. } => Some("COMMIT"),
                Message::Abort { .. } => Some("ABORT"),
                _ => None,
            });
            Some(
                wording::restart(who, &records) + &resent.map(wording::resends).unwrap_or_default(),
            )
        }
        _ => None,
    })
}
