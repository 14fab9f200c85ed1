//! Finds the event at which a run opens. An exercise opens after its setup: the commands and faults
//! that come with the exercise, and their effects. A student's variant opens near its action.

use super::{Session, Time, parse_us};
use crate::link::intervention::Act;
use crate::run::trace::{RecordKind, Source};
use crate::sim::fault::MessageFault::Delay;
use course::exercise::assignment::{reference_solution, student_of};
use course::exercise::{Allowed, Exercise};

impl Session {
    /// Returns the event that is shown first if the link does not name one with `at=`.
    ///
    /// A student's variant opens before its action. Otherwise, an unmodified exercise opens at the
    /// end of its setup. The setup is not skipped for:
    ///
    /// - A hand-in, so that stored hand-ins open where they always did.
    /// - A link with notes, because a note may be within the setup.
    pub(super) fn opening(&self) -> u32 {
        let exercise = self.exercise.as_deref().filter(|_| self.link.notes.is_empty());
        let untouched = exercise.filter(|it| self.link.same_experiment(&it.start));
        let action = exercise.and_then(|it| self.before_action(it));
        let setup = action.or_else(|| untouched.map(|it| self.end_of_setup(it)));
        setup.unwrap_or(0).max(if self.hides_story() { 0 } else { self.trace.opening })
    }

    /// Returns the times that the task of a student's variant names, as in "at 45 s" or "from 3 s
    /// to 4.5 s", in the task's order.
    #[doc(hidden)]
    pub fn task_times(&self) -> Vec<Time> {
        let variant = self.exercise.iter().filter(|it| student_of(&it.id).is_some());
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
    fn before_action(&self, exercise: &Exercise) -> Option<u32> {
        let trace = &self.trace;
        let first = self.task_times().into_iter().min().filter(|_| self.allows_faults(exercise))?;
        let event = trace.event_at(Time(first.0.checked_sub(1)?));
        let is_past = |text: &String| {
            let time = match Act::parse(&self.declared.commands, &trace.cast, text) {
                Ok((_, Act::Message(name, _))) => {
                    trace.letters.iter().find(|it| it.name == name).map(|it| it.sent)
                }
                other => other.ok().map(|(time, _)| time),
            };
            time.is_some_and(|time| time < trace.record(event).time)
        };
        let solution = reference_solution(exercise)?;
        (!solution.acts.iter().chain(&self.link.acts).any(is_past)).then_some(event)
    }

    fn allows_faults(&self, exercise: &Exercise) -> bool {
        let is_fault = |allowed: &Allowed| {
            allowed.verb != "set" && self.declared.commands.iter().all(|it| it.verb != allowed.verb)
        };
        exercise.may.iter().any(is_fault)
    }

    /// Returns the last event of the exercise's setup: its given interventions, and the messages
    /// and disk writes that they cause. If the learner may inject faults, the setup ends before the
    /// first command, so that a fault can still affect that command. It also ends before a delayed
    /// message arrives, because the learner is meant to act during that delay.
    fn end_of_setup(&self, exercise: &Exercise) -> u32 {
        let (trace, may_interfere) = (&self.trace, self.allows_faults(exercise));
        let is_given = |index: u32| matches!(trace.acts[index as usize].source, Source::Given(_));
        let delayed = |text: &String| match Act::parse(&[], &trace.cast, text) {
            Ok((_, Act::Message(name, Delay(_)))) => Some(name),
            _ => None,
        };
        let delayed: Vec<_> = exercise.start.given.iter().filter_map(delayed).collect();
        let is_delayed = |message: u32| delayed.contains(&trace.letters[message as usize].name);
        let mut setup: Vec<u32> = Vec::new();
        for (event, record) in (0..).zip(&trace.records) {
            let belongs = match record.kind {
                RecordKind::Command if may_interfere => break,
                RecordKind::Deliver if record.message.is_some_and(is_delayed) => break,
                RecordKind::Deliver | RecordKind::Lost | RecordKind::Forced => {
                    record.cause.is_some_and(|cause| setup.binary_search(&cause).is_ok())
                }
                // Injecting a message fault shows nothing by itself, so it does not extend the
                // setup. Its effect comes in a later event.
                RecordKind::Fate => false,
                _ => record.act.is_some_and(is_given),
            };
            if belongs {
                setup.push(event);
            }
        }
        setup.last().copied().unwrap_or(0)
    }
}
