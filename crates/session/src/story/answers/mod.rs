//! Carries the reader's answers from one run to the next. An answer belongs to its question, since
//! a part may ask another one, or have another right answer, once the run has changed.

pub(crate) mod kept;

use crate::{Guess, StoryView};
use lesson::run::Trace;
use lesson::run::digest::extend_hash;
use lesson::run::trace::Question;
use sim::sorted::SortedMap;
use std::rc::Rc;

/// Number of earlier runs whose answers are kept.
const RUNS_REMEMBERED: usize = 20;

/// An answer that was given in an earlier run.
pub(crate) struct Answer {
    /// The digest of that run.
    run: u64,
    /// The id of the part that asked.
    part: String,
    /// The hash of the question and its options.
    wording: u64,
    guess: Guess,
}

/// The answers of earlier runs.
#[derive(Clone, Default)]
pub(crate) struct Answers {
    /// The digests of the runs, oldest first.
    runs: Vec<u64>,
    /// Shared, because every action clones the session.
    given: Vec<Rc<Answer>>,
    /// Whether the latest graded answer to each part of a chapter was right.
    verdicts: SortedMap<String, bool>,
}

/// Returns the question of the part with this id, and the event at which it is asked.
fn asked<'t>(trace: &'t Trace, id: &str) -> Option<(&'t Question, u32)> {
    let part = trace.parts.iter().find(|part| part.name == id)?;
    part.question.as_ref().zip(part.trigger_event)
}

fn wording(question: &Question) -> u64 {
    let start = extend_hash(0, &question.question);
    question.options.iter().fold(start, |hash, option| extend_hash(hash, option))
}

impl Answer {
    /// Returns the event at which `trace` asks the same question in the same part.
    fn asked_in(&self, trace: &Trace) -> Option<u32> {
        let (question, event) = asked(trace, &self.part)?;
        (wording(question) == self.wording).then_some(event)
    }
}

/// Returns those of `given` that answer the questions of `trace` in that very run.
fn guesses_in(trace: &Trace, given: &[Rc<Answer>]) -> Vec<(&'static str, Guess)> {
    let own = given.iter().filter(|it| it.run == trace.digest() && it.asked_in(trace).is_some());
    let guess = |answer: &Rc<Answer>| {
        Some((trace.parts.iter().find(|part| part.name == answer.part)?.name, answer.guess))
    };
    own.filter_map(guess).collect()
}

impl StoryView<'_> {
    /// Returns, for each question that the reader has answered in any chapter, whether the answer
    /// was right.
    pub fn answer_correctness(self) -> Vec<bool> {
        self.verdicts_until(u32::MAX).values().copied().collect()
    }

    /// Returns the verdicts of earlier runs, and those that this run gives up to `event`.
    fn verdicts_until(self, event: u32) -> SortedMap<String, bool> {
        let mut verdicts = self.reading().answered.verdicts.clone();
        for (part, guess) in
            self.reading().guesses().iter().filter(|_| self.place().is_in_chapter())
        {
            let answer =
                asked(self.trace(), part).and_then(|(question, _)| question.revealed_answer);
            if let (Guess::Chose(chosen), Some((right, decided))) = (*guess, answer)
                && decided <= event
            {
                verdicts.insert(part.to_string(), chosen == right);
            }
        }
        verdicts
    }

    /// Returns the guesses and the earlier answers for `fresh`, a run that is the same as this one
    /// before the event `until`.
    pub(crate) fn answers_for(
        self,
        fresh: &Trace,
        until: u32,
    ) -> (SortedMap<&'static str, Guess>, Answers) {
        let run = self.trace().digest();
        let mut answers = self.reading().answered.clone();
        answers.verdicts = self.verdicts_until(self.playhead().furthest_seen());
        answers.runs.retain(|other| *other != run);
        answers.runs.drain(..answers.runs.len().saturating_sub(RUNS_REMEMBERED - 1));
        answers.given.retain(|answer| answers.runs.contains(&answer.run));
        let earlier = answers.given.clone();
        answers.runs.push(run);

        let mut guesses = SortedMap::new();
        for (&part, &guess) in self.reading().guesses().iter() {
            let Some((question, _)) = asked(self.trace(), part) else { continue };
            let answer = Answer { run, part: part.to_string(), wording: wording(question), guess };
            if answer.asked_in(fresh).is_some_and(|event| event < until) {
                // An answer is not graded again if the reader has seen an outcome that has changed.
                let decided = question.revealed_answer.map(|(_, event)| event);
                let is_stale =
                    decided.is_some_and(|it| it >= until && it <= self.playhead().furthest_seen());
                guesses.insert(part, if is_stale { Guess::Skipped } else { guess });
            }
            answers.given.push(Rc::new(answer));
        }
        // Undoing a change restores the answers that were given before it.
        guesses.extend(guesses_in(fresh, &earlier));
        (guesses, answers)
    }
}
