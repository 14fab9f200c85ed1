//! Writes totals and feedback into the class list's own columns, so that the learning platform that
//! exported the list can import it again.
//!
//! An import holds only what was judged, in the columns that the platform needs and those that the
//! lecturer chose. It replaces no comment, and a grade only if the [`Policy`] says so. A platform
//! imports every cell that differs from its own, so a row without a result is left out: its blank
//! could erase a newer grade.

pub(crate) mod cells;
mod columns;
mod files;
mod notices;
mod report;
mod scale;

use crate::identify::Class;
use crate::list::HandIn;
use crate::list::roster::Platform;
use crate::list::standing::Standing;
use crate::list::table::Table;
use crate::{Grade, Gradebook, Policy, Status, Student};
use cells::{earlier, is_excuse, is_pending, is_rounding_of, number};
pub use columns::TargetColumns;
use export::csv::normalize_bullets;
pub use files::FilledClassList;
pub use report::ImportReport;
use scale::Scale;
use sim::sorted::sort_by_key;

impl Class {
    /// Decides for each student what an import into the `targets` does. `feedback` returns the text
    /// for the student with an index. The error is a message for the user.
    pub(crate) fn import<'g>(
        &'g self,
        book: &'g Gradebook,
        targets: &TargetColumns,
        policy: Policy,
        feedback: &'g dyn Fn(usize) -> String,
    ) -> Result<Import<'g>, String> {
        let total_column = self.target(targets.total.as_deref())?;
        let feedback_column = self.target(targets.feedback.as_deref())?;
        if total_column == feedback_column {
            return Err("choose one column for the totals, and another for the feedback".into());
        }
        let wanted: Vec<usize> = total_column.into_iter().chain(feedback_column).collect();
        let has_targets = |columns: &[usize]| wanted.iter().all(|it| columns.contains(it));
        let columns = self.list.tables.iter().find(|it| has_targets(it));
        let columns = columns.ok_or("the two columns are not in the same class list")?;
        let table = Table::new(&self.list, columns);
        let needed = self.needed_columns(&table);
        let is_kept = |at: &usize| wanted.contains(at) || needed.contains(at);
        let usual = self.moodle_targets();
        let usual_column = |heading: Option<String>| self.list.column_named(&heading?).ok();
        let grade_column = total_column.or(usual_column(usual.total));
        let scale = grade_column.map(|at| Scale::new(&table, at, book.max_points())).transpose();
        let mut import = Import {
            book,
            feedback,
            policy,
            columns: columns.iter().copied().filter(is_kept).collect(),
            scale: if total_column.is_some() { scale? } else { scale.unwrap_or_default() },
            table,
            total_column,
            feedback_column,
            grade_column,
            comment_column: feedback_column.or(usual_column(usual.feedback)),
            rows: Vec::new(),
            unlisted: Vec::new(),
            unmatched: self.stray_work.clone(),
            is_for_page: self.is_for_page,
        };
        // An export has other columns than last week's if it has gained an assignment.
        let has_result =
            |row: &&HandIn| row.table.is_some_and(|at| has_targets(&self.list.tables[at]));
        for (index, entries) in self.entries_by_student().iter().enumerate() {
            let rows = entries.iter().map(|at| &self.list.hand_ins[*at]).filter(has_result);
            let rows: Vec<&HandIn> = rows.collect();
            if let Some([one, other]) = import.repeated_rows(&rows) {
                return Err(format!(
                    "“{}” is listed twice, in {} and in {}. Keep only the newest class list",
                    book.students[index].label(),
                    self.hand_in_location(one.line),
                    self.hand_in_location(other.line)
                ));
            }
            if !import.add_student(index, &rows) {
                import.unlisted.push(book.students[index].label());
                import.unmatched.extend(self.unmatched_work(&book.students[index], entries));
            }
        }
        import.wait_for_unmatched_work();
        sort_by_key(&mut import.rows, |row| row.listed.line);
        Ok(import)
    }

    /// Returns the origins of the `entries` of a `student` without a row in the class list, if they
    /// could earn points for somebody who has one.
    fn unmatched_work(&self, student: &Student, entries: &[usize]) -> Vec<String> {
        let could_earn =
            |it: &Grade| it.names_id || matches!(it.status, Status::Right | Status::Manual);
        let hand_ins = entries.iter().map(|at| &self.list.hand_ins[*at]);
        let is_work = |it: &&HandIn| {
            it.file
                .as_ref()
                .map_or(!it.links.is_empty() || it.has_other_url, |file| !file.is_outsider)
        };
        // A row without work is that of another class list.
        let is_listed = hand_ins.clone().any(|it| it.table.is_some() && !is_work(&it));
        if is_listed || !student.grades.iter().any(could_earn) {
            return Vec::new();
        }
        hand_ins.filter(is_work).map(|it| self.origin(it)).collect()
    }
}

