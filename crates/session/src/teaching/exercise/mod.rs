//! The learner's side of an exercise: the links that hand it in, restart it and leave it. The forms
//! for commands and settings get their initial values here, chosen so as not to give the answer
//! away. Grading is in `crates/grading/`.

pub(crate) mod budget;
pub mod controls;
mod outcomes;
pub(crate) mod progress;
pub(crate) mod setup;
pub(crate) mod solving;
pub(crate) mod state;

use crate::TeachingView;
use crate::reducer::on_demand;
use course::exercise::altered::goal_without_change_record;
use course::exercise::{Attempt, Exercise, Goal, Vocabulary};
use lesson::link::Link;
use lesson::run::trace::VerdictStatus;
use lesson::{Param, Value};
use sim::NodeId;

impl<'s> TeachingView<'s> {
    /// Evaluates the current attempt, if the run belongs to an exercise.
    pub fn attempt(self) -> Option<Attempt> {
        let exercise = self.exercise()?;
        Some((on_demand::later().judge_exercise)(self, exercise))
    }

    pub(crate) fn judge(self, exercise: &Exercise) -> Attempt {
        let vocabulary = self.vocabulary();
        exercise.judge(self.link(), self.trace(), &vocabulary)
    }

    /// Returns the value of `param` at the start of the exercise, or `None` outside an exercise. A
    /// form resets `param` to this value, because the pattern's default often gives away the
    /// answer.
    pub fn starting_value(self, param: &Param) -> Option<Value> {
        let (values, _) = self.declared().params.resolve(&self.exercise()?.start.params);
        Some(values.get(param.name))
    }

    /// Returns the initial value of a number field in a command's form. That is normally `usual`. A
    /// built-in exercise uses the minimum instead, because the usual value may give away the
    /// answer.
    pub fn number_field_default(self, least: i64, usual: i64) -> i64 {
        if self.progress_key().is_some() { least } else { usual }
    }

    /// Like [`number_field_default`](Self::number_field_default), but limited to the largest number
    /// that `node` would accept for the command `verb` at the current event.
    pub fn number_field_default_at(
        self,
        node: NodeId,
        verb: &str,
        (least, usual): (i64, i64),
    ) -> i64 {
        let node = Some(node).filter(|node| self.inspector().has_node(*node));
        let largest = node.and_then(|it| {
            self.trace().state_queries().max_command_argument(self.cursor(), it, verb)
        });
        self.number_field_default(least, largest.map_or(usual, |it| usual.min(it).max(least)))
    }

    /// Whether the cursor has yet to reach the result that the exercise asks for. A broken
    /// guarantee shows at its event, and any other goal at the end of the run.
    pub fn is_before_goal_result(self) -> bool {
        self.exercise().is_some() && self.cursor() < self.result_event()
    }

    /// Returns the event at which that result shows.
    pub(crate) fn result_event(self) -> u32 {
        let event = |goal: &Goal| {
            let Goal::Break(name) = goal else { return None };
            let named = self.trace().verdicts.iter();
            let named = named.filter(|it| it.id == Some(name.as_str()) || it.name == name.as_str());
            let broken = named.filter_map(|it| match it.status {
                VerdictStatus::Broken(event, _) => Some(event),
                _ => None,
            });
            broken.min()
        };
        let goals = self.exercise().into_iter().flat_map(|exercise| &exercise.goals);
        goals.map(|goal| event(goal).unwrap_or(self.trace().last())).max().unwrap_or(0)
    }

    /// Returns the link that a student hands in. It holds only the exercise and the student's
    /// changes.
    pub fn hand_in_link(self) -> Link {
        let Link {
            pattern,
            exercise,
            params,
            given_interventions,
            interventions,
            skipped_lines,
            goal,
            budget,
            task,
            ..
        } = self.address();
        let rest = Link::default();
        Link {
            pattern,
            exercise,
            params,
            given_interventions,
            interventions,
            skipped_lines,
            goal,
            budget,
            task,
            ..rest
        }
    }

    /// Returns the link to the exercise's starting state.
    pub(crate) fn starting_link(self) -> Option<Link> {
        let exercise = self.exercise()?;
        Some((on_demand::later().link_to_start)(self, exercise))
    }

    pub(crate) fn link_to_start(self, exercise: &Exercise) -> Link {
        let (params, interventions, skipped_lines) = (Vec::new(), Vec::new(), Vec::new());
        let (cursor_event, goal) = (None, goal_without_change_record(self.link()));
        exercise.attempt_link(&Link {
            params,
            interventions,
            skipped_lines,
            cursor_event,
            goal,
            ..self.link().clone()
        })
    }

    /// Returns the same run without its exercise, for free play.
    pub(crate) fn without_exercise(self) -> Link {
        let Link { given_interventions, interventions, .. } = self.link().clone();
        let interventions = given_interventions.into_iter().chain(interventions).collect();
        let (exercise, goal, budget, task) = (None, None, None, None);
        let cursor_event =
            (self.cursor() != self.trace().opening_event).then(|| self.cursor().to_string());
        Link {
            interventions,
            given_interventions: Vec::new(),
            cursor_event,
            exercise,
            goal,
            budget,
            task,
            ..self.link().clone()
        }
    }

    /// Returns the words in which an exercise's goals and budget are read.
    pub(crate) fn vocabulary(self) -> Vocabulary<'s> {
        let (params, commands) = (&self.declared().params, &self.declared().commands);
        Vocabulary { params, commands, cast: &self.trace().cast }
    }
}
