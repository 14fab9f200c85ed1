//! The conditions under which a chapter's text is still true after the reader has changed a setting
//! above the scene. Each may assume the chapter's script.

use super::Now;
use super::crashes::{elected, node_crashed};
use super::logs::known_replicas;
use super::network::{latest_leader, reached};
use crate::kit::story::find_note;
use crate::lesson::narration::Narration;
use crate::log::Payload;
use crate::machine::{Action, Quantity, Status};
use crate::message::{Note, Why};
use crate::sim::{NodeId, Span};
use crate::state::Server;
use crate::{Raft, Replication};

const A: NodeId = NodeId(0);
const B: NodeId = NodeId(1);
const C: NodeId = NodeId(2);
const D: NodeId = NodeId(3);
const E: NodeId = NodeId(4);
const FIRST_READING: Action = Action::Reading(Quantity::Temperature, 71);

pub(super) fn keep(raft: &Raft, narration: Narration<Raft>) -> Narration<Raft> {
    if raft.replication == Replication::None {
        return narration;
    }
    let narration = narration.keeps("stands", "candidate", is_c_first);
    let narration = narration.keeps("commits", "all-is-well", |now| {
        is_only_leader(now, C) && commits(now, 2, FIRST_READING)
    });
    // The other texts count on five nodes.
    if raft.nodes != 5 {
        return narration;
    }
    narration
        .keeps("factory", "same-inputs", |_| true)
        .keeps("leads", "elected", |now| elected(now) == Some((C, 1)))
        .keeps("commits", "through-the-log", |now| commits(now, 2, FIRST_READING))
        .keeps("crash", "follower-crashes", |now| {
            node_crashed(now) == Some(E) && latest_leader(now).is_some()
        })
        .keeps("stops", "majority-commits", |now| {
            let index = find_note(now, |who, note| match note {
                Note::Machine { index, .. } => Some((who, *index)),
                _ => None,
            });
            index.is_some_and(|(who, index)| known_replicas(now, who, index) == Some(3))
        })
        .keeps("caught-up", "same-state", |now| {
            let is_done = |it: &Server| {
                it.log.last().index == 4 && it.machine.view.status == Status::ShutDown
            };
            is_only_leader(now, C) && [A, B, C, D, E].iter().all(|id| is(now, *id, is_done))
        })
        .keeps("takes-over", "new-leader", |now| elected(now) == Some((A, 2)))
        .keeps("factory", "fresh-cluster", |_| true)
        .keeps("partition", "partition", |now| is_only_leader(now, C) && is_cut_off(now))
        .keeps("stuck", "minority-stuck", |now| is_cut_off(now) && has_old_alert(now, C))
        .keeps("takes-over", "two-leaders", |now| {
            let still_leads = now.world.history().leading.get(&C) == Some(&1);
            elected(now) == Some((D, 2)) && still_leads && is_cut_off(now) && has_old_alert(now, B)
        })
        .keeps("steps-down", "gives-up", |now| {
            let steps_down = Note::StepsDown { term: 1, why: Why::NoQuorum };
            now.notes().any(|it| it == (C, &steps_down)) && is_cut_off(now)
        })
        .keeps("cut", "heals", |now| {
            let cuts = |(_, note): (NodeId, &Note)| matches!(note, Note::Cut { from: 3, .. });
            let has_alert = has_old_alert(now, B) || has_old_alert(now, C);
            latest_leader(now) == Some(D) && now.notes().any(cuts) && has_alert
        })
}

/// Whether the timer of Node C runs out first, with at least the lead that it has in the chapter.
fn is_c_first(now: &Now<'_>) -> bool {
    let (shortest, longest) = now.protocol.timeout_range();
    let stands = |(who, note): (NodeId, &Note)| who == C && matches!(note, Note::Stands { .. });
    Span(longest.0 - shortest.0) >= Span::ms(150) && now.notes().any(stands)
}

fn is(now: &Now<'_>, id: NodeId, holds: impl Fn(&Server) -> bool) -> bool {
    now.world.node(id).server().is_some_and(holds)
}

/// Whether `id` leads term 1, and no other term has had a leader.
fn is_only_leader(now: &Now<'_>, id: NodeId) -> bool {
    let history = now.world.history();
    history.leaders.len() == 1 && history.leading.get(&id) == Some(&1)
}

/// Whether the last committed entry has this index and action.
fn commits(now: &Now<'_>, index: usize, action: Action) -> bool {
    let committed = now.world.history().committed();
    committed.len() == index
        && matches!(committed[index - 1].what, Payload::Apply(request) if request.ask == action)
}

fn is_cut_off(now: &Now<'_>) -> bool {
    reached(now, C) == [B, C]
}

/// Whether entry 3 of this node is an alert from term 1.
fn has_old_alert(now: &Now<'_>, id: NodeId) -> bool {
    is(now, id, |server| {
        let entry = server.log.get(3).filter(|entry| entry.term == 1);
        entry.is_some_and(|it| matches!(it.what, Payload::Apply(it) if it.ask == Action::Alert))
    })
}
