//! Stores an owner's progress, which is spread over several keys. Reading joins them.
//!
//! | Key | Content |
//! |---|---|
//! | `patternscope-progress` | Stories, exercises and tasks |
//! | `patternscope-work-code-NAME`, `patternscope-work-reply-NAME` | One draft, or one reply |
//! | `patternscope-order` | The names of those, the latest draft first |
//! | `patternscope-positions` | Parts read before `later` has loaded, and the last places |
//!
//! Versions up to 0.12.0 have code in the main key, and interview answers there or in
//! `patternscope-replies`. Both move to their own keys, within the same store.
//!
//! Damaged progress that an imported file replaces is kept as `patternscope-damaged-HASH-progress`.

use super::belongings::Belongings;
use super::work::NAMED;
use super::{Saved, Tab, Work};
use crate::progress::{Place, Position, Progress};

/// `static/boot.js` also checks this key.
pub(super) const MAIN: &str = "patternscope-progress";
const REPLIES: &str = "patternscope-replies";
const ORDER: &str = "patternscope-order";
/// The lines of the [`Position`]s and [`Place`]s that are not in [`MAIN`] yet.
pub(super) const POSITIONS: &str = "patternscope-positions";
/// The starts of the names of written work.
pub(super) const CODE: &str = "code-";
pub(super) const REPLY: &str = "reply-";

fn is_written(key: &str) -> bool {
    key.strip_prefix(NAMED).is_some_and(|it| it.starts_with(CODE) || it.starts_with(REPLY))
}

/// Takes the code and the replies out of `progress`, each with its name.
fn take_written(progress: &mut Progress) -> Vec<(String, Progress)> {
    progress.take_written(|it| format!("{CODE}{it}"), |it| format!("{REPLY}{it}"))
}

fn order_of(written: &[(String, Progress)]) -> String {
    written.iter().flat_map(|it| [&it.0, "\n"]).collect()
}

