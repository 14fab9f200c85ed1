//! Writes totals and feedback into the class list's own columns, so that the learning platform that
//! exported the list can import it again. A platform imports every cell that differs from its own,
//! so a cell without a new result is either written as it was read or left out. For Canvas and
//! Moodle, a row without a result is left out, because its blank could erase a newer grade.

mod notices;
mod warnings;

use super::{Grade, Gradebook, Grader, Student, points_text};
use crate::exercise::hand_in::HandIn;
use crate::exercise::hand_in::roster::Platform;
use crate::exercise::hand_in::table::Table;
use export::csv::{escape_formulas_in_html, format_file, normalize_bullets};
use sim::sorted::sort_by_key;

/// Grades that excuse a student from an assignment.
const EXCUSES: [&str; 3] = ["EX", "Excused", "Exempt"];

/// Moodle's heading for the points, in several languages.
const TOTAL_HEADINGS: [&str; 9] = [
    "Grade",
    "Bewertung",
    "Note",
    "Calificación",
    "Nota",
    "Valutazione",
    "Cijfer",
    "Ocena",
    "Оценка",
];

/// The headings of the columns to fill in.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TargetColumns {
    pub total: Option<String>,
    pub feedback: Option<String>,
}

/// A class list with results in it.
pub struct FilledClassList {
    pub csv: String,
    /// Sentences about the results that the file lacks, and about those that it replaces.
    pub warnings: Vec<String>,
}

impl Grader {
    /// Returns the headings of the list's columns that are worth offering for results.
    pub fn target_headings(&self) -> impl Iterator<Item = &str> {
        self.result_columns.iter().map(|at| self.list.columns[*at].heading.as_str())
    }

    pub(super) fn find_result_columns(&self) -> Vec<usize> {
        let descriptive: Vec<usize> =
            Table::all(&self.list).iter().flat_map(Table::descriptive_columns).collect();
        let all = 0..self.list.columns.len();
        all.filter(|at| self.is_target(*at) && !descriptive.contains(at)).collect()
    }

    fn is_target(&self, at: usize) -> bool {
        let column = &self.list.columns[at];
        let is_needed = column.is_identifying() || self.id_column == Some(at);
        !is_needed && !column.is_added && !column.heading.is_empty()
    }

    /// Returns the columns of Moodle's grading worksheet, as far as the list has them.
    pub fn moodle_targets(&self) -> TargetColumns {
        let total = self.target_headings().find(|it| TOTAL_HEADINGS.contains(it));
        let feedback = self.target_headings().find(|it| it.starts_with("Feedback"));
        TargetColumns { total: total.map(str::to_string), feedback: feedback.map(str::to_string) }
    }

    fn target(&self, heading: Option<&str>) -> Result<Option<usize>, String> {
        let Some(heading) = heading else { return Ok(None) };
        let at = self.list.column_named(heading)?;
        let needs_column = |table: &Table| {
            table.platform == Some(Platform::Canvas) && table.is_canvas_identity(at)
        };
        if !self.is_target(at) || Table::all(&self.list).iter().any(needs_column) {
            return Err(format!("the column “{heading}” cannot take results, so choose another"));
        }
        Ok(Some(at))
    }

    /// Returns the table of the list that has the `targets`, with the results from `book` in them.
    /// `feedback` returns the text for the student with an index. The error is a message for the
    /// user.
    pub fn filled_list(
        &self,
        book: &Gradebook,
        targets: &TargetColumns,
        feedback: &dyn Fn(usize) -> String,
    ) -> Result<FilledClassList, String> {
        let import = self.import(book, targets, feedback)?;
        Ok(FilledClassList { csv: import.csv(), warnings: import.warnings() })
    }

    /// Returns the warnings of [`Grader::filled_list`], without writing the table. Without valid
    /// `targets`, returns [`Gradebook::missing_work_warning`].
    pub fn import_warnings(
        &self,
        book: &Gradebook,
        targets: &TargetColumns,
        feedback: &dyn Fn(usize) -> String,
    ) -> Vec<String> {
        match self.import(book, targets, feedback) {
            Ok(import) => import.warnings(),
            Err(_) => book.missing_work_warning().into_iter().collect(),
        }
    }

    fn import<'g>(
        &'g self,
        book: &'g Gradebook,
        targets: &TargetColumns,
        feedback: &'g dyn Fn(usize) -> String,
    ) -> Result<Import<'g>, String> {
        let total_column = self.target(targets.total.as_deref())?;
        let feedback_column = self.target(targets.feedback.as_deref())?;
        if total_column == feedback_column {
            return Err("choose one column for the totals, and another for the feedback".into());
        }
        let wanted: Vec<usize> = total_column.into_iter().chain(feedback_column).collect();
        let has_targets = |columns: &Vec<usize>| wanted.iter().all(|it| columns.contains(it));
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
        let mut import = Import {
            book,
            feedback,
            columns: columns.iter().copied().filter(is_kept).collect(),
            table,
            total_column,
            feedback_column,
            grade_column: total_column.or(usual_column(usual.total)),
            comment_column: feedback_column.or(usual_column(usual.feedback)),
            rows: Vec::new(),
            unlisted: Vec::new(),
        };
        for (index, entries) in self.entries_by_student().iter().enumerate() {
            import.add_student(index, entries.iter().map(|at| &self.list.hand_ins[*at]));
        }
        sort_by_key(&mut import.rows, |row| row.listed.line);
        Ok(import)
    }
}

