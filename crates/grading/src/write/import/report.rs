//! Tells the lecturer what an import holds, whom it leaves out and why, and what it replaces.

use super::cells::earlier;
use super::{Import, Row, Skip};
use crate::identify::people::{abridged, quoted};
use crate::write::policy::zero_warning;
use export::csv::needs_formula_escape;

/// Each reason, in the order of the warnings, as a clause and as a few words.
const SKIPS: [(Skip, &str, &str); 11] = [
    (Skip::Differs, "their own grade or comment in the list stays", "the list's entry stays"),
    (Skip::NoWork, "no work was found", "no work"),
    (Skip::Ungraded, "some answers are ungraded", "ungraded answers"),
    (Skip::Extension, "they have an extension, and no full marks yet", "extension"),
    (Skip::Draft, "their work is only a draft, and has no full marks yet", "draft"),
    (
        Skip::Submitted,
        "no work was found, but their status in the list speaks against a 0",
        "the status speaks against a 0",
    ),
    (
        Skip::SharedId,
        "their rows have the same ID or name, but differ otherwise. Correct the list",
        "shared ID or name",
    ),
    (
        Skip::Locked,
        "the list says that their grade cannot be changed, so unlock it in Moodle",
        "locked",
    ),
    (Skip::Excused, "they handed in work, but stay excused until you empty that cell", "excused"),
    (
        Skip::LinkInComment,
        "a link in the column for the feedback was graded. If it is yours, rename the column to \
         “Feedback”",
        "a link in a comment",
    ),
    (
        Skip::GradedBefore,
        "no work was found, so they keep the grade or comment in the list",
        "the list's entry stays",
    ),
];

/// The description of an import, as sentences.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ImportReport {
    /// The number of results in the file, and their scale.
    pub summary: String,
    /// The results that the file replaces, and those that it lacks.
    pub warnings: Vec<String>,
    /// One sentence for each student of the gradebook: their imported grade, or why there is none.
    pub outcomes: Vec<String>,
}

impl Skip {
    /// Returns how to get such rows into the file, in the page and with the command.
    fn remedies(self) -> [&'static str; 2] {
        match self {
            Skip::Differs => [
                " To replace a single one, choose the student's name below and type their points.",
                " To replace them, add --replace-grades.",
            ],
            Skip::NoWork => ["", " To give them 0, add --zero-missing."],
            Skip::Draft => {
                [" Drafts count once missing work gets 0.", " Drafts count with --zero-missing."]
            }
            _ => ["", ""],
        }
    }
}

impl Import<'_> {
    pub(crate) fn report(&self, is_for_page: bool) -> ImportReport {
        let mut warnings = Vec::new();
        let grades = self.rows_with(None).filter_map(|row| self.replaced_grade(row));
        warnings.extend(listing("These grades are replaced", grades));
        let comments = self.rows_with(None).filter(|row| self.has_other_comment(row));
        let comments = comments.map(|row| format!("“{}”", row.student.label()));
        warnings.extend(listing("The comments for these students are replaced", comments));
        let students = self.rows_with(None).map(|row| row.student);
        warnings.extend(zero_warning(students.filter(|it| !it.has_work())));
        for (skip, why, _) in SKIPS {
            let remedy = skip.remedies()[usize::from(!is_for_page)];
            let names = self.skipped_names(skip);
            warnings
                .extend(names.map(|names| format!("The file leaves out {names}: {why}.{remedy}")));
        }
        if !self.unlisted.is_empty() {
            let names = quoted(&self.unlisted);
            warnings.push(format!("The file leaves out {names}: not in the class list."));
        }
        warnings.extend(self.columns.iter().filter_map(|column| self.guard_warning(*column)));
        let mut outcomes = vec!["Not imported: not in the list.".into(); self.book.students.len()];
        for row in &self.rows {
            outcomes[row.index] = self.outcome(row);
        }
        ImportReport { summary: self.summary(), warnings, outcomes }
    }

    fn outcome(&self, row: &Row) -> String {
        let why = SKIPS.iter().find(|it| Some(it.0) == row.skip).map(|it| it.2);
        match (why, earlier(row.listed, self.grade_column)) {
            (Some(_), Some(old)) => format!("Keeps {old} from the list."),
            (Some(why), None) => format!("Not imported: {why}."),
            (None, _) => match self.total_column.and(self.total(row)) {
                Some(total) => format!("Imported as {total}."),
                None => "Only the feedback is imported.".to_string(),
            },
        }
    }

    fn summary(&self) -> String {
        let (written, all) = (self.rows_with(None).count(), self.book.students.len());
        let students = if all == 1 { "student" } else { "students" };
        let count = format!("The file has results for {written} of {all} {students}.");
        let scale = self.scale.zip(self.total_column);
        match scale.and_then(|(scale, at)| scale.note(self.table.heading(at))) {
            Some(note) => format!("{count} {note}"),
            None => count,
        }
    }

    fn skipped_names(&self, skip: Skip) -> Option<String> {
        let rows: Vec<&Row> = self.rows_with(Some(skip)).collect();
        let labels: Vec<String> = rows.iter().map(|row| row.student.label()).collect();
        let with_totals = || rows.iter().map(|row| self.with_total(row)).collect::<Vec<_>>();
        match skip {
            _ if labels.is_empty() => None,
            // These are often most of the class, and the grades or the list show who they are.
            Skip::Ungraded | Skip::GradedBefore => Some(abridged(&labels)),
            Skip::Differs | Skip::Extension | Skip::Draft => Some(with_totals().join(", ")),
            _ => Some(quoted(&labels)),
        }
    }

    /// Names a student with their total and the list's grade, as far as there are any.
    fn with_total(&self, row: &Row) -> String {
        let (student, label) = (row.student, row.student.label());
        let total = self.total(row).filter(|_| student.has_work() && student.ungraded_count() == 0);
        match (total, self.other_grade(row)) {
            (Some(total), Some(old)) => format!("“{label}” ({old} in the list, {total} here)"),
            (Some(total), None) if row.skip != Some(Skip::Differs) => {
                format!("“{label}” ({total} here)")
            }
            _ => format!("“{label}”"),
        }
    }

    fn replaced_grade(&self, row: &Row) -> Option<String> {
        let old = self.total_column.and(self.other_grade(row))?;
        Some(format!("“{}” from {old} to {}", row.student.label(), self.total(row)?))
    }

    /// Names the rows whose cell in `column` cannot be written as it was read.
    fn guard_warning(&self, column: usize) -> Option<String> {
        let is_guarded = |row: &&Row| needs_formula_escape(row.listed.original_cell(column));
        let guarded = self.rows_with(None).filter(is_guarded);
        let labels: Vec<String> = guarded.map(|row| row.student.label()).collect();
        (!labels.is_empty() && !self.is_html(column) && !self.gets_results(column)).then(|| {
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
