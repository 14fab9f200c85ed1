//! Builds the link that shares an author's exercise or annotated run. Reports what prevents
//! sharing, such as a missing goal, an empty budget or a link that is too long. Also grades the
//! author's own solution for the **Check** button.

use super::Draft;
use crate::Session;
use crate::teaching::notes::NOTES_MAX;
use course::catalog::Catalog;
use course::exercise::{Exercise, Vocabulary};
use lesson::Param;
use lesson::link::{self, LENGTH_MAX, Link};
use lesson::run::Trace;
use std::rc::Rc;

/// The traces of [`Draft::start`] and [`Draft::solution`]. The caller can reuse them as long as
/// those two links stay the same, so that typing in the form does not rerun the simulation.
#[derive(Clone)]
pub struct DraftTraces {
    pub(super) start: Rc<Trace>,
    pub(super) solution: Rc<Trace>,
}

impl DraftTraces {
    /// Simulates the starting run and the solution of `draft`. If one of them is the run that
    /// `session` shows, its trace is reused.
    pub fn new(catalog: &Catalog, draft: &Draft, session: &Session) -> DraftTraces {
        let run = |link: Link| {
            let other = Some(link).filter(|link| !link.same_run(&session.link));
            other.and_then(|it| catalog.run(&it)).map_or_else(|| session.trace.clone(), Rc::new)
        };
        DraftTraces { start: run(draft.start(session)), solution: run(draft.solution(session)) }
    }
}

/// The result of grading the author's own run against the exercise.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Solvability {
    /// The goals are met before a student does anything.
    AlreadySolved,
    /// The author's solution works. Holds the number of its interventions that count toward the
    /// budget.
    Solved(u32),
    /// The author's solution fails, for this reason.
    Unsolved(String),
    /// The author has not tried a solution: the run is the same as the students' starting run.
    Untried,
}

/// The link that a draft produces.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct DraftReview {
    /// The link to share, or a sentence that says what must be corrected first.
    pub link: Result<Link, String>,
    /// Number of notes in the link.
    pub note_count: usize,
    /// The verdict on the author's solution, if the link defines an exercise.
    pub solvability: Option<Solvability>,
}

impl Draft {
    /// Builds the link to share. It opens at the start, and does not contain the solution.
    pub fn review(&self, session: &Session, runs: &DraftTraces) -> DraftReview {
        let link = self.link(session, runs);
        let exercise = link.as_ref().ok().filter(|_| self.makes_exercise(session));
        let solvability = exercise.map(|link| self.solvability(session, runs, link));
        DraftReview { link, note_count: self.placed_notes(&runs.start).len(), solvability }
    }

    /// Returns a sentence that says why the starting value of `param` is invalid, if it is.
    pub fn setting_problem(&self, session: &Session, param: &Param) -> Option<String> {
        let text = self.starting_value(param.name)?;
        let (values, _) = session.declared.params.resolve(&self.start(session).params);
        let why = param.parse(text.trim(), &values).err()?;
        Some(format!("{} cannot start at “{text}”: {why}.", param.label))
    }

    fn link(&self, session: &Session, runs: &DraftTraces) -> Result<Link, String> {
        if let Some(problem) = self.notes.iter().find_map(|note| note.problem()) {
            return Err(problem);
        }
        let notes = self.placed_notes(&runs.start);
        if notes.len() > NOTES_MAX {
            return Err(format!("A link may have {NOTES_MAX} notes. Remove some."));
        }
        // By default, a link opens at the story's first part. If a note comes earlier, open at
        // event 0 so that the note is not skipped.
        let is_skipped = notes.first().is_some_and(|note| note.event < runs.start.opening_event);
        let mut link = Link {
            notes: self.note_parts(&runs.start),
            cursor_event: (is_skipped && !self.hides_story).then(|| "0".to_string()),
            show_clocks: session.link.show_clocks.clone(),
            ..self.start(session)
        };
        if let Some(exercise) = session.exercise() {
            link = exercise.hand_in_link(&exercise.attempt_link(&Link {
                goal: session.link.goal.clone(),
                budget: session.link.budget.clone(),
                task: session.link.task.clone(),
                ..link
            }));
        } else if self.is_exercise {
            let unless_empty = |text: String| Some(text).filter(|text| !text.is_empty());
            link.goal = Some(self.goal_text(session, runs)?);
            link.budget = Some(self.budget_text(session)?);
            link.task = unless_empty(self.task.trim().to_string());
            // Reject a starting link with an invalid part. Every hand-in would inherit the error,
            // and a link with errors is not graded.
            if let Some(complaint) = runs.start.complaints.first() {
                return Err(format!("The students' run has an error: {complaint}."));
            }
        }
        if link::length(&link.to_url_safe()) > LENGTH_MAX {
            return Err(format!("A link may have {} KB. Shorten the task.", LENGTH_MAX / 1_024));
        }
        Ok(link)
    }

    fn goal_text(&self, session: &Session, runs: &DraftTraces) -> Result<String, String> {
        let rows = self.goal_rows(runs);
        if rows.is_empty() {
            return Err("The exercise has no goal yet. Add one.".to_string());
        }
        let goals = rows.iter().map(|row| Ok(row.goal(&session.trace)?.to_string()));
        Ok(goals.collect::<Result<Vec<String>, String>>()?.join("~"))
    }

    fn budget_text(&self, session: &Session) -> Result<String, String> {
        let rows = self.budget_rows(session);
        let mut entries =
            rows.iter().map(|row| row.text(session)).collect::<Result<Vec<_>, _>>()?;
        let params = &session.declared.params;
        let (values, _) = params.resolve(&self.start(session).params);
        let mut settings = Vec::new();
        for param in self.settings.iter().filter_map(|(name, _)| params.get(name)) {
            if let Some(problem) = self.setting_problem(session, param) {
                return Err(problem);
            }
            // A setting's value can be a list separated by `~`. In a budget, `~` already separates
            // the entries, so use `|` instead.
            let value = param.text(values.get(param.name)).replace('~', "|");
            settings.push(format!("{}:{value}", param.name));
        }
        if !settings.is_empty() {
            entries.push(format!("set.{}", settings.join(",")));
        }
        if entries.is_empty() {
            return Err(
                "Students may not do anything yet. Allow an intervention or a setting.".to_string()
            );
        }
        Ok(entries.join("~"))
    }

    fn solvability(&self, session: &Session, runs: &DraftTraces, link: &Link) -> Solvability {
        let (exercise, declared) = (Exercise::from_link(link), &session.declared);
        let judge = |link: &Link, trace: &Trace| {
            let (params, commands) = (&declared.params, &declared.commands);
            exercise.judge(link, trace, &Vocabulary { params, commands, cast: &trace.cast })
        };
        if judge(&exercise.start, &runs.start).is_solved() {
            return Solvability::AlreadySolved;
        }
        let solution = self.solution(session);
        let attempt = judge(&solution, &runs.solution);
        match attempt.unsolved_reason {
            None => Solvability::Solved(attempt.budget_used.count),
            Some(_) if solution.interventions.is_empty() && attempt.budget_used.count == 0 => {
                Solvability::Untried
            }
            Some(why) => Solvability::Unsolved(why),
        }
    }
}
