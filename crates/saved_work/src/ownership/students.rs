//! Keeps apart the students who use one worksheet in one browser. One of them is current, and the
//! others are put aside until their ID is entered again. Each has a random token, which ends the
//! storage keys of their code and progress.
//!
//! A tab shows the current student's work only if their ID was entered in that tab, and nobody
//! else's has been entered in any tab since.

use super::belongings::Listed;
use super::drafts::code_work;
use super::history::suffix_of;
use super::{Computer, Saved, StorageKey, Tab, Work};
use crate::progress::{Attempt, Progress};
use challenges::source_of;
use course::challenge;
use course::exercise::assignment::{normalize_id, normalize_labeled_id};
use course::worksheet::{Answer, Item, Submission, Worksheet};

/// The fate of the practice code for a worksheet's challenges when the answers are deleted.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum PracticeCodePolicy {
    Keep,
    Delete,
}

/// The slots of this tab's student, in case the storage is cleared while the page is open.
#[derive(Default)]
pub(super) struct Backup {
    sheet: String,
    claim: String,
    computer: Option<Computer>,
    /// The values of [`backed_up`].
    values: Vec<String>,
}

fn backed_up(sheet: &str) -> [StorageKey<'_>; 7] {
    let of_sheet = [
        StorageKey::Sheet,
        StorageKey::Tasks,
        StorageKey::Answers,
        StorageKey::TabStudentClaim,
        StorageKey::StudentSwitchToken,
        StorageKey::StudentToken,
    ];
    let [link, tasks, answers, claim, turn, token] = of_sheet.map(|slot| slot(sheet));
    [StorageKey::TabPosition, link, tasks, answers, claim, turn, token]
}

pub(super) struct Student {
    pub token: String,
    pub work: Submission,
}

/// The slots that say who has which answers to a worksheet. They are stored all or none, because
/// a part of them would give one student's work to another.
pub(super) struct Roster {
    aside: String,
    turn: String,
    pub current_answers: String,
    token: String,
}

impl Roster {
    /// Lists the slots in the order of writing. Other tabs react at once, so they must lose their
    /// claim before the answers change.
    pub fn storage_entries(self, sheet: &str) -> [(StorageKey<'_>, String); 4] {
        [
            (StorageKey::OtherStudents(sheet), self.aside),
            (StorageKey::StudentSwitchToken(sheet), self.turn),
            (StorageKey::StudentToken(sheet), self.token),
            (StorageKey::Answers(sheet), self.current_answers),
        ]
    }

    pub fn add_other_student(&mut self, token: &str, answers: &str) {
        self.aside = format!("{token} {answers}\n{}", self.aside);
    }

    pub fn remove_other_student(&mut self, token: &str) {
        let is_other = |line: &&str| line.split(' ').next() != Some(token);
        self.aside = self.aside.split_inclusive('\n').filter(is_other).collect();
    }
}

impl Student {
    pub fn has_id(&self, id: &str) -> bool {
        normalize_id(&self.work.student_id).is_ok_and(|own| Ok(own) == normalize_id(id))
    }
}

/// Returns the challenge and the code of an answer.
fn code_of(answer: &Answer) -> Option<(&str, String)> {
    let Answer::Solution(link) = answer else { return None };
    Some((challenge::name(link)?, source_of(link)?.ok()?))
}

/// Adds a draft for each answer of `work` with code that lacks one.
pub(super) fn add_drafts(progress: &mut Progress, work: &Submission) {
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
}

fn challenge_of(item: &Item) -> Option<&str> {
    challenge::name(item.link()?)
}

impl Tab {
    fn current_claim(&self, sheet: &str) -> Option<String> {
        Some(format!(
            "{} {}",
            self.get(StorageKey::StudentToken(sheet))?,
            self.get(StorageKey::StudentSwitchToken(sheet))?
        ))
    }

    pub(super) fn is_signed_in(&self, sheet: &str) -> bool {
        let Some(claim) = self.current_claim(sheet) else { return false };
        claim == self.backup.borrow().claim
            || Some(claim) == self.get(StorageKey::TabStudentClaim(sheet))
    }

    pub(super) fn back_up(&self, sheet: &str) {
        if let Some(claim) = self.current_claim(sheet).filter(|_| self.is_signed_in(sheet)) {
            let values = backed_up(sheet).map(|slot| self.get(slot).unwrap_or_default()).into();
            let computer = self.computer();
            self.backup.replace(Backup { sheet: sheet.to_string(), claim, computer, values });
        }
    }

