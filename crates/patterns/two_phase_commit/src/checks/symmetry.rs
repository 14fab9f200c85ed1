//! Tells the model checker which participants are interchangeable. The checker can then skip states
//! that differ only by a renaming of those participants (symmetry reduction).
//!
//! Participants are interchangeable if every transaction changes their balances by the same amount.
//!
//! Log records and messages need no renaming. They name participants only in a transaction's lists
//! of changes and peers, which a swap leaves the same.

use super::abort_reasons::{ReasonFlaw, UnjustifiedAbort};
use super::history::{History, TxHistory};
use crate::engine::coordinator::Transaction;
use crate::engine::message::{Command, Why};
use crate::engine::nodes::Node;
use crate::engine::record::Changes;
use crate::{TwoPhaseCommit, Variant};
use sim::{NodeId, Renaming, Symmetry};

/// Returns the symmetry among the largest set of participants that `commands` treat alike.
pub(crate) fn largest_symmetry(
    lesson: &TwoPhaseCommit,
    commands: &[(NodeId, Command)],
) -> Option<Symmetry<TwoPhaseCommit>> {
    // Participants are not interchangeable if their ids matter. Three-phase commit elects the one
    // with the lowest id. `Saga` and `None` visit the participants in the order of their ids.
    let is_ordered = matches!(lesson.variant, Variant::ThreePhase | Variant::Saga | Variant::None);
    if is_ordered || lesson.is_replicated() {
        return None;
    }
    let changes: Vec<Changes> = commands.iter().map(|(_, it)| lesson.changes(it).1).collect();
    let alike = |one: NodeId| -> Vec<NodeId> {
        let is_alike = |other: &NodeId| changes.iter().all(|it| it.get(&one) == it.get(other));
        lesson.banks().filter(is_alike).collect()
    };
    Some(Symmetry {
        nodes: lesson.banks().map(alike).max_by_key(Vec::len)?,
        rename_node,
        rename_message: |_, _| {},
        rename_timer: |_, _| {},
        rename_history: History::rename,
    })
}

fn rename_node(node: &mut Node, names: &Renaming) {
    match node {
        Node::Coordinator(coordinator) => {
            for Transaction { yes, no, answered, why, .. } in coordinator.transactions.values_mut()
            {
                names.rename_keys(yes);
                names.rename_set(no);
                names.rename_set(answered);
                if let Why::Refused(id) | Why::Told(id) = why {
                    names.rename_id(id);
                }
            }
        }
        Node::Bank(bank) => {
            bank.held
                .values_mut()
                .for_each(|prepared_tx| names.rename_set(&mut prepared_tx.uncertain));
            let asked = bank.asked.iter();
            bank.asked =
                asked.filter_map(|(tx, id)| Some((*tx, names.renamed_member(*id)?))).collect();
        }
        Node::Backup(_) => unreachable!("a replicated coordinator has no symmetry"),
    }
}

impl TxHistory {
    pub(crate) fn rename(&mut self, names: &Renaming) {
        names.rename_keys(&mut self.votes);
        names.rename_keys(&mut self.decisions);
        names.rename_set(&mut self.failed);
        names.rename_keys(&mut self.doubt);
        names.rename_keys(&mut self.queued);
    }
}

impl UnjustifiedAbort {
    pub(crate) fn rename(&mut self, names: &Renaming) {
        names.rename_id(&mut self.who);
        if let ReasonFlaw::NoRefusal(id)
        | ReasonFlaw::HasCommitted(id)
        | ReasonFlaw::HasNotAborted(id) = &mut self.lack
        {
            names.rename_id(id);
        }
    }
}
