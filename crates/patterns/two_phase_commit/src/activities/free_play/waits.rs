//! Tells what an open transfer or audit is waiting for, as the pending line of its feed entry.

use super::Now;
use crate::checks::balances::Banks;
use crate::checks::history::TxHistory;
use crate::checks::lock_waits::{LockWait, deadlock};
use crate::engine::nodes::COORDINATOR;
use crate::engine::record::{Tx, account, node};
use crate::text::Names;
use sim::{NodeId, Status};

/// The main reason why a transaction has not finished.
#[derive(Copy, Clone, PartialEq, Eq)]
pub(super) enum Wait {
    /// Only messages and disk writes take their time.
    Nothing,
    /// A node is down or paused. Holds that word, or "cut off".
    Node(NodeId, &'static str),
    Lock(LockWait),
    Deadlock(LockWait),
}

impl Wait {
    pub(super) fn of(
        moment: &Now<'_>,
        (tx, history): (Tx, &TxHistory),
        banks: &Banks<'_>,
        locks: &[LockWait],
    ) -> Wait {
        let world = moment.world;
        let outage = |id: NodeId| match world.slot(id).status {
            Status::Down => Some(Wait::Node(id, "down")),
            Status::Paused => Some(Wait::Node(id, "paused")),
            Status::Up => {
                let is_connected = id == COORDINATOR
                    || world.is_link_intact(id, COORDINATOR)
                        && world.is_link_intact(COORDINATOR, id);
                (!is_connected).then_some(Wait::Node(id, "cut off"))
            }
        };
        let needed = banks
            .iter()
            .filter(|(id, bank)| history.changes.contains_key(id) && !bank.done.contains_key(&tx));
        let mut needed = [COORDINATOR].into_iter().chain(needed.map(|(id, _)| *id));
        let lock = || locks.iter().find(|wait| wait.tx == tx).copied().map(Wait::Lock);
        let cycle = deadlock(locks, tx).map(Wait::Deadlock);
        cycle.or_else(|| needed.find_map(outage)).or_else(lock).unwrap_or(Wait::Nothing)
    }

    /// Returns the pending state of the transaction `name`, whose progress is `state`.
    pub(super) fn text(self, names: Names<'_>, name: &str, state: &str) -> String {
        match self {
            Wait::Nothing => format!("{name} is {state}. Waiting"),
            Wait::Node(id, word) => {
                format!("{name} is {state}, but {} is {word}. Waiting", node(id))
            }
            Wait::Lock(wait) | Wait::Deadlock(wait) => {
                let (holder, account) = (names.numbered(wait.holder), account(wait.bank));
                format!("{name} waits for {holder}’s lock on account {account}. Waiting")
            }
        }
    }
}
