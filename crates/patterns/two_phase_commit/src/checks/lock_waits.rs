//! The wait-for graph: which transaction waits for which lock, and whether the waits form a
//! deadlock. Only the scene and the feed use it. The nodes cannot see it, and rely on a timeout.

use super::balances::Banks;
use super::history::History;
use crate::engine::record::Tx;
use sim::NodeId;

/// An undecided transaction that is queued for an account's lock.
#[derive(Copy, Clone, PartialEq, Eq)]
pub(crate) struct LockWait {
    pub(crate) tx: Tx,
    pub(crate) bank: NodeId,
    pub(crate) holder: Tx,
}

pub(crate) fn lock_waits(banks: &Banks<'_>, history: &History) -> Vec<LockWait> {
    let is_open = |tx: &&Tx| history.transaction(**tx).is_some_and(|it| it.decisions.is_empty());
    let mut all = Vec::new();
    for (id, bank) in banks {
        let Some(holder) = bank.lock else { continue };
        let queued = bank.queue.keys().filter(is_open);
        all.extend(queued.map(|tx| LockWait { tx: *tx, bank: *id, holder }));
    }
    all
}

/// Returns the wait of `tx` that leads back to `tx`, if there is such a cycle.
pub(crate) fn deadlock(waits: &[LockWait], tx: Tx) -> Option<LockWait> {
    let closes_cycle = |first: &LockWait| {
        let mut reached = vec![first.holder];
        while let Some(next) =
            waits.iter().find(|it| reached.contains(&it.tx) && !reached.contains(&it.holder))
        {
            reached.push(next.holder);
        }
        reached.contains(&tx)
    };
    waits.iter().copied().filter(|wait| wait.tx == tx).find(closes_cycle)
}