/// A reason to leave a row as it is.
#[derive(Copy, Clone, PartialEq, Eq)]
enum Skip {
    Ungraded,
    /// The student has no work yet, but an extension.
    Extension,
    /// The platform does not let the grade be changed.
    Locked,
    /// The student is excused, but has handed in work.
    Excused,
    /// The student has no work here, but a grade or a comment in the list.
    GradedBefore,
    /// The student has no work here, although their status says otherwise.
    Submitted,
    /// The points may be for a link in the lecturer's own comment.
    LinkInComment,
}

struct Row<'g> {
    listed: &'g HandIn,
    student: &'g Student,
    /// The index of the student in the gradebook.
    index: usize,
    skip: Option<Skip>,
}

/// A class list, with the decision for each of its rows.
struct Import<'g> {
    book: &'g Gradebook,
    feedback: &'g dyn Fn(usize) -> String,
    table: Table<'g>,
    /// The columns that are written.
    columns: Vec<usize>,
    total_column: Option<usize>,
    feedback_column: Option<usize>,
    /// The column with the earlier grades, even if it gets no totals.
    grade_column: Option<usize>,
    /// The column with the earlier comments, even if it gets no feedback.
    comment_column: Option<usize>,
    rows: Vec<Row<'g>>,
    /// The labels of the students without a row.
    unlisted: Vec<String>,
}

impl<'g> Import<'g> {
    fn add_student(&mut self, index: usize, entries: impl Iterator<Item = &'g HandIn>) {
        let student = &self.book.students[index];
        let rows: Vec<&HandIn> = entries.filter(|it| self.table.contains(it)).collect();
        if rows.is_empty() {
            self.unlisted.push(student.label());
        }
        // A student with several rows must not get a result in only some of them.
        let skip = rows.iter().find_map(|listed| self.skip(listed, student));
        self.rows.extend(rows.into_iter().map(|listed| Row { listed, student, index, skip }));
    }

    fn skip(&self, listed: &HandIn, student: &Student) -> Option<Skip> {
        let grade = earlier(listed, self.grade_column);
        if self.table.is_locked(listed) {
            return Some(Skip::Locked);
        }
        if student.grades.iter().any(Grade::is_extended) {
            return Some(Skip::Extension);
        }
        if student.ungraded_count() > 0 {
            return Some(Skip::Ungraded);
        }
        if !student.has_work() {
            if grade.is_some() || earlier(listed, self.comment_column).is_some() {
                return Some(Skip::GradedBefore);
            }
            return self.table.is_submitted(listed).then_some(Skip::Submitted);
        }
        if grade.is_some_and(is_excuse) {
            return Some(Skip::Excused);
        }
        let mut link_columns = listed.links.iter().filter_map(|link| link.column);
        let counts = student.grades.iter().any(|it| it.hand_in_line == listed.line);
        let has_link = link_columns.any(|at| Some(at) == self.feedback_column);
        (counts && has_link).then_some(Skip::LinkInComment)
    }

    /// Whether the platform displays the cells of `column` as HTML.
    fn is_html(&self, column: usize) -> bool {
        self.table.platform == Some(Platform::Moodle) && Some(column) == self.comment_column
    }

    fn gets_result(&self, row: &Row, column: usize) -> bool {
        row.skip.is_none() && [self.total_column, self.feedback_column].contains(&Some(column))
    }

    fn cell(&self, row: &Row, column: usize) -> String {
        let text = if !self.gets_result(row, column) {
            row.listed.original_cell(column).to_string()
        } else if Some(column) == self.total_column {
            points_text(row.student.total())
        } else if self.is_html(column) {
            html(&(self.feedback)(row.index))
        } else {
            normalize_bullets(&(self.feedback)(row.index))
        };
        if self.is_html(column) { escape_formulas_in_html(&text) } else { text }
    }

    fn written_rows(&self) -> impl Iterator<Item = &Row<'g>> {
        self.rows.iter().filter(|row| row.skip.is_none() || self.table.platform.is_none())
    }

    fn csv(&self) -> String {
        let head = self.columns.iter().map(|at| self.table.heading(*at).to_string()).collect();
        let record = |row| self.columns.iter().map(|at| self.cell(row, *at)).collect();
        format_file(std::iter::once(head).chain(self.written_rows().map(record)))
    }
}

/// Returns the grade or the comment that the list has in `column`. A dash stands for none.
fn earlier(listed: &HandIn, column: Option<usize>) -> Option<&str> {
    Some(listed.original_cell(column?).trim()).filter(|cell| !matches!(*cell, "" | "-"))
}

fn is_excuse(grade: &str) -> bool {
    EXCUSES.iter().any(|it| it.eq_ignore_ascii_case(grade))
}

/// Returns HTML that displays `text` with its line breaks.
fn html(text: &str) -> String {
    let escaped = text.trim_end().replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;");
    escaped.lines().collect::<Vec<_>>().join("<br>")
}
