//! Keeps apart the students who use one worksheet in one browser. One of them is current, and the
//! others are put aside until their ID is entered again. Each has a random token, which ends the
//! storage keys of their code and progress.
//!
//! A tab shows the current student's work only if their ID was entered in that tab, and nobody
//! else's has been entered in any tab since.

use super::history::suffix_of;
use super::{Slot, Tab};
use crate::progress::{Attempt, Progress};
use challenges::source_of;
use course::challenge;
use course::exercise::assignment::{normalize_id, normalize_labeled_id};
use course::worksheet::{Answer, Item, Sheet, Submission};

/// The fate of the practice code for a worksheet's challenges when the answers are deleted.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum PracticeCode {
    Keep,
    Delete,
}

/// The slots of this tab's student, in case the storage is cleared while the page is open.
#[derive(Default)]
pub(super) struct Backup {
    sheet: String,
    claim: String,
    /// The values of [`backed_up`].
    values: Vec<String>,
}

fn backed_up(sheet: &str) -> [Slot<'_>; 7] {
    let of_sheet = [Slot::Sheet, Slot::Tasks, Slot::Answers, Slot::Claim, Slot::Turn, Slot::Token];
    let [link, tasks, answers, claim, turn, token] = of_sheet.map(|slot| slot(sheet));
    [Slot::Tab, link, tasks, answers, claim, turn, token]
}

struct Student {
    token: String,
    work: Submission,
}

impl Student {
    fn has_id(&self, id: &str) -> bool {
        normalize_id(&self.work.student).is_ok_and(|own| Ok(own) == normalize_id(id))
    }
}

/// Returns the challenge and the code of an answer.
fn code_of(answer: &Answer) -> Option<(&str, String)> {
    let Answer::Solution(link) = answer else { return None };
    Some((challenge::name(link)?, source_of(link)?.ok()?))
}

fn challenge_of(item: &Item) -> Option<&str> {
    challenge::name(item.link()?)
}

impl Tab {
    fn current_claim(&self, sheet: &str) -> Option<String> {
        Some(format!("{} {}", self.get(Slot::Token(sheet))?, self.get(Slot::Turn(sheet))?))
    }

    pub(super) fn is_signed_in(&self, sheet: &str) -> bool {
        let Some(claim) = self.current_claim(sheet) else { return false };
        claim == self.backup.borrow().claim || Some(claim) == self.get(Slot::Claim(sheet))
    }

    pub(super) fn back_up(&self, sheet: &str) {
        if let Some(claim) = self.current_claim(sheet).filter(|_| self.is_signed_in(sheet)) {
            let values = backed_up(sheet).map(|slot| self.get(slot).unwrap_or_default()).into();
            self.backup.replace(Backup { sheet: sheet.to_string(), claim, values });
        }
    }

    /// Stores this tab's student again if the storage was cleared, so that new work has an owner.
    pub(super) fn restore(&self, sheet: &str) {
        let backup = self.backup.borrow();
        if backup.sheet == sheet && self.get(Slot::Token(sheet)).is_none() {
            for (slot, value) in backed_up(sheet).into_iter().zip(&backup.values) {
                self.set(slot, value);
            }
        }
    }

    /// Drops the backup if the storage was cleared. The student has moved on without typing.
    pub(super) fn drop_cleared_backup(&self) {
        if self.get(Slot::Token(&self.backup.borrow().sheet)).is_none() {
            self.backup.take();
        }
    }

    /// Returns the work of this tab's student, or `None` if the tab has to ask who is there.
    pub fn submission(&self, sheet: &Sheet) -> Option<Submission> {
        self.is_signed_in(&sheet.fingerprint()).then(|| self.current_answers(sheet))
    }

    pub(super) fn current_answers(&self, sheet: &Sheet) -> Submission {
        let saved = self.get(Slot::Answers(&sheet.fingerprint()));
        let saved = saved.and_then(|link| Submission::from_draft(&link).ok());
        saved.filter(|work| work.is_for(sheet)).unwrap_or_else(|| Submission::new(sheet))
    }

    /// Applies `change` to the work of this tab's student. It is read from storage first, because
    /// another tab may have added answers.
    pub fn edit_submission(&self, sheet: &Sheet, change: impl FnOnce(&mut Submission)) {
        self.restore(&sheet.fingerprint());
        let Some(mut work) = self.submission(sheet) else { return };
        change(&mut work);
        self.set(Slot::Answers(&work.worksheet), &work.to_link());
        self.back_up(&work.worksheet);
    }

    fn current(&self, sheet: &Sheet) -> Student {
        let work = self.current_answers(sheet);
        if let Some(token) = self.get(Slot::Token(&work.worksheet)) {
            return Student { token, work };
        }
        let student = Student { token: self.storage.new_token(), work };
        self.set(Slot::Token(&student.work.worksheet), &student.token);
        self.inherit_drafts(&student);
        student
    }