    /// Returns the link of `sheet`, if another tab has changed the answer from "own" to "shared"
    /// since this tab's student worked on it. Their work is then hidden, or in that tab.
    pub(super) fn sheet_left_in_browser(&self, sheet: &str) -> Option<String> {
        let backup = self.backup.borrow();
        let answers = [backup.computer, self.computer()];
        (backup.sheet == sheet && answers == [Computer::Own, Computer::Shared].map(Some))
            .then(|| backup.values[1].clone())
    }

    /// Stores this tab's student again if the storage was cleared, so that new work has an owner.
    pub(super) fn restore(&self, sheet: &str) {
        let backup = self.backup.borrow();
        let is_cleared = self.get(StorageKey::StudentToken(sheet)).is_none();
        if backup.sheet == sheet && is_cleared && self.sheet_left_in_browser(sheet).is_none() {
            for (slot, value) in backed_up(sheet).into_iter().zip(&backup.values) {
                self.set(slot, value);
            }
        }
    }

    /// Drops the backup if the storage was cleared. The student has moved on without typing.
    pub(super) fn drop_cleared_backup(&self) {
        if self.get(StorageKey::StudentToken(&self.backup.borrow().sheet)).is_none() {
            self.backup.take();
        }
    }

    /// Returns the work of this tab's student, or `None` if the tab has to ask who is there.
    pub fn submission(&self, sheet: &Worksheet) -> Option<Submission> {
        self.readable_answers(sheet).filter(|work| self.is_signed_in(&work.worksheet_fingerprint))
    }

    /// Returns the current answers as stored. After an interrupted switch, they are still aside.
    pub(super) fn answers_text(&self, sheet: &str) -> Option<String> {
        self.get(StorageKey::Answers(sheet)).or_else(|| {
            let start = format!("{} ", self.get(StorageKey::StudentToken(sheet))?);
            let aside = self.get(StorageKey::OtherStudents(sheet))?;
            aside.lines().find_map(|line| line.strip_prefix(&start)).map(str::to_string)
        })
    }

    /// Returns the current answers, or `None` if they are damaged or from a newer version.
    fn readable_answers(&self, sheet: &Worksheet) -> Option<Submission> {
        match self.answers_text(&sheet.fingerprint()) {
            Some(link) => Submission::from_draft(&link).ok().filter(|work| work.is_for(sheet)),
            None => Some(Submission::new(sheet)),
        }
    }

    pub(super) fn current_answers(&self, sheet: &Worksheet) -> Submission {
        self.readable_answers(sheet).unwrap_or_else(|| Submission::new(sheet))
    }

    pub(super) fn roster(&self, sheet: &str) -> Roster {
        let text = |slot| self.get(slot).unwrap_or_default();
        Roster {
            aside: text(StorageKey::OtherStudents(sheet)),
            turn: text(StorageKey::StudentSwitchToken(sheet)),
            current_answers: self.answers_text(sheet).unwrap_or_default(),
            token: text(StorageKey::StudentToken(sheet)),
        }
    }

    /// Applies `change` to the work of this tab's student. It is read from storage first, because
    /// another tab may have added answers.
    pub fn edit_submission(&self, sheet: &Worksheet, change: impl FnOnce(&mut Submission)) {
        self.restore(&sheet.fingerprint());
        let Some(mut work) = self.submission(sheet) else { return };
        let fingerprint = work.worksheet_fingerprint.clone();
        let slot = StorageKey::Answers(&fingerprint);
        let before = (work.to_link(), self.saved(slot));
        change(&mut work);
        let roster = Roster { current_answers: work.to_link(), ..self.roster(&fingerprint) };
        self.set_all(&roster.storage_entries(&fingerprint));
        // Opening a solved item records its answer again, which is no new work.
        if before != (work.to_link(), self.saved(slot)) {
            self.report(&Work::Answers(fingerprint.clone()), self.saved(slot));
        }
        self.back_up(&fingerprint);
    }

    pub(super) fn current(&self, sheet: &Worksheet) -> Student {
        let work = self.current_answers(sheet);
        if let Some(token) = self.get(StorageKey::StudentToken(&work.worksheet_fingerprint)) {
            return Student { token, work };
        }
        let student = Student { token: self.storage.new_token(), work };
        self.set(StorageKey::StudentToken(&student.work.worksheet_fingerprint), &student.token);
        self.inherit_drafts(&student);
        student
    }

    /// Returns the students who are put aside, the latest first.
    pub(super) fn others(&self, sheet: &Worksheet) -> Vec<Student> {
        let fingerprint = sheet.fingerprint();
        let current = self.get(StorageKey::StudentToken(&fingerprint));
        let read = |line: &str| {
            let (token, link) =
                line.split_once(' ').filter(|it| Some(it.0) != current.as_deref())?;
            let work = Submission::from_draft(link).ok().filter(|work| work.is_for(sheet))?;
            Some(Student { token: token.to_string(), work })
        };
        self.get(StorageKey::OtherStudents(&fingerprint))
            .unwrap_or_default()
            .lines()
            .filter_map(read)
            .collect()
    }

