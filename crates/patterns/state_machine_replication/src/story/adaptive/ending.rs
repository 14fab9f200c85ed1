//! The story's last part: the requests without an answer, why no node leads, and what the nodes say
//! about the machine. The wording is in `wording/ending.rs`.

use super::wording::{self as text, Vacancy};
use crate::checks::guarantees::{ELECTED, LINEARIZABLE, SAME};
use crate::engine::machine::Status;
use crate::engine::message::{ChangeStatus, Note};
use crate::engine::run_end::working_server;
use crate::text::Cluster;
use crate::{Raft, Replication};
use lesson::narration::{Epilogue, FinishedRun};
use sim::{NodeId, Protocol};

pub(super) fn ending(run: &FinishedRun<'_, Raft>) -> Epilogue {
    let (raft, world) = (run.protocol, run.world);
    let mut ending = Epilogue::default();
    failures(run).into_iter().for_each(|sentence| ending.add_failed_requests(sentence));
    ending.set_violation_text(&[LINEARIZABLE], text::IMPOSSIBLE_RESULTS);
    if raft.replication == Replication::None {
        ending.set_violation_text(&[SAME], text::DIFFERENT_REQUESTS);
        ending.set_violation_text(&[ELECTED], text::NEVER_A_LEADER);
    }
    if raft.lacks_leader(world) {
        let history = world.history();
        let vacancy = if history.leaders.is_empty() {
            Vacancy::NeverElected
        } else if history.leading.is_empty() {
            Vacancy::Lost
        } else {
            Vacancy::Isolated
        };
        let sentence = text::leaderless(raft, vacancy, raft.obstacle(world));
        ending.set_violation_text(&[ELECTED], &sentence);
        ending.add_final_state(sentence);
    }
    let voters = raft.latest_voters(world);
    let working = voters.iter().filter_map(|id| working_server(world, id));
    let statuses: Vec<Status> = working.map(|server| server.machine.view.status).collect();
    if let Some(sentence) = text::final_status(&statuses, Cluster::new(voters, raft.nodes)) {
        ending.add_final_state(sentence);
    }
    if let Some(sentence) = super::alerts::outcome(run) {
        ending.add_final_state(sentence);
    }
    ending
}

/// Returns the sentences about unanswered requests and dropped membership changes.
fn failures(run: &FinishedRun<'_, Raft>) -> Vec<String> {
    let cast = run.protocol.cast();
    let name = |id: NodeId| cast[id.index()].name.as_str();
    let sent = run.world.history().calls.iter().filter(|call| call.ended.is_none());
    let mut open: Vec<_> = sent.map(|call| (name(call.op.node), call.ask)).collect();
    // A client sends one request at a time, so later ones are held up by an unanswered one.
    for (id, client) in run.world.nodes().filter_map(|(id, node)| Some((id, node.client()?))) {
        open.extend(client.queue.iter().map(|action| (name(id), *action)));
    }
    let dropped = run.notes.iter().filter(|(.., note)| is_dropped_change(note)).count();
    text::unanswered(&open).into_iter().chain(text::dropped_changes(dropped)).collect()
}

fn is_dropped_change(note: &Note) -> bool {
    use ChangeStatus::{Dropped, LastVoter, NoLeader, NoProgress, NoVotes};
    let Note::Reconfigures { course, .. } = note else { return false };
    matches!(course, NoVotes | NoLeader | LastVoter | NoProgress | Dropped)
}
