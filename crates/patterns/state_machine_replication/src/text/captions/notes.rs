//! The notes whose wording depends on the run. The others are in `text/events.rs`.

use super::nouns::{name, request};
use crate::engine::message::{Note, Source};
use crate::engine::state::Health;
use crate::text::{actor, unheard_request};
use crate::{Raft, Replication};
use lesson::kit::words::pluralize;
use lesson::{Caption, caption};
use sim::{NodeId, World};

/// Returns the sentence for a note.
pub(crate) fn note(raft: &Raft, world: &World<Raft>, note: &Note) -> Caption {
    let is_alone = raft.replication == Replication::None;
    let inputs = |count: u32| pluralize(count, "input");
    match *note {
        Note::Asked { op, .. } if is_unheard(raft, op.node) => unheard_request(op.number),
        Note::Asked { op, ask } => {
            let to = addressees(raft, world, op.node);
            caption!("It sends {} to {to}, as request #{}.", request(ask), op.number)
        }
        // Without replication, the scene shows inputs instead of terms and entries.
        Note::TakesUp { .. } if is_alone => caption!("It records that input."),
        Note::Back { entries, .. } if is_alone => {
            caption!("It finds {} on its disk.", inputs(entries))
        }
        Note::Saved { last, health: Health::Sound, .. } if is_alone => {
            caption!("It has saved {}.", inputs(last.index))
        }
        Note::Replies { request, source: Source::Applied } => {
            caption!("It answers {}.", name(raft, request.client))
        }
        Note::Votes { term, candidate } if !has_supporter(raft, world, candidate, term) => {
            caption!("It votes for itself.")
        }
        _ => note.caption(),
    }
}

/// Whether no node listens to `client`. Without replication, there can be more sensors than nodes.
pub(crate) fn is_unheard(raft: &Raft, client: NodeId) -> bool {
    raft.replication == Replication::None && raft.listeners(client).next().is_none()
}

fn addressees(raft: &Raft, world: &World<Raft>, client: NodeId) -> Caption {
    let all: Vec<NodeId> = match (raft.replication, world.node(client).client()) {
        (Replication::Raft, Some(state)) => vec![state.leader],
        _ => raft.listeners(client).collect(),
    };
    match all.as_slice() {
        [only] => actor(*only),
        _ => pluralize(all.len() as u64, "node").into(),
    }
}

/// Whether another node votes for `candidate` in `term`.
fn has_supporter(raft: &Raft, world: &World<Raft>, candidate: NodeId, term: u32) -> bool {
    let mut others = raft.others(candidate).filter_map(|id| world.node(id).server());
    others.any(|other| other.term == term && other.vote == Some(candidate))
}
