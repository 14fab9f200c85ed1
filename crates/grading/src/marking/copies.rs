//! Finds the two answers behind a flag, so that the lecturer can read them side by side.

use crate::compare::Findings;
use crate::judge::Judged;
use crate::{Grade, Student};

/// Maximum number of comparisons for one answer.
const PAIRS_MAX: usize = 5;

/// A student's answer, and a classmate's that it may be copied from or to.
pub struct SuspectedCopy<'g> {
    pub student_grade: &'g Grade,
    pub classmate_grade: &'g Grade,
    /// The classmate, as the flag names them.
    pub classmate: String,
}

impl<'j> Judged<'j> {
    /// Returns the flagged pairs that involve the answer of `student` to the item with this index.
    pub(crate) fn flagged_pairs(
        self,
        findings: &Findings,
        student: &Student,
        item: usize,
    ) -> Vec<SuspectedCopy<'j>> {
        let entry_in = |line: u32| self.class.list.hand_ins.iter().position(|it| it.line == line);
        let grade = |at: usize| {
            let attempt = self.entries[at].attempts.iter().find(|it| it.task == item)?;
            Some(&attempt.grade).filter(|it| !it.link.is_empty() || !it.answer.is_empty())
        };
        let student_grade = entry_in(student.line).map(|at| self.entries[at].student);
        let is_own = |at: usize| Some(self.entries[at].student) == student_grade;
        let mut pairs = Vec::new();
        for (at, entry) in findings.entries.iter().enumerate() {
            let similar = entry.similar.iter().filter(|it| it.0 == item).map(|it| it.1);
            // A hand-in that was made for a classmate's ID is flagged as a whole.
            let whole = entry.copy_of.filter(|_| is_own(at) && entry.similar.is_empty());
            for source in similar.chain(whole.and_then(entry_in)) {
                let (one, other) = if is_own(at) { (at, source) } else { (source, at) };
                if let Some((student_grade, theirs)) = grade(one).zip(grade(other))
                    && is_own(one)
                    && pairs.len() < PAIRS_MAX
                {
                    pairs.push(SuspectedCopy {
                        student_grade,
                        classmate_grade: theirs,
                        classmate: self.student_label(other),
                    });
                }
            }
        }
        pairs
    }
}
