//! The last part of a story: the unlikes that had no effect, and the final count. The text is in
//! `wording/ending.rs`.

use super::wording::ending as text;
use crate::checks::guarantees::{COMPLETE, EXACT, NO_MORE};
use crate::checks::history::expected_likes;
use crate::engine::message::Note;
use crate::{Merge, VectorClocks};
use lesson::narration::{Epilogue, FinishedRun};

pub(crate) fn ending(run: &FinishedRun<'_, VectorClocks>) -> Epilogue {
    let (lesson, history) = (run.protocol, run.world.history());
    let mut ending = Epilogue::default();
    let ignored = run.notes.iter().filter_map(|(_, node, note)| match note {
        Note::NotLiked { user } => Some((*node, user.as_str())),
        _ => None,
    });
    if let Some(sentence) = text::ignored_unlikes(&ignored.collect::<Vec<_>>()) {
        ending.add_failed_requests(sentence);
    }
    let running = lesson.ids().filter(|id| run.world.is_up(*id));
    let posts: Vec<_> = running.map(|id| &run.world.node(id).feed.post).collect();
    let shown: Vec<i128> = posts.iter().map(|post| post.likes.count()).collect();
    let expected = expected_likes(lesson, run.world);
    let users = if lesson.merge == Merge::SetOfUsers { expected } else { users_who_like(run) };
    let state = text::count(&shown, lesson.servers, expected, users);
    // The final counts stand for a broken guarantee only if they still show its harm.
    let mut informed = lesson.ids().filter(|id| run.world.is_up(*id) && history.has_heard_all(*id));
    if informed.any(|id| run.world.node(id).feed.post.likes.count() != expected) {
        ending.set_violation_text(&[COMPLETE], &state);
    }
    if shown.iter().any(|count| *count > i128::from(history.likes())) {
        ending.set_violation_text(&[NO_MORE], &state);
    }
    ending.set_violation_text(&[EXACT], &state);
    ending.add_final_state(state);
    ending
}

/// Returns the number of users whose last counted click was a like.
fn users_who_like(run: &FinishedRun<'_, VectorClocks>) -> i128 {
    let mut users = Vec::new();
    for (_, _, note) in run.notes.iter() {
        match note {
            Note::Liked(click) if !users.contains(&&click.user) => users.push(&click.user),
            Note::Unliked(click) => users.retain(|user| **user != click.user),
            _ => {}
        }
    }
    users.len() as i128
}
