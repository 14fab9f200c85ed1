//! The story's last part: the requests without an answer, the harm of each broken guarantee, the
//! address that the nodes end with, and what keeps them from saving another. The wording is in
//! `wording/ending.rs`.

use super::replication;
use super::wording::ending as text;
use crate::LeaderFollower;
use crate::checks::guarantees::{DURABLE, FRESH, MONOTONIC, OWN_WRITES};
use crate::engine::manager::Phase;
use crate::engine::note::Note;
use crate::engine::protocol::{Cluster, Node, can_communicate, newest_leader, replicas};
use lesson::Milestone;
use lesson::narration::{Epilogue, FinishedRun};
use sim::{NodeId, Status};

pub(crate) fn ending(run: &FinishedRun<'_, LeaderFollower>) -> Epilogue {
    let mut epilogue = Epilogue::default();
    add_failures(run, &mut epilogue);
    add_harms(run.world, &mut epilogue);
    let (id, leader) = newest_leader(run.world);
    epilogue.add_final_state(
        match replicas(run.world).find(|(_, replica)| replica.log != leader.log) {
            Some((other, _)) => text::different_logs(id, leader.newest(), other),
            None => text::same_logs(leader.newest()),
        },
    );
    if let Some(sentence) = obstacle_to_saves(run) {
        epilogue.add_final_state(sentence);
    }
    epilogue
}

/// Says why no save could be confirmed now, if that is so.
fn obstacle_to_saves(run: &FinishedRun<'_, LeaderFollower>) -> Option<String> {
    let (config, world) = (run.protocol, run.world);
    let running = replicas(world).filter(|(id, _)| world.slot(*id).status != Status::Down);
    let leaders: Vec<NodeId> = running.filter(|(_, it)| it.is_leader).map(|(id, _)| id).collect();
    let (newest, replica) = newest_leader(world);
    let is_failing_over = world.nodes().any(|(_, node)| match node {
        Node::Manager(manager) => manager.phase != Phase::Idle && manager.epoch > replica.end.epoch,
        Node::User(_) | Node::Replica(_) => false,
    });
    match leaders[..] {
        [] if is_failing_over => Some(text::FAILOVER_UNFINISHED.to_string()),
        [] if replica.is_leader => Some(text::leader_is_down(newest)),
        [] => Some(text::NO_LEADER.to_string()),
        [leader] if replication(config).is_some() && world.is_up(leader) => {
            let followers = config.replicas().filter(|id| *id != leader);
            let reached = followers.filter(|id| can_communicate(world, leader, *id)).count();
            (reached < usize::from(config.acks_needed())).then(|| text::too_few_followers(leader))
        }
        _ => None,
    }
}

fn add_failures(run: &FinishedRun<'_, LeaderFollower>, epilogue: &mut Epilogue) {
    let (mut saves, mut reloads) = (Vec::new(), Vec::new());
    // Going backward, each reply comes before its request.
    let mut answered = Vec::new();
    for (_, user, note) in run.notes.iter().rev() {
        match (note.describe().milestone, note) {
            (Some(Milestone::Completes(op)), _) => answered.push(op),
            (Some(Milestone::Begins(op)), _) if answered.contains(&op) => {
                answered.retain(|other| *other != op);
            }
            (_, Note::Saving { address, .. }) => saves.push((*user, address)),
            (_, Note::Reloading { .. }) => reloads.push(*user),
            _ => {}
        }
    }
    saves.reverse();
    for sentence in [text::unconfirmed(&saves), text::not_loaded(&reloads)].into_iter().flatten() {
        epilogue.add_failed_requests(sentence);
    }
}

fn add_harms(world: &Cluster, epilogue: &mut Epilogue) {
    let history = world.history();
    let lost: Vec<_> = history.lost_by(newest_leader(world).1).collect();
    let pages = || history.pages.iter();
    let own = pages().find_map(|it| Some(text::missed_own(it.missed_own.as_ref()?)));
    // A user's own change is a saved change too, so its sentence can stand for both guarantees.
    let stale = (own.clone())
        .or_else(|| pages().find_map(|it| Some(text::missed(&it.reply, it.missed.as_ref()?))));
    let back = pages().find_map(|it| Some(text::went_back(&it.reply, it.went_back_from.as_ref()?)));
    for (guarantee, sentence) in
        [(DURABLE, text::lost(&lost)), (OWN_WRITES, own), (FRESH, stale), (MONOTONIC, back)]
    {
        if let Some(sentence) = sentence {
            epilogue.set_violation_text(&[guarantee], &sentence);
        }
    }
}
