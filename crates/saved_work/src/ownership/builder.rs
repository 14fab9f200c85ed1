//! Saves the worksheet builder's draft, together with its backup.

use super::{StorageKey, Tab};
use course::worksheet::Worksheet;

impl Tab {
    /// Returns the builder's worksheet.
    pub fn builder_draft(&self) -> Worksheet {
        self.get(StorageKey::BuilderDraft)
            .and_then(|file| Worksheet::from_draft(&file).ok())
            .unwrap_or_default()
    }

    /// Returns the stored draft if it is damaged or from a newer version.
    pub fn unreadable_builder_draft(&self) -> Option<String> {
        self.stored(StorageKey::BuilderDraft).filter(|file| Worksheet::from_draft(file).is_err())
    }

    /// Saves `sheet` as the draft, and the file `backup`, if any, as the previous draft. Both stay
    /// in this tab if either is refused, or if the stored draft is unreadable.
    pub fn save_builder_draft(&self, sheet: &Worksheet, backup: Option<String>) {
        let backup =
            backup.or_else(|| self.get(StorageKey::BuilderDraftBackup)).unwrap_or_default();
        let mut values =
            [(StorageKey::BuilderDraftBackup, backup), (StorageKey::BuilderDraft, sheet.to_file())];
        // Restoring the backup over an empty draft clears it, which has to come last.
        if values[0].1.is_empty() {
            values.reverse();
        }
        if self.unreadable_builder_draft().is_some() {
            values.iter().for_each(|(slot, text)| self.keep_unsaved(*slot, text));
        } else {
            self.set_all(&values);
        }
    }
}
