//! Picks one person's work out of a store, and adds it to another without replacing anything.
//!
//! The students of a worksheet share its keys, so they are taken one by one. They arrive among
//! those who are put aside.

use super::history::suffix_of;
use super::work::{DERIVED, is_content, name_in};
use super::{Area, MoveError, Saved, StorageKey, Tab, Work, progress};
use course::exercise::assignment::normalize_id;
use course::worksheet::Submission;
use serde::{Deserialize, Serialize};

/// A student of a worksheet, as stored.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct Listed {
    /// The worksheet's fingerprint.
    pub sheet: String,
    /// Empty in the answers of version 0.4.0.
    pub token: String,
    /// The hand-in link.
    answers: String,
}

impl Listed {
    pub fn work(&self) -> Option<Submission> {
        Submission::from_draft(&self.answers).ok()
    }

    pub fn id(&self) -> Option<String> {
        normalize_id(&self.work()?.student_id).ok()
    }

    pub fn has_id_of(&self, students: &[Listed]) -> bool {
        self.id().is_some_and(|id| students.iter().any(|it| it.id().as_ref() == Some(&id)))
    }

    pub fn has_answers(&self) -> bool {
        let is_blank =
            |it: Submission| it.name.is_empty() && it.answers.iter().all(|a| a.is_blank());
        !self.work().is_some_and(is_blank)
    }

    fn is(&self, other: &Listed) -> bool {
        self.sheet == other.sheet && self.token == other.token
    }
}

/// Work on its way to another store, or to a file.
#[derive(Default, Serialize, Deserialize)]
pub(super) struct Belongings {
    /// The keys with their texts.
    pub values: Vec<(String, String)>,
    pub students: Vec<Listed>,
}

impl Tab {
    /// Returns the students whose ID was entered in this tab, with their latest answers.
    pub(super) fn signed_in_students(&self) -> Vec<Listed> {
        let start = StorageKey::TabStudentClaim("").key();
        let mut students: Vec<Listed> = Vec::new();
        for key in self.unsaved_keys() {
            if let Some(sheet) = key.strip_prefix(&start).filter(|it| self.is_signed_in(it))
                && let Some(token) = self.get(StorageKey::StudentToken(sheet))
                && let Some(answers) = self.answers_text(sheet)
                && students.iter().all(|it| it.sheet != sheet)
            {
                students.push(Listed { sheet: sheet.into(), token, answers });
            }
        }
        students
    }

    /// Returns the students of all worksheets in `area`.
    pub(super) fn students_in(&self, area: Area) -> Vec<Listed> {
        let [current, aside] =
            [StorageKey::Answers(""), StorageKey::OtherStudents("")].map(StorageKey::key);
        let text = |key: &str| self.get_in(area, key).unwrap_or_default();
        let keys = self.keys_in(area);
        let mut all = if area == self.home() { self.signed_in_students() } else { Vec::new() };
        let mut list = |sheet: &str, token: &str, answers: &str| {
            let new = Listed { sheet: sheet.into(), token: token.into(), answers: answers.into() };
            if !all.iter().any(|it| it.is(&new)) {
                all.push(new);
            }
        };
        for (key, sheet) in keys.iter().filter_map(|it| Some((it, it.strip_prefix(&current)?))) {
            list(sheet, &text(&StorageKey::StudentToken(sheet).key()), &text(key));
        }
        for (key, sheet) in keys.iter().filter_map(|it| Some((it, it.strip_prefix(&aside)?))) {
            for (token, answers) in text(key).lines().filter_map(|line| line.split_once(' ')) {
                list(sheet, token, answers);
            }
        }
        all
    }

