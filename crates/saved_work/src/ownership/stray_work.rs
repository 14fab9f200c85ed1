//! Finds the work that a student has left under another ID, and adds it to their own.

use super::Tab;
use super::history::suffix_of;
use super::students::{Student, add_drafts, code_of};
use course::exercise::assignment::normalize_id;
use course::worksheet::{Answer, Submission, Worksheet};

const REFUSED: &str = "this browser’s storage is full or blocked, so the other answers stay apart";
const UNREADABLE: &str = "this version cannot read some of the saved work, so nothing was added";

impl Tab {
    /// Returns work that this tab's student may have left behind: it has their name or their ID, or
    /// it has no ID, as versions up to 0.5.0 allowed. A similar ID is no such sign.
    fn stray(&self, sheet: &Worksheet) -> Option<Student> {
        let own = self.submission(sheet)?;
        let name = own.name.to_lowercase();
        self.others(sheet).into_iter().find(|other| {
            let has_name = !name.is_empty() && other.work.name.to_lowercase() == name;
            has_name
                || other.has_id(&own.student_id)
                || normalize_id(&other.work.student_id).is_err()
        })
    }

    /// Whether there is work for [`Tab::adopt_stray_work`].
    pub fn has_stray_work(&self, sheet: &Worksheet) -> bool {
        self.stray(sheet).is_some()
    }

    /// Adds work to that of this tab's student, who has said that it is theirs. The original is
    /// erased only once the copy is stored.
    pub fn adopt_stray_work(&self, sheet: &Worksheet) -> Result<(), String> {
        let Some(stray) = self.stray(sheet) else { return Ok(()) };
        let Student { token, mut work } = self.current(sheet);
        let mut other = self.whole_progress_of(&suffix_of(&stray.token)).ok_or(UNREADABLE)?;
        add_drafts(&mut other, &stray.work);
        let mut progress = self.whole_progress_of(&suffix_of(&token)).ok_or(UNREADABLE)?;
        progress.merge(other);
        merge_answers(sheet, &mut work, &stray.work);

        let mut roster = self.roster(&work.worksheet_fingerprint);
        roster.current_answers = work.to_link();
        let is_copied = self.change_progress_of(&suffix_of(&token), |own| *own = progress)
            && self.try_set_all(&roster.storage_entries(&work.worksheet_fingerprint));
        self.back_up(&work.worksheet_fingerprint);

        let mut roster = self.roster(&work.worksheet_fingerprint);
        roster.remove_other_student(&stray.token);
        if let Some(rest) = leftovers(sheet, &work, &stray) {
            roster.add_other_student(&stray.token, &rest.to_link());
        }
        if !is_copied || !self.try_set_all(&roster.storage_entries(&work.worksheet_fingerprint)) {
            return Err(REFUSED.into());
        }
        self.erase(&suffix_of(&stray.token));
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

/// Returns the finished answers for which `merged` has no place, such as the solution to another
/// variant. They stay under their ID, without the name, so that they are not offered again.
fn leftovers(sheet: &Worksheet, merged: &Submission, stray: &Student) -> Option<Submission> {
    if stray.has_id(&merged.student_id) || normalize_id(&stray.work.student_id).is_err() {
        return None;
    }
    let mut rest =
        Submission { student_id: stray.work.student_id.clone(), ..Submission::new(sheet) };
    for (at, answer) in stray.work.answers.iter().enumerate() {
        let is_joined = matches!(answer, Answer::Text(_)) || code_of(answer).is_some();
        let is_taken = merged.has_answered(sheet, at) && merged.answers[at] == *answer;
        if stray.work.has_answered(sheet, at) && !is_joined && !is_taken {
            rest.answers[at] = answer.clone();
        }
    }
    rest.answers.iter().any(|answer| !answer.is_blank()).then_some(rest)
}
