//! Remembers the answer to "Is this your own computer?", and moves a person's work when it changes.
//!
//! The browser remembers either answer. A tab that holds work also remembers the answer under which
//! it was written, so another tab's answer neither hides that work nor stores it.
//!
//! A person's work is what they have changed in this tab since the last change of student, and all
//! work under the IDs that they have entered there. The rest stays where it is (`hidden.rs`).

use super::work::{DERIVED, name_in};
use super::{Area, StorageKey, Tab};

const ANSWER: &str = "patternscope-computer";
/// The answer of a tab that holds work from before any answer.
const UNANSWERED: &str = "none";
/// The student ID that was last entered for an assigned exercise.
const STUDENT_ID: &str = "patternscope-student";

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

    fn parse(word: &str) -> Option<Computer> {
        let answer = if word == Computer::Own.word() { Computer::Own } else { Computer::Shared };
        (word != UNANSWERED).then_some(answer)
    }
}

/// The reason why work stays where it is.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum MoveError {
    /// The storage is full or blocked.
    NoRoom,
    /// It would replace other work, and the two cannot be joined.
    Occupied,
}

impl Tab {
    /// Returns the user's answer, or `None` if they have yet to give one.
    pub fn computer(&self) -> Option<Computer> {
        self.pinned_answer.get().or_else(|| {
            let in_tab = self.storage.get(Area::Tab, ANSWER);
            Computer::parse(&in_tab.or_else(|| self.storage.get(Area::Browser, ANSWER))?)
        })
    }

    /// Makes the tab remember its answer, because work depends on it.
    pub(super) fn pin_answer(&self) {
        let answer = self.computer();
        if answer != Some(Computer::Own) {
            self.pinned_answer.set(answer);
            self.storage.set(Area::Tab, ANSWER, answer.map_or(UNANSWERED, Computer::word));
        }
    }

    /// Takes over the answer that the user has given in another tab, if this one has none.
    pub fn follow_answer(&self) -> Result<(), MoveError> {
        let given = self.storage.get(Area::Browser, ANSWER).and_then(|it| Computer::parse(&it));
        given.filter(|_| self.computer().is_none()).map_or(Ok(()), |it| self.set_computer(it))
    }

    /// Returns the ID that was last entered for an assigned exercise.
    pub fn remembered_id(&self) -> Option<String> {
        self.read(STUDENT_ID)
    }

    pub fn remember_id(&self, id: &str) {
        self.write(STUDENT_ID, id);
    }

    /// Records the user's answer, and moves their work to where it now belongs.
    pub fn set_computer(&self, computer: Computer) -> Result<(), MoveError> {
        let (from, to) = (self.home(), computer.area());
        if from == to {
            self.record_computer(computer);
            return Ok(());
        }
        let present = self.signed_in_students();
        // This tab may have the only copy of other students' answers.
        if present.iter().any(|it| !self.is_durable(StorageKey::OtherStudents(&it.sheet))) {
            return Err(MoveError::NoRoom);
        }
        // Version 0.12.0 claimed nothing, and kept a shared computer's code as if it were refused.
        let owns_all = from == Area::Tab && !self.was_handed_over();
        if owns_all {
            self.save_unsaved_practice_code();
        }
        let (mut keys, students) =
            self.select(from, &|student| student.has_id_of(&present), &|name| {
                owns_all || name == DERIVED || self.is_claimed(name)
            });
        keys.retain(|key| !name_in(key).is_some_and(|name| self.is_withheld(name)));
        let moved = self.belongings(from, keys, students);
        let sheets: Vec<_> = present.iter().map(|it| self.sheet(&it.sheet)).collect();
        let position = [StorageKey::TabPosition, StorageKey::LastOpenedSheet]
            .map(|slot| (slot, self.get(slot).unwrap_or_default()));

        self.add(to, &moved)?;
        self.remove(from, &moved);
        self.record_computer(computer);
        self.backup.take();
        for (student, sheet) in present.iter().zip(sheets) {
            sheet.iter().for_each(|sheet| self.resume(sheet, student));
        }
        position.iter().for_each(|(slot, text)| self.set(*slot, text));
        self.report_arrival(&moved);
        Ok(())
    }

    fn record_computer(&self, computer: Computer) {
        // The earlier answer goes first, in case there is no room for this one.
        let replace = |area| {
            self.storage.set(area, ANSWER, "") && self.storage.set(area, ANSWER, computer.word())
        };
        self.storage.set(Area::Tab, ANSWER, "");
        let is_stored = replace(Area::Browser) || replace(Area::Tab);
        self.pinned_answer.set((!is_stored).then_some(computer));
        if !self.keys_in(Area::Tab).is_empty() {
            self.pin_answer();
        }
    }
}
