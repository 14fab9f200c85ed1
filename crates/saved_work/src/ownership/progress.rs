//! Stores an owner's progress, which is spread over three keys. Reading joins them.
//!
//! | Key | Content |
//! |---|---|
//! | `patternscope-progress` | Stories, exercises, tasks and code |
//! | `patternscope-replies` | Interview answers. Any in the key above are moved here |
//! | `patternscope-positions` | Parts read before `later` has loaded, and the last places |
//!
//! Damaged progress that an imported file replaces is kept as `patternscope-damaged-HASH-progress`.
//!
//! Versions up to 0.6.0 rewrite the main key without the fields that they do not know, and their
//! tabs may still be open. A new kind of work therefore gets a key of its own.

use super::Tab;
use crate::progress::{Place, Position, Progress};

/// `static/boot.js` also checks this key.
const MAIN: &str = "patternscope-progress";
/// The replies to interview questions, in the same format. Version 0.6.0 has them in [`MAIN`].
const REPLIES: &str = "patternscope-replies";
/// The lines of the [`Position`]s and [`Place`]s that are not in [`MAIN`] yet.
const POSITIONS: &str = "patternscope-positions";

impl Tab {
    fn read_key(&self, key: &str, suffix: &str) -> Option<String> {
        self.read(&format!("{key}{suffix}"))
    }

    fn write_key(&self, key: &str, suffix: &str, text: &str) -> bool {
        self.write(&format!("{key}{suffix}"), text)
    }

    /// Returns `None` if the text is damaged or from a newer version.
    fn parse_key(&self, key: &str, suffix: &str) -> Option<Progress> {
        self.read_key(key, suffix).map_or(Some(Progress::default()), |text| Progress::read(&text))
    }

    /// Returns the text under the main key of the owner on the screen.
    pub fn progress_text(&self) -> Option<String> {
        self.progress_text_of(&self.storage_key_suffix())
    }

    pub(super) fn progress_text_of(&self, suffix: &str) -> Option<String> {
        self.read_key(MAIN, suffix)
    }

    /// Returns the progress of the owner on the screen, which is empty if storage is blocked.
    pub fn progress(&self) -> Progress {
        self.progress_of(&self.storage_key_suffix())
    }

    /// Like [`Tab::progress`], with the code that only this tab has.
    pub fn progress_with_unsaved_code(&self) -> Progress {
        self.whole_progress_of(&self.storage_key_suffix()).unwrap_or_default()
    }

    pub(super) fn progress_of(&self, suffix: &str) -> Progress {
        self.joined(self.parse_key(MAIN, suffix).unwrap_or_default(), suffix)
    }

    fn joined(&self, mut main: Progress, suffix: &str) -> Progress {
        main.merge_replies(&self.parse_key(REPLIES, suffix).unwrap_or_default());
        main.reach_all(&self.read_key(POSITIONS, suffix).unwrap_or_default());
        main
    }

    /// Returns the progress with the code that only this tab has, or `None` if it is unreadable.
    pub(super) fn whole_progress_of(&self, suffix: &str) -> Option<Progress> {
        let mut progress = self.joined(self.parse_key(MAIN, suffix)?, suffix);
        self.add_unsaved_code(&mut progress, suffix);
        Some(progress)
    }

    /// Returns the progress file of the owner on the screen. Unreadable progress is left as it is.
    pub fn progress_file(&self) -> String {
        let whole =
            self.whole_progress_of(&self.storage_key_suffix()).map(|progress| progress.text());
        whole.or_else(|| self.progress_text()).unwrap_or_default()
    }

    /// Saves `position`. The page's main file calls this, so it must not use JSON.
    pub fn save_position_as_text(&self, position: &Position<'_>) {
        self.change_lines(|lines| position.appended_to(lines));
    }

    /// Like [`Tab::save_position_as_text`], for the reader's last place.
    pub fn save_place(&self, place: &Place) {
        self.change_lines(|lines| Some(place.appended_to(lines)).filter(|new| new != lines));
    }

    fn change_lines(&self, change: impl FnOnce(&str) -> Option<String>) {
        if self.is_work_removed() {
            return;
        }
        let suffix = self.storage_key_suffix();
        let lines = self.read_key(POSITIONS, &suffix).unwrap_or_default();
        let Some(lines) = change(&lines) else { return };
        // The home page and the list of students tell by the main key that there is progress.
        if self.write_key(POSITIONS, &suffix, &lines) && self.read_key(MAIN, &suffix).is_none() {
            self.write_key(MAIN, &suffix, r#"{"version":1}"#);
        }
    }

    /// Moves replies and positions to the keys in which they stay, as any change also does.
    pub fn migrate_progress(&self) {
        self.change_progress(|_| ());
    }

    /// Updates the progress of the owner on the screen. Does nothing if the saved text cannot be
    /// read, so that progress written by a newer version of the page is not overwritten.
    pub fn change_progress(&self, change: impl FnOnce(&mut Progress)) {
        if !self.is_work_removed() {
            self.change_progress_of(&self.storage_key_suffix(), change);
        }
    }

    /// Returns whether the storage has the changed progress.
    pub(super) fn change_progress_of(
        &self,
        suffix: &str,
        change: impl FnOnce(&mut Progress),
    ) -> bool {
        let Some(main) = self.parse_key(MAIN, suffix) else { return false };
        let is_migrated = !main.has_replies() && self.read_key(POSITIONS, suffix).is_none();
        let before = self.joined(main, suffix);
        let mut progress = before.clone();
        change(&mut progress);
        is_migrated && progress == before || self.write_progress(suffix, &progress)
    }

    /// Stores `progress`, which must include what was stored. Returns whether that succeeded.
    pub(super) fn write_progress(&self, suffix: &str, progress: &Progress) -> bool {
        let replies = self.parse_key(REPLIES, suffix);
        let has_moved = replies.as_ref().is_some_and(Progress::has_replies);
        // While their own key is unreadable or has no room, the replies stay in the main one.
        let is_saved = replies.is_some_and(|replies| self.write_apart(suffix, progress, replies))
            || !has_moved && self.write_key(MAIN, suffix, &progress.text());
        if is_saved && let Some(lines) = self.read_key(POSITIONS, suffix) {
            let is_known = |line| Position::parse(line).is_some() || Place::parse(line).is_some();
            let unreadable = lines.lines().filter(|line| !is_known(line));
            let rest: String = unreadable.flat_map(|line| [line, "\n"]).collect();
            self.write_key(POSITIONS, suffix, &rest);
        }
        is_saved
    }

    fn write_apart(&self, suffix: &str, progress: &Progress, old_replies: Progress) -> bool {
        let mut replies = old_replies.without_replies();
        replies.merge_replies(progress);
        let replies = if replies == Progress::default() { String::new() } else { replies.text() };
        let main = progress.clone().without_replies().text();
        self.write_all(&[
            (format!("{REPLIES}{suffix}"), &replies),
            (format!("{MAIN}{suffix}"), &main),
        ])
    }
}
