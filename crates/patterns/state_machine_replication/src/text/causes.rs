//! The facts that `causes.txt` needs, and that no single note reports.

use crate::Raft;
use crate::engine::message::Note;
use lesson::{DerivedFact, Shot};
use sim::NodeId;

/// Returns these facts:
///
/// - `votes-for`: A node votes for the second node, which is another one.
/// - `backs-older-log`: It does so although its own log is newer.
/// - `votes-again`: It has voted for a different candidate in that term before.
pub(crate) fn derived_facts(_: &Raft, shot: &Shot<'_, Raft>) -> Vec<DerivedFact> {
    let (mut facts, mut votes) = (Vec::new(), Vec::new());
    for &(event, node, ref note) in shot.notes() {
        let Note::Votes { term, candidate } = *note else { continue };
        let mut add = |id| facts.push(DerivedFact::new(id, event, node).to(candidate));
        if votes.iter().any(|(voter, other)| *voter == (node, term) && *other != candidate) {
            add("votes-again");
        }
        votes.push(((node, term), candidate));
        if candidate != node {
            add("votes-for");
            if has_newer_log(shot, event, node, candidate) {
                add("backs-older-log");
            }
        }
    }
    facts
}

fn has_newer_log(shot: &Shot<'_, Raft>, event: u32, voter: NodeId, candidate: NodeId) -> bool {
    let is_newer = shot.trace.with_shot::<Raft, _>(event, |_, then| {
        let last = |node| then.world.node(node).server().map(|server| server.log.last());
        last(voter) > last(candidate)
    });
    is_newer == Some(true)
}
