//! Finds the event at which a run opens. An exercise opens after its setup: the commands and faults
//! that come with the exercise, and their effects. A student's variant opens near its action.

use crate::TeachingView;
use crate::reducer::on_demand;
use course::exercise::assignment::{reference_solution, student_of};
use course::exercise::{BudgetEntry, Exercise};
use lesson::link::intervention::AnyIntervention;
use lesson::run::trace::{InterventionSource, RecordKind};
use sim::Time;
use sim::fault::MessageFault::Delay;
use sim::time::parse_us;

impl TeachingView<'_> {
    /// Returns the event that is shown first if the link does not name one with `at=`.
    ///
    /// A student's variant opens before its action. Otherwise, an unmodified exercise opens at the
    /// end of its setup, if that leaves something to do. The setup is not skipped for:
    ///
    /// - A hand-in, so that stored hand-ins open where they always did.
    /// - A link with notes, because a note may be within the setup.
    pub(crate) fn opening(self) -> u32 {
        let exercise = self.exercise().filter(|_| !self.link().has_notes_or_origin());
        let setup = exercise.and_then(|it| (on_demand::later().setup_end)(self, it));
        setup.unwrap_or(if self.story().hides_story() { 0 } else { self.trace().opening_event })
    }

    /// Returns the last event of `exercise` that the learner need not watch, if there is one.
    pub(crate) fn setup_end(self, exercise: &Exercise) -> Option<u32> {
        let is_untouched = self.link().same_run(&exercise.start);
        let start = || is_untouched.then(|| self.start_of(exercise));
        let end = self.before_action(exercise).or_else(start)?;
        // A story may open at its first request, which is too late for a fault.
        let needs_lead = is_untouched && !exercise.is_custom() && self.allows_faults(exercise);
        Some(if needs_lead || self.story().hides_story() {
            end
        } else {
            end.max(self.trace().opening_event)
        })
    }

    /// Returns the times that the task of a student's variant names, as in "at 45 s" or "from 3 s
    /// to 4.5 s", in the task's order.
    pub fn times_named_in_task(self) -> Vec<Time> {
        let variant = self.exercise().into_iter().filter(|it| student_of(&it.id).is_some());
        let words: Vec<&str> = variant.flat_map(|it| it.task.split_whitespace()).collect();
        let time = |at: usize| {
            let is_moment = match words[at - 1] {
                "at" | "At" | "from" => true,
                "to" => at >= 4 && words[at - 4] == "from",
                "after" => at >= 2 && words[at - 2] == "right",
                _ => false,
            };
            let unit = words.get(at + 1).filter(|_| is_moment)?.trim_end_matches(['.', ',', ';']);
            parse_us(&format!("{}{unit}", words[at])).map(Time)
        };
        (1..words.len()).filter_map(time).collect()
    }

    /// Returns the last event before the first time that a variant's task names, if the student
    /// injects faults, has not acted earlier, and can still solve the variant from there.
    fn before_action(self, exercise: &Exercise) -> Option<u32> {
        let event = self.before_task_times().filter(|_| self.allows_faults(exercise))?;
        let solution = reference_solution(exercise)?;
        let is_late = self.is_past(&solution.interventions, event)
            || self.is_past(&self.link().interventions, event);
        (!is_late).then_some(event)
    }

    fn before_task_times(self) -> Option<u32> {
        let first = self.times_named_in_task().into_iter().min()?;
        Some(self.trace().event_at(Time(first.0.checked_sub(1)?)))
    }

    /// Whether `event` comes too late for one of the interventions `interventions`.
    fn is_past(self, interventions: &[String], event: u32) -> bool {
        let trace = self.trace();
        let time = |text: &String| match AnyIntervention::parse(
            &self.declared().commands,
            &trace.cast,
            text,
        ) {
            Ok((_, AnyIntervention::MessageFault(name, _))) => {
                trace.messages.iter().find(|it| it.name == name).map(|it| it.sent_at)
            }
            other => other.ok().map(|(time, _)| time),
        };
        interventions.iter().filter_map(time).any(|time| time < trace.record(event).time)
    }

    /// Returns the event at which an untouched exercise opens. That is the end of its setup, unless
    /// it is too late to act there, or the whole run is setup and only settings may change.
    fn start_of(self, exercise: &Exercise) -> u32 {
        let setup = self.setup_events(exercise);
        let is_command = |event: &u32| self.trace().record(*event).kind == RecordKind::Command;
        let first_command = (0..=self.trace().last()).find(is_command).unwrap_or(u32::MAX);
        let before_commands = setup.iter().copied().rfind(|event| *event < first_command);
        // A fault must still be able to affect the first command.
        let end =
            if self.allows_faults(exercise) { before_commands } else { setup.last().copied() };

        let solution = reference_solution(exercise).map_or_else(Vec::new, |it| it.interventions);
        let only_sets = exercise.budget.iter().all(|allowed| allowed.verb == "set");
        let is_over = |event: u32| only_sets && event == self.trace().last();
        let is_early = |event: &u32| !is_over(*event) && !self.is_past(&solution, *event);
        let earlier = [self.before_task_times(), before_commands].into_iter().flatten();
        end.map_or(0, |end| [end].into_iter().chain(earlier).find(is_early).unwrap_or(0))
    }

    fn allows_faults(self, exercise: &Exercise) -> bool {
        let is_fault = |allowed: &BudgetEntry| {
            allowed.verb != "set"
                && self.declared().commands.iter().all(|it| it.verb != allowed.verb)
        };
        exercise.budget.iter().any(is_fault)
    }

    /// Returns the events of the exercise's setup: its given interventions, and the messages and
    /// disk writes that they cause. The setup ends before a delayed message arrives, because the
    /// learner is meant to act during that delay.
    fn setup_events(self, exercise: &Exercise) -> Vec<u32> {
        let trace = self.trace();
        let is_given = |index: u32| {
            matches!(trace.interventions[index as usize].source, InterventionSource::Given(_))
        };
        let delayed = |text: &String| match AnyIntervention::parse(&[], &trace.cast, text) {
            Ok((_, AnyIntervention::MessageFault(name, Delay(_)))) => Some(name),
            _ => None,
        };
        let delayed: Vec<_> =
            exercise.start.given_interventions.iter().filter_map(delayed).collect();
        let is_delayed = |message: u32| delayed.contains(&trace.messages[message as usize].name);
        let mut setup: Vec<u32> = Vec::new();
        for (event, record) in (0..).zip(&trace.records) {
            let belongs = match record.kind {
                RecordKind::Deliver if record.message.is_some_and(is_delayed) => break,
                RecordKind::Deliver | RecordKind::Lost | RecordKind::Fsynced => {
                    record.cause.is_some_and(|cause| setup.binary_search(&cause).is_ok())
                }
                // Injecting a message fault shows nothing by itself, so it does not extend the
                // setup. Its effect comes in a later event.
                RecordKind::MessageFault => false,
                _ => record.intervention.is_some_and(is_given),
            };
            if belongs {
                setup.push(event);
            }
        }
        setup
    }
}
