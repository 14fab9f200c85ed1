//! Decides which text speaks, so that only one does: a part's text once its picture has settled,
//! the step's sentence between two parts, and the coming part's title while a range plays.

use crate::StoryView;

/// The text that goes with the picture.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum NarrationSource {
    /// The text of the story's part.
    Part,
    /// The sentence of the current event.
    Step,
    /// The coming part's title, and the subtitles of the range.
    Title,
}

impl StoryView<'_> {
    /// Returns the text that goes with the picture.
    pub fn narration_source(self) -> NarrationSource {
        if !self.follows_story() {
            NarrationSource::Step
        } else if self.is_playing() || self.is_part_still_moving() {
            NarrationSource::Title
        } else if self.is_between_parts() || self.coming_stop().is_some() {
            NarrationSource::Step
        } else {
            NarrationSource::Part
        }
    }

    /// Whether playback has reached a part whose picture is still moving.
    pub fn is_part_still_moving(self) -> bool {
        self.is_in_last_move() && self.follows_story() && self.has_text_at(self.cursor())
    }

    /// Whether the story or a teacher has something to say at `event`.
    pub(crate) fn has_text_at(self, event: u32) -> bool {
        if self.follows_story() { self.stops_at(event) } else { self.has_stopping_note(event) }
    }

    pub(crate) fn is_between_parts(self) -> bool {
        if !self.follows_story() || self.has_text_at(self.cursor()) {
            return false;
        }
        if self.place().is_in_chapter() {
            return true;
        }
        // Other stories have an introduction before their first part, and a result at their end.
        match self.part_now() {
            Some(_) => self.cursor() < self.trace().last(),
            None => self.cursor() > self.intro().max(self.setup()),
        }
    }
}
