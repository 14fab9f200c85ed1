//! The modes of a pattern: its story, an experiment, an exercise and free play. Each visit to a
//! mode is one entry of the browser's history, and each mode has its own undo steps.

use super::on_demand;
use crate::story::origin::Origin;
use crate::{END, Session};
use challenges::PATTERN_NAME as CHALLENGES;
use lesson::link::Link;
use lesson::live::is_live;

/// The name of a mode, such as `quorum story`. It has no tabs or line breaks.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Mode(pub String);

impl Mode {
    /// Whether this is the story or an experiment of `pattern`.
    pub(crate) fn is_told(&self, pattern: &str) -> bool {
        let mut words = self.0.split(' ');
        words.next() == Some(pattern) && matches!(words.next(), Some("story" | "experiment"))
    }
}

impl Session {
    /// Returns the mode of `link`, which belongs to this pattern. A changed run that does not
    /// name its origin stays in `current`.
    pub(crate) fn mode_of(&self, link: &Link, current: &Mode) -> Mode {
        let Link { pattern, exercise, given_interventions, task, .. } = link;
        let name = if is_live(link) {
            let challenge =
                (pattern == CHALLENGES).then(|| (on_demand::later().challenge_name)(link));
            format!("play {}", challenge.unwrap_or_default())
        } else if exercise.is_some() {
            format!("exercise {}", Link { exercise: exercise.clone(), ..Link::of(pattern) })
        } else if link.goal.is_some() {
            let (given_interventions, task) = (given_interventions.clone(), task.clone());
            format!("exercise {}", Link { given_interventions, task, ..Link::of(pattern) })
        } else if let Some(origin) = self.lesson().and_then(|it| Origin::of(it, link)) {
            match origin {
                Origin::Chapter(..) => "story".to_string(),
                Origin::Experiment(experiment) => {
                    format!("experiment {}", experiment.opening_link(pattern))
                }
            }
        } else if current.is_told(pattern) {
            return current.clone();
        } else {
            "story".to_string()
        };
        Mode(format!("{pattern} {name}"))
    }

    /// Whether following `link` from this session, which is in `mode`, is a change for Undo to take
    /// back. Any other link is a visit, from which the browser's Back returns.
    pub fn is_undoable_change(&self, link: &Link, mode: &Mode) -> bool {
        let is_closing =
            self.story().shows_closing_page() || link.cursor_event.as_deref() == Some(END);
        let has_own_text = !link.notes.is_empty() && link.notes != self.link.notes;
        let is_jump = self.live().is_none() && link.same_run(&self.link);
        // A challenge's links differ in their code, and a visit keeps each version within reach.
        link.pattern == self.link.pattern
            && link.pattern != CHALLENGES
            && !(is_closing || has_own_text || is_jump)
            && self.mode_of(link, mode) == *mode
    }
}
