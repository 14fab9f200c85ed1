//! The progress and result of a model check: the guarantee holds, it is broken, or there are too
//! many states. A broken guarantee comes with an explanation and, if `counterexample.rs` can build
//! one, a link that reproduces it.

use super::counterexample::{LinkMove, LinkRunner, build_link};
use super::plan::Plan;
use crate::lesson::Lesson;
use crate::link::Link;
use crate::run::recorder::{ProbeEvent, ProbeMessage, UntargetedMessages, measure, run_probe};
use crate::run::trace::{NodeInfo, Verdict};
use serde::{Deserialize, Serialize};
use sim::search::{Move, SearchOutcome};

/// The progress of a check.
#[derive(Clone, Debug, Deserialize, Serialize)]
pub struct CheckProgress {
    /// Number of distinct states visited.
    pub states: u32,
    /// The search depth: the distance to the farthest visited state, in moves. A move is one step
    /// of the model checker, such as delivering a message.
    pub depth: u32,
    /// The result, or `None` while the search is still running.
    pub found: Option<CheckResult>,
}

/// The result of a check.
#[derive(Clone, Debug, Deserialize, Serialize)]
pub enum CheckResult {
    /// The guarantee holds in every execution within the bounds.
    Holds,
    /// The search reached its state limit without finding a violation.
    TooMany,
    /// The guarantee is violated.
    Broken(Box<Counterexample>),
}

/// The shortest execution that violates a guarantee.
#[derive(Clone, Debug, Deserialize, Serialize)]
pub struct Counterexample {
    /// A description of the violation.
    pub why: String,
    /// A description of each move.
    pub moves: Vec<String>,
    /// A link that reproduces the violation, and the index of the violating event in its run.
    /// `None` if no run could be made to follow the moves.
    pub run: Option<(Link, u32)>,
}

impl<L: Lesson> Plan<L> {
    pub(super) fn result(&self, explored: &SearchOutcome<L>) -> CheckResult {
        let Some(violation) = &explored.violation else {
            return if explored.complete { CheckResult::Holds } else { CheckResult::TooMany };
        };
        let link_moves: Vec<LinkMove> =
            violation.path.iter().map(|mv| self.link_move(mv)).collect();
        let commands = self.check.commands;
        let moves = violation.path.iter().map(|mv| mv.describe(&self.lesson)).collect();
        let found = build_link(self, &self.base, commands, &link_moves, violation.guarantee);
        let (run, why) = match found {
            // Prefer the violation text from the simulated run, which includes times. The checker's
            // text does not.
            Some((link, event, why)) => (Some((link, event)), why),
            None => (None, violation.why.clone()),
        };
        CheckResult::Broken(Box::new(Counterexample { why, moves, run }))
    }

    fn link_move(&self, mv: &Move<L>) -> LinkMove {
        LinkMove::of(mv, |node| self.cast[node.index()].code.clone())
    }
}

impl<L: Lesson> LinkRunner for Plan<L> {
    fn cast(&self) -> &[NodeInfo] {
        &self.cast
    }

    fn probe(
        &self,
        link: &Link,
        others: UntargetedMessages,
        keep_going: &mut dyn FnMut(ProbeEvent) -> bool,
    ) -> Vec<ProbeMessage> {
        run_probe::<L>(link, others, keep_going)
    }

    fn verdicts(&self, link: &Link) -> Vec<Verdict> {
        measure::<L>(link).verdicts
    }
}
