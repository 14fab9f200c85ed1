//! Imports a progress file, by merging it with the progress of the owner on the screen. Also
//! takes a file of hidden work.

use super::progress::MAIN;
use super::{MoveError, Tab};
use crate::progress::{Progress, hash};

/// The result of an import.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum ImportResult {
    Merged,
    /// The saved progress was damaged, so the file has taken its place. A copy of it is kept.
    ReplacedDamaged,
    /// The file has another format or a newer version.
    UnreadableFile,
    /// The saved progress is from a newer version, and must not be overwritten.
    NewerSaved,
    /// The storage is full or blocked.
    StorageRefused,
    /// The file has work that would replace other work, such as another marking.
    Occupied,
}

impl Tab {
    /// Imports the text of a progress file.
    pub fn import_progress(&self, file: &str) -> ImportResult {
        if let Ok(work) = serde_json::from_str(file) {
            return match self.import_work(work) {
                Ok(()) => ImportResult::Merged,
                Err(MoveError::NoRoom) => ImportResult::StorageRefused,
                Err(MoveError::Occupied) => ImportResult::Occupied,
            };
        }
        let Some(mut progress) = Progress::read(file.trim()) else {
            return ImportResult::UnreadableFile;
        };
        let saved = self.progress_text();
        if saved.as_deref().is_some_and(Progress::is_newer) {
            return ImportResult::NewerSaved;
        }
        let damaged = saved.filter(|text| Progress::read(text).is_none());
        let is_backed_up = damaged.as_ref().is_none_or(|text| self.back_up_damaged(text));
        progress.merge(self.progress());
        if !is_backed_up || !self.write_progress(&self.storage_key_suffix(), &progress) {
            ImportResult::StorageRefused
        } else if damaged.is_some() {
            ImportResult::ReplacedDamaged
        } else {
            ImportResult::Merged
        }
    }

    /// Copies damaged progress, whose code may still be legible. Returns whether that succeeded.
    fn back_up_damaged(&self, text: &str) -> bool {
        let suffix = self.storage_key_suffix();
        let key = format!("patternscope-damaged-{}-progress{suffix}", hash(text));
        self.set_in(self.area_of(&format!("{MAIN}{suffix}")), &key, text)
    }
}
