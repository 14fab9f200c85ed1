//! Finds the columns of a class list that can take totals and feedback, and those that an import
//! needs beside them.

use crate::identify::Class;
use crate::list::roster::Platform;
use crate::list::table::{Table, is_grade_heading};

const BRIGHTSPACE_END: &str = "End-of-Line Indicator";

/// The headings of the columns to fill in.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TargetColumns {
    pub total: Option<String>,
    pub feedback: Option<String>,
}

impl Class {
    /// Returns the headings of the list's columns that are worth offering for results.
    pub(crate) fn target_headings(&self) -> impl Iterator<Item = &str> {
        self.result_columns.iter().map(|at| self.list.columns[*at].heading.as_str())
    }

    pub(crate) fn find_result_columns(&self) -> Vec<usize> {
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
    pub(crate) fn moodle_targets(&self) -> TargetColumns {
        let tables = Table::all(&self.list);
        let heading = |column: Option<usize>| {
            let at = column.filter(|at| self.result_columns.contains(at))?;
            Some(self.list.columns[at].heading.as_str())
        };
        let total = self.target_headings().find(|it| is_grade_heading(it));
        let total = total.or_else(|| heading(tables.iter().find_map(Table::grade_column)));
        let feedback = self.target_headings().find(|it| it.starts_with("Feedback"));
        let feedback = feedback.or_else(|| heading(tables.iter().find_map(Table::comment_column)));
        let feedback = feedback.filter(|it| Some(*it) != total);
        TargetColumns { total: total.map(str::to_string), feedback: feedback.map(str::to_string) }
    }

    /// Returns the columns of `table` that its platform needs to find a student and to accept a
    /// row.
    pub(super) fn needed_columns(&self, table: &Table<'_>) -> Vec<usize> {
        let is_needed = |at: &usize| match table.platform {
            Some(Platform::Canvas) => table.is_canvas_identity(*at),
            Some(Platform::Moodle) => {
                [table.identifier_column(), table.grade_column(), table.grading_date_column()]
                    .contains(&Some(*at))
            }
            None => {
                let column = &self.list.columns[*at];
                column.is_identifying()
                    || column.has_ids()
                    || self.id_column == Some(*at)
                    || column.heading == BRIGHTSPACE_END
            }
        };
        let needed: Vec<usize> = table.columns.iter().copied().filter(is_needed).collect();
        // Under headings in an unknown language, any column may name the students.
        let may_be_name = |at: &usize| self.list.columns[*at].is_about_student();
        if needed.is_empty() {
            table.columns.iter().copied().filter(may_be_name).collect()
        } else {
            needed
        }
    }

    pub(crate) fn target(&self, heading: Option<&str>) -> Result<Option<usize>, String> {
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
}
