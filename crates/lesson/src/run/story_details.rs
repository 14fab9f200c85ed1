//! The facts about a run's story for which the released `NarratedPart` has no field: explanations,
//! and whether a request failed.

use super::trace::{NarratedPart, Trace};

#[derive(Clone, Debug, Default)]
pub(crate) struct StoryDetails {
    /// The explanation of each question's answer, by the id of the part that asks.
    pub(crate) explanations: Vec<(&'static str, String)>,
    /// Number of parts that are first tellings of `Lesson::beats`. They have the lowest places.
    pub(crate) declared: u32,
    pub(crate) has_failed_request: bool,
    pub(crate) experiment_stops: &'static str,
}

impl Trace {
    /// Returns the pattern's `stops.txt`. It loads with the adaptive story, and is empty before.
    #[doc(hidden)]
    pub fn experiment_stops(&self) -> &'static str {
        self.story.experiment_stops
    }

    /// Returns the reason for the answer to the question of `part`, if the pattern gives one.
    #[doc(hidden)]
    pub fn explanation(&self, part: &NarratedPart) -> Option<&str> {
        let (_, reason) = self.story.explanations.iter().find(|(id, _)| *id == part.name)?;
        Some(reason)
    }

    /// Whether `part` is the first telling of one of `Lesson::beats`.
    #[doc(hidden)]
    pub fn is_declared(&self, part: &NarratedPart) -> bool {
        part.place < self.story.declared
    }

    /// Whether the story's ending reports a request that failed or was never answered.
    #[doc(hidden)]
    pub fn has_failed_request(&self) -> bool {
        self.story.has_failed_request
    }
}
