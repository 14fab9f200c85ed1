//! Carries a worksheet's items to the lab, and their answers back. A run that came with an address
//! may be a classmate's, so it is saved only once the student changes it or says that it is theirs.

use super::Tab;
use course::challenge;
use course::exercise::assignment::normalize_id;
use course::worksheet::{Answer, Submission, Worksheet};
use lesson::link::Link;

/// The result of [`Tab::record_answer`].
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum RecordAnswerResult {
    Saved,
    /// The run came with its address, and waits for [`Tab::claim_run`].
    AwaitingClaim,
    /// The work on the screen is not that of the worksheet's student, or adds nothing.
    Ignored,
}

/// Returns the link that opens the item at index `at`, or the student's solution or attempt.
/// Returns `None` for a question.
pub fn item_link(sheet: &Worksheet, work: &Submission, at: usize) -> Option<Link> {
    let item = sheet.items.get(at)?;
    let is_solved = work.has_answered(sheet, at);
    match &work.answers[at] {
        // A challenge's own link opens the student's draft, which may be newer than the attempt.
        // It also keeps assessed code out of the address.
        Answer::Solution(link)
            if challenge::name(link).is_some() && (sheet.is_assessed || !is_solved) =>
        {
            item.link().cloned()
        }
        Answer::Solution(link) if is_solved => Some((**link).clone()),
        Answer::Solution(link) if work.has_attempted(sheet, at) => {
            Some(Link { cursor_event: None, ..(**link).clone() })
        }
        _ if item.is_per_student() => item.link_for(&normalize_id(&work.student_id).ok()?),
        _ => item.link().cloned(),
    }
}

impl Tab {
    /// Notes that the learner has changed the run on the screen, or has said that it is theirs.
    pub fn claim_run(&self) {
        self.is_own_run.set(true);
    }

    /// Saves the work on the screen as the answer to the item at index `at`.
    pub fn record_answer(
        &self,
        sheet: &Worksheet,
        at: usize,
        answer: Answer,
    ) -> RecordAnswerResult {
        let fingerprint = sheet.fingerprint();
        if self.student_sheet().as_ref() != Some(&fingerprint) || self.is_work_removed() {
            return RecordAnswerResult::Ignored;
        }
        self.restore(&fingerprint);
        let Some(work) = self.submission(sheet) else { return RecordAnswerResult::Ignored };
        if work.has_answered(sheet, at) && (answer.is_blank() || answer.is_attempt()) {
            return RecordAnswerResult::Ignored;
        }
        if let Answer::Solution(run) = &answer
            && challenge::name(run).is_none()
            && !self.is_own_run.get()
            && !matches!(&work.answers[at], Answer::Solution(own) if own.same_run(run))
        {
            return RecordAnswerResult::AwaitingClaim;
        }
        self.edit_submission(sheet, |work| work.record(sheet, at, answer));
        RecordAnswerResult::Saved
    }
}
