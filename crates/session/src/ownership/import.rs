//! Imports a progress file. It replaces the progress of the owner on the screen, but loses no
//! draft, interview answer or completed task.

use super::Tab;
use crate::progress::Progress;

/// The result of an import.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Import {
    Merged,
    /// The saved progress was damaged, so the file has taken its place.
    ReplacedDamaged,
    /// The file has another format or a newer version.
    UnreadableFile,
    /// The saved progress is from a newer version, and must not be overwritten.
    NewerSaved,
    /// The storage is full or blocked.
    Refused,
}

impl Tab {
    /// Imports the text of a progress file.
    pub fn import_progress(&self, file: &str) -> Import {
        let Some(mut progress) = Progress::read(file.trim()) else { return Import::UnreadableFile };
        let saved = self.progress_text();
        if saved.as_deref().is_some_and(Progress::is_newer) {
            return Import::NewerSaved;
        }
        let is_damaged = saved.is_some_and(|text| Progress::read(&text).is_none());
        progress.keep_drafts_of(self.progress());
        if !self.write_progress(&self.suffix(), &progress) {
            Import::Refused
        } else if is_damaged {
            Import::ReplacedDamaged
        } else {
            Import::Merged
        }
    }
}
