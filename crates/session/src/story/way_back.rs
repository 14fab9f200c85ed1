//! Leads back from the first part of a chapter to the previous chapter, as the reader left it.

use super::place::StoryPlace;
use crate::StoryView;
use lesson::link::Link;
use sim::sorted::SortedMap;
use std::rc::Rc;

/// A chapter at its last part.
pub(crate) struct LeftChapter {
    /// The link to that part.
    pub link: Link,
    pub place: StoryPlace,
    pub earlier_what_if: Option<Rc<Link>>,
}

impl StoryView<'_> {
    /// Returns the link to the last part of the previous chapter, if the current chapter's first
    /// part is showing. It has the changes with which the reader left that chapter. At the start
    /// of a run that a part has opened, it leads to that part.
    pub fn previous_chapter_link(self) -> Option<Link> {
        if let Some(link) = self.before_detour() {
            return Some(link.clone());
        }
        let (index, _) = self.chapter().filter(|_| self.follows_story() && self.is_at_start())?;
        let previous = index.checked_sub(1)?;
        let link = match self.left().chapters().get(&previous) {
            Some(left) => left.link.clone(),
            None => {
                let (chapter, pattern) =
                    (self.storyboard()?.chapters[previous], &self.link().pattern);
                match chapter.parts.last()?.further_run(pattern) {
                    Some((link, _)) => link,
                    None => chapter.part_link(pattern, chapter.parts.len() - 1),
                }
            }
        };
        Some(Link { embed: self.link().embed.clone(), ..link })
    }

    /// Whether this run has no earlier part or event for **Back** to go to.
    pub fn is_at_start(self) -> bool {
        let opening = if self.hides_story() { 0 } else { self.trace().opening_event };
        let is_later_part =
            self.follows_story() && self.place().is_in_chapter() && self.parts_shown() > 1;
        self.cursor() <= opening && !is_later_part
    }

    /// Returns the left chapters for a session of the chapter with the index `next`.
    pub(crate) fn chapters_left_for(
        self,
        next: Option<usize>,
    ) -> SortedMap<usize, Rc<LeftChapter>> {
        let mut all = self.left().chapters().clone();
        let Some(index) = self.place().chapter_index() else { return all };
        if next == Some(index) {
            return all;
        }
        if self.ends_chapter() {
            let cursor_event =
                self.link().cursor_event.clone().filter(|_| !self.shows_closing_page());
            let link = Link { cursor_event, ..self.link().run_inputs() }.with_notes_of(self.link());
            let place = self.place().clone();
            let earlier_what_if = self.left().last_what_if_link().cloned();
            all.insert(index, Rc::new(LeftChapter { link, place, earlier_what_if }));
        } else {
            all.remove(&index);
        }
        all
    }
}