/// A reason to leave a row out.
#[derive(Copy, Clone, PartialEq, Eq)]
enum Skip {
    /// The platform does not let the grade be changed.
    Locked,
    /// Another row with work has the same ID or name, so the platform cannot tell them apart.
    SharedId,
    /// The list shows a new attempt, and hides the grade of the earlier one.
    Reopened,
    /// The student has an extension, and lacks full marks.
    Extension,
    /// The student has another due date than the class, and lacks full marks.
    OwnDueDate,
    Ungraded,
    /// The student has no work here, but a grade or a comment in the list.
    GradedBefore,
    /// The student has no work here, although their status says otherwise.
    Submitted,
    /// The student has no work, and the lecturer has not asked for zeros.
    NoWork,
    /// The student is excused, but has handed in work.
    Excused,
    /// The work is only a draft, and lacks full marks.
    Draft,
    /// The points may be for a link in the lecturer's own comment.
    LinkInComment,
    /// The list has another grade.
    Differs,
    /// The student can get no feedback, and there is no new grade to write.
    NothingNew,
    /// The student lacks full marks, and work that was not matched may be theirs.
    Unmatched,
}

struct Row<'g> {
    listed: &'g HandIn,
    student: &'g Student,
    /// The index of the student in the gradebook.
    index: usize,
    skip: Option<Skip>,
    /// Whether the feedback is wanted, and cannot replace a comment.
    gets_feedback: bool,
}

/// A class list, with the decision for each of its students.
pub(crate) struct Import<'g> {
    book: &'g Gradebook,
    feedback: &'g dyn Fn(usize) -> String,
    policy: Policy,
    table: Table<'g>,
    /// The columns that are written.
    columns: Vec<usize>,
    total_column: Option<usize>,
    feedback_column: Option<usize>,
    /// The column with the earlier grades, even if it gets no totals.
    grade_column: Option<usize>,
    /// The scale of `grade_column`, if that takes points.
    scale: Option<Scale>,
    /// The column with the earlier comments, even if it gets no feedback.
    comment_column: Option<usize>,
    /// One row for each listed student.
    rows: Vec<Row<'g>>,
    /// The labels of the students without a row.
    unlisted: Vec<String>,
    /// The origins of the work that could earn points, but has no listed student.
    unmatched: Vec<String>,
    is_for_page: bool,
}

