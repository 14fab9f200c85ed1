//! Writes the gradebook's two CSV files and defines their columns. One has a row per student, with
//! points and the `grade_explanations` for lost points. Long item titles are shortened in its
//! headings. The other has a row per hand-in, with the student ID, flags and `same_as`.
//!
//! The second file exists only if a single exercise is graded. Its `same_as` column points to an
//! earlier hand-in that is identical or a near copy.

use crate::compare::Findings;
use crate::judge::result_row::{CSV_HEADER, Row};
use crate::judge::{Judged, code};
use crate::{Grade, Gradebook, Status, Student, points_text};
use course::worksheet::{Item, Kind};
use export::csv::{format_file, normalize_bullets};

/// The summary columns of the table with one row per student. They follow the points of each item.
const SUMMARY_COLUMNS: [&str; 5] = ["total", "possible", "ungraded", "reasons", "flags"];
/// The last columns of the table with one row per hand-in. They follow those of [`CSV_HEADER`].
const EXTRA_COLUMNS: [&str; 3] = ["student_id", "copy_of", "flags"];
/// Maximum length of an item's title in a heading, in characters.
const TITLE_MAX: usize = 60;

impl Gradebook {
    /// Returns a CSV file with one row per student.
    pub fn csv(&self) -> String {
        self.csv_with(&[])
    }

    /// Like [`Gradebook::csv`], with a last column for each item that has a comment. `comments` has
    /// one text per student and item.
    pub(crate) fn csv_with(&self, comments: &[Vec<&str>]) -> String {
        let title = |(number, item): &(usize, Item)| {
            let words = item.title.split_whitespace().collect::<Vec<_>>().join(" ");
            format!("{number}. {}", words.chars().take(TITLE_MAX).collect::<String>())
        };
        let mut head = self.headings.clone();
        head.extend(self.items.iter().map(title));
        head.extend(SUMMARY_COLUMNS.map(str::to_string));
        let manual = self.items.iter().filter(|(_, item)| is_graded_by_hand(item));
        head.extend(manual.map(|(number, _)| format!("answer_{number}")));
        let mut records: Vec<_> = self.students.iter().map(|it| self.record(it)).collect();
        for (at, (number, _)) in self.items.iter().enumerate() {
            if comments.iter().any(|row| !row[at].is_empty()) {
                head.push(format!("comment_{number}"));
                records
                    .iter_mut()
                    .zip(comments)
                    .for_each(|(cells, row)| cells.push(normalize_bullets(row[at])));
            }
        }
        format_file(std::iter::once(head).chain(records))
    }

    fn record(&self, student: &Student) -> Vec<String> {
        let grades = || self.items.iter().zip(&student.grades);
        let mut cells = student.class_list_cells.clone();
        let points = student.grades.iter().map(|it| it.points.filter(|_| !student.is_left_out()));
        cells.extend(points.map(|it| it.map(points_text).unwrap_or_default()));
        cells.extend([
            student.total_text().unwrap_or_default(),
            self.max_points().to_string(),
            student.ungraded_count().to_string(),
            self.grade_explanations(student).join(" "),
            student.cheating_flags.join(" "),
        ]);
        let manual = grades().filter(|((_, item), _)| is_graded_by_hand(item));
        cells.extend(manual.map(|(_, grade)| grade.answer.clone()));
        cells
    }

    /// Returns the sentences that explain why `student` lacks points, and any other remarks.
    pub fn grade_explanations(&self, student: &Student) -> Vec<String> {
        let grades = self.items.iter().zip(&student.grades);
        let lost = grades.filter(|(_, it)| {
            matches!(it.status, Status::Wrong | Status::Missing)
                || it.overridden_auto_points.is_some()
                || it.is_stuck()
                || it.has_invalid_points
        });
        let reason = |grade: &Grade| {
            let invalid =
                if grade.has_invalid_points { " The typed points are not valid." } else { "" };
            grade.explanation() + invalid
        };
        let lost: Vec<(usize, String)> =
            lost.map(|((number, _), it)| (*number, reason(it))).collect();
        let is_one_reason =
            lost.len() == self.items.len() && lost.iter().all(|it| it.1 == lost[0].1);
        let mut all: Vec<String> = if is_one_reason {
            vec![lost[0].1.clone()]
        } else {
            lost.iter().map(|(number, reason)| format!("Item {number}: {reason}")).collect()
        };
        all.extend(student.remarks.iter().cloned());
        all
    }
}

fn is_graded_by_hand(item: &Item) -> bool {
    matches!(item.kind, Kind::Text { .. } | Kind::Choice { key: None, .. })
}

impl Judged<'_> {
    /// Returns a CSV file with one row per hand-in, or `None` unless a single exercise is graded.
    pub(crate) fn hand_ins_csv(&self, findings: &Findings) -> Option<String> {
        if !self.plan.is_single() {
            return None;
        }
        let challenge = self.tasks.first().filter(|task| task.challenge().is_some());
        let code_columns = challenge.into_iter().flat_map(|_| code::COLUMNS);
        let head = CSV_HEADER.split(',').chain(EXTRA_COLUMNS).chain(code_columns);
        let head = head.map(str::to_string).collect();
        let hand_ins = &self.class.list.hand_ins;
        let is_hand_in = |at: &usize| {
            let it = &hand_ins[*at];
            it.table.is_none() || !it.links.is_empty() || it.has_other_url
        };
        let records = self.entries.iter().enumerate().filter_map(|(at, entry)| {
            let (hand_in, finding) = (&hand_ins[at], &findings.entries[at]);
            // A row of the class list stands for its student only if they handed in nothing.
            if !is_hand_in(&at) && self.class.owners.entries_beside(at).iter().any(is_hand_in) {
                return None;
            }
            let attempt = entry.attempts.first()?;
            let row = &attempt.judgment.as_ref()?.row;
            let listed = &self.entries[entry.student].name;
            let is_joined = entry.student != at
                && hand_in.table.is_none()
                && hand_ins[entry.student].table.is_some();
            let name = if is_joined && !listed.is_empty() { listed } else { &row.name };
            let duplicate_of_line =
                row.duplicate_of_line.or(finding.copy_of.filter(|line| *line < row.line));
            let derived = entry.identity.id.clone().filter(|_| self.class.checks_ids);
            let mut cells = Row { duplicate_of_line, name: name.clone(), ..row.clone() }.cells();
            let is_held = attempt.grade.status == Status::Missing && entry.first_hold().is_some();
            if is_held || attempt.grade.is_stuck() {
                // The column `solved`.
                cells[2].clear();
            }
            cells.extend([
                hand_in.id.clone().or(derived).unwrap_or_default(),
                finding.copy_of.map(|line| line.to_string()).unwrap_or_default(),
                finding.flags.join(" "),
            ]);
            cells.extend(challenge.into_iter().flat_map(|task| task.code_cells(attempt)));
            Some(cells)
        });
        Some(format_file(std::iter::once(head).chain(records)))
    }
}
