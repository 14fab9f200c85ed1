//! Measures how long each participant was in doubt or waited for a lock. A crash ends a wait for a
//! lock, because the queue is in memory. A node that it leaves prepared is in doubt while down.

use super::balances::Banks;
use super::history::History;
use sim::{Span, Time};

/// Returns the time in doubt of each participant in each transaction, in a run that ends at `end`.
pub(super) fn in_doubt(history: &History, banks: &Banks<'_>, end: Time) -> Vec<Span> {
    let mut all = Vec::new();
    for (tx, tx_history) in history.transactions() {
        for (id, bank) in banks {
            let mut doubt = tx_history.doubt.get(id).cloned().unwrap_or_default();
            // The history learns what a crash has left on disk only when the node asks about it.
            if let Some(crash) = history.crash_in(tx, *id)
                && bank.log.undecided.contains(&tx)
                && !tx_history.precommitted.contains(id)
            {
                doubt.begin(crash);
            }
            all.push(doubt.until(end));
        }
    }
    all
}

/// Returns the length of each wait for a lock, in a run that ends at `end`.
pub(super) fn queued(history: &History, end: Time) -> Vec<Span> {
    let mut all = Vec::new();
    for (tx, tx_history) in history.transactions() {
        for (id, wait) in &tx_history.queued {
            all.push(wait.until(history.crash_in(tx, *id).unwrap_or(end)));
        }
    }
    all
}
