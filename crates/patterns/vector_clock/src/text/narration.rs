//! The conditions of `narration.txt` that only the settings or the typed state can decide.

use crate::VectorClocks;
use crate::settings::Merge;
use lesson::Shot;

/// Decides the condition `has=NAME`.
pub(crate) fn has(settings: &VectorClocks, _: &Shot<'_, VectorClocks>, name: &str) -> bool {
    match name {
        "last-writer-wins" => settings.merge == Merge::LastWriterWins,
        "added-totals" => settings.merge == Merge::Add,
        _ => false,
    }
}
