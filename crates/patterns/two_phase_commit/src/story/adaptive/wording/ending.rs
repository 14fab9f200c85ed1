//! The sentences of the story's last part, which says how a run ended.

use crate::engine::record::money;
use crate::text::names::{node, nodes};
use lesson::kit::words::{capitalize, pluralize};
use lesson::live::duration;
use sim::{NodeId, Span};

/// The way in which a request failed.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum Failure {
    /// The transfer was aborted.
    Aborted,
    /// With `protocol=none`: a debit was rejected.
    Rejected,
    /// The transfer was carried out at only `applied` of its participants.
    Unfinished { applied: usize, of: usize },
    /// Every step of the saga is done, but this node has not released the money that it received.
    Pending(NodeId),
    /// The audit has no result.
    NoTotal,
}

/// Reports a failed request. `why` is the reason for an abort, if it is known.
pub(crate) fn failed(tx: &str, failure: Failure, why: Option<String>) -> String {
    let how = match (failure, why) {
        (Failure::Aborted, Some(why)) => format!("was aborted, because {why}"),
        (Failure::Aborted, None) => "was aborted".to_string(),
        (Failure::Rejected, _) => "was rejected for lack of money".to_string(),
        (Failure::Unfinished { applied: 0, .. }, _) => "has not changed any account".to_string(),
        (Failure::Unfinished { applied, of }, _) => {
            format!("was carried out at only {applied} of {of} nodes")
        }
        (Failure::Pending(who), _) => {
            format!("is committed, but its money is still pending at {}", node(who))
        }
        (Failure::NoTotal, _) => "ended without a total".to_string(),
    };
    format!("{} {how}.", capitalize(tx))
}

pub(crate) fn many_failed(count: usize) -> String {
    format!("{count} requests failed or stayed unfinished.")
}

pub(crate) fn pointless(count: u32) -> String {
    format!("The coordinator rejected {} within one account.", pluralize(count, "transfer"))
}

pub(crate) fn done(tx: &str) -> String {
    format!("{} was carried out in full.", capitalize(tx))
}

pub(crate) fn many_done(count: usize) -> String {
    format!("{count} transfers were carried out in full.")
}

pub(crate) fn open(count: u32) -> String {
    format!("The run stops with {} unfinished.", pluralize(count, "request"))
}

/// States the bank's money. Unlike `in_accounts`, `total` includes the changes that are still due.
pub(crate) fn money_left(in_accounts: i64, total: i64, initial: i64) -> String {
    let (held, start) = (money(in_accounts), money(initial));
    let difference = money((total - initial).abs());
    let fate = if total < initial { "is gone" } else { "has appeared from nowhere" };
    match (total == initial, in_accounts == total) {
        (true, true) => format!("The accounts hold {held}, as at the start."),
        (true, false) => format!(
            "The accounts hold {held} instead of {start}, because a node has yet to apply its part."
        ),
        (false, true) => {
            format!("{difference} {fate}: the accounts hold {held} instead of {start}.")
        }
        (false, false) => {
            format!("{difference} {fate}, even once every node has applied its part.")
        }
    }
}

pub(crate) const NO_TRANSFER: &str = "The coordinator has begun no transfer.";

pub(crate) fn longest_doubt(span: Span) -> String {
    format!("A node was in doubt for {}.", duration(span))
}

pub(crate) fn disagreement(tx: &str, committed: NodeId, aborted: NodeId) -> String {
    format!("{} committed {tx}, but {} aborted it.", capitalize(&node(committed)), node(aborted))
}

pub(crate) fn overdraft(lowest: i64) -> String {
    format!("An account was overdrawn, down to {}.", money(lowest))
}

pub(crate) fn wrong_audit(sum: i64, initial: i64) -> String {
    format!("An audit found {} instead of {}.", money(sum), money(initial))
}

pub(crate) fn blocked(all: &[NodeId]) -> String {
    format!("{} never learned the decision.", nodes(all))
}

pub(crate) fn no_majority(running: usize, coordinators: u16) -> String {
    let verb = if running == 1 { "is" } else { "are" };
    format!("{running} of {coordinators} coordinators {verb} running, which is no majority.")
}
