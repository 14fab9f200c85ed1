//! The story's reasons under three-phase commit, which depend on the nodes that have PRECOMMIT.

use super::{CommittedAt, commit_conflict};
use crate::text::names::{TxName, node, nodes};
use sim::NodeId;

/// Returns "Node 1 has PRECOMMIT" or "Node 1 and Node 2 have PRECOMMIT".
fn have_precommit(all: &[NodeId]) -> String {
    let have = if all.len() == 1 { "has" } else { "have" };
    format!("{} {have} PRECOMMIT", nodes(all))
}

/// Explains the moment of the commit. `ready` lists the nodes that could commit alone.
pub(crate) fn on_disk(ready: &[NodeId]) -> String {
    let rule = "The coordinator writes COMMIT only after the PRECOMMIT round.";
    if ready.is_empty() {
        return rule.to_string();
    }
    format!(
        "{rule} Even if it had crashed before that write, the commit could have gone ahead, \
         because {}.",
        have_precommit(ready)
    )
}

/// Returns a sentence, with a leading space, about the nodes that can commit alone after a crash of
/// the coordinator.
pub(crate) fn can_go_on(ready: &[NodeId], tx: &str) -> String {
    format!(" {}, so {tx} can still commit.", have_precommit(ready))
}

/// Returns the clause, after "because", that says why `who` may commit. `witness` has PRECOMMIT.
pub(crate) fn found_precommit(who: NodeId, witness: NodeId) -> String {
    let witness = if witness == who { "it".to_string() } else { node(witness) };
    format!("{witness} has PRECOMMIT")
}

/// Narrates the abort by a participant that has taken over. `ready` lists the nodes that have
/// PRECOMMIT all the same.
pub(crate) fn aborts(
    who: NodeId,
    tx: TxName,
    committed_at: CommittedAt,
    ready: &[NodeId],
) -> String {
    let conflict = if committed_at == CommittedAt::None && !ready.is_empty() {
        format!("But {}, which {} has not learned.", have_precommit(ready), node(who))
    } else {
        commit_conflict(tx, committed_at)
    };
    format!(
        "{} aborts {tx} without the coordinator, because it knows of no node with PRECOMMIT. \
         {conflict}",
        node(who)
    )
}

/// Narrates the question of a restarted participant that has PRECOMMIT.
pub(crate) fn doubts_again(who: NodeId, tx: &str) -> String {
    format!(
        "{} has PRECOMMIT for {tx}, but the others may have decided either way while it was down. \
         So it asks the coordinator and every other participant.",
        node(who)
    )
}

pub(crate) fn peers_in_doubt(who: NodeId) -> String {
    format!(
        "Every other participant has replied that it has neither PRECOMMIT nor a decision, so {} \
         has to wait.",
        node(who)
    )
}
