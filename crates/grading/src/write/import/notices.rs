//! Keeps the feedback in agreement with the import: a student whose grade the import leaves alone
//! gets a notice in place of points.

use super::cells::{earlier, is_excuse, number};
use super::{Import, Row, Skip};
use crate::identify::Class;
use crate::{Gradebook, Student};

const NO_WORK: &str = "No work of yours was found here.";
const EXTENSION: &str = "You have an extension, so there is no grade yet.";

impl Class {
    /// Returns, for each student, the sentence that replaces the points in their feedback, if any.
    pub(crate) fn feedback_notices(
        &self,
        book: &Gradebook,
        import: Option<&Import<'_>>,
    ) -> Vec<Option<&'static str>> {
        let mut notices = self.notices_without_import(book);
        if let Some(import) = import {
            for row in &import.rows {
                notices[row.index] = import.notice(row);
            }
        }
        notices
    }

    /// Until a column is chosen, any grade in a student's row may be the one for this work.
    fn notices_without_import(&self, book: &Gradebook) -> Vec<Option<&'static str>> {
        let notice = |(student, entries): (&Student, Vec<usize>)| {
            if student.standing.has_more_time() && student.may_improve(book.max_points()) {
                return Some(EXTENSION);
            }
            let has_grade = self.listed_results(&entries).any(|cell| number(cell).is_some());
            (!student.has_work() && (has_grade || !student.gets_zero)).then_some(NO_WORK)
        };
        book.students.iter().zip(self.entries_by_student()).map(notice).collect()
    }
}

impl Import<'_> {
    fn notice(&self, row: &Row) -> Option<&'static str> {
        let skip = row.skip?;
        if earlier(row.listed, self.grade_column).is_some_and(is_excuse) {
            return Some("You are excused from this assignment.");
        }
        match skip {
            // The feedback already says which points are still to be given.
            Skip::Ungraded => None,
            Skip::NothingNew => None,
            Skip::Unmatched => Some("Some work has yet to be matched, so there is no grade yet."),
            Skip::Extension | Skip::OwnDueDate => Some(EXTENSION),
            Skip::Draft => Some("Your work is still a draft, so there is no grade yet."),
            Skip::Submitted | Skip::NoWork => Some(NO_WORK),
            Skip::Locked
            | Skip::Reopened
            | Skip::SharedId
            | Skip::Excused
            | Skip::GradedBefore
            | Skip::LinkInComment
            | Skip::Differs => Some("Your grade stays as it is."),
        }
    }
}
