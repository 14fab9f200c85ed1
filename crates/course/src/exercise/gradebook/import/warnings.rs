//! Tells the lecturer what an import would replace, who gets 0 for missing work, which rows get no
//! result, and whether the points fit the column.

use super::{Import, Row, Skip, earlier, is_excuse};
use crate::exercise::gradebook::{Gradebook, Student, points_text};
use crate::exercise::hand_in::people::{abridged, quoted};
use export::csv::needs_formula_escape;

const SKIPS: [(Skip, &str); 7] = [
    (Skip::Locked, "the list says that their grade cannot be changed, so unlock it in Moodle"),
    (Skip::Extension, "no work was found, but they have an extension"),
    (Skip::Ungraded, "some answers are ungraded"),
    (Skip::Submitted, "no work was found, but their status in the list speaks against a 0"),
    (Skip::Excused, "they handed in work, but stay excused until you empty that cell"),
    (
        Skip::LinkInComment,
        "a link in the column for the feedback was graded. If it is yours, rename the column to \
         “Feedback”",
    ),
    (Skip::GradedBefore, "no work was found, so they keep the grade or comment in the list"),
];

impl Gradebook {
    /// Returns a sentence that names every student who has 0 because no work was found.
    pub fn missing_work_warning(&self) -> Option<String> {
        missing_work_warning(self.students.iter())
    }
}

/// The names are never abridged, because a list does not show every extension or excuse.
fn missing_work_warning<'s>(students: impl Iterator<Item = &'s Student>) -> Option<String> {
    let missing = students.filter(|it| !it.has_work() && it.ungraded_count() == 0);
    let labels: Vec<String> = missing.map(Student::label).collect();
    (!labels.is_empty())
        .then(|| format!("These students get 0, because no work was found: {}.", quoted(&labels)))
}

impl Import<'_> {
    /// Returns the warnings, the most harmful first.
    pub(super) fn warnings(&self) -> Vec<String> {
        let mut all = Vec::new();
        all.extend(self.range_warning());
        all.extend(listing(
            "These grades are replaced",
            self.rows.iter().filter_map(|row| self.replaced_grade(row)),
        ));
        all.extend(listing(
            "The comments for these students are replaced",
            self.rows.iter().filter_map(|row| self.replaced_comment(row)),
        ));
        all.extend(missing_work_warning(self.students(None)));
        for (skip, why) in SKIPS {
            all.extend(
                self.skipped_names(skip).map(|names| format!("No results for {names}: {why}.")),
            );
        }
        if !self.unlisted.is_empty() {
            all.push(format!(
                "No results for {}: not in the class list.",
                abridged(&self.unlisted)
            ));
        }
        all.extend(self.columns.iter().filter_map(|column| self.guard_warning(*column)));
        all
    }

    /// Returns the students who are skipped for this reason, or those who are not skipped.
    fn students(&self, skip: Option<Skip>) -> impl Iterator<Item = &Student> {
        let mut rows: Vec<&Row> = self.rows.iter().filter(|row| row.skip == skip).collect();
        rows.dedup_by_key(|row| row.index);
        rows.into_iter().map(|row| row.student)
    }

    fn skipped_names(&self, skip: Skip) -> Option<String> {
        let labels: Vec<String> = self.students(Some(skip)).map(Student::label).collect();
        match skip {
            _ if labels.is_empty() => None,
            // These are often most of the class, and the grades or the list show who they are.
            Skip::Ungraded | Skip::GradedBefore => Some(abridged(&labels)),
            _ => Some(quoted(&labels)),
        }
    }

    fn range_warning(&self) -> Option<String> {
        let column = self.total_column?;
        let heading = self.table.heading(column);
        let possible = self.book.max_points();
        let stated = self.table.stated_range(column);
        if let Some(maximum) = stated.and_then(number).filter(|it| *it != f64::from(possible)) {
            return Some(format!(
                "The column “{heading}” has a maximum of {}, but this work has a maximum of \
                 {possible}. The totals are not scaled, so make the two equal before you import.",
                points_text(maximum)
            ));
        }
        let grades = self.rows.iter().filter_map(|row| earlier(row.listed, Some(column)));
        // Canvas writes “N/A” for a student who was not given the assignment.
        let is_word = |text: &&str| number(text).is_none() && !is_excuse(text) && *text != "N/A";
        let word = stated.into_iter().chain(grades).find(is_word)?;
        Some(format!(
            "The column “{heading}” may not take points, because the list has “{}” for it. The \
             totals are points out of {possible}, so check its scale before you import.",
            word.lines().collect::<Vec<_>>().join(", ")
        ))
    }

    fn replaced_grade(&self, row: &Row) -> Option<String> {
        let old = earlier(row.listed, self.total_column).filter(|_| row.skip.is_none())?;
        let new = self.cell(row, self.total_column?);
        (number(old) != number(&new))
            .then(|| format!("“{}” from {old} to {new}", row.student.label()))
    }

    fn replaced_comment(&self, row: &Row) -> Option<String> {
        let old = earlier(row.listed, self.feedback_column).filter(|_| row.skip.is_none())?;
        (old != self.cell(row, self.feedback_column?)).then(|| format!("“{}”", row.student.label()))
    }

    /// Names the rows whose cell in `column` cannot be written as it was read.
    fn guard_warning(&self, column: usize) -> Option<String> {
        let kept = self.written_rows().filter(|row| !self.gets_result(row, column));
        let guarded = kept.filter(|row| needs_formula_escape(row.listed.original_cell(column)));
        let labels: Vec<String> = guarded.map(|row| row.student.label()).collect();
        (!labels.is_empty() && !self.is_html(column)).then(|| {
            format!(
                "In the column “{}”, the text for {} could run as a formula, so it gets an \
                 apostrophe.",
                self.table.heading(column),
                abridged(&labels)
            )
        })
    }
}

/// Returns a sentence with all `items`, however many there are.
fn listing(start: &str, items: impl Iterator<Item = String>) -> Option<String> {
    let items: Vec<String> = items.collect();
    (!items.is_empty()).then(|| format!("{start}: {}.", items.join("; ")))
}

/// Parses points such as `9`, `9,50` or `1,000.00`.
pub(super) fn number(text: &str) -> Option<f64> {
    let (whole, places) = text.rsplit_once(['.', ',']).unwrap_or((text, "0"));
    let thousands = if text[whole.len()..].starts_with(',') { '.' } else { ',' };
    format!("{}.{places}", whole.replace(thousands, "")).parse().ok()
}
