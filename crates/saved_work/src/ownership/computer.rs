//! Keeps work where the answer to "Is this your own computer?" says: in the browser, or in the tab.
//!
//! The browser remembers either answer. A tab that holds work for a shared computer also remembers
//! that itself, so another tab's answer neither hides that work nor stores it. Work that the
//! browser has from before is hidden on a shared computer, and stays as it is.

use super::{Area, Saved, StorageKey, Tab, Work};

const ANSWER: &str = "patternscope-computer";
/// The student ID that was last entered for an assigned exercise.
const STUDENT_ID: &str = "patternscope-student";
/// Starts a key in the tab that takes the place of the browser's on a shared computer.
const SHARED_PREFIX: &str = "shared-";
/// The starts of the keys of each kind of a teacher's work, of which a browser keeps only one.
const BUILDER_KEYS: &[&str] = &[
    "patternscope-worksheet-draft",
    "patternscope-worksheet-previous-draft",
    "patternscope-worksheet-handed-out",
];
const MARKING_KEYS: &[&str] = &["patternscope-marking-"];

/// The user's answer.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Computer {
    Own,
    Shared,
}

impl Computer {
    fn word(self) -> &'static str {
        match self {
            Computer::Own => "own",
            Computer::Shared => "shared",
        }
    }
}

/// The reason why the answer stays as it is.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MoveError {
    /// The storage is full or blocked.
    NoRoom,
    /// The tab's work would replace the browser's work of this kind.
    Occupied(Work),
}

/// Whether `key` belongs to practice, which every computer keeps. It lacks a student's suffix.
fn is_practice(key: &str) -> bool {
    matches!(key.rsplit('-').next(), Some("progress" | "replies" | "positions" | "deletions"))
}

fn starts_with_any(key: &str, starts: &[&str]) -> bool {
    starts.iter().any(|start| key.starts_with(start))
}

impl Tab {
    /// Returns the user's answer, or `None` if they have yet to be asked.
    pub fn computer(&self) -> Option<Computer> {
        self.pinned_answer.get().or_else(|| {
            let in_tab = self.storage.get(Area::Tab, ANSWER);
            let word = in_tab.or_else(|| self.storage.get(Area::Browser, ANSWER))?;
            Some(if word == Computer::Own.word() { Computer::Own } else { Computer::Shared })
        })
    }

    pub(super) fn is_shared(&self) -> bool {
        self.computer() == Some(Computer::Shared)
    }

    /// Reads a key of the browser, or the one that takes its place on a shared computer.
    pub(super) fn read(&self, key: &str) -> Option<String> {
        if self.is_shared() && !is_practice(key) {
            return self.storage.get(Area::Tab, &format!("{SHARED_PREFIX}{key}"));
        }
        self.storage.get(Area::Browser, key)
    }

    /// Writes where [`Tab::read`] reads. Returns whether that succeeded.
    pub(super) fn write(&self, key: &str, text: &str) -> bool {
        if self.is_shared() && !is_practice(key) {
            if self.pinned_answer.replace(Some(Computer::Shared)).is_none() {
                self.storage.set(Area::Tab, ANSWER, Computer::Shared.word());
            }
            return self.storage.set(Area::Tab, &format!("{SHARED_PREFIX}{key}"), text);
        }
        self.storage.set(Area::Browser, key, text)
    }

    /// Returns the work under `key`. Nothing is shown until the user has answered.
    pub fn read_work(&self, key: &str) -> Option<String> {
        self.computer().and_then(|_| self.read(key))
    }

    /// Stores work, or removes it if `text` is empty. Returns whether that succeeded, which it does
    /// not until the user has answered.
    pub fn write_work(&self, key: &str, text: &str) -> bool {
        self.computer().is_some() && self.write(key, text)
    }

    /// Returns the ID that was last entered for an assigned exercise.
    pub fn remembered_id(&self) -> Option<String> {
        self.read_work(STUDENT_ID)
    }

    pub fn remember_id(&self, id: &str) {
        self.write_work(STUDENT_ID, id);
    }

    /// Records the user's answer, which they gave beside `shown`, and moves work to where it now
    /// belongs. Only `shown` leaves the browser, because other work may be another person's.
    pub fn set_computer(&self, computer: Computer, shown: &Work) -> Result<(), MoveError> {
        match computer {
            Computer::Own => self.move_to_browser(),
            Computer::Shared => self.move_to_tab(shown),
        }
    }

    fn record_computer(&self, computer: Computer) {
        // The earlier answer goes first, in case there is no room for this one.
        let replace = |area| {
            self.storage.set(area, ANSWER, "") && self.storage.set(area, ANSWER, computer.word())
        };
        self.storage.set(Area::Tab, ANSWER, "");
        let is_stored = replace(Area::Browser) || replace(Area::Tab);
        self.pinned_answer.set((!is_stored).then_some(computer));
    }

