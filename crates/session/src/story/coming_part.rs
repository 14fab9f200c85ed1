//! Names a story part while playback is still on its way there, so that the reader knows what to
//! watch. The part's question, and the cues that assert something, wait until playback arrives.

use crate::{Guess, StoryView};
use lesson::SceneOptions;
use lesson::run::trace::StoryPart;

/// The end of an `at` value such as `12.next`: event 12, on the way to the next part.
const UNDER_WAY: &str = ".next";

/// Returns the event of an `at` value such as `12.next`.
pub(crate) fn event_under_way(text: &str) -> Option<u32> {
    text.strip_suffix(UNDER_WAY)?.parse().ok()
}

impl StoryView<'_> {
    /// Returns the `at` value that opens this event with the coming part, if one is shown.
    pub(crate) fn moment_under_way(self) -> Option<String> {
        // The page opens any event between two parts that way.
        if !self.is_playing() && self.is_between_parts() {
            return None;
        }
        self.coming_stop().map(|_| format!("{}{UNDER_WAY}", self.cursor()))
    }

    /// Returns the index of the stop that playback is heading for. Returns `None` at rest, and if
    /// that stop could give away the answer to a question that the reader has taken a guess at.
    pub(crate) fn coming_stop(self) -> Option<usize> {
        let is_under_way = self.is_playing() || self.playhead().is_paused_midway();
        if !is_under_way || !self.follows_story() || self.is_entering_further_run() {
            return None;
        }
        let event = self.next_stop();
        let is_decided_on_the_way = |part: &StoryPart| {
            let answer = part.question.as_ref().and_then(|question| question.revealed_answer);
            matches!(self.reading().guesses().get(part.name), Some(Guess::Chose(_)))
                && answer.is_some_and(|(_, decided)| self.cursor() < decided && decided <= event)
        };
        if event <= self.cursor() || self.trace().parts.iter().any(is_decided_on_the_way) {
            return None;
        }
        self.stops().iter().position(|stop| stop.event == event)
    }

    /// Returns the id of the first part of the [coming stop](Self::coming_stop).
    pub(crate) fn coming_part(self) -> Option<&'static str> {
        let index = self.coming_stop()?;
        Some(self.stops()[index].parts.first()?.name)
    }

    /// Returns the scene's display options on the way to a part: its highlights, its layout, and
    /// those of its other cues that are set already.
    pub(crate) fn coming_direction(self) -> Option<SceneOptions> {
        let mut direction = self.scene_options_at(self.next_stop(), self.coming_part()?);
        let present =
            self.scene_options_at(self.cursor(), self.part_now().map_or("", |part| part.name));
        let layouts = self.lesson()?.story()?.layout_cues();
        direction.cues.retain(|cue| layouts.contains(cue) || present.cues.contains(cue));
        Some(direction)
    }
}
