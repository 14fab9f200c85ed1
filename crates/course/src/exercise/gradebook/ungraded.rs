//! Leaves an answer that cannot be graded to the lecturer, with a reason and a warning. It gets no
//! points, not even 0, and the other answers are graded as usual.

use super::entry::{Entry, Task};
use super::{Grade, Gradebook, Status};
use crate::catalog::Catalog;
use crate::exercise::AlteredParts;
use crate::exercise::hand_in::joining::{EXTENSION, UNCLEAR_DUE_DATE};
use crate::exercise::hand_in::people::abridged;
use crate::exercise::hand_in::{HandIn, Judgment, Row};
use lesson::link::Link;
use sim::sorted::SortedMap;
use std::panic::{AssertUnwindSafe, catch_unwind};

impl Grade {
    /// Whether the grader should have graded this, but could not. A written answer has its text.
    pub(super) fn is_stuck(&self) -> bool {
        self.status == Status::Manual && self.answer.is_empty()
    }

    /// Whether the answer is missing, but the student has an extension.
    pub(super) fn is_extended(&self) -> bool {
        self.points.is_none() && self.reason == EXTENSION
    }

    /// Whether the answer is missing, but may be still to come.
    pub(super) fn is_awaited(&self) -> bool {
        self.is_extended() || self.points.is_none() && self.reason == UNCLEAR_DUE_DATE
    }
}

impl Task {
    /// Like `grade_solution`, but survives a panic where panics unwind.
    pub(super) fn grade_safely(
        &mut self,
        catalog: &Catalog,
        hand_in: &HandIn,
        links: Vec<Link>,
        student: Option<&str>,
    ) -> (Grade, Option<Judgment>) {
        let grade = AssertUnwindSafe(|| self.grade_solution(catalog, hand_in, links, student));
        catch_unwind(grade).unwrap_or_else(|_| {
            let (line, reason) = (hand_in.line, "An error in patternscope stopped this run.");
            let row = Row {
                line,
                name: hand_in.name.clone(),
                solved: false,
                interventions: None,
                reason: reason.to_string(),
                duplicate_of_line: None,
                link: String::new(),
            };
            let altered = AlteredParts::default();
            let judgment = Judgment { row, altered, made_for: None, solution: None };
            (Grade::new(Status::Manual, &self.item, line, reason), Some(judgment))
        })
    }

    /// Returns the grade for this task, at `index`, if none of a student's `entries` answers it.
    pub(super) fn unanswered_grade<'e>(
        &self,
        index: usize,
        entries: impl Iterator<Item = &'e Entry>,
    ) -> Grade {
        let held = entries.flat_map(|entry| &entry.held).find(|held| held.task == index);
        match self.defect.as_deref().or(held.map(|it| it.reason)) {
            Some(reason) => Grade::new(Status::Manual, &self.item, 0, reason),
            None => self.missing_grade(),
        }
    }
}

impl Gradebook {
    /// Adds a warning for each reason why answers could not be graded, with the students' names.
    pub(super) fn warn_of_stuck_grades(&mut self) {
        let mut stuck: SortedMap<&str, Vec<String>> = SortedMap::new();
        for student in &self.students {
            for grade in student.grades.iter().filter(|it| it.is_stuck()) {
                stuck.entry(&grade.reason).or_default().push(student.label());
            }
        }
        for (reason, labels) in stuck.iter_mut() {
            let count = labels.len();
            let answers = if count == 1 { "answer is" } else { "answers are" };
            labels.dedup();
            let names = abridged(labels);
            self.warnings.push(format!("{count} {answers} left ungraded ({names}). {reason}"));
        }
    }
}
