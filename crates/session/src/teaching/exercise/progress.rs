//! Decides whether a solved exercise counts in the learner's progress. The solution must be the
//! learner's own work, so opening a link to a solution does not count.

use crate::{Session, TeachingView};
use course::exercise::{Attempt, assignment};
use saved_work::progress::Progress;

/// The origin of the interventions and settings in an exercise.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum Authorship {
    /// They came with a link, which anyone may have made.
    Opened,
    /// They are the learner's own work: the learner started from a run that did not solve the
    /// exercise.
    Own,
    /// The learner has edited a solution that came with a link. Holds the number of interventions
    /// that the original solution used.
    Adapted(u32),
}

impl TeachingView<'_> {
    /// Records the exercise in `progress` if the learner has solved it in this session. Opening a
    /// link to a solution does not count.
    ///
    /// An edited copy of such a solution counts only if the learner had already solved the exercise
    /// alone, with no more interventions than the link used.
    pub fn record_solution(self, progress: &mut Progress) {
        let Some((name, used)) = self.progress_key().zip(self.solution_cost()) else { return };
        let is_own = match self.solving().authorship() {
            Authorship::Opened => false,
            Authorship::Own => true,
            Authorship::Adapted(opened) => progress.exercise(&name).is_some_and(|it| it <= opened),
        };
        if is_own {
            progress.solved(&name, used);
        }
    }

    /// Whether the run is a solution that came from a link, for an exercise that the learner has
    /// not yet solved independently.
    pub fn is_borrowed_solution(self, progress: &Progress) -> bool {
        self.solving().authorship() != Authorship::Own
            && self.progress_key().is_some_and(|name| progress.exercise(&name).is_none())
            && self.solution_cost().is_some()
    }

    /// Returns the exercise's key in [`Progress`], or `None` for a custom exercise that a link
    /// defines. A per-student variant has the same key as the exercise that it was made from.
    pub(crate) fn progress_key(self) -> Option<String> {
        let exercise = self.exercise().filter(|it| !it.is_custom())?;
        let id = exercise.id.as_str();
        let name = assignment::student_of(id).map_or(id, |_| assignment::base_name(id));
        Some(format!("{}.{name}", self.link().pattern))
    }

    fn solution_cost(self) -> Option<u32> {
        self.attempt().filter(Attempt::is_solved).map(|attempt| attempt.budget_used.count)
    }

    /// Returns the authorship of `next`, which the learner has made by editing this session.
    pub(crate) fn authorship_of(self, next: &Session) -> Authorship {
        let is_untouched =
            || next.teaching().attempt().is_none_or(|attempt| attempt.budget_used.count == 0);
        match self.solving().authorship() {
            _ if next.link.interventions.is_empty() && is_untouched() => Authorship::Own,
            Authorship::Opened => self.solution_cost().map_or(Authorship::Own, Authorship::Adapted),
            known => known,
        }
    }
}
