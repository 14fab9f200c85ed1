//! Gathers a pattern's declarations into the tables that `Lesson` returns. Also declares the list
//! of model checks.

use crate::{Experiments, Guarantees};
use lesson::statement::{MetricStatement, Statements};
use lesson::{AlternateAnswer, Check, Phrase, Phrases};
use sim::Protocol;

/// Creates [`ModelChecks`] in a constant, from pairs of a stable id and a [`Check`].
#[macro_export]
macro_rules! model_checks {
    ($(($id:expr, $check:expr $(,)?)),+ $(,)?) => {
        &[$($crate::base::lesson::Check { id: $id, ..$check }),+]
    };
}

/// A pattern's model checks. Create them with [`model_checks!`].
pub type ModelChecks = &'static [Check];

/// A pattern's declarations, for the key `tables` of [`forward!`](crate::forward).
#[derive(Copy, Clone, Debug)]
#[non_exhaustive]
pub struct Tables {
    pub phrases: Phrases,
    pub statements: Statements,
    pub experiments: Experiments,
    pub checks: ModelChecks,
}

impl Tables {
    /// Starts with the guarantees.
    pub const fn new<P: Protocol>(guarantees: Guarantees<P>) -> Tables {
        let Guarantees { phrases, exported, statements, .. } = guarantees;
        Tables {
            phrases: Phrases { guarantees: phrases, ..Phrases::from_export_names(exported) },
            statements: Statements::new(statements, &[]),
            experiments: &[],
            checks: &[],
        }
    }

    /// Adds the experiments.
    pub const fn experiments(mut self, experiments: Experiments) -> Tables {
        self.experiments = experiments;
        self
    }

    /// Adds the model checks.
    pub const fn checks(mut self, checks: ModelChecks) -> Tables {
        self.checks = checks;
        self
    }

    /// Adds the sentences that state the values of metrics.
    pub const fn quantities(mut self, quantities: &'static [MetricStatement]) -> Tables {
        let Statements { fact_phrases, crash_part_ids, .. } = self.statements;
        self.statements = Statements::new(self.statements.guarantees, quantities);
        self.statements.crash_part_ids = crash_part_ids;
        self.facts(fact_phrases)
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

    /// Adds the wording of the [parts](lesson::Lesson::beats) of an adaptive story.
    pub const fn parts(mut self, parts: &'static [Phrase]) -> Tables {
        self.phrases.parts = parts;
        self
    }
}
