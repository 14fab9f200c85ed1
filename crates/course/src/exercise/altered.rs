//! Detects whether a student's link has changed the definition of its exercise: the goal, the
//! budget of allowed interventions (`may`), or the interventions that it starts with (`given`).
//!
//! The lab always runs such a link with the original definition. So that it can still report the
//! change, it first adds an entry to the link's `goal` parameter. The entry starts with `altered.`
//! and lists the changed parts. In this example, the student has replaced the goal:
//!
//! ```text
//! as handed in:   quorum?exercise=stale-read&goal=least.reads.0
//! as run:         quorum?exercise=stale-read&goal=altered.goal
//! ```

use super::Exercise;
use lesson::link::Link;

/// The prefix of the `goal` entry that lists the altered parts, as in `altered.goal,may`.
const PREFIX: &str = "altered.";
/// The parts that define an exercise, each as its name in a link and its name in messages.
const PARTS: [(&str, &str); 3] =
    [("goal", "goal"), ("may", "budget"), ("given", "given interventions")];

/// The parts of an exercise that a link has changed: one flag each for the goal, the budget and the
/// given interventions.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq)]
pub struct AlteredParts([bool; 3]);

impl AlteredParts {
    /// Returns the changes that are recorded in the link of a run.
    pub fn recorded(link: &Link) -> AlteredParts {
        let record = entries(link).find_map(|entry| entry.strip_prefix(PREFIX)).unwrap_or_default();
        AlteredParts(PARTS.map(|(name, _)| record.split(',').any(|it| it == name)))
    }

    /// Returns the changed parts for a sentence, such as "goal and budget", if there are any.
    pub fn describe(self) -> Option<String> {
        let parts: Vec<&str> = self.changed().map(|(_, label)| label).collect();
        let (last, others) = parts.split_last()?;
        Some(match others {
            [] => (*last).to_string(),
            others => format!("{} and {last}", others.join(", ")),
        })
    }

    fn changed(self) -> impl Iterator<Item = (&'static str, &'static str)> {
        PARTS.into_iter().zip(self.0).filter(|(_, is_changed)| *is_changed).map(|(part, _)| part)
    }

    /// Returns the entry of `goal` that records these changes, if there are any.
    pub fn record(self) -> Option<String> {
        let names: Vec<&str> = self.changed().map(|(name, _)| name).collect();
        (!names.is_empty()).then(|| format!("{PREFIX}{}", names.join(",")))
    }
}

/// Whether an entry of `goal` is a record of changes, and not a goal.
fn is_record(entry: &str) -> bool {
    entry.starts_with(PREFIX)
}

/// Returns `link`'s goals without the record of changes.
pub fn goal_without_change_record(link: &Link) -> Option<String> {
    let goals: Vec<&str> = entries(link).filter(|entry| !is_record(entry)).collect();
    (!goals.is_empty()).then(|| goals.join("~"))
}

fn entries(link: &Link) -> impl Iterator<Item = &str> {
    link.goal.iter().flat_map(|text| text.split('~')).map(str::trim)
}

impl Exercise {
    /// Returns the parts of this exercise that `link` defines differently, or has recorded as
    /// changed.
    pub fn altered_by(&self, link: &Link) -> AlteredParts {
        fn differ<T: PartialEq>(one: &[T], other: &[T]) -> bool {
            one.len() != other.len() || other.iter().any(|it| !one.contains(it))
        }
        let has_goal = goal_without_change_record(link).is_some();
        // A link that has a goal and names no built-in exercise must spell out the whole
        // definition. For such a link, a missing `may` or `given` is a change too.
        let is_complete = has_goal && link.exercise.is_none();
        let defined = Exercise::from_link(link);
        let AlteredParts([goal, may, given]) = AlteredParts::recorded(link);
        AlteredParts([
            goal || has_goal && differ(&defined.goals, &self.goals),
            may || (is_complete || link.budget.is_some()) && differ(&defined.budget, &self.budget),
            given
                || (is_complete || !link.given_interventions.is_empty())
                    && differ(&link.given_interventions, &self.start.given_interventions),
        ])
    }
}
