//! Writes totals and feedback into the class list's own columns, so that the learning platform that
//! exported the list can import it again.
//!
//! An import holds only what was judged, and replaces nothing that the lecturer entered, unless the
//! [`Policy`] says otherwise. A platform imports every cell that differs from its own, so a row
//! without a result is left out: its blank could erase a newer grade.

pub(crate) mod cells;
mod columns;
mod notices;
mod report;
mod scale;

use crate::identify::Class;
use crate::list::HandIn;
use crate::list::roster::Platform;
use crate::list::standing::Standing;
use crate::list::table::Table;
use crate::{Gradebook, Policy, Student};
use cells::{earlier, is_excuse, is_pending, number};
pub use columns::TargetColumns;
use export::csv::{escape_formulas_in_html, format_file, normalize_bullets};
pub use report::ImportReport;
use scale::Scale;
use sim::sorted::sort_by_key;

/// A class list with results in it.
pub struct FilledClassList {
    pub csv: String,
    pub report: ImportReport,
}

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
        let is_kept = |at: &usize| match table.platform {
            _ if wanted.contains(at) => true,
            // Canvas would undo the grades that other assignments have got since the export.
            Some(Platform::Canvas) => table.is_canvas_identity(*at),
            _ => self.list.columns[*at].is_about_student(),
        };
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
            import.add_student(index, &rows);
        }
        sort_by_key(&mut import.rows, |row| row.listed.line);
        Ok(import)
    }
}

/// A reason to leave a row out.
#[derive(Copy, Clone, PartialEq, Eq)]
enum Skip {
    /// The platform does not let the grade be changed.
    Locked,
    /// Another row with work has the same ID or name, so the platform cannot tell them apart.
    SharedId,
    /// The student has an extension, and lacks full marks.
    Extension,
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
    /// The list has another grade or comment.
    Differs,
}

struct Row<'g> {
    listed: &'g HandIn,
    student: &'g Student,
    /// The index of the student in the gradebook.
    index: usize,
    skip: Option<Skip>,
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

    fn add_student(&mut self, index: usize, rows: &[&'g HandIn]) {
        let student = &self.book.students[index];
        let row = |listed: &&'g HandIn| Row { listed, student, index, skip: None };
        let skipped =
            rows.iter().map(row).find_map(|it| Some(Row { skip: Some(self.skip(&it)?), ..it }));
        let rank = |listed: &&&HandIn| {
            let counts = student.grades.iter().any(|it| it.hand_in_line == listed.line);
            (earlier(listed, self.grade_column).is_some(), counts)
        };
        let own = rows.iter().filter(|it| self.table.contains(it));
        match skipped.or_else(|| own.max_by_key(rank).map(row)) {
            Some(row) => self.rows.push(row),
            None => self.unlisted.push(student.label()),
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
        if student.standing == Standing::Extension && may_improve {
            return Some(Skip::Extension);
        }
        if student.ungraded_count() > 0 {
            return Some(Skip::Ungraded);
        }
        if !student.has_work() {
            let is_waiting = self.grade_column.is_some_and(|at| is_pending(listed.cell(at)));
            return if grade.is_some() || earlier(listed, self.comment_column).is_some() {
                Some(Skip::GradedBefore)
            } else if student.standing >= Standing::Submitted || is_waiting {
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
        let differs = self.other_grade(row).is_some() || self.has_other_comment(row);
        (differs && !may_replace).then_some(Skip::Differs)
    }

    /// Returns the student's total as the column of grades takes it.
    fn total(&self, row: &Row) -> Option<String> {
        Some(self.scale?.cell(row.student.total()))
    }

    /// Returns the grade in the list, if it is not the student's total.
    fn other_grade<'r>(&self, row: &Row<'r>) -> Option<&'r str> {
        let old = earlier(row.listed, self.grade_column)?;
        let new = self.total(row).and_then(|it| number(&it));
        (new.is_none() || new != number(old)).then_some(old)
    }

    fn has_other_comment(&self, row: &Row) -> bool {
        let differs = |at: usize| {
            earlier(row.listed, Some(at)).is_some_and(|old| old != self.cell(row, at).trim())
        };
        self.feedback_column.is_some_and(differs)
    }

    /// Whether the platform displays the cells of `column` as HTML.
    fn is_html(&self, column: usize) -> bool {
        self.table.platform == Some(Platform::Moodle) && Some(column) == self.comment_column
    }

    fn gets_results(&self, column: usize) -> bool {
        [self.total_column, self.feedback_column].contains(&Some(column))
    }

    fn cell(&self, row: &Row, column: usize) -> String {
        let text = if !self.gets_results(column) {
            row.listed.original_cell(column).to_string()
        } else if Some(column) == self.total_column {
            self.total(row).unwrap_or_default()
        } else if self.is_html(column) {
            html(&self.feedback_for(row))
        } else {
            normalize_bullets(&self.feedback_for(row))
        };
        if self.is_html(column) { escape_formulas_in_html(&text) } else { text }
    }

    fn feedback_for(&self, row: &Row) -> String {
        let text = (self.feedback)(row.index);
        match self.scale.and_then(|it| it.feedback_line(row.student.total())) {
            Some(line) => format!("{}\n\n{line}", text.trim_end()),
            None => text,
        }
    }

    /// Returns the rows that are left out for this reason, or those that are written.
    fn rows_with(&self, skip: Option<Skip>) -> impl Iterator<Item = &Row<'g>> {
        self.rows.iter().filter(move |row| row.skip == skip)
    }

    pub(crate) fn csv(&self) -> String {
        let head = self.columns.iter().map(|at| self.table.heading(*at).to_string()).collect();
        let record = |row| self.columns.iter().map(|at| self.cell(row, *at)).collect();
        format_file(std::iter::once(head).chain(self.rows_with(None).map(record)))
    }
}

/// Returns HTML that displays `text` with its line breaks.
fn html(text: &str) -> String {
    let escaped = text.trim_end().replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;");
    escaped.lines().collect::<Vec<_>>().join("<br>")
}
