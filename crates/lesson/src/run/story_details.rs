//! The facts about a run's story as a whole, such as whether its ending reports a failed request.

use super::trace::{StoryPart, Trace};

#[derive(Clone, Debug, Default)]
pub(crate) struct StoryDetails {
    /// Number of parts that are first tellings of `Lesson::beats`. They have the lowest places.
    pub(crate) declared: u32,
    pub(crate) has_failed_request: bool,
    pub(crate) experiment_stops: &'static str,
}

impl Trace {
    /// Returns the pattern's `stops.txt`. It loads with the adaptive story, and is empty before.
    pub fn experiment_stops_text(&self) -> &'static str {
        self.story.experiment_stops
    }

    /// Whether `part` is the first telling of one of `Lesson::beats`.
    pub fn is_declared_part(&self, part: &StoryPart) -> bool {
        part.declared_index < self.story.declared
    }

    /// Whether the story's ending reports a request that failed or was never answered.
    pub fn has_failed_request(&self) -> bool {
        self.story.has_failed_request
    }
}
