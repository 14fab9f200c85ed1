//! Finds the part of a changed run that stands for the one at which the reader was.

use crate::{Session, StoryView};

impl StoryView<'_> {
    /// Returns the index of the part that stands for the one that `earlier` is playing toward. If
    /// this run lacks that part, it is the next that `earlier` had not reached.
    pub(crate) fn coming_counterpart(self, earlier: &Session) -> Option<usize> {
        if self.place().chapter_index() != earlier.place().chapter_index()
            || earlier.story().is_entering_further_run()
        {
            return None;
        }
        let (name, target) = earlier.story().part_under_way()?;
        let parts = &self.trace().parts;
        let mut shown = (0..parts.len()).filter(|index| parts[*index].trigger_event.is_some());
        let origin = earlier.story().written_part_index(target);
        let is_same = |index: &usize| {
            parts[*index].name == name
                || (origin.is_some() && self.written_part_index(*index) == origin)
        };
        let reached = earlier.story().written_part();
        let last_reached =
            shown.clone().rfind(|it| self.written_part_index(*it).is_some_and(|it| it <= reached));
        shown
            .clone()
            .find(is_same)
            .or_else(|| shown.find(|it| last_reached.is_some_and(|last| *it > last)))
    }

    /// Returns the id and the index of the part that playback is on its way to.
    fn part_under_way(self) -> Option<(&'static str, usize)> {
        let is_under_way = self.is_playing() || self.coming_stop().is_some();
        let event = Some(self.next_stop()).filter(|it| is_under_way && *it > self.cursor())?;
        let index = self.trace().parts.iter().position(|part| part.trigger_event == Some(event))?;
        Some((self.trace().parts[index].name, index))
    }

    /// Whether the story shows a question that the run has not decided yet.
    pub(crate) fn is_asking(self) -> bool {
        self.follows_story() && self.panel_content().question.is_some()
    }

    /// Returns the index of the part that has the name of one that is current in `earlier`.
    pub(crate) fn namesake(self, earlier: &Session) -> Option<usize> {
        let current =
            earlier.trace.parts.iter().filter(|part| earlier.story().is_current_part(part));
        let shown = earlier.story().part_now().filter(|_| earlier.place().is_in_chapter());
        shown.into_iter().chain(current).find_map(|part| {
            self.trace()
                .parts
                .iter()
                .position(|it| it.name == part.name && it.trigger_event.is_some())
        })
    }
}
