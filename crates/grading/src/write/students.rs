//! Merges each student's hand-ins into one gradebook row, with a name, an ID, total points and a
//! Gradescope folder name. Warns if there are no hand-ins, or if a student is identified only by
//! the ID in their link.

use super::import::cells::is_excuse;
use crate::compare::Findings;
use crate::judge::Judged;
use crate::list::standing::Standing;
use crate::{Grade, Gradebook, Ids, Policy, Repeats, Status, points_text};
use sim::sorted::sort_by_key;

/// The grades of one student.
#[derive(Clone, Debug, PartialEq)]
pub struct Student {
    /// The line of the student's first entry in the list of hand-ins, from 1.
    pub line: u32,
    /// The name. May be empty.
    pub name: String,
    /// The student ID. May be empty.
    pub id: String,
    /// One cell for each of [`Gradebook::headings`].
    pub class_list_cells: Vec<String>,
    /// One grade for each of [`Gradebook::items`].
    pub grades: Vec<Grade>,
    /// Sentences about the student's hand-ins as a whole.
    pub remarks: Vec<String>,
    /// Sentences about signs of copying or forgery. They are hints, not proof.
    pub cheating_flags: Vec<String>,
    pub(crate) standing: Standing,
    /// Whether a classmate has the same name.
    has_namesake: bool,
    /// Whether the total is 0 if the student has no work.
    pub(super) gets_zero: bool,
}

impl Student {
    /// Returns the sum of the points so far.
    pub fn total(&self) -> f64 {
        self.grades.iter().filter_map(|grade| grade.points).fold(0.0, |sum, points| sum + points)
    }

    /// Returns the total as text. There is none while the grader has left an answer ungraded, and
    /// no 0 for work that is missing or unread.
    pub fn total_text(&self) -> Option<String> {
        let is_open = self.grades.iter().any(|it| it.is_stuck() && it.points.is_none())
            || self.has_invalid_points()
            || self.total() == 0.0 && self.ungraded_count() > 0;
        (!is_open && !self.is_left_out()).then(|| points_text(self.total()))
    }

    pub fn has_invalid_points(&self) -> bool {
        self.grades.iter().any(|it| it.has_invalid_points)
    }

    /// Returns the number of answers that still need points from the lecturer.
    pub fn ungraded_count(&self) -> usize {
        self.grades.iter().filter(|grade| grade.points.is_none()).count()
    }

    /// Whether the student has an answer to any item, or points from the lecturer.
    pub fn has_work(&self) -> bool {
        self.grades.iter().any(|it| it.status != Status::Missing || it.is_typed)
    }

    /// Whether the student has neither work nor a 0 for it.
    pub fn is_left_out(&self) -> bool {
        !self.has_work() && !self.gets_zero
    }

    /// Whether more time could raise the total to `possible`, and the lecturer has not settled it.
    pub(super) fn may_improve(&self, possible: u32) -> bool {
        let is_overruled = self.grades.iter().any(|it| it.is_typed && !it.is_written());
        (self.total() < f64::from(possible) || !self.has_work()) && !is_overruled
    }

    /// Returns a label for the student: their name or ID, or else the line number.
    pub fn label(&self) -> String {
        self.unique_name().unwrap_or_else(|| format!("Line {}", self.line))
    }

    /// Returns the name, with the ID if a classmate has that name too. Without a name, returns the
    /// ID.
    pub(super) fn unique_name(&self) -> Option<String> {
        let Student { name, id, .. } = self;
        // With anonymous marking, “Participant 58” is called “Participant”.
        let is_numbered = id.strip_prefix(name).is_some_and(|it| it.trim().parse::<u64>().is_ok());
        if name.is_empty() || is_numbered && id.starts_with(char::is_uppercase) {
            Some(id.clone()).filter(|it| !it.is_empty())
        } else if self.has_namesake && !id.is_empty() {
            Some(format!("{name} ({id})"))
        } else {
            Some(name.clone())
        }
    }

    /// Returns a name for this student's files that is safe on every system, and unique in the
    /// class.
    pub fn file_stem(&self) -> String {
        format!("{}-{}", self.line, self.safe_name("@_"))
    }

    /// Returns the name of the file with this student's feedback.
    pub fn feedback_file(&self) -> String {
        let name = Some(self.safe_name("@_.+")).filter(|it| !it.is_empty());
        format!("feedback-{}.txt", name.unwrap_or_else(|| self.line.to_string()))
    }

    /// Returns the ID or else the name, with a hyphen for each sign that is not among `signs`.
    fn safe_name(&self, signs: &str) -> String {
        let text = if self.id.is_empty() { &self.name } else { &self.id };
        let safe = |c: char| if c.is_alphanumeric() || signs.contains(c) { c } else { '-' };
        text.chars().take(60).map(safe).collect()
    }
}

