//! [`Solving`]: the exercise that a run belongs to, and the state of the learner's try.

use super::progress::Authorship;
use course::exercise::Exercise;
use std::rc::Rc;

/// A try at an exercise. It is empty for any other run.
#[derive(Clone)]
pub struct Solving {
    exercise: Option<Rc<Exercise>>,
    authorship: Authorship,
    refusal_reason: Option<String>,
    awaits_result: bool,
}

/// Leaves out what changes only with the link.
impl PartialEq for Solving {
    fn eq(&self, other: &Solving) -> bool {
        self.refusal_reason == other.refusal_reason && self.awaits_result == other.awaits_result
    }
}

impl Solving {
    pub(crate) fn new(exercise: Option<Exercise>) -> Solving {
        let (exercise, authorship) = (exercise.map(Rc::new), Authorship::Opened);
        Solving { exercise, authorship, refusal_reason: None, awaits_result: false }
    }

    pub(crate) fn exercise(&self) -> Option<&Rc<Exercise>> {
        self.exercise.as_ref()
    }

    /// Returns the reason why the exercise rejected the last action, if it did.
    pub fn refusal_reason(&self) -> Option<&str> {
        self.refusal_reason.as_deref()
    }

    /// Whether the learner has yet to see the result of their intervention.
    pub fn awaits_result(&self) -> bool {
        self.awaits_result
    }

    pub(crate) fn authorship(&self) -> Authorship {
        self.authorship
    }

    /// Takes the exercise of another link to the same run. A try at another exercise is not the
    /// learner's own work.
    pub(crate) fn reopen(&mut self, exercise: Option<Exercise>) {
        if exercise.as_ref() != self.exercise.as_deref() {
            (self.exercise, self.authorship) = (exercise.map(Rc::new), Authorship::Opened);
        }
    }

    pub(crate) fn set_authorship(&mut self, authorship: Authorship) {
        self.authorship = authorship;
    }

    pub(crate) fn set_refusal(&mut self, reason: Option<String>) {
        self.refusal_reason = reason;
    }

    pub(crate) fn set_awaits_result(&mut self, awaits_result: bool) {
        self.awaits_result = awaits_result;
    }
}
