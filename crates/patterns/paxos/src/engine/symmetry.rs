//! Tells the model checker that the acceptors are interchangeable.

use super::cast::acceptors;
use super::message::Reply;
use super::protocol::Node;
use crate::Paxos;
use crate::checks::history::History;
use sim::{Renaming, Symmetry};

pub(crate) fn of_acceptors(n: u16) -> Symmetry<Paxos> {
    Symmetry {
        nodes: acceptors(n).collect(),
        rename_node,
        rename_message: |_, _| {},
        rename_timer: |_, _| {},
        rename_history: History::rename,
    }
}

fn rename_node(node: &mut Node, names: &Renaming) {
    let Node::Proposer(proposer) = node else { return };
    for attempt in proposer.attempts.values_mut() {
        for reply in std::mem::take(&mut attempt.replies) {
            if let Some(from) = names.renamed_member(reply.from) {
                attempt.insert(Reply { from, ..reply });
            }
        }
    }
}
