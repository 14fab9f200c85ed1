//! Writes the files of an import. A platform that gets a column of comments replaces every comment
//! with its cell, so the students who get no feedback go into a second file without that column.

use super::{Import, ImportReport, Row};
use export::csv::{escape_formulas_in_html, format_file, normalize_bullets};

/// Moodle skips a grade of `0` as unchanged, but stores this as exactly 0.
pub(super) const MOODLES_ZERO: &str = "0.000001";

/// A class list with results in it.
pub struct FilledClassList {
    pub csv: String,
    /// The grades of the students who cannot get feedback, if `csv` has the feedback of others.
    pub second_csv: Option<String>,
    pub report: ImportReport,
}

impl Import<'_> {
    pub(crate) fn filled_list(&self) -> FilledClassList {
        let (with, without): (Vec<&Row>, Vec<&Row>) =
            self.imported().partition(|it| it.gets_feedback);
        let mut columns = self.columns.clone();
        columns.retain(|at| Some(*at) != self.feedback_column);
        let second_csv = self.has_two_files().then(|| self.csv(&columns, &without));
        let csv = if with.is_empty() && !without.is_empty() {
            self.csv(&columns, &without)
        } else {
            self.csv(&self.columns, &with)
        };
        FilledClassList { csv, second_csv, report: self.report() }
    }

    pub(super) fn has_two_files(&self) -> bool {
        self.imported().any(|it| it.gets_feedback) && self.imported().any(|it| !it.gets_feedback)
    }

    fn csv(&self, columns: &[usize], rows: &[&Row]) -> String {
        let head = columns.iter().map(|at| self.table.heading(*at).to_string()).collect();
        let record = |row: &&Row| columns.iter().map(|at| self.cell(row, *at)).collect();
        format_file(std::iter::once(head).chain(rows.iter().map(record)))
    }

    fn cell(&self, row: &Row, column: usize) -> String {
        if Some(column) == self.total_column {
            let total = self.total(row).unwrap_or_default();
            if self.is_moodle() && total == "0" { MOODLES_ZERO.to_string() } else { total }
        } else if Some(column) == self.feedback_column && self.is_moodle() {
            escape_formulas_in_html(&html(&self.feedback_for(row)))
        } else if Some(column) == self.feedback_column {
            normalize_bullets(&self.feedback_for(row))
        } else if self.is_copied(column) {
            row.listed.original_cell(column).to_string()
        } else {
            // Moodle needs the column of grades, and skips an empty one.
            String::new()
        }
    }

    /// Whether the cells of `column` are written as the list has them.
    pub(super) fn is_copied(&self, column: usize) -> bool {
        ![self.total_column, self.feedback_column, self.grade_column].contains(&Some(column))
    }

    pub(super) fn feedback_for(&self, row: &Row) -> String {
        let text = (self.feedback)(row.index);
        match self.scale.and_then(|it| it.feedback_line(row.student.total())) {
            Some(line) => format!("{}\n\n{line}", text.trim_end()),
            None => text,
        }
    }
}

/// Returns HTML that displays `text` with its line breaks.
fn html(text: &str) -> String {
    let escaped = text.trim_end().replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;");
    escaped.lines().collect::<Vec<_>>().join("<br>")
}
