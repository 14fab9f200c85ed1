//! The words for a node's state, such as "voted yes, in doubt". They appear in the inspector, on
//! the node's card, and on the diagram's badges and bars.

use crate::engine::record::{Decision, Line, Record, Tx, WriteMode, money};
use crate::text::names::{account as letter_of, node, signed};
use lesson::kit::words::pluralize;
use sim::NodeId;
use sim::sorted::SortedMap;

pub(crate) const AVAILABLE: &str = "available";
pub(crate) const LOCKED: &str = "locked";
pub(crate) const LOG: &str = "log";
pub(crate) const EMPTY: &str = "empty";
pub(crate) const WAITING: &str = "waits for the lock";
pub(crate) const PENDING: &str = "pending";
pub(crate) const LAST_NUMBER: &str = "last number given";

// A participant's stage in a transfer.
pub(crate) const PREPARING: &str = "PREPARED, not on disk yet";
pub(crate) const PREPARED: &str = "prepared, in doubt";
pub(crate) const VOTED: &str = "voted yes, in doubt";
pub(crate) const READY: &str = "ready to commit";
pub(crate) const WAS_READY: &str = "was ready to commit, in doubt again";

// The coordinator's phase in a transfer.
pub(crate) const READYING: &str = "telling the nodes to get ready";
pub(crate) const ASKING: &str = "back after a crash: asks what was decided";
pub(crate) const DEBITING: &str = "debits are being made";
pub(crate) const CREDITING: &str = "credits are being made";
pub(crate) const PLANNING: &str = "its steps are being forced to disk";
pub(crate) const RELEASING: &str = "every step is done; pending money is released";
pub(crate) const UNDOING: &str = "steps are being undone";
pub(crate) const PROPOSING: &str = "a majority is to keep COMMIT";
pub(crate) const TAKES_OVER: &str = "is finding out what was decided";
pub(crate) const KEEPS: &str = "Keeps decisions";

// A participant's state, as far as the coordinator knows it.
pub(crate) const VOTED_NO: &str = "voted no";
pub(crate) const VOTED_YES: &str = "voted yes";
pub(crate) const KNOWS: &str = "has the decision";
pub(crate) const TOLD: &str = "told, not acknowledged yet";
pub(crate) const IS_READY: &str = "ready";
pub(crate) const DONE: &str = "done";
pub(crate) const NO_ANSWER: &str = "no answer yet";
pub(crate) const UNDONE: &str = "undone";
pub(crate) const REJECTED: &str = "rejected its step";

// States on the diagram's chips and bars.
pub(crate) const COMMIT: &str = "commit";
pub(crate) const ABORT: &str = "abort";
pub(crate) const OPEN: &str = "open";
pub(crate) const UNDO: &str = "undo";
pub(crate) const IN_DOUBT: &str = "in doubt";
pub(crate) const IS_PENDING: &str = "money pending";

/// Returns a saga's progress, such as "1 of 2 steps done".
pub(crate) fn steps(done: usize, total: usize) -> String {
    format!("{done} of {total} steps done")
}

/// Lists a saga's pending credits: money that has arrived, but is taken back if the saga aborts.
pub(crate) fn pending(all: &SortedMap<Tx, i64>) -> String {
    let one = |(tx, amount): (&Tx, &i64)| format!("{} from {tx}", money(*amount));
    all.iter().map(one).collect::<Vec<String>>().join(", ")
}

pub(crate) fn waits(tx: &str) -> String {
    format!("{tx} {WAITING}")
}

/// Returns the label for the net change of the prepared transfers.
pub(crate) fn promised(change: i64) -> String {
    if change == 0 { "being read".to_string() } else { signed(change) }
}

/// Returns the label for money in transit.
pub(crate) fn in_transit(amount: i64) -> String {
    format!("{} on its way", money(amount))
}

/// Returns the label for the outcome of a participant's last transaction, from its log record.
pub(crate) fn done(record: &Record) -> String {
    match record {
        Record::Moved { change: 0, .. } => "read".to_string(),
        Record::Moved { change, .. } => format!("done: {}", signed(*change)),
        Record::Refused { .. } => "refused".to_string(),
        Record::Compensated { change: 0, .. } => "cancelled".to_string(),
        Record::Compensated { change, .. } => format!("undone: {}", signed(*change)),
        _ if record.decision() == Some(Decision::Commit) => "committed".to_string(),
        _ => "aborted".to_string(),
    }
}

pub(crate) fn account(who: NodeId) -> String {
    format!("account {}", letter_of(who))
}

pub(crate) fn locked(lock: Option<Tx>, reserved: i64) -> String {
    match lock {
        Some(tx) if reserved > 0 => format!("{} for {tx}", money(reserved)),
        Some(tx) => format!("for {tx}"),
        None => "no".to_string(),
    }
}

pub(crate) fn in_doubt_too(tx: Tx) -> String {
    format!("in doubt about {tx}, too")
}

pub(crate) fn nodes(all: impl Iterator<Item = NodeId>) -> String {
    all.map(node).collect::<Vec<String>>().join(", ")
}

pub(crate) fn line(who: NodeId, balance: i64, lock: Option<Tx>) -> String {
    let (account, balance) = (letter_of(who), money(balance));
    match lock {
        Some(tx) => format!("{account}: {balance}, locked by {tx}"),
        None => format!("{account}: {balance}"),
    }
}

pub(crate) fn participant(tx: Tx, who: NodeId) -> String {
    format!("{tx}, {}", node(who))
}

pub(crate) fn unfinished(transfers: usize) -> String {
    match transfers {
        0 => "No open transfer".to_string(),
        open => pluralize(open as u64, "open transfer"),
    }
}

pub(crate) fn votes(received: usize, total: usize) -> String {
    format!("{received} of {total} votes")
}

fn record_suffix(record: Option<u32>) -> String {
    record.map_or(String::new(), |number| format!(" (record {number})"))
}

pub(crate) fn forcing(decision: Decision, record: Option<u32>) -> String {
    format!("{decision}, not on disk yet{}", record_suffix(record))
}

pub(crate) fn sending(decision: Decision, record: Option<u32>) -> String {
    format!("{decision} is being told{}", record_suffix(record))
}

/// Describes a log record and whether a crash would lose it.
pub(crate) fn record(line: &Line, is_durable: bool) -> String {
    let record = &line.record;
    match (is_durable, line.writing) {
        (true, _) => format!("{record} is on disk."),
        (false, WriteMode::Forced) => {
            format!("{record} is being forced to disk. A crash may lose it.")
        }
        (false, WriteMode::Lazy) => {
            format!("{record} is in memory until the next forced write.")
        }
    }
}