/// Joins two texts for `key`, if it holds code or a reply. The draft in `new` stays in the editor.
pub(super) fn join(key: &str, new: &str, kept: &str) -> Option<String> {
    let mut joined = Progress::read(new).filter(|_| is_written(key))?;
    joined.merge(Progress::read(kept)?);
    Some(joined.text())
}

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
        if !self.shows_written_in_main(suffix) {
            take_written(&mut main);
        }
        main.merge_replies(&self.parse_key(REPLIES, suffix).unwrap_or_default());
        self.written(suffix).into_iter().for_each(|(_, part)| main.merge(part));
        main.reach_all(&self.read_key(POSITIONS, suffix).unwrap_or_default());
        main
    }

    /// Whether the main key is in the store from which work is read.
    fn shows_written_in_main(&self, suffix: &str) -> bool {
        self.area_of(&format!("{MAIN}{suffix}")) == self.home()
    }

    /// Returns the readable code and replies that have their own keys, each with its name.
    fn written(&self, suffix: &str) -> Vec<(String, Progress)> {
        let read = |key: &String| {
            let name = key.strip_prefix(NAMED).filter(|_| is_written(key))?.strip_suffix(suffix)?;
            // A student's key also ends with the empty suffix of practice.
            take_written(&mut Progress::read(&self.read(key)?)?).into_iter().find(|it| it.0 == name)
        };
        let mut all: Vec<_> = self.keys_in(self.home()).iter().filter_map(read).collect();
        for name in self.read_key(ORDER, suffix).unwrap_or_default().lines().rev() {
            if let Some(at) = all.iter().position(|it| it.0 == name) {
                all[..=at].rotate_right(1);
            }
        }
        all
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

    /// Records that the user has that file, which has their code and their replies.
    pub fn report_progress_exported(&self) {
        let suffix = self.storage_key_suffix();
        for (name, _) in take_written(&mut self.progress_with_unsaved_code()) {
            self.report_exported(&Work::Named(name + &suffix));
        }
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
        if self.write_key(POSITIONS, &suffix, &lines) {
            self.mark_begun(&suffix);
        }
    }

    /// Moves code, replies and positions to the keys in which they stay, as any change also does.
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
        self.split_off_written(suffix);
        let Some(main) = self.parse_key(MAIN, suffix) else { return false };
        let before = self.joined(main, suffix);
        let mut progress = before.clone();
        change(&mut progress);
        self.read_key(POSITIONS, suffix).is_none() && progress == before
            || self.write_progress(suffix, &progress)
    }

    /// Gives the code and the replies of earlier versions their own keys. Returns whether none is
    /// left without one.
    fn split_off_written(&self, suffix: &str) -> bool {
        let [main_key, replies_key] = [MAIN, REPLIES].map(|key| format!("{key}{suffix}"));
        let area = self.area_of(&main_key);
        let stored_main = self.parse_key(MAIN, suffix);
        let replies = self.get_in(area, &replies_key).and_then(|text| Progress::read(&text));
        let mut main = stored_main.clone().unwrap_or_default();
        replies.iter().for_each(|it| main.merge_replies(it));
        let written = take_written(&mut main);
        if written.is_empty() {
            return true;
        }
        let value = |it: &(String, Progress)| (format!("{NAMED}{}{suffix}", it.0), it.1.text());
        let mut values: Vec<_> = written.iter().map(value).collect();
        values.push((format!("{ORDER}{suffix}"), order_of(&written)));
        self.add(area, &Belongings { values, students: Vec::new() }).is_ok()
            && (stored_main.is_none() || self.set_in(area, &main_key, &main.text()))
            && (replies.is_none() || self.set_in(area, &replies_key, ""))
    }

    /// Stores `progress`, which must include what was stored. Returns whether that succeeded.
    pub(super) fn write_progress(&self, suffix: &str, progress: &Progress) -> bool {
        let is_split = self.split_off_written(suffix);
        let mut main = progress.clone();
        let (new, old) = (take_written(&mut main), self.written(suffix));
        let mut stored_main = self.parse_key(MAIN, suffix);
        stored_main.iter_mut().for_each(|it| drop(take_written(it)));
        let is_main_changed = stored_main.is_none_or(|it| it.text() != main.text());
        if !is_split && (is_main_changed || self.shows_written_in_main(suffix)) {
            return false;
        }
        let changed = new.iter().map(|(name, part)| (name, part.text()));
        let gone = old.iter().filter(|it| new.iter().all(|other| other.0 != it.0));
        let mut writes = Vec::new();
        for (name, text) in changed.chain(gone.map(|it| (&it.0, String::new()))) {
            let key = format!("{NAMED}{name}{suffix}");
            match self.read(&key) {
                Some(stored) if stored == text => {}
                Some(stored) if Progress::read(&stored).is_none() => return false,
                _ => writes.push((key, text)),
            }
        }
        if is_main_changed {
            writes.push((format!("{MAIN}{suffix}"), main.text()));
        }
        if !self.write_all(&writes) {
            return false;
        }
        for (key, text) in &writes {
            let work = key.strip_prefix(NAMED).map(|name| Work::Named(name.to_string()));
            if let Some(work) = work.filter(|it| !self.is_held(it)) {
                self.report(&work, if text.is_empty() { Saved::Nothing } else { Saved::Stored });
            }
        }
        self.write_key(ORDER, suffix, &order_of(&new));
        self.mark_begun(suffix);
        if is_split && let Some(lines) = self.read_key(POSITIONS, suffix) {
            let is_known = |line| Position::parse(line).is_some() || Place::parse(line).is_some();
            let unreadable = lines.lines().filter(|line| !is_known(line));
            let rest: String = unreadable.flat_map(|line| [line, "\n"]).collect();
            self.write_key(POSITIONS, suffix, &rest);
        }
        true
    }

    /// The home page and the list of students tell by the main key that there is progress.
    fn mark_begun(&self, suffix: &str) {
        if self.read_key(MAIN, suffix).is_none() {
            self.write_key(MAIN, suffix, r#"{"version":1}"#);
        }
    }
}
