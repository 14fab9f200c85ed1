//! Checks a pattern's texts against the maximum length for their kind.

use lesson::run::trace::Trace;
use lesson::{Lesson, Phrase};

/// Collects the texts that are too long, so that a test reports all at once.
#[derive(Default)]
pub struct Lengths {
    too_long: Vec<String>,
}

impl Lengths {
    /// Starts with a pattern's fixed texts. `check_max` is the limit for a model check's title.
    pub fn of<L: Lesson>(settings: &[Phrase], check_max: usize) -> Lengths {
        let (mut lengths, phrases) = (Lengths::default(), L::TABLES.phrases);
        for (all, kind, title, text) in [
            (phrases.guarantees, "guarantee", 75, 320),
            (phrases.parts, "part", 45, 110),
            (settings, "setting", 22, 95),
        ] {
            for phrase in all {
                lengths.check(kind, phrase.title, title);
                lengths.check(kind, phrase.text, text);
            }
        }
        for experiment in L::TABLES.experiments {
            lengths.check("experiment", experiment.title, 60);
            lengths.check("experiment", experiment.watch, 240);
        }
        for check in L::TABLES.checks {
            lengths.check("check", check.title, check_max);
        }
        lengths
    }

    pub fn check(&mut self, kind: &str, text: &str, max: usize) {
        let length = text.chars().count();
        if length > max {
            self.too_long.push(format!("{kind}, {length} > {max}: {text}"));
        }
    }

    /// Checks the parts of a run's story, with their questions and answers.
    pub fn check_story(&mut self, trace: &Trace) {
        for part in &trace.parts {
            self.check(part.name, &part.text, 280);
            if let Some(question) = &part.question {
                self.check("question", &question.question, 110);
                question.options.iter().for_each(|option| self.check("answer", option, 50));
            }
        }
    }

    #[track_caller]
    pub fn assert_all_fit(mut self) {
        self.too_long.sort();
        self.too_long.dedup();
        assert!(self.too_long.is_empty(), "{}", self.too_long.join("\n"));
    }
}