    fn has_work(&self, student: &Student) -> bool {
        !student.work.name.is_empty()
            || student.work.answers.iter().any(|answer| !answer.is_blank())
            || self.progress_text_of(&suffix_of(&student.token)).is_some()
    }

    fn new_student(&self, sheet: &Worksheet, id: &str) -> Student {
        let work = Submission { student_id: id.to_string(), ..Submission::new(sheet) };
        Student { token: self.storage.new_token(), work }
    }

    /// Returns the roster in which `student` is current, and the one before them is not listed.
    fn roster_with(&self, student: &Student) -> Roster {
        let mut before = self.roster(&student.work.worksheet_fingerprint);
        before.remove_other_student(&before.token.clone());
        Roster {
            aside: before.aside,
            turn: self.storage.new_token(),
            current_answers: student.work.to_link(),
            token: student.token.clone(),
        }
    }

    fn make_current(&self, sheet: &Worksheet, student: &Student) {
        self.set_all(
            &self.roster_with(student).storage_entries(&student.work.worksheet_fingerprint),
        );
        self.begin_turn(sheet, student);
    }

    fn begin_turn(&self, sheet: &Worksheet, student: &Student) {
        self.publish(sheet, &student.work.student_id);
        self.backup.take();
    }

    /// Puts the current student aside, even if their answers are unreadable, for `next`.
    fn switch_to(&self, sheet: &Worksheet, next: &Student) -> Result<(), String> {
        let fingerprint = &next.work.worksheet_fingerprint;
        let current = self.current(sheet);
        let has_work = self.has_work(&current) || self.readable_answers(sheet).is_none();
        let mut roster = self.roster_with(next);
        if has_work {
            let answers = self.answers_text(fingerprint);
            roster.add_other_student(
                &current.token,
                &answers.unwrap_or_else(|| current.work.to_link()),
            );
        }
        let was_durable = self.is_durable(StorageKey::Answers(fingerprint));
        // Clear the answers in between, so that they are never stored beside another's token.
        let [aside, turn, token, answers] = roster.storage_entries(fingerprint);
        let slots = [aside, turn, (answers.0, String::new()), token, answers];
        if self.try_set_all(&slots) {
            let mut roster = self.roster(fingerprint);
            roster.remove_other_student(&next.token);
            self.set_all(&roster.storage_entries(fingerprint));
        } else if has_work && was_durable {
            return Err("this browser’s storage is too full for another student’s work".into());
        } else {
            slots.iter().for_each(|(slot, text)| self.keep_unsaved(*slot, text));
        }
        self.withdraw_drafts(&current.token);
        self.begin_turn(sheet, next);
        Ok(())
    }

    /// Makes the student with this ID the one who works in this tab, with any work saved under it.
    pub fn sign_in(&self, sheet: &Worksheet, id: &str) -> Result<(), String> {
        normalize_labeled_id(id, &sheet.id_label_in_messages())?;
        let (fingerprint, current) = (sheet.fingerprint(), self.current(sheet));
        let known = self.others(sheet).into_iter().find(|other| other.has_id(id));
        let is_current = current.has_id(id) && (known.is_none() || self.has_work(&current));
        if !is_current {
            self.switch_to(sheet, &known.unwrap_or_else(|| self.new_student(sheet, id)))?;
        } else if self.get(StorageKey::StudentSwitchToken(&fingerprint)).is_none() {
            self.make_current(sheet, &current);
        }
        self.set(
            StorageKey::TabStudentClaim(&fingerprint),
            &self.current_claim(&fingerprint).unwrap_or_default(),
        );
        self.activate(sheet, None);
        Ok(())
    }

    /// Signs `student` in again, after a change of the answer has moved their work.
    pub(super) fn resume(&self, sheet: &Worksheet, student: &Listed) {
        let fingerprint = &student.sheet;
        for (slot, _) in self.roster(fingerprint).storage_entries(fingerprint) {
            self.drop_unsaved(slot);
        }
        // If there is no room for this, the worksheet asks for the ID, and then says so.
        if let Some(moved) = self.others(sheet).iter().find(|it| it.token == student.token) {
            let _ = self.switch_to(sheet, moved);
        }
        let _ = self.sign_in(sheet, &student.id().unwrap_or_default());
        let work = Work::Answers(fingerprint.clone());
        if self.is_held(&work) {
            self.report(&work, self.saved(StorageKey::Answers(fingerprint)));
        }
    }

