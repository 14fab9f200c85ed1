//! [`Tables`]: a pattern's constant lists and texts, which load with its code.

use super::statement::{MetricStatement, MissingReason, Statements};
use super::{
    AlternateAnswer, Check, Experiment, Guarantees, Phrase, Phrases, StudyDefaults, Sweep,
};
use sim::Protocol;

/// A pattern's constant declarations. Start with [`new`](Self::new), and add what the pattern has.
#[derive(Copy, Clone, Debug)]
pub struct Tables {
    /// The wording for the ids of guarantees and story parts. An id without one is displayed.
    pub phrases: Phrases,
    /// The plain sentences with which verdicts say what happened in a run. Without them, verdicts
    /// quote the titles of guarantees and the labels of metrics.
    pub statements: Statements,
    /// The experiments, which should demonstrate every claim and every broken variant.
    pub experiments: &'static [Experiment],
    /// The headings under which the experiments are listed, each with a hint. A heading's id is
    /// that of the first experiment under it, and its group extends to the next heading.
    pub topics: &'static [Phrase],
    /// The bounded model checks, each of which verifies a guarantee or finds a counterexample.
    pub checks: &'static [Check],
    /// The defaults for **Compare settings** and **Many runs**.
    pub study: StudyDefaults,
    /// The predefined surveys, each of which runs many seeds for the values of one setting.
    pub sweeps: &'static [Sweep],
    /// The text of `exercises.txt`.
    pub exercises: &'static str,
    /// Pairs of a story part's id and a line of pseudocode. At a listed part, the code box shows
    /// that line's handler, not the one that the part's event runs. A line is named by its id, or
    /// by its text if it has no id. `""` shows no code.
    pub part_lines: &'static [(&'static str, &'static str)],
}

impl Tables {
    /// No declarations.
    pub const DEFAULT: Tables = Tables {
        phrases: Phrases::from_export_names(&[]),
        statements: Statements::new(&[], &[]),
        experiments: &[],
        topics: &[],
        checks: &[],
        study: StudyDefaults { compared_setting: None, many_runs_query: "" },
        sweeps: &[],
        exercises: "",
        part_lines: &[],
    };

    /// Starts with the guarantees.
    pub const fn new<P: Protocol>(guarantees: Guarantees<P>) -> Tables {
        let Guarantees { phrases, exported, statements, .. } = guarantees;
        Tables {
            phrases: Phrases { guarantees: phrases, ..Phrases::from_export_names(exported) },
            statements: Statements::new(statements, &[]),
            ..Tables::DEFAULT
        }
    }

    /// Adds the experiments.
    pub const fn experiments(self, experiments: &'static [Experiment]) -> Tables {
        Tables { experiments, ..self }
    }

    /// Adds the headings of the experiments.
    pub const fn topics(self, topics: &'static [Phrase]) -> Tables {
        Tables { topics, ..self }
    }

    /// Adds the model checks.
    pub const fn checks(self, checks: &'static [Check]) -> Tables {
        Tables { checks, ..self }
    }

    /// Adds the defaults for comparisons and surveys.
    pub const fn study(self, study: StudyDefaults) -> Tables {
        Tables { study, ..self }
    }

    /// Adds the sweeps.
    pub const fn sweeps(self, sweeps: &'static [Sweep]) -> Tables {
        Tables { sweeps, ..self }
    }

    /// Adds the exercises.
    pub const fn exercises(self, exercises: &'static str) -> Tables {
        Tables { exercises, ..self }
    }

    /// Adds the lines of pseudocode that story parts are about.
    pub const fn part_lines(self, part_lines: &'static [(&'static str, &'static str)]) -> Tables {
        Tables { part_lines, ..self }
    }

    /// Adds the sentences that state the values of metrics.
    pub const fn quantities(mut self, quantities: &'static [MetricStatement]) -> Tables {
        self.statements.metrics = quantities;
        self
    }

    /// Adds the reasons that **Measure** gives for a metric without a value.
    pub const fn missing_reasons(mut self, reasons: &'static [MissingReason]) -> Tables {
        self.statements.missing_reasons = reasons;
        self
    }

    /// Adds the shared narrator's wording for flagged notes. Each phrase has a fact, a title, and
    /// a sentence that follows the note's own. That sentence may be empty.
    pub const fn facts(mut self, facts: &'static [Phrase]) -> Tables {
        self.statements.fact_phrases = facts;
        self
    }

    /// Names the parts of an adaptive story that tell a crash. If a node crashes in the middle of a
    /// step that has no such part, the shared narrator tells the crash.
    pub const fn crash_parts(mut self, ids: &'static [&'static str]) -> Tables {
        self.statements.crash_part_ids = ids;
        self
    }

    /// Adds the runs in which a question of the adaptive story has another right answer.
    pub const fn alternate_answers(mut self, runs: &'static [AlternateAnswer]) -> Tables {
        self.phrases.alternate_answers = runs;
        self
    }

    /// Adds the wording of the [parts](super::Lesson::beats) of an adaptive story.
    pub const fn parts(mut self, parts: &'static [Phrase]) -> Tables {
        self.phrases.parts = parts;
        self
    }
}