    /// Returns the chosen students in `area`, with their keys and those of the chosen other work.
    pub(super) fn select(
        &self,
        area: Area,
        is_chosen_student: &dyn Fn(&Listed) -> bool,
        is_chosen_name: &dyn Fn(&str) -> bool,
    ) -> (Vec<String>, Vec<Listed>) {
        let (chosen, others): (Vec<_>, Vec<_>) =
            self.students_in(area).into_iter().partition(is_chosen_student);
        let mut keys = self.keys_in(area);
        keys.retain(|key| {
            let owns = |it: &Listed| key.ends_with(&suffix_of(&it.token));
            let is_chosen = |name| chosen.iter().any(owns) || is_chosen_name(name);
            !others.iter().any(owns) && name_in(key).is_some_and(is_chosen)
        });
        (keys, chosen)
    }

    pub(super) fn belongings(
        &self,
        area: Area,
        keys: Vec<String>,
        students: Vec<Listed>,
    ) -> Belongings {
        Belongings { values: self.values_in(area, keys), students }
    }

    /// Adds all of `new` to `area`, or none of it.
    pub(super) fn add(&self, area: Area, new: &Belongings) -> Result<(), MoveError> {
        let (derived, values): (Vec<_>, Vec<_>) =
            new.values.iter().partition(|(key, _)| name_in(key) == Some(DERIVED));
        let mut writes = Vec::new();
        for (key, text) in values {
            let joined = match self.get_in(area, key).filter(|kept| kept != text) {
                Some(kept) => progress::join(key, text, &kept).ok_or(MoveError::Occupied)?,
                None => text.clone(),
            };
            writes.push((key.clone(), joined));
        }
        let listed = self.students_in(area);
        for student in &new.students {
            match listed.iter().find(|it| it.is(student)) {
                Some(kept) if kept.answers == student.answers => continue,
                Some(_) => return Err(MoveError::Occupied),
                None => {}
            }
            let key = StorageKey::OtherStudents(&student.sheet).key();
            let written = writes.iter().rfind(|it| it.0 == key).map(|it| it.1.clone());
            let aside = written.or_else(|| self.get_in(area, &key)).unwrap_or_default();
            let token = Some(student.token.clone()).filter(|it| !it.is_empty());
            let token = token.unwrap_or_else(|| self.storage.new_token());
            writes.push((key, format!("{token} {}\n{aside}", student.answers)));
        }
        if !self.set_all_in(area, &writes) {
            return Err(MoveError::NoRoom);
        }
        // A full store must not keep its owner out over these.
        for (key, text) in derived {
            self.set_in(area, key, text);
        }
        Ok(())
    }

    /// Removes `old` from `area`.
    pub(super) fn remove(&self, area: Area, old: &Belongings) {
        for Listed { sheet, token, .. } in &old.students {
            let text = |slot: StorageKey<'_>| self.get_in(area, &slot.key()).unwrap_or_default();
            let (aside, start) = (StorageKey::OtherStudents(sheet), format!("{token} "));
            let rest: String =
                text(aside).split_inclusive('\n').filter(|it| !it.starts_with(&start)).collect();
            self.set_in(area, &aside.key(), &rest);
            if text(StorageKey::StudentToken(sheet)) == *token {
                use StorageKey::{Answers, StudentSwitchToken, StudentToken};
                for slot in [StudentSwitchToken, Answers, StudentToken] {
                    self.set_in(area, &slot(sheet).key(), "");
                }
            }
        }
        for (key, _) in &old.values {
            self.set_in(area, key, "");
        }
    }

    /// Records that `new` is now where this computer keeps work, as this tab's.
    pub(super) fn report_arrival(&self, new: &Belongings) {
        let keys = new.values.iter().map(|it| &it.0).filter(|key| is_content(key));
        let students = new.students.iter().filter(|it| it.has_answers());
        let answers = students.map(|it| format!("answers{}", suffix_of(&it.token)));
        for name in keys.filter_map(|key| name_in(key).map(str::to_string)).chain(answers) {
            self.claim(&name);
            let is_lasting = !self.ends_with_tab(&name);
            if is_lasting {
                self.storage.persist();
            }
            let work = Work::Named(name);
            if !self.is_held(&work) {
                self.report_in_tab(&work, if is_lasting { Saved::Nothing } else { Saved::InTab });
            }
        }
    }
}