    /// Returns the students who are put aside, the latest first.
    fn others(&self, sheet: &Sheet) -> Vec<Student> {
        let fingerprint = sheet.fingerprint();
        let current = self.get(Slot::Token(&fingerprint));
        let read = |line: &str| {
            let (token, link) =
                line.split_once(' ').filter(|it| Some(it.0) != current.as_deref())?;
            let work = Submission::from_draft(link).ok().filter(|work| work.is_for(sheet))?;
            Some(Student { token: token.to_string(), work })
        };
        self.get(Slot::Aside(&fingerprint)).unwrap_or_default().lines().filter_map(read).collect()
    }

    fn has_work(&self, student: &Student) -> bool {
        !student.work.name.is_empty()
            || student.work.answers.iter().any(|answer| !answer.is_blank())
            || self.progress_text_of(&suffix_of(&student.token)).is_some()
    }

    fn put_aside(&self, student: &Student) -> Result<(), String> {
        if !self.has_work(student) {
            return Ok(());
        }
        let (token, work) = (&student.token, &student.work);
        let slot = Slot::Aside(&work.worksheet);
        let others = self.get(slot).unwrap_or_default();
        self.set(slot, &format!("{token} {}\n{others}", work.to_link()));
        if !self.is_durable(slot) && self.is_durable(Slot::Answers(&work.worksheet)) {
            self.set(slot, &others);
            return Err("this browser’s storage is too full for another student’s work".into());
        }
        self.withdraw_drafts(token);
        Ok(())
    }

    fn remove_from_aside(&self, student: &Student) {
        let slot = Slot::Aside(&student.work.worksheet);
        let all = self.get(slot).unwrap_or_default();
        let is_other = |line: &&str| line.split(' ').next() != Some(&student.token);
        self.set(slot, &all.split_inclusive('\n').filter(is_other).collect::<String>());
    }

    fn new_student(&self, sheet: &Sheet, id: &str) -> Student {
        let work = Submission { student: id.to_string(), ..Submission::new(sheet) };
        Student { token: self.storage.new_token(), work }
    }

    fn make_current(&self, sheet: &Sheet, student: &Student) {
        let fingerprint = &student.work.worksheet;
        // Other tabs react at once, so they must lose their claim before the answers change.
        self.set(Slot::Turn(fingerprint), &self.storage.new_token());
        self.set(Slot::Answers(fingerprint), &student.work.to_link());
        self.set(Slot::Token(fingerprint), &student.token);
        self.remove_from_aside(student);
        self.publish(sheet, &student.work.student);
        self.backup.take();
    }

    /// Makes the student with this ID the one who works in this tab, with any work saved under it.
    pub fn sign_in(&self, sheet: &Sheet, id: &str) -> Result<(), String> {
        normalize_labeled_id(id, &sheet.id_label_in_messages())?;
        let (fingerprint, current) = (sheet.fingerprint(), self.current(sheet));
        let known = self.others(sheet).into_iter().find(|other| other.has_id(id));
        let is_current = current.has_id(id) && (known.is_none() || self.has_work(&current));
        if !is_current {
            self.put_aside(&current)?;
            self.make_current(sheet, &known.unwrap_or_else(|| self.new_student(sheet, id)));
        } else if self.get(Slot::Turn(&fingerprint)).is_none() {
            self.make_current(sheet, &current);
        }
        self.set(Slot::Claim(&fingerprint), &self.current_claim(&fingerprint).unwrap_or_default());
        self.activate(sheet, None);
        Ok(())
    }

    /// Puts the work of this tab's student aside, so that every tab asks who is there.
    pub fn sign_out(&self, sheet: &Sheet) -> Result<(), String> {
        self.drop_cleared_backup();
        if self.is_signed_in(&sheet.fingerprint()) {
            self.put_aside(&self.current(sheet))?;
            self.make_current(sheet, &self.new_student(sheet, ""));
        }
        Ok(())
    }

    /// Moves the work of this tab's student to another ID, unless that ID has work of its own.
    pub fn correct_id(&self, sheet: &Sheet, id: &str) -> Result<(), String> {
        normalize_labeled_id(id, &sheet.id_label_in_messages())?;
        if self.others(sheet).iter().any(|other| other.has_id(id)) {
            return Err("this browser has other work under that ID, so yours keeps its ID".into());
        }
        self.edit_submission(sheet, |work| work.student = id.to_string());
        self.activate(sheet, None);
        Ok(())
    }

    /// Returns work that this tab's student may have left behind: it has their name or their ID, or
    /// it has no ID, as versions up to 0.5.0 allowed. A similar ID is no such sign.
    fn stray(&self, sheet: &Sheet) -> Option<Student> {
        let own = self.submission(sheet)?;
        let name = own.name.to_lowercase();
        self.others(sheet).into_iter().find(|other| {
            let has_name = !name.is_empty() && other.work.name.to_lowercase() == name;
            has_name || other.has_id(&own.student) || normalize_id(&other.work.student).is_err()
        })
    }

