//! Decides a story's question: checks the condition of each answer during the rest of the run, and
//! keeps the question only if exactly one of them held.

use crate::lesson::narration::{Condition, FinishedRun, Question};
use crate::lesson::story::Moment;
use crate::run::trace;
use sim::protocol::Protocol;
use sim::time::Time;

/// A question whose part has been told.
pub(super) struct OpenQuestion<P: Protocol> {
    question: Question<P>,
    pub(super) tally: Tally,
}

/// The answers to one question that have held so far.
pub(super) struct Tally {
    /// The index of the part that asks.
    pub(super) part: usize,
    text: String,
    options: Vec<&'static str>,
    held: Vec<Answer>,
    is_closed: bool,
}

/// An option, and the first event at which its condition held.
struct Answer {
    option: usize,
    event: u32,
    time: Time,
    reason: String,
}

/// The options that one step makes true, each with its reason.
#[derive(Default)]
pub(super) struct Findings {
    held: Vec<(usize, String)>,
    closes: bool,
}

impl<P: Protocol> OpenQuestion<P> {
    pub(super) fn new(part: usize, mut question: Question<P>) -> Self {
        let text = std::mem::take(&mut question.text);
        let options = std::mem::take(&mut question.options);
        let tally = Tally { part, text, options, held: Vec::new(), is_closed: false };
        OpenQuestion { question, tally }
    }

    pub(super) fn check_step(&self, moment: &Moment<'_, P>) -> Findings {
        let is_past = self.tally.held.first().is_some_and(|first| first.time < moment.step.time);
        if self.tally.is_closed || self.question.is_about_order && is_past {
            return Findings { held: Vec::new(), closes: true };
        }
        let closes = self.question.until.as_ref().is_some_and(|is_over| is_over(moment));
        let held = self.check(&|condition| match condition {
            Condition::Step(holds) => holds(moment),
            Condition::End(_) => None,
        });
        Findings { held, closes }
    }

    pub(super) fn check_end(&self, run: &FinishedRun<'_, P>) -> Findings {
        let is_past = self.question.is_about_order && !self.tally.held.is_empty();
        if self.tally.is_closed || is_past || !run.is_complete {
            return Findings::default();
        }
        let held = self.check(&|condition| match condition {
            Condition::Step(_) => None,
            Condition::End(holds) => holds(run),
        });
        Findings { held, closes: true }
    }

    /// Returns the options that `holds` makes true for the first time.
    fn check(&self, holds: &dyn Fn(&Condition<P>) -> Option<String>) -> Vec<(usize, String)> {
        let mut held = Vec::new();
        for (option, condition) in self.question.conditions.iter().enumerate() {
            if self.tally.held.iter().all(|answer| answer.option != option) {
                held.extend(holds(condition).map(|reason| (option, reason)));
            }
        }
        held
    }
}

impl Tally {
    pub(super) fn record(&mut self, Findings { held, closes }: Findings, event: u32, time: Time) {
        let answer = |(option, reason): (usize, String)| Answer { option, event, time, reason };
        self.held.extend(held.into_iter().map(answer));
        self.is_closed |= closes || self.held.len() > 1;
    }

    /// Returns the question with its answer, if exactly one answer held.
    pub(super) fn into_question(mut self) -> Option<trace::Question> {
        let answer = self.held.pop().filter(|_| self.held.is_empty())?;
        Some(trace::Question {
            question: self.text,
            options: self.options,
            revealed_answer: Some((answer.option, answer.event)),
            alternate_answers: Vec::new(),
            explanation: Some(answer.reason),
        })
    }
}
