//! The story's sentences about a run with a replicated coordinator.

use super::{CommittedAt, commit_conflict};
use crate::engine::record::Decision;
use crate::text::TxName;
use crate::text::names::node;
use sim::NodeId;

pub(crate) fn proposal(tx: &str, coordinators: u16, majority: usize) -> String {
    format!(
        "{coordinators} nodes keep the decision on {tx}, so the coordinator sends COMMIT to \
         every other one. It counts once {majority} of the {coordinators} have it on disk."
    )
}

/// Narrates the commit point. `is_final` is whether all rules that make a decision final are
/// enabled.
pub(crate) fn commit_point(tx: &str, is_final: bool) -> String {
    let then = if is_final {
        "Any coordinator that takes over finds it, so no single crash can change that."
    } else {
        "But a rule is broken here, so a node may still decide otherwise."
    };
    format!("A majority of the coordinators has COMMIT on disk, so {tx} is committed. {then}")
}

pub(crate) fn takes_over(who: NodeId, tx: &str) -> String {
    format!(
        "A node in doubt has asked {}, which takes over {tx}. It must not guess, so it asks every \
         other coordinator what it has accepted.",
        node(who)
    )
}

pub(crate) fn backup_decides(
    who: NodeId,
    tx: TxName,
    decision: Decision,
    commits: CommittedAt,
) -> String {
    let node = node(who);
    match decision {
        Decision::Commit => format!(
            "{node} has asked a majority about {tx} and found COMMIT, which may be the decision \
             already. So it has proposed COMMIT again, and a majority has accepted that."
        ),
        Decision::Abort => format!(
            "{node} has asked a majority about {tx} and found no COMMIT to complete. So it has \
             proposed ABORT, and a majority has accepted that. {}",
            commit_conflict(tx, commits)
        ),
    }
}
