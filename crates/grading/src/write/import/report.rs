//! Tells the lecturer what an import holds, whom it leaves out and why, and what it replaces.

use super::cells::earlier;
use super::files::MOODLES_ZERO;
use super::{Import, Row, Skip};
use crate::identify::people::{abridged, quoted};
use crate::write::policy::zero_warning;
use export::csv::needs_formula_escape;

/// Moodle's label for the option that accepts a row whatever its date.
const CHECKBOX: &str = "Allow updating records that have been modified more recently in Moodle \
    than in the spreadsheet";

/// Each reason, in the order of the warnings, as a clause and as a few words.
const SKIPS: [(Skip, &str, &str); 14] = [
    (
        Skip::Unmatched,
        "they lack full marks, and work that matches no student may be theirs",
        "unmatched work may be this student's",
    ),
    (Skip::Differs, "their own grade in the list stays", "the list's entry stays"),
    (
        Skip::Reopened,
        "their attempt was reopened, and the list does not show the grade that they may have",
        "reopened",
    ),
    (
        Skip::OwnDueDate,
        "their due date is not that of most of the class, and they have no full marks yet",
        "another due date",
    ),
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
        "no work was found, so they keep any grade or comment that they have",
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

impl Import<'_> {
    pub(crate) fn report(&self) -> ImportReport {
        let mut warnings = Vec::from_iter(self.feedback_warning());
        warnings.extend(self.second_file_warning());
        warnings.extend(self.date_warning());
        let grades = self.imported().filter_map(|row| self.replaced_grade(row));
        warnings.extend(listing("These grades are replaced, and any comment stays", grades));
        warnings.extend(zero_warning(
            self.imported().map(|row| row.student).filter(|it| !it.has_work()),
        ));
        for (skip, why, _) in SKIPS {
            let remedy = self.remedy(skip);
            let names = self.skipped_names(skip);
            warnings
                .extend(names.map(|names| format!("The file leaves out {names}: {why}.{remedy}")));
        }
        if !self.unlisted.is_empty() {
            let names = quoted(&self.unlisted);
            warnings.push(format!("The file leaves out {names}: not in the class list."));
        }
        warnings.extend(self.columns.iter().filter_map(|column| self.guard_warning(*column)));
        // The page shows the flags beside each student.
        for student in self.book.students.iter().filter(|_| !self.is_for_page) {
            let flags = student.cheating_flags.iter();
            warnings.extend(flags.map(|flag| format!("“{}” is flagged. {flag}", student.label())));
        }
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
            (None, Some(old)) if row.skip.is_some() => format!("Already has {old}."),
            (None, None) if row.skip.is_some() => "Not imported: a comment may exist.".to_string(),
            (None, _) => match self.total_column.and(self.total(row)) {
                Some(total) if self.has_unreadable_date(row) => {
                    format!("Imported as {total}, but only with Moodle's checkbox.")
                }
                Some(total) => format!("Imported as {total}."),
                None => "Only the feedback is imported.".to_string(),
            },
        }
    }

    fn summary(&self) -> String {
        let (has_two, all) = (self.has_two_files(), self.book.students.len());
        // The command prints only the first of two files.
        let is_given = |row: &&Row| row.gets_feedback || !has_two || self.is_for_page;
        let written = self.imported().filter(is_given).count();
        let files = if has_two && self.is_for_page { "The two files have" } else { "The file has" };
        let students = if all == 1 { "student" } else { "students" };
        let mut parts = vec![format!("{files} results for {written} of {all} {students}.")];
        let is_known =
            |row: &&Row| row.skip == Some(Skip::NothingNew) && self.total_column.is_some();
        parts.extend(match self.rows.iter().filter(is_known).count() {
            0 => None,
            1 => Some("The list already has the grade of 1 more.".to_string()),
            count => Some(format!("The list already has the grades of {count} more.")),
        });
        let scale = self.scale.zip(self.total_column);
        parts.extend(scale.and_then(|(scale, at)| scale.note(self.table.heading(at))));
        let is_zero =
            |row: &Row| self.total_column.and(self.total(row)).is_some_and(|it| it == "0");
        if self.is_moodle() && self.imported().any(is_zero) {
            parts.push(format!(
                "A 0 is written as {MOODLES_ZERO}, because Moodle skips a plain 0. It stores \
                 exactly 0."
            ));
        }
        parts.join(" ")
    }

    /// Returns the sentence that says how to get the rows with this reason into the file, if any.
    fn remedy(&self, skip: Skip) -> String {
        let (in_page, with_command) = match skip {
            Skip::Unmatched => {
                let origins = abridged(&self.unmatched);
                return format!(
                    " Name {origins} after the student's ID, or remove it, and grade again."
                );
            }
            Skip::Differs => (
                " To replace a single one, choose the student's name below and type their points.",
                " To replace them, add --replace-grades.",
            ),
            Skip::NoWork => ("", " To give them 0, add --zero-missing."),
            Skip::Draft => {
                (" Drafts count once missing work gets 0.", " Drafts count with --zero-missing.")
            }
            _ => ("", ""),
        };
        if self.is_for_page { in_page } else { with_command }.to_string()
    }

    /// Names the students who lack their feedback.
    fn feedback_warning(&self) -> Option<String> {
        self.feedback_column?;
        let lacks_feedback = |row: &&Row| match row.skip {
            None => !row.gets_feedback,
            Some(skip) => skip == Skip::NothingNew && !self.has_own_feedback(row),
        };
        let names = labels(self.rows.iter().filter(lacks_feedback))?;
        Some(format!("There is no feedback for {names}, because it could replace a comment."))
    }

    fn second_file_warning(&self) -> Option<String> {
        let rows = self.imported().filter(|row| !row.gets_feedback);
        let names = labels(rows).filter(|_| self.has_two_files())?;
        Some(if self.is_for_page {
            format!("The grades for {names} are in a second file, so import both files.")
        } else {
            format!(
                "The grades for {names} need a second file. Import this one first. Then repeat the \
                 command without --feedback-column, and import that file too."
            )
        })
    }

    /// Whether the comment in the list is the grader's own, with the student's present points.
    /// Moodle's worksheet has it without its line breaks.
    fn has_own_feedback(&self, row: &Row) -> bool {
        let squeezed = |text: &str| text.replace(char::is_whitespace, "");
        let feedback = self.feedback_for(row);
        let total = feedback.lines().find(|it| it.starts_with("Points: ")).unwrap_or(&feedback);
        earlier(row.listed, self.feedback_column)
            .is_some_and(|old| squeezed(old).contains(&squeezed(total)))
    }

    /// Moodle exports a date in the lecturer's language, but reads it only in English.
    fn has_unreadable_date(&self, row: &Row) -> bool {
        let is_english = |at| self.table.heading(at).eq_ignore_ascii_case("Last modified (grade)");
        self.has_grading_date(row.listed)
            && !self.table.grading_date_column().is_some_and(is_english)
    }

    /// Names the students whose rows Moodle skips without a word unless its checkbox is set.
    fn date_warning(&self) -> Option<String> {
        let names = labels(self.imported().filter(|row| self.has_unreadable_date(row)))?;
        Some(format!(
            "Moodle skips {names}, because it cannot read a grading date that is not in English. \
             Use a fresh worksheet, and upload the file that has no feedback with the checkbox \
             “{CHECKBOX}”."
        ))
    }

    fn skipped_names(&self, skip: Skip) -> Option<String> {
        let rows: Vec<&Row> = self.rows.iter().filter(|row| row.skip == Some(skip)).collect();
        let labels: Vec<String> = rows.iter().map(|row| row.student.label()).collect();
        let with_totals = || rows.iter().map(|row| self.with_total(row)).collect::<Vec<_>>();
        match skip {
            _ if labels.is_empty() => None,
            // These are often most of the class, and the grades or the list show who they are.
            Skip::Ungraded | Skip::GradedBefore | Skip::Unmatched => Some(abridged(&labels)),
            Skip::Differs | Skip::Extension | Skip::OwnDueDate | Skip::Draft => {
                Some(with_totals().join(", "))
            }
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
        let guarded = self.imported().filter(is_guarded);
        let labels: Vec<String> = guarded.map(|row| row.student.label()).collect();
        (!labels.is_empty() && self.is_copied(column)).then(|| {
            format!(
                "In the column “{}”, the text for {} could run as a formula, so it gets an \
                 apostrophe.",
                self.table.heading(column),
                abridged(&labels)
            )
        })
    }
}

/// Quotes the names of the students in `rows`, if there are any.
fn labels<'r>(rows: impl Iterator<Item = &'r Row<'r>>) -> Option<String> {
    let labels: Vec<String> = rows.map(|row| row.student.label()).collect();
    (!labels.is_empty()).then(|| quoted(&labels))
}

/// Returns a sentence with all `items`, however many there are.
fn listing(start: &str, items: impl Iterator<Item = String>) -> Option<String> {
    let items: Vec<String> = items.collect();
    (!items.is_empty()).then(|| format!("{start}: {}.", items.join("; ")))
}