    /// Returns the browser's keys of `work`, if the user has been shown that work.
    fn keys_of(&self, work: &Work) -> Vec<String> {
        let mut keys = self.storage.keys(Area::Browser);
        let is_own = self.computer() == Some(Computer::Own);
        match work {
            Work::Builder if is_own => keys.retain(|key| starts_with_any(key, BUILDER_KEYS)),
            Work::Marking if is_own => keys.retain(|key| starts_with_any(key, MARKING_KEYS)),
            Work::Answers(sheet) if !self.is_shared() && self.is_signed_in(sheet) => {
                let suffix = self.student_suffix(sheet);
                let own = [
                    StorageKey::Tasks,
                    StorageKey::Answers,
                    StorageKey::StudentSwitchToken,
                    StorageKey::StudentToken,
                ]
                .map(|slot| slot(sheet).key());
                keys.retain(|key| own.contains(key) || key.ends_with(&suffix));
            }
            _ => keys.clear(),
        }
        keys
    }

    fn move_to_tab(&self, shown: &Work) -> Result<(), MoveError> {
        let keys = self.keys_of(shown);
        let (is_outdated, is_held) = (self.is_outdated(shown), self.is_held(shown));
        let copy = |key: &String| {
            let text = self.storage.get(Area::Browser, key).unwrap_or_default();
            self.storage.set(Area::Tab, &format!("{SHARED_PREFIX}{key}"), &text)
        };
        if !keys.iter().all(copy) {
            self.remove_shared(&keys);
            return Err(MoveError::NoRoom);
        }
        if !keys.is_empty() {
            self.forget_age(shown);
        }
        self.record_computer(Computer::Shared);
        self.storage.set(Area::Browser, STUDENT_ID, "");
        for key in &keys {
            self.storage.set(Area::Browser, key, "");
        }
        if !keys.is_empty() {
            if !is_held {
                self.report(shown, Saved::Stored);
            }
            if is_held || is_outdated {
                self.mark_outdated(shown);
            }
        }
        Ok(())
    }

    fn move_to_browser(&self) -> Result<(), MoveError> {
        let in_tab = self.storage.keys(Area::Tab);
        let keys: Vec<String> =
            in_tab.iter().filter_map(|key| Some(key.strip_prefix(SHARED_PREFIX)?.into())).collect();
        let stored = self.storage.keys(Area::Browser);
        for (work, starts) in [(Work::Builder, BUILDER_KEYS), (Work::Marking, MARKING_KEYS)] {
            let has_work = |keys: &[String]| keys.iter().any(|key| starts_with_any(key, starts));
            if has_work(&keys) && has_work(&stored) {
                return Err(MoveError::Occupied(work));
            }
        }
        let with_text = |key: &String| (key.clone(), self.read(key).unwrap_or_default());
        let mut values: Vec<_> = keys.iter().map(with_text).collect();
        self.put_stored_students_aside(&mut values);
        let writes: Vec<_> = values.iter().map(|(key, text)| (key.clone(), &**text)).collect();
        let before = self.pinned_answer.replace(Some(Computer::Own));
        if !self.write_all(&writes) {
            self.pinned_answer.set(before);
            return Err(MoveError::NoRoom);
        }
        self.record_computer(Computer::Own);
        self.remove_shared(&keys);
        self.release_stored();
        self.store_unsaved_code();
        Ok(())
    }

    /// Adds the browser's students to those who are put aside in `values`, for each worksheet on
    /// which the tab has students too. That write comes first, since the others erase its original.
    fn put_stored_students_aside(&self, values: &mut Vec<(String, String)>) {
        let start = StorageKey::StudentToken("").key();
        let sheets: Vec<String> =
            values.iter().filter_map(|(key, _)| Some(key.strip_prefix(&start)?.into())).collect();
        for sheet in &sheets {
            let stored = |slot: StorageKey<'_>| self.storage.get(Area::Browser, &slot.key());
            let key = StorageKey::OtherStudents(sheet).key();
            let mut aside = self.read(&key).unwrap_or_default();
            if let Some(answers) = stored(StorageKey::Answers(sheet)) {
                let token = stored(StorageKey::StudentToken(sheet));
                let token = token.unwrap_or_else(|| self.storage.new_token());
                aside.push_str(&format!("{token} {answers}\n"));
            }
            aside.extend(stored(StorageKey::OtherStudents(sheet)));
            values.retain(|it| it.0 != key);
            // The stored answers must never lie beside the tab's token.
            values.splice(0..0, [(key, aside), (StorageKey::Answers(sheet).key(), String::new())]);
        }
    }

    fn remove_shared(&self, keys: &[String]) {
        for key in keys {
            self.storage.set(Area::Tab, &format!("{SHARED_PREFIX}{key}"), "");
        }
    }
}
