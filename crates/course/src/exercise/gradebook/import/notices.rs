//! Keeps the feedback in agreement with the import: a student whose grade the import leaves alone
//! gets a notice in place of points.

use super::warnings::number;
use super::{Import, Row, Skip, TargetColumns, earlier, is_excuse};
use crate::exercise::gradebook::{Gradebook, Grader, Student};
use crate::exercise::hand_in::joining::EXTENSION;

const NO_WORK: &str = "No work of yours was found here.";

impl Grader {
    /// Returns, for each student, the sentence that replaces the points in their feedback, if any.
    pub fn feedback_notices(
        &self,
        book: &Gradebook,
        targets: &TargetColumns,
    ) -> Vec<Option<&'static str>> {
        let Ok(import) = self.import(book, targets, &|_| String::new()) else {
            return self.notices_without_import(book);
        };
        let mut notices = vec![None; book.students.len()];
        for row in &import.rows {
            notices[row.index] = import.notice(row);
        }
        notices
    }

    /// Until a column is chosen, any grade in a student's row may be the one for this work.
    fn notices_without_import(&self, book: &Gradebook) -> Vec<Option<&'static str>> {
        let has_grade = |entry: &usize| {
            let row = &self.list.hand_ins[*entry];
            let mut cells = self.result_columns.iter().filter_map(|at| earlier(row, Some(*at)));
            cells.any(|cell| is_excuse(cell) || number(cell).is_some())
        };
        let notice = |(student, entries): (&Student, Vec<usize>)| {
            (!student.has_work() && entries.iter().any(has_grade)).then_some(NO_WORK)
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
            Skip::Extension => Some(EXTENSION),
            Skip::Submitted => Some(NO_WORK),
            Skip::Locked | Skip::Excused | Skip::GradedBefore | Skip::LinkInComment => {
                Some("Your grade stays as it is.")
            }
        }
    }
}
