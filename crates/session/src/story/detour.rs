//! Leads back from a run that a part has opened with one of its buttons, to that part. The example
//! of a setting leads back in the same way, to any run.

use super::experiments;
use crate::StoryView;
use lesson::link::Link;
use lesson::live::is_live;

impl<'s> StoryView<'s> {
    /// Returns the link behind a part's button. `query` is that link without the pattern's name.
    pub fn part_button_link(self, query: &str) -> Link {
        let link = Link::parse(&format!("{}?{query}", self.link().pattern));
        let is_chapter = self.storyboard().is_some_and(|it| it.chapter_of(&link).is_some());
        let lesson = self.lesson().filter(|_| !is_chapter && link.origin().is_none());
        let opening =
            lesson.and_then(|it| Some(experiments::link_to(it, experiments::find(it, &link)?)));
        opening.unwrap_or(link)
    }

    /// Returns the link to the part that opened this run.
    pub fn detour_origin(self) -> Option<&'s Link> {
        self.left().detour_origin().filter(|_| self.follows_story())
    }

    /// Returns the [part that opened this run](Self::detour_origin), once the run has been told.
    pub fn detour_return_link(self) -> Option<&'s Link> {
        self.detour_origin().filter(|_| self.is_at_story_end() && !self.is_playing())
    }

    /// Returns the [part that opened this run](Self::detour_origin), if no part is left to go back
    /// to.
    pub(crate) fn before_detour(self) -> Option<&'s Link> {
        let mut events = self.trace().parts.iter().filter_map(|part| part.trigger_event);
        self.detour_origin().filter(|_| events.all(|event| event >= self.cursor()))
    }

    /// Returns the label of the buttons that lead to [`detour_origin`](Self::detour_origin).
    pub fn way_back_label(self) -> &'static str {
        if self.detour_origin().is_some_and(is_live) {
            "Back to Free play"
        } else {
            "Back to the story"
        }
    }

    pub(crate) fn has_button_for(self, link: &Link) -> bool {
        let mut runs = self.part().into_iter().flat_map(|part| &part.run_buttons);
        runs.any(|(_, query)| self.part_button_link(query).same_run(link))
    }
}
