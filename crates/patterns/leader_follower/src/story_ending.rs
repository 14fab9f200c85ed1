//! The story's last part: the requests without an answer, the harm of each broken guarantee, and
//! the address that the nodes end with. The wording is in `text/ending.rs`.

use super::LeaderFollower;
use super::guarantees::{DURABLE, FRESH, MONOTONIC, OWN_WRITES};
use super::note::Note;
use super::protocol::{Cluster, newest_leader, replicas};
use super::text::ending as text;
use crate::lesson::Milestone;
use crate::lesson::narration::{Epilogue, Finished};

pub(super) fn ending(run: &Finished<'_, LeaderFollower>) -> Epilogue {
    let mut epilogue = Epilogue::default();
    add_failures(run, &mut epilogue);
    add_harms(run.world, &mut epilogue);
    let (id, leader) = newest_leader(run.world);
    epilogue.state(match replicas(run.world).find(|(_, replica)| replica.log != leader.log) {
        Some((other, _)) => text::different_logs(id, leader.newest(), other),
        None => text::same_logs(leader.newest()),
    });
    epilogue
}

fn add_failures(run: &Finished<'_, LeaderFollower>, epilogue: &mut Epilogue) {
    let (mut saves, mut reloads) = (Vec::new(), Vec::new());
    // Going backward, each reply comes before its request.
    let mut answered = Vec::new();
    for (_, user, note) in run.notes.iter().rev() {
        match (note.milestone(), note) {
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
        epilogue.failed(sentence);
    }
}

fn add_harms(world: &Cluster, epilogue: &mut Epilogue) {
    let history = world.history();
    let lost: Vec<_> = history.missing_from(newest_leader(world).1.end).collect();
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
            epilogue.harm(&[guarantee], &sentence);
        }
    }
}
