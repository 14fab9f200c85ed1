//! Keeps the reader's answers as text, so that they outlast their session, as in a reload.
//!
//! Each line starts with a pattern and a part. An answer then has the run's digest, the hash of the
//! question, and the chosen option: `quorum read 8113 4410 1`. A verdict has `right` or `wrong`.

use super::{Answer, Answers, guesses_in};
use crate::{Guess, Session};
use std::rc::Rc;

/// The answers to the questions of all patterns. A skipped question is not kept.
#[derive(Default)]
pub struct KeptAnswers {
    lines: String,
}

impl KeptAnswers {
    /// Takes the result of [`text`](Self::text). A line that cannot be read has no effect.
    pub fn read(text: &str) -> KeptAnswers {
        KeptAnswers { lines: text.to_string() }
    }

    pub fn text(&self) -> &str {
        &self.lines
    }

    /// Replaces the answers for the pattern of `session` with its own. Returns whether they differ.
    pub fn record(&mut self, session: &Session) -> bool {
        let pattern = session.trace.pattern;
        let others = self.lines.lines().filter(|line| line.split(' ').next() != Some(pattern));
        let mut lines: String = others.flat_map(|line| [line, "\n"]).collect();
        let (_, answers) = session.story().answers_for(&session.trace, u32::MAX);
        for Answer { run, part, wording, guess } in answers.given.iter().map(|it| &**it) {
            if let Guess::Chose(option) = guess {
                lines += &format!("{pattern} {part} {run} {wording} {option}\n");
            }
        }
        for (part, is_right) in answers.verdicts.iter() {
            lines += &format!("{pattern} {part} {}\n", if *is_right { "right" } else { "wrong" });
        }
        std::mem::replace(&mut self.lines, lines) != self.lines
    }

    /// Returns the newly opened `session` with the answers for its pattern.
    pub fn restored(&self, mut session: Session) -> Session {
        let mut answers = Answers::default();
        for line in self.lines.lines() {
            let words: Vec<&str> = line.split(' ').collect();
            if words[0] == session.trace.pattern {
                add(&mut answers, &words[1..]);
            }
        }
        let guesses = guesses_in(&session.trace, &answers.given).into_iter().collect();
        session.reading.set_answers((guesses, answers));
        session
    }
}

/// Adds the answer or the verdict of a line, which `words` has without its pattern.
fn add(answers: &mut Answers, words: &[&str]) -> Option<()> {
    if let [part, verdict @ ("right" | "wrong")] = *words {
        answers.verdicts.insert(part.to_string(), verdict == "right");
        return Some(());
    }
    let [part, run, wording, option] = *words else { return None };
    let (run, wording) = (run.parse().ok()?, wording.parse().ok()?);
    let guess = Guess::Chose(option.parse().ok()?);
    if !answers.runs.contains(&run) {
        answers.runs.push(run);
    }
    answers.given.push(Rc::new(Answer { run, part: part.to_string(), wording, guess }));
    Some(())
}
