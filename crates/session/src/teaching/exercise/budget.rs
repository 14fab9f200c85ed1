//! Enforces an exercise's budget, the limit on what the learner may change. Decides which
//! interventions the menus offer, which changes are refused, and when the budget is spent.
//! Adjusting an earlier message delay or clock change costs nothing extra.

use crate::{Session, TeachingView};
use lesson::link::Link;
use lesson::link::intervention::AnyIntervention;
use sim::fault::MessageFault::Delay;

impl TeachingView<'_> {
    /// Returns the reason why the exercise forbids changing this session into `next`, or `None` if
    /// it allows the change. If the current link already has a change that the exercise forbids,
    /// every change is allowed, so that the user can undo it.
    pub(crate) fn refusal(self, next: &Session) -> Option<String> {
        let refused = |run: TeachingView| {
            let attempt = run.attempt()?;
            attempt.budget_used.violations.into_iter().next()
        };
        // Check a custom exercise against its definition before the change. It takes its starting
        // settings from its own link, so `next` would mistake a changed setting for a starting
        // value.
        let custom_refusal = || {
            let exercise = self.exercise().filter(|it| it.is_custom())?;
            let vocabulary = next.teaching().vocabulary();
            let fixes_link = self.trace().complaints.len() > next.trace.complaints.len();
            exercise
                .budget_used(&next.link, &vocabulary)
                .violations
                .into_iter()
                .next()
                .filter(|_| !fixes_link)
        };
        refused(next.teaching()).or_else(custom_refusal).filter(|_| refused(self).is_none())
    }

    /// Whether the page should offer interventions with this verb. An exercise may forbid them.
    pub fn offers_verb(self, verb: &str) -> bool {
        self.exercise().is_none_or(|exercise| exercise.allows(verb))
    }

    /// Whether the exercise's budget has room for `intervention`. Outside an exercise, it always
    /// has.
    pub fn budget_allows(self, intervention: &AnyIntervention) -> bool {
        let Some(exercise) = self.exercise() else { return true };
        // Adjusting a clock or a delay replaces the earlier intervention, which costs nothing.
        let is_adjusted = |_, earlier: &AnyIntervention| match (earlier, intervention) {
            (AnyIntervention::SetClock(one, ..), AnyIntervention::SetClock(other, ..)) => {
                one == other
            }
            (
                AnyIntervention::MessageFault(one, Delay(_)),
                AnyIntervention::MessageFault(other, Delay(_)),
            ) => one == other,
            _ => false,
        };
        if self.acting().position_of(&is_adjusted) < self.link().interventions.len() {
            return true;
        }
        let vocabulary = self.vocabulary();
        let refusals = |link: &Link| exercise.budget_used(link, &vocabulary).violations.len();
        let text = intervention.text_at(self.intervention_time(), &self.trace().cast);
        refusals(&self.acting().link_with((self.link().interventions.len(), text)))
            <= refusals(self.link())
    }

    /// Whether the exercise's budget has room for another intervention with this verb.
    pub fn budget_allows_verb(self, verb: &str) -> bool {
        self.exercise().zip(self.attempt()).is_none_or(|(exercise, attempt)| {
            let mut entries = exercise.budget.iter().zip(attempt.budget_used.uses_per_entry);
            entries.any(|(it, used)| it.verb == verb && it.max_uses.is_none_or(|most| used < most))
        })
    }

    /// Whether this is an exercise whose budget is used up. Interventions that repair a fault, such
    /// as `restart`, may still be possible.
    pub fn is_budget_spent(self) -> bool {
        self.exercise().zip(self.attempt()).is_some_and(|(exercise, attempt)| {
            let mut entries = exercise.budget.iter().zip(attempt.budget_used.uses_per_entry);
            entries.all(|(allowed, used)| allowed.max_uses.is_some_and(|most| used >= most))
        })
    }
}
