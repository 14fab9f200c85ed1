//! The conditions `has=NAME`, which only the settings or the typed state can decide.

use crate::VectorClocks;
use crate::engine::message::Note;
use crate::settings::Merge;
use lesson::{Conditions, Shot};

pub(crate) const CONDITIONS: Conditions<VectorClocks> = Conditions {
    names: &["last-writer-wins", "added-totals", "new-comments"],
    holds,
    ..Conditions::DEFAULT
};

fn holds(settings: &VectorClocks, shot: &Shot<'_, VectorClocks>, name: &str) -> bool {
    match name {
        "last-writer-wins" => settings.merge == Merge::LastWriterWins,
        "added-totals" => settings.merge == Merge::Add,
        "new-comments" => brings_comments(shot),
        _ => false,
    }
}

fn brings_comments(shot: &Shot<'_, VectorClocks>) -> bool {
    let count = shot.find_current_note(|_, note| match note {
        Note::Compared(comparison) => Some(comparison.comments),
        _ => None,
    });
    count.is_some_and(|count| count > 0)
}
