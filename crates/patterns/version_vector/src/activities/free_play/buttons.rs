//! The action bar of free play. The warehouses receive and ship in turn, unless there are clerks to
//! do so. If a person resolves conflicts, there is a button for that too.

use super::{awaits_person, can_write, clerks, latest_at, movement};
use crate::checks::guarantees::all_warehouses;
use crate::engine::message::Note;
use crate::engine::version::warehouse;
use crate::{Resolve, Scheme, VersionVectors};
use lesson::Shot;
use lesson::live::{ActionStyle, AnyIntervention, Button};
use sim::{NodeId, World};

pub(super) fn all(lesson: &VersionVectors, shot: &Shot<'_, VersionVectors>) -> Vec<Button> {
    let world = shot.world;
    let asked = latest_at(lesson, shot, |it| matches!(it, Note::Booked(_) | Note::TooFew { .. }));
    // A single clerk shares the first warehouse with its workers.
    let first = asked.filter(|_| lesson.clerks == 0).map_or(0, |id| id.0 + 1);
    let next = in_turn(lesson, first).find(|id| can_write(lesson, world, *id));
    let request = |verb, label, items| {
        let button = Button::new(verb, label, ActionStyle::Request);
        match next {
            Some(id) => button.with_action(movement(id, verb, items), warehouse(id)),
            None if lesson.ids().any(|id| world.is_up(id)) => {
                button.unavailable("a conflict waits")
            }
            None => button.unavailable("none is running"),
        }
    };
    let receive = request("receive", "Receive 10 items", 10);
    let ship = request("ship", "Ship 40 items", 40);
    let mut buttons = vec![
        clerks::button((lesson, world), clerks::ids(lesson).take(1), &receive, 10)
            .unwrap_or(receive),
        clerks::button((lesson, world), clerks::ids(lesson).skip(1), &ship, -40).unwrap_or(ship),
    ];
    if lesson.resolve == Resolve::KeepSiblings && lesson.scheme != Scheme::LastWriterWins {
        buttons.push(merge(lesson, world));
    }
    buttons.push(split(lesson, shot));
    buttons
}

fn merge(lesson: &VersionVectors, world: &World<VersionVectors>) -> Button {
    let button = Button::new("merge", "Merge the siblings", ActionStyle::Request);
    let running = || all_warehouses(lesson, world).filter(|(id, _)| world.is_up(*id));
    let mut waiting = running().filter(|(id, _)| awaits_person(lesson, world, *id)).peekable();
    let why = if waiting.peek().is_some() { "merged, and spreading" } else { "no conflict waits" };
    // A second decision about the same siblings would conflict with the first.
    let undecided = waiting.find(|(id, one)| {
        !running().filter(|(from, _)| world.is_link_intact(*from, *id)).any(|(_, other)| {
            let (siblings, newer) = (one.record.dots(), other.record.dots());
            newer.len() == 1 && siblings.iter().all(|dot| world.history().includes(&newer, *dot))
        })
    });
    match undecided {
        Some((id, _)) => {
            button.with_action(AnyIntervention::command(id, "merge", []), warehouse(id))
        }
        None => button.unavailable(why),
    }
}

fn split(lesson: &VersionVectors, shot: &Shot<'_, VersionVectors>) -> Button {
    let writer = latest_at(lesson, shot, |note| matches!(note, Note::Booked(_)));
    let is_connected = |id: &NodeId| lesson.others(*id).any(|other| !shot.is_cut(*id, other));
    let button = Button::new("split", "Cut off a warehouse", ActionStyle::NetworkFault);
    match in_turn(lesson, writer.map_or(0, |id| id.0)).find(is_connected) {
        Some(id) => button.with_action(AnyIntervention::partition([id]), warehouse(id)),
        None => button.unavailable("all are cut off"),
    }
}

/// Returns all warehouses in cyclic order, starting at the one with index `first`.
fn in_turn(lesson: &VersionVectors, first: u16) -> impl Iterator<Item = NodeId> {
    (first..first + lesson.warehouses).map(|id| NodeId(id % lesson.warehouses))
}