impl Judged<'_> {
    /// Returns the grades. `repeats` says which of a student's hand-ins counts.
    pub(crate) fn gradebook(
        &self,
        findings: &Findings,
        repeats: Repeats,
        policy: Policy,
    ) -> Gradebook {
        let rows = self.class.entries_by_student();
        let columns = &self.class.list.columns;
        let kept: Vec<usize> =
            (0..columns.len()).filter(|at| columns[*at].is_about_student()).collect();
        let student = |indexes: &Vec<usize>| Student {
            cheating_flags: distinct(indexes.iter().flat_map(|at| &findings.entries[*at].flags)),
            ..self.student(indexes, &kept, repeats, policy)
        };
        let mut book = Gradebook {
            items: self.tasks.iter().map(|task| (task.number, task.item.clone())).collect(),
            headings: kept.iter().map(|at| columns[*at].heading.clone()).collect(),
            id_heading: self.class.id_column.map(|at| columns[at].heading.clone()),
            students: rows.iter().map(student).collect(),
            warnings: [&self.class.warnings[..], &findings.warnings].concat(),
        };
        book.note_namesakes();
        // Every row must identify its student. Add an ID column and a name column if the list's own
        // columns do not.
        let has_names = kept.iter().any(|at| columns[*at].is_name());
        let needs_name_column = |it: &Student| {
            !it.name.is_empty() && (!has_names || it.class_list_cells.iter().all(String::is_empty))
        };
        if self.class.id_column.is_none() && book.students.iter().any(|it| !it.id.is_empty()) {
            book.prepend("student_id", |student| student.id.clone());
        }
        if book.headings.is_empty() || book.students.iter().any(needs_name_column) {
            book.prepend("name", |student| student.name.clone());
        }
        if book.students.is_empty() {
            book.warnings.push("The list has no hand-ins.".to_string());
        }
        if self.class.checks_ids && self.entries.iter().any(|entry| entry.identity.is_claimed) {
            let warning = if !self.class.is_for_page {
                "Some rows do not name a student, so the IDs in their links were trusted."
            } else if self.entries.iter().all(|it| it.identity.is_claimed && !it.name.is_empty()) {
                "The names and IDs are those that the students typed. No class list confirms them."
            } else {
                "Some hand-ins are known only by the ID that was typed into the lab. Nothing \
                 confirms who sent them."
            };
            book.warnings.push(warning.to_string());
        }
        if let (Ids::Student(_), [student]) = (&self.class.ids, book.students.as_mut_slice()) {
            student.remarks = distinct(student.remarks.iter().chain(&self.class.reports));
        }
        book.warnings.extend(self.class.reports.iter().cloned());
        book.warn_of_stuck_grades();
        book
    }

    /// Merges the entries of one student. `indexes` identifies those entries, and `kept` identifies
    /// the list's columns that are copied into the gradebook.
    fn student(
        &self,
        indexes: &[usize],
        kept: &[usize],
        repeats: Repeats,
        policy: Policy,
    ) -> Student {
        let entries = || indexes.iter().map(|at| &self.entries[*at]);
        let hand_ins = || indexes.iter().map(|at| &self.class.list.hand_ins[*at]);
        let (grades, count) = self.grades(indexes, repeats);
        // Cells such as a timestamp describe a hand-in, so they come from the one that counts.
        let line = grades.iter().map(|grade| grade.hand_in_line).max();
        let counted = hand_ins().filter(|it| Some(it.line) == line);
        let cell = |column: &usize| {
            let mut cells =
                counted.clone().chain(hand_ins()).filter_map(|it| it.cells.get(*column));
            cells.find(|text| !text.is_empty()).cloned().unwrap_or_default()
        };
        let mut remarks = distinct(entries().flat_map(|entry| &entry.remarks));
        remarks.extend(repeats.remark(count));
        let first = &self.class.list.hand_ins[indexes[0]];
        let claim =
            entries().find_map(|entry| entry.claim.clone()).filter(|_| !self.class.checks_ids);
        let derived =
            self.entries[indexes[0]].identity.id.clone().filter(|_| self.class.checks_ids);
        let standing = hand_ins().map(|it| it.standing).max().unwrap_or_default();
        let is_spared =
            standing.speaks_against_zero() || self.class.listed_results(indexes).any(is_excuse);
        Student {
            standing,
            has_namesake: false,
            gets_zero: policy.zeroes_missing && !is_spared,
            line: first.line,
            name: entries().map(|it| it.name.clone()).find(|it| !it.is_empty()).unwrap_or_default(),
            id: first.id.clone().or(derived).or(claim).unwrap_or_default(),
            class_list_cells: kept.iter().map(cell).collect(),
            grades,
            remarks,
            cheating_flags: Vec::new(),
        }
    }
}

impl Gradebook {
    fn note_namesakes(&mut self) {
        let name = |at: &usize| self.students[*at].name.to_lowercase();
        let mut all: Vec<(String, usize)> =
            (0..self.students.len()).map(|at| (name(&at), at)).collect();
        sort_by_key(&mut all, |it| it.0.clone());
        for (_, at) in all.chunk_by(|a, b| a.0 == b.0).filter(|it| it.len() > 1).flatten() {
            self.students[*at].has_namesake = true;
        }
    }

    fn prepend(&mut self, heading: &str, cell: fn(&Student) -> String) {
        self.headings.insert(0, heading.to_string());
        for student in &mut self.students {
            student.class_list_cells.insert(0, cell(student));
        }
    }
}

/// Returns the sentences without duplicates, in their original order, up to `SENTENCES_MAX` of
/// them.
fn distinct<'s>(sentences: impl Iterator<Item = &'s String>) -> Vec<String> {
    const SENTENCES_MAX: usize = 100;
    let mut all = Vec::new();
    for sentence in sentences {
        if all.len() < SENTENCES_MAX && !all.contains(sentence) {
            all.push(sentence.clone());
        }
    }
    all
}
