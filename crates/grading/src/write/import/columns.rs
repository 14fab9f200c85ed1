//! Finds the columns of a class list that can take totals and feedback.

use crate::identify::Class;
use crate::list::roster::Platform;
use crate::list::table::Table;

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
        let total = self.target_headings().find(|it| TOTAL_HEADINGS.contains(it));
        let by_layout = || {
            let at = Table::all(&self.list).iter().find_map(Table::comment_column)?;
            self.result_columns.contains(&at).then(|| self.list.columns[at].heading.as_str())
        };
        let feedback = self.target_headings().find(|it| it.starts_with("Feedback"));
        let feedback = feedback.or_else(by_layout).filter(|it| Some(*it) != total);
        TargetColumns { total: total.map(str::to_string), feedback: feedback.map(str::to_string) }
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
