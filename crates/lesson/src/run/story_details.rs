//! The facts about a run's story as a whole, such as whether its ending reports a failed request.

use super::trace::{StoryPart, Trace};
use crate::DerivedFact;

type DeriveFacts = fn(&Trace) -> Option<Vec<DerivedFact>>;

#[derive(Clone, Debug, Default)]
pub(crate) struct StoryDetails {
    /// Number of parts that are first tellings of `Lesson::beats`. They have the lowest places.
    pub(crate) declared: u32,
    pub(crate) has_failed_request: bool,
    pub(crate) experiment_stops: &'static str,
    pub(crate) causes: &'static str,
    pub(crate) condition_names: Option<&'static [&'static str]>,
    pub(crate) derived_facts: Option<DeriveFacts>,
}

impl Trace {
    /// Returns the pattern's `stops.txt`. It loads with the adaptive story, and is empty before.
    pub fn experiment_stops_text(&self) -> &'static str {
        self.story.experiment_stops
    }

    /// Returns the pattern's `causes.txt`, which loads like its stops.
    pub fn causes_text(&self) -> &'static str {
        self.story.causes
    }

    /// Returns the [names](crate::Conditions::names) of the pattern's conditions, which load like
    /// its stops.
    pub fn condition_names(&self) -> Option<&'static [&'static str]> {
        self.story.condition_names
    }

    /// Returns the pattern's [derived facts](crate::Conditions::derived_facts) about this run.
    pub fn derived_facts(&self) -> Vec<DerivedFact> {
        self.story.derived_facts.and_then(|derive| derive(self)).unwrap_or_default()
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
