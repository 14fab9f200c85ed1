//! The picture of a step in free play. `reducer/steps.rs` takes the step.

use crate::PlaybackView;
use lesson::{SceneOptions, live};

impl PlaybackView<'_> {
    /// Whether this is a live run that a step has led to.
    pub fn is_live_after_step(self) -> bool {
        self.live().is_some() && self.free_play().follows_step() && !self.is_playing()
    }

    pub(crate) fn is_challenge(self) -> bool {
        self.link().pattern == challenges::PATTERN_NAME
    }

    /// Returns the display options of a step's scene.
    pub(super) fn step_direction(self) -> SceneOptions {
        if self.live().is_none() {
            return self.story().scene_options();
        }
        SceneOptions {
            cues: [live::LIVE_SCENE_CUE].into_iter().chain(self.free_play().cue()).collect(),
            ..SceneOptions::default()
        }
    }

    /// Whether no time has passed since the current event.
    pub(crate) fn is_at_event(self) -> bool {
        self.intervention_time() == self.trace().record(self.cursor()).time
    }
}
