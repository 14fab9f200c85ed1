//! A draft is a run that an author is preparing to share, with notes and an optional exercise. It
//! holds the contents of the panel **Prepare this run for others**.
//!
//! The author works in an ordinary run, in which nothing is locked. The draft divides that run's
//! interventions into those that students are given and those that are the author's solution.
//!
//! `Drafts::follow` updates the draft from the session, and `Drafts::annotate` writes the draft's
//! notes into the session's link. `Draft::review` returns the link to share, or the problem that
//! prevents sharing.
//!
//! The draft's fields hold text exactly as the author entered it, so invalid input is reported and
//! never discarded.

mod form;
mod given_and_solution;
mod notes;
mod review;
mod suggest;
mod sync;

use crate::Session;
use lesson::link::Link;
use serde::{Deserialize, Serialize};
use sync::Recent;

pub use form::{BudgetRow, GoalKind, GoalRow, budget_verbs};
pub use given_and_solution::Role;
pub use notes::DraftNote;
pub use review::{DraftReview, DraftTraces, Solvability};
pub use sync::Drafts;

/// The contents of the form that prepares a run.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize)]
#[serde(default)]
pub struct Draft {
    /// Whether the link hides the pattern's own story.
    pub hides_story: bool,
    /// Whether the link is an exercise, and not only a run with notes.
    pub is_exercise: bool,
    /// The exercise's instructions.
    pub task: String,
    /// The goals, or `None` if the author has not edited them and the suggested goal applies.
    pub goals: Option<Vec<GoalRow>>,
    /// The interventions that students may use, or `None` if the author has not edited them and the
    /// suggested budget applies.
    pub budget: Option<Vec<BudgetRow>>,
    /// The text of a note that has not been added yet.
    pub new_note: String,
    notes: Vec<DraftNote>,
    /// The note that was removed last.
    removed: Option<DraftNote>,
    /// The settings that students may change, each as its name and its starting value.
    settings: Vec<(String, String)>,
    /// The interventions that students start with, in link syntax.
    given: Vec<String>,
    /// The author's run, with its notes, as of the draft's last update from the session.
    run: Link,
    /// The note lists of links that the author has left, by changing the run or restoring a draft.
    ///
    /// The browser's Back button can reopen such a link. Its notes must count as known, or it would
    /// start a new draft.
    left: Recent,
    /// The note lists that the draft recently wrote to the session's link.
    ///
    /// A link with unknown notes starts a new draft. The session can lag behind the draft, so these
    /// older lists must still count as known.
    sent: Recent,
}

impl Draft {
    /// Starts a draft from the run of `session`, with the notes that its link has.
    pub fn new(session: &Session) -> Draft {
        Draft {
            hides_story: session.story().hides_story(),
            notes: notes::read(session),
            run: run_of(session),
            ..Draft::default()
        }
    }
}

/// Returns the link of `session` reduced to its run, exercise and notes, without view state such as
/// the cursor and the selection.
fn run_of(session: &Session) -> Link {
    let Link { exercise, .. } = &session.link;
    Link {
        exercise: exercise.clone(),
        notes: session.link.notes.clone(),
        ..session.link.run_inputs()
    }
}
