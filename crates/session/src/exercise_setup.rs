//! Finds the event at which a run opens. An exercise opens after its setup: the commands and faults
//! that come with the exercise, and their effects.

use super::Session;
use crate::link::intervention::Act;
use crate::run::trace::{RecordKind, Source};
use crate::sim::fault::MessageFault::Delay;
use course::exercise::{Allowed, Exercise};

impl Session {
    /// Returns the event that is shown first if the link does not name one with `at=`.
    ///
    /// An unmodified exercise opens at the end of its setup. The setup is not skipped for:
    ///
    /// - A hand-in, so that stored hand-ins open where they always did.
    /// - A link with notes, because a note may be within the setup.
    pub(super) fn opening(&self) -> u32 {
        let is_untouched = |exercise: &&Exercise| {
            self.link.same_experiment(&exercise.start) && self.link.notes.is_empty()
        };
        let setup = self.exercise.as_deref().filter(is_untouched).map(|it| self.end_of_setup(it));
        setup.unwrap_or(0).max(if self.hides_story() { 0 } else { self.trace.opening })
    }

    /// Returns the last event of the exercise's setup: its given interventions, and the messages
    /// and disk writes that they cause. If the learner may inject faults, the setup ends before the
    /// first command, so that a fault can still affect that command. It also ends before a delayed
    /// message arrives, because the learner is meant to act during that delay.
    fn end_of_setup(&self, exercise: &Exercise) -> u32 {
        let trace = &self.trace;
        let is_fault = |allowed: &Allowed| {
            allowed.verb != "set" && self.declared.commands.iter().all(|it| it.verb != allowed.verb)
        };
        let may_interfere = exercise.may.iter().any(is_fault);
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