    /// Puts the work of this tab's student aside, so that every tab asks who is there.
    pub fn sign_out(&self, sheet: &Worksheet) -> Result<(), String> {
        self.drop_cleared_backup();
        if self.is_signed_in(&sheet.fingerprint()) {
            self.switch_to(sheet, &self.new_student(sheet, ""))?;
            self.drop_claims();
        }
        Ok(())
    }

    /// Moves the work of this tab's student to another ID, unless that ID has work of its own.
    pub fn correct_id(&self, sheet: &Worksheet, id: &str) -> Result<(), String> {
        normalize_labeled_id(id, &sheet.id_label_in_messages())?;
        if self.others(sheet).iter().any(|other| other.has_id(id)) {
            return Err("this browser has other work under that ID, so yours keeps its ID".into());
        }
        self.edit_submission(sheet, |work| work.student_id = id.to_string());
        self.activate(sheet, None);
        Ok(())
    }

    /// Returns the indices of the challenges of `sheet` for which the browser has practice code.
    pub fn practiced_items(&self, sheet: &Worksheet) -> Vec<usize> {
        let practice = self.progress_of("");
        let has_code = |name: &str| {
            practice.attempt(name).is_some() || self.get(StorageKey::Unsaved(name, "")).is_some()
        };
        let is_practiced = |at: &usize| challenge_of(&sheet.items[*at]).is_some_and(has_code);
        (0..sheet.items.len()).filter(is_practiced).collect()
    }

    /// Deletes the ID, the name, the answers and all other work on `sheet` of this tab's student.
    pub fn delete_student_work(&self, sheet: &Worksheet, practice: PracticeCodePolicy) {
        self.drop_cleared_backup();
        if !self.is_signed_in(&sheet.fingerprint()) {
            return;
        }
        let Student { token, work } = self.current(sheet);
        // A storage that refuses the next student still lets the answers be removed.
        if self
            .stored(StorageKey::StudentToken(&work.worksheet_fingerprint))
            .is_none_or(|stored| stored == token)
        {
            self.remove_stored(StorageKey::StudentSwitchToken(&work.worksheet_fingerprint));
            self.remove_stored(StorageKey::Answers(&work.worksheet_fingerprint));
        }
        self.make_current(sheet, &self.new_student(sheet, ""));
        self.withdraw_drafts(&token);
        self.erase(&suffix_of(&token));
        let kept = match practice {
            PracticeCodePolicy::Keep => self.practiced_items(sheet),
            PracticeCodePolicy::Delete => Vec::new(),
        };
        for (at, item) in sheet.items.iter().enumerate() {
            if item.kind.is_graded() && !kept.contains(&at) {
                self.delete_practice(item, &work);
            }
        }
        self.drop_claims();
    }

    fn delete_practice(&self, item: &Item, work: &Submission) {
        if let Some(link) = item.link_for(&work.student_id) {
            self.close_practice(&work.worksheet_fingerprint, &link);
        }
        if let Some(name) = challenge_of(item) {
            self.change_progress_of("", |all| all.challenges.retain(|it| it.challenge != name));
            self.set(StorageKey::Unsaved(name, ""), "");
            self.report(&code_work(name, ""), Saved::Nothing);
        }
    }

    /// Gives this tab's student a draft for each answer with code that lacks one.
    pub(super) fn add_missing_drafts(&self, sheet: &Worksheet) {
        let Some(work) = self.submission(sheet) else { return };
        let suffix = suffix_of(&self.current(sheet).token);
        self.change_progress_of(&suffix, |progress| add_drafts(progress, &work));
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
        if copied.challenges.is_empty() {
            return;
        }
        let list = copied.text();
        let is_copied = self.change_progress_of(&suffix_of(&student.token), |it| it.merge(copied));
        if is_copied
            && self.is_durable(StorageKey::StudentToken(&student.work.worksheet_fingerprint))
        {
            self.set(StorageKey::InheritedDrafts(&student.token), &list);
        }
    }

    /// Removes the practice drafts that were copied to this student, unless they were edited since.
    fn withdraw_drafts(&self, token: &str) {
        let Some(copied) =
            self.get(StorageKey::InheritedDrafts(token)).and_then(|it| Progress::read(&it))
        else {
            return;
        };
        let is_copied =
            |it: &Attempt| copied.attempt(&it.challenge).is_some_and(|copy| copy.draft == it.draft);
        self.change_progress_of("", |practice| practice.challenges.retain(|it| !is_copied(it)));
        self.set(StorageKey::InheritedDrafts(token), "");
    }
}