impl<'g> Import<'g> {
    /// Returns two of a student's `rows` that come from different exports of the class. A form's
    /// export has a row for each hand-in instead.
    fn repeated_rows(&self, rows: &[&'g HandIn]) -> Option<[&'g HandIn; 2]> {
        let is_repeated = |one: &HandIn, other: &HandIn| {
            self.table.platform.is_some()
                || one.table != other.table && one.links.is_empty() && other.links.is_empty()
        };
        rows.windows(2).map(|two| [two[0], two[1]]).find(|[one, other]| is_repeated(one, other))
    }

    /// Decides about the student with this `index`. Returns whether the table has a row for them.
    fn add_student(&mut self, index: usize, rows: &[&'g HandIn]) -> bool {
        let student = &self.book.students[index];
        let row = |listed: &&'g HandIn| {
            let row = Row { listed, student, index, skip: None, gets_feedback: false };
            Row { gets_feedback: self.has_room_for_feedback(&row), ..row }
        };
        let skipped =
            rows.iter().map(row).find_map(|it| Some(Row { skip: Some(self.skip(&it)?), ..it }));
        let rank = |listed: &&&HandIn| {
            let counts = student.grades.iter().any(|it| it.hand_in_line == listed.line);
            (earlier(listed, self.grade_column).is_some(), counts)
        };
        let own = rows.iter().filter(|it| self.table.contains(it));
        let Some(row) = skipped.or_else(|| own.max_by_key(rank).map(row)) else { return false };
        self.rows.push(row);
        true
    }

    /// Leaves out everybody below full marks, while there is unmatched work.
    fn wait_for_unmatched_work(&mut self) {
        let possible = f64::from(self.book.max_points());
        for row in self.rows.iter_mut().filter(|_| !self.unmatched.is_empty()) {
            if row.student.total() < possible {
                row.skip.get_or_insert(Skip::Unmatched);
            }
        }
    }

    fn skip(&self, row: &Row) -> Option<Skip> {
        let Row { listed, student, .. } = row;
        let grade = earlier(listed, self.grade_column);
        let may_improve = student.may_improve(self.book.max_points());
        if self.table.is_locked(listed) {
            return Some(Skip::Locked);
        }
        if listed.is_id_contested {
            return Some(Skip::SharedId);
        }
        match student.standing {
            Standing::Reopened => return Some(Skip::Reopened),
            Standing::Extension if may_improve => return Some(Skip::Extension),
            Standing::OwnDueDate if may_improve => return Some(Skip::OwnDueDate),
            _ => {}
        }
        if student.ungraded_count() > 0 {
            return Some(Skip::Ungraded);
        }
        if !student.has_work() {
            let is_waiting = self.grade_column.is_some_and(|at| is_pending(listed.cell(at)));
            return if grade.is_some() || self.may_have_comment(listed) {
                Some(Skip::GradedBefore)
            } else if student.standing.speaks_against_zero() || is_waiting {
                Some(Skip::Submitted)
            } else {
                (!self.policy.zeroes_missing).then_some(Skip::NoWork)
            };
        }
        if grade.is_some_and(is_excuse) {
            return Some(Skip::Excused);
        }
        if student.standing == Standing::Draft && may_improve && !self.policy.zeroes_missing {
            return Some(Skip::Draft);
        }
        let mut link_columns = listed.links.iter().filter_map(|link| link.column);
        let counts = student.grades.iter().any(|it| it.hand_in_line == listed.line);
        if counts && link_columns.any(|at| Some(at) == self.feedback_column) {
            return Some(Skip::LinkInComment);
        }
        let may_replace =
            self.policy.replaces_grades || student.grades.iter().any(|it| it.overrules_list);
        if self.other_grade(row).is_some() && !may_replace {
            return Some(Skip::Differs);
        }
        let is_known = grade.is_some() && self.other_grade(row).is_none();
        // In Moodle, the same grade could change the decimals that its worksheet does not show.
        let is_needless = is_known && (self.is_moodle() || self.feedback_column.is_some());
        (!row.gets_feedback && (is_needless || self.total_column.is_none()))
            .then_some(Skip::NothingNew)
    }

    /// Returns the student's total as the column of grades takes it.
    fn total(&self, row: &Row) -> Option<String> {
        Some(self.scale?.cell(row.student.total()))
    }

    /// Returns the grade in the list, if it is not the student's total.
    fn other_grade<'r>(&self, row: &Row<'r>) -> Option<&'r str> {
        let old = earlier(row.listed, self.grade_column)?;
        let new = self.total(row).and_then(|it| number(&it));
        let is_same =
            |new| number(old) == Some(new) || self.is_moodle() && is_rounding_of(old, new);
        (!new.is_some_and(is_same)).then_some(old)
    }

    fn is_moodle(&self) -> bool {
        self.table.platform == Some(Platform::Moodle)
    }

    /// Whether Moodle has a record of grading for this row. Opening its grading page makes one.
    fn has_grading_date(&self, listed: &HandIn) -> bool {
        self.table.grading_date_column().is_some_and(|at| listed.cell(at) != "-")
    }

    /// Moodle exports a comment without its tags, so a picture leaves the cell empty.
    fn may_have_comment(&self, listed: &HandIn) -> bool {
        earlier(listed, self.comment_column).is_some() || self.has_grading_date(listed)
    }

    fn has_room_for_feedback(&self, row: &Row) -> bool {
        let is_same = |old: &str| old == normalize_bullets(&self.feedback_for(row)).trim();
        self.feedback_column.is_some()
            && (!self.may_have_comment(row.listed)
                || !self.is_moodle()
                    && earlier(row.listed, self.feedback_column).is_some_and(is_same))
    }

    fn imported(&self) -> impl Iterator<Item = &Row<'g>> {
        self.rows.iter().filter(|row| row.skip.is_none())
    }
}
