//! Reads the grades and comments that a class list already has.

use crate::identify::Class;
use crate::list::HandIn;

/// Grades that excuse a student from an assignment.
const EXCUSES: [&str; 3] = ["EX", "Excused", "Exempt"];
/// Texts that Blackboard has in place of the grade for work that was handed in.
const PENDING: [&str; 2] = ["Needs Grading", "Needs Marking"];

impl Class {
    /// Returns all that may be a grade or a comment in the rows with these `indexes`.
    pub(crate) fn listed_results(&self, indexes: &[usize]) -> impl Iterator<Item = &str> {
        let rows = indexes.iter().map(|at| &self.list.hand_ins[*at]);
        rows.flat_map(|row| self.result_columns.iter().filter_map(|at| earlier(row, Some(*at))))
    }
}

/// Returns the grade or the comment that the list has in `column`. A dash stands for none.
pub(crate) fn earlier(listed: &HandIn, column: Option<usize>) -> Option<&str> {
    let cell = listed.original_cell(column?).trim();
    (!matches!(cell, "" | "-") && !is_pending(cell)).then_some(cell)
}

pub(crate) fn is_excuse(grade: &str) -> bool {
    EXCUSES.iter().any(|it| it.eq_ignore_ascii_case(grade))
}

pub(super) fn is_pending(grade: &str) -> bool {
    PENDING.iter().any(|it| grade.starts_with(it))
}

/// Whether `shown` is `grade`, rounded to the decimals that `shown` has.
pub(super) fn is_rounding_of(shown: &str, grade: f64) -> bool {
    let places = shown.rsplit_once(['.', ',']).map_or(0, |it| it.1.len());
    let half = (0..places).fold(0.5, |half, _| half / 10.0);
    number(shown).is_some_and(|it| (it - grade).abs() <= half + 1e-9)
}

/// Parses points such as `9`, `9,50` or `1,000.00`.
pub(crate) fn number(text: &str) -> Option<f64> {
    let (whole, places) = text.rsplit_once(['.', ',']).unwrap_or((text, "0"));
    let thousands = if text[whole.len()..].starts_with(',') { '.' } else { ',' };
    format!("{}.{places}", whole.replace(thousands, "")).parse().ok()
}
