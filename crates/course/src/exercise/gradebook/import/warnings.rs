//! Tells the lecturer what an import would replace, which rows get no result, and whether the
//! points fit the column.

use super::{Import, Row, Skip, earlier, is_excuse};
use crate::exercise::gradebook::points_text;
use crate::exercise::hand_in::people::abridged;
use export::csv::needs_guard;

const SKIPS: [(Skip, &str); 5] = [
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

    fn skipped_names(&self, skip: Skip) -> Option<String> {
        let mut rows: Vec<&Row> = self.rows.iter().filter(|row| row.skip == Some(skip)).collect();
        rows.dedup_by_key(|row| row.index);
        let labels: Vec<String> = rows.iter().map(|row| row.student.label()).collect();
        match skip {
            _ if labels.is_empty() => None,
            // These are often most of the class, and the grades or the list show who they are.
            Skip::Ungraded | Skip::GradedBefore => Some(abridged(&labels)),
            _ => Some(format!("“{}”", labels.join("”, “"))),
        }
    }

    fn range_warning(&self) -> Option<String> {
        let column = self.total_column?;
        let heading = self.table.heading(column);
        let possible = self.book.possible();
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
        let kept = self.rows.iter().filter(|row| !self.gets_result(row, column));
        let guarded = kept.filter(|row| needs_guard(row.listed.original_cell(column)));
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
fn number(text: &str) -> Option<f64> {
    let (whole, places) = text.rsplit_once(['.', ',']).unwrap_or((text, "0"));
    let thousands = if text[whole.len()..].starts_with(',') { '.' } else { ',' };
    format!("{}.{places}", whole.replace(thousands, "")).parse().ok()
}
