//! Finds the work that a student has left under another ID, and adds it to their own. A name is no
//! proof, so work that has another ID is only copied, and only for a student who enters that ID.

use super::history::suffix_of;
use super::students::{Student, add_drafts};
use super::{Saved, Tab, Work};
use course::exercise::assignment::normalize_id;
use course::worksheet::{Answer, Submission, Worksheet};

const REFUSED: &str = "this browser’s storage is full or blocked, so the other answers stay apart";
const UNREADABLE: &str = "this version cannot read some of the saved work, so nothing was added";
const UNKNOWN_ID: &str = "this browser has no other answers under that ID";

/// Work that this tab's student may have left behind. A similar ID is no such sign.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum StrayWork {
    /// It has their ID, or none, as versions up to 0.5.0 allowed. See [`Tab::adopt_stray_work`].
    Unclaimed,
    /// It has their name and another ID. See [`Tab::copy_work_of`].
    SameName,
}

/// Returns the key that is set once the work of `other` has been copied to `own`.
fn copied_key(other: &Student, own: &Student) -> String {
    format!("patternscope-worksheet-copied-{}{}", other.token, suffix_of(&own.token))
}

impl Tab {
    fn unclaimed(&self, sheet: &Worksheet) -> Option<Student> {
        let own = self.submission(sheet)?;
        self.others(sheet).into_iter().find(|other| {
            other.has_id(&own.student_id) || normalize_id(&other.work.student_id).is_err()
        })
    }

    /// Returns the kind of work that this tab's student is offered.
    pub fn stray_work(&self, sheet: &Worksheet) -> Option<StrayWork> {
        let name = self.submission(sheet)?.name.to_lowercase();
        if self.unclaimed(sheet).is_some() {
            return Some(StrayWork::Unclaimed);
        }
        let own = self.current(sheet);
        let is_offered = |other: &Student| {
            other.work.name.to_lowercase() == name && self.read(&copied_key(other, &own)).is_none()
        };
        (!name.is_empty() && self.others(sheet).iter().any(is_offered))
            .then_some(StrayWork::SameName)
    }

    /// Moves unclaimed work to this tab's student, who has said that it is theirs. The original is
    /// erased only once the copy is stored.
    pub fn adopt_stray_work(&self, sheet: &Worksheet) -> Result<(), String> {
        let Some(stray) = self.unclaimed(sheet) else { return Ok(()) };
        self.add_work(sheet, &stray)?;
        let fingerprint = sheet.fingerprint();
        let mut roster = self.roster(&fingerprint);
        roster.remove_other_student(&stray.token);
        if !self.try_set_all(&roster.storage_entries(&fingerprint)) {
            return Err(REFUSED.into());
        }
        self.erase(&suffix_of(&stray.token));
        Ok(())
    }

    /// Adds the work under `id` to that of this tab's student. The original stays.
    pub fn copy_work_of(&self, sheet: &Worksheet, id: &str) -> Result<(), String> {
        let others = self.submission(sheet).map_or_else(Vec::new, |_| self.others(sheet));
        let other = others.iter().find(|other| other.has_id(id)).ok_or(UNKNOWN_ID)?;
        self.add_work(sheet, other)?;
        self.write(&copied_key(other, &self.current(sheet)), "1");
        Ok(())
    }

    fn add_work(&self, sheet: &Worksheet, other: &Student) -> Result<(), String> {
        let Student { token, mut work } = self.current(sheet);
        let mut added = self.whole_progress_of(&suffix_of(&other.token)).ok_or(UNREADABLE)?;
        add_drafts(&mut added, &other.work);
        let mut progress = self.whole_progress_of(&suffix_of(&token)).ok_or(UNREADABLE)?;
        progress.merge(added);
        merge_answers(sheet, &mut work, &other.work);

        let fingerprint = sheet.fingerprint();
        let mut roster = self.roster(&fingerprint);
        roster.current_answers = work.to_link();
        if !self.change_progress_of(&suffix_of(&token), |own| *own = progress)
            || !self.try_set_all(&roster.storage_entries(&fingerprint))
        {
            return Err(REFUSED.into());
        }
        self.back_up(&fingerprint);
        self.report(&Work::Answers(fingerprint), Saved::Stored);
        Ok(())
    }
}

/// Joins two texts, and otherwise takes the better answer. On a tie, `own` keeps its answer.
fn merge_answers(sheet: &Worksheet, own: &mut Submission, stray: &Submission) {
    // An answer counts only for the variant of this student's ID.
    let other = Submission { student_id: own.student_id.clone(), ..stray.clone() };
    for (at, answer) in other.answers.iter().enumerate() {
        let rank = |it: &Submission| {
            (it.has_answered(sheet, at), it.has_attempted(sheet, at), !it.answers[at].is_blank())
        };
        if rank(&other) > rank(own) {
            own.answers[at] = answer.clone();
        } else if let (Answer::Text(text), Answer::Text(more)) = (&mut own.answers[at], answer) {
            // An earlier try may have stored the copy, and then failed to erase the original.
            let paragraph = format!("\n\n{more}");
            if text != more && !text.ends_with(&paragraph) {
                text.push_str(&paragraph);
            }
        }
    }
    if own.name.is_empty() {
        own.name = other.name;
    }
}
