//! Grades the links that an entry has for one exercise or challenge. Each is judged, and the best
//! counts.

use super::entry::Attempt;
use super::exercise::{Judgment, NO_LINK};
use crate::identify::id_owners::IdProblem;
use crate::list::HandIn;
use crate::task::Task;
use crate::{Grade, Status};
use course::catalog::Catalog;
use lesson::link::Link;
use lesson::text::capitalize;
use std::panic::{AssertUnwindSafe, catch_unwind};

const NOT_JUDGED: &str = "The link may be cut off or damaged, so it could not be judged.";
const PANICKED: &str = "An error in patternscope stopped this run.";

/// A link to an exercise or a challenge, and the variant that it has to solve.
pub(crate) struct Work {
    pub(crate) link: Link,
    /// The normalized ID that selects the variant.
    pub(crate) student: Option<String>,
    /// The reason that this ID may not be the student's.
    pub(crate) problem: Option<IdProblem>,
}

impl Task {
    /// Returns the attempt with the best of `works`, for this task at `index`. It survives a panic
    /// where panics unwind.
    pub(crate) fn attempt(
        &mut self,
        index: usize,
        catalog: &Catalog,
        hand_in: &HandIn,
        works: Vec<Work>,
    ) -> Attempt {
        let grade = AssertUnwindSafe(|| self.grade_best(catalog, hand_in, works));
        let (grade, judgment) = catch_unwind(grade).unwrap_or_else(|_| {
            let grade = Grade::new(Status::Missing, &self.item, hand_in.line, "");
            (grade.held(&self.item, PANICKED), Judgment::without_run(hand_in, PANICKED))
        });
        Attempt { task: index, submission: None, grade, judgment: Some(judgment) }
    }

    fn grade_best(
        &mut self,
        catalog: &Catalog,
        hand_in: &HandIn,
        works: Vec<Work>,
    ) -> (Grade, Judgment) {
        if self.challenge().is_some() {
            let links: Vec<Link> = works.into_iter().map(|it| it.link).collect();
            return self.grade_code(hand_in, &links);
        }
        let mut best: Option<(Grade, Judgment)> = None;
        for work in works {
            let Some((grade, judgment)) = self.grade_run(catalog, hand_in, work) else { break };
            if best.as_ref().is_none_or(|it| it.0.rank(&self.item) < grade.rank(&self.item)) {
                best = Some((grade, judgment));
            }
        }
        best.unwrap_or_else(|| (self.missing_grade(), Judgment::without_run(hand_in, NO_LINK)))
    }

    /// Returns `None` if this task has no judge.
    fn grade_run(
        &mut self,
        catalog: &Catalog,
        hand_in: &HandIn,
        Work { link, student, problem }: Work,
    ) -> Option<(Grade, Judgment)> {
        let typed = link.to_url_safe().trim_start_matches('/').to_string();
        let mut judgment = self.judge.as_mut()?.grade(catalog, hand_in, link, student.as_deref());
        let mut grade = self.grade_of(&judgment);
        if let Some(problem) = problem {
            grade = problem.apply(Grade { link: typed.clone(), ..grade }, &self.item);
            judgment = Judgment::without_run(hand_in, &problem.clause);
            (judgment.row.link, judgment.made_for) = (typed, student);
        }
        Some((grade, judgment))
    }

    fn grade_of(&self, Judgment { row, is_judged, altered, .. }: &Judgment) -> Grade {
        let why = capitalize(row.reason.trim_end_matches('.'));
        let (status, verdict) = match row.interventions.filter(|_| row.solved) {
            Some(1) => (Status::Right, "Solved with 1 intervention.".to_string()),
            Some(count) => (Status::Right, format!("Solved with {count} interventions.")),
            None if *is_judged => (Status::Wrong, format!("Not solved. {why}.")),
            None => (Status::Wrong, format!("{why}.")),
        };
        let reason = match altered.describe() {
            Some(parts) => format!(
                "The hand-in altered the exercise's {parts}, so it was judged by the original. \
                 {verdict}"
            ),
            None => verdict,
        };
        let grade =
            Grade { link: row.link.clone(), ..Grade::new(status, &self.item, row.line, &reason) };
        if *is_judged { grade } else { grade.held(&self.item, NOT_JUDGED) }
    }
}