    /// Whether there is work for [`Tab::adopt_stray_work`].
    pub fn has_stray_work(&self, sheet: &Sheet) -> bool {
        self.stray(sheet).is_some()
    }

    /// Adds work to that of this tab's student, who has said that it is theirs.
    pub fn adopt_stray_work(&self, sheet: &Sheet) {
        let Some(stray) = self.stray(sheet) else { return };
        let progress = self.progress_of(&suffix_of(&stray.token));
        self.change_progress_of(&suffix_of(&self.current(sheet).token), |own| {
            if *own == Progress::default() { *own = progress } else { own.keep_drafts_of(progress) }
        });
        self.edit_submission(sheet, |work| {
            for (own, other) in work.answers.iter_mut().zip(&stray.work.answers) {
                match (own, other) {
                    (own, other) if own.is_blank() => own.clone_from(other),
                    (Answer::Text(own), Answer::Text(other)) if own != other => {
                        *own = format!("{own}\n\n{other}");
                    }
                    _ => {}
                }
            }
            if work.name.is_empty() {
                work.name.clone_from(&stray.work.name);
            }
        });
        self.remove_from_aside(&stray);
        self.erase(&suffix_of(&stray.token));
        self.add_missing_drafts(sheet);
    }

    /// Returns the indices of the challenges of `sheet` for which the browser has practice code.
    pub fn practiced_items(&self, sheet: &Sheet) -> Vec<usize> {
        let practice = self.progress_of("");
        let has_code = |name: &str| {
            practice.attempt(name).is_some() || self.get(Slot::UnsavedCode(name, "")).is_some()
        };
        let is_practiced = |at: &usize| challenge_of(&sheet.items[*at]).is_some_and(has_code);
        (0..sheet.items.len()).filter(is_practiced).collect()
    }

    /// Deletes the ID, the name, the answers and all other work on `sheet` of this tab's student.
    pub fn delete(&self, sheet: &Sheet, practice: PracticeCode) {
        self.drop_cleared_backup();
        if !self.is_signed_in(&sheet.fingerprint()) {
            return;
        }
        let Student { token, work } = self.current(sheet);
        self.make_current(sheet, &self.new_student(sheet, ""));
        self.withdraw_drafts(&token);
        self.erase(&suffix_of(&token));
        let kept = match practice {
            PracticeCode::Keep => self.practiced_items(sheet),
            PracticeCode::Delete => Vec::new(),
        };
        for (at, item) in sheet.items.iter().enumerate() {
            if item.kind.is_graded() && !kept.contains(&at) {
                self.delete_practice(item, &work);
            }
        }
    }

    fn delete_practice(&self, item: &Item, work: &Submission) {
        if let Some(link) = item.link_for(&work.student) {
            self.close_practice(&work.worksheet, &link);
        }
        if let Some(name) = challenge_of(item) {
            self.change_progress_of("", |all| all.challenges.retain(|it| it.challenge != name));
            self.set(Slot::UnsavedCode(name, ""), "");
        }
    }

    /// Gives this tab's student a draft for each answer with code that lacks one.
    pub(super) fn add_missing_drafts(&self, sheet: &Sheet) {
        let Some(work) = self.submission(sheet) else { return };
        self.change_progress_of(&suffix_of(&self.current(sheet).token), |progress| {
            for answer in &work.answers {
                let Some((name, code)) = code_of(answer) else { continue };
                if progress.attempt(name).is_none() {
                    progress.challenges.push(Attempt::new(name, &code));
                }
                let draft = progress.challenges.iter_mut().find(|it| it.challenge == name);
                if let Some(draft) = draft.filter(|_| !answer.is_attempt()) {
                    draft.passed = true;
                    draft.passing.get_or_insert(code);
                }
            }
        });
    }

    /// Version 0.4.0 kept a worksheet's code as practice drafts. Copies those from which the
    /// answers came, and lists them for [`Tab::withdraw_drafts`].
    fn inherit_drafts(&self, student: &Student) {
        let (practice, mut copied) = (self.progress_of(""), Progress::default());
        let draft_of = |(name, code): (&str, String)| {
            practice.attempt(name).filter(|attempt| attempt.owns(&code)).cloned()
        };
        copied.challenges =
            student.work.answers.iter().filter_map(code_of).filter_map(draft_of).collect();
        if !copied.challenges.is_empty() {
            self.set(Slot::Inherited(&student.token), &copied.text());
            let suffix = suffix_of(&student.token);
            self.change_progress_of(&suffix, |work| work.challenges = copied.challenges);
        }
    }

    /// Removes the practice drafts that were copied to this student, unless they were edited since.
    fn withdraw_drafts(&self, token: &str) {
        let Some(copied) = self.get(Slot::Inherited(token)).and_then(|it| Progress::read(&it))
        else {
            return;
        };
        let is_copied = |it: &Attempt| copied.challenges.iter().any(|copy| copy.draft == it.draft);
        self.change_progress_of("", |practice| practice.challenges.retain(|it| !is_copied(it)));
        self.set(Slot::Inherited(token), "");
    }
}
