//! The conditions of `narration.txt` that only the settings or the typed state can decide.

use crate::checks::guarantees::shown_at;
use crate::engine::algorithm::Line;
use crate::engine::message::{Comparison, Note, ShownStock};
use crate::{Resolve, VersionVectors};
use lesson::Shot;

type Now<'s> = Shot<'s, VersionVectors>;

/// Decides the condition `has=NAME`.
pub(crate) fn has(lesson: &VersionVectors, shot: &Now<'_>, name: &str) -> bool {
    let holds = shot.find_current_note(|node, note| match note {
        Note::Compared(comparison) => Some(of_comparison(lesson, shot, comparison, name)),
        Note::TooFew { known, .. } if name == "blind-rejection" => Some(
            node.0 < lesson.warehouses
                && shown_at(lesson, shot.world, node) != ShownStock::One(*known),
        ),
        _ => None,
    });
    holds == Some(true)
}

fn of_comparison(lesson: &VersionVectors, shot: &Now<'_>, it: &Comparison, name: &str) -> bool {
    let lacks = |write| !shot.world.history().includes(&it.held.dots, write);
    match name {
        "siblings" => it.held.dots.len() > 1,
        "merged-stock" => {
            lesson.resolve == Resolve::MergeMovements
                && [Line::MovementsOnce, Line::SameForAll].iter().all(|it| lesson.is_enabled(*it))
        }
        "adoption" => it.held.dots == it.came,
        "write" => !it.came.is_empty(),
        "lost-write" => it.had.iter().copied().any(lacks),
        "earlier-loss" => shot.world.history().first_lost_update().is_some_and(|it| lacks(it.1)),
        _ => false,
    }
}
