//! Navigation in a story that has chapters. Finds the current chapter and part, and decides when a
//! chapter ends. Builds the links to the next chapter and back to the story.
//!
//! A chapter is one run with a list of parts. A part is one step of the narration, and is tied to
//! an event of the run. Several parts can share an event, and are then shown one after another. In
//! a link, `at=4.1` is the first part at event 4, and `at=4` is the last.

use super::place::StoryPlace;
use crate::StoryView;
use crate::opening::arrival::MAIN;
use lesson::SceneOptions;
use lesson::link::Link;
use lesson::storyboard::Chapter;
use lesson::telling::ToldPart;
use std::rc::Rc;

impl<'s> StoryView<'s> {
    pub(crate) fn written_chapter(self) -> Option<&'static Chapter> {
        Some(&self.storyboard()?.chapters[self.place().chapter_index()?])
    }

    /// Returns the index of the written part that the chapter's part with this index stands for.
    pub fn written_part_index(self, index: usize) -> Option<usize> {
        self.chapter()?.1.parts.get(index)?.original_index
    }

    /// Returns the index of the latest written part that the reader has reached.
    pub(crate) fn written_part(self) -> usize {
        match self.written_chapter().filter(|_| self.ends_chapter()) {
            Some(chapter) => chapter.parts.len() - 1,
            None => (0..self.parts_shown())
                .rev()
                .find_map(|it| self.written_part_index(it))
                .unwrap_or(0),
        }
    }

    /// Returns the link to the reader's place in the unchanged chapter.
    pub fn written_part_link(self) -> Option<Link> {
        Some(self.written_chapter()?.part_link(&self.link().pattern, self.written_part()))
    }

    /// Says that the reader's changes do not apply here, or will not apply after **Next**.
    pub fn own_settings_note(self) -> Option<&'static str> {
        let is_changed = self.is_changed() && !self.is_playing();
        if is_changed && self.next_chapter().is_some() {
            Some("The next chapter opens with its own settings.")
        } else if is_changed && self.has_next_part_elsewhere() {
            Some("The next part is another run, with its own settings.")
        } else if self.has_earlier_what_if() && !self.is_changed() {
            Some("This part is another run, without your changes. It follows the original chapter.")
        } else if self.left().had_custom_settings() && self.is_further_run() {
            Some("This part is another run, with its own settings.")
        } else if self.left().had_custom_settings()
            && self.part().is_some()
            && self.parts_shown() == 1
        {
            Some("This chapter opens with its own settings.")
        } else {
            None
        }
    }

    /// Returns the link back to the story: to the part that the reader saw last, or to the default
    /// run if the reader has not been in a chapter.
    pub fn story_link(self) -> Link {
        match self.last_part_link() {
            Some(link) => Link { run: None, ..Link::clone(&link) },
            None => Link::of(&self.link().pattern),
        }
    }

    /// Returns the link to the chapter's part that is showing, or else to the one shown last.
    pub(crate) fn last_part_link(self) -> Option<Rc<Link>> {
        if !self.place().is_in_chapter() || self.exercise().is_some() || self.shows_closing_page() {
            return self.left().last_part_link().cloned();
        }
        Some(
            self.reading()
                .return_link()
                .cloned()
                .unwrap_or_else(|| Rc::new(self.settings().own_link())),
        )
    }

    /// Returns the chapter's current part.
    pub fn part(self) -> Option<&'s ToldPart> {
        let (_, chapter) = self.chapter().filter(|_| self.follows_story())?;
        if let Some(id) = self.coming_part() {
            return chapter.parts.iter().find(|part| part.id == id);
        }
        chapter.parts.get(self.parts_shown().checked_sub(1)?)
    }

    /// Returns the chapter that "Next" leads to, once the current chapter has reached its last
    /// part.
    pub fn next_chapter(self) -> Option<&'static Chapter> {
        let (index, _) = self.chapter().filter(|_| self.ends_chapter())?;
        self.storyboard()?.chapters.get(index + 1)
    }

    /// Returns whether the last part of a chapter is showing.
    pub fn ends_chapter(self) -> bool {
        if self.is_entering_further_run() {
            return false;
        }
        // Going to the next chapter opens another link, which drops the notes that a teacher
        // attached to this one. So the chapter does not end until all notes have been shown.
        self.follows_story() && self.is_at_last_part() && self.next_note().is_none()
    }

    fn is_at_last_part(self) -> bool {
        let later = &self.trace().parts[self.parts_shown()..];
        // A teacher's notes keep the reader in the chapter's own run.
        if !self.reading().notes().is_empty() && matches!(self.place(), StoryPlace::Chapter(_)) {
            return later.iter().all(|part| part.trigger_event.is_none());
        }
        self.place().is_in_chapter() && later.is_empty()
    }

    /// Returns a link such as `at=4.1` to the part with this id, if there is one. Returns `None`
    /// for an event's last part, since `at=4` already selects it. A part that is shown in another
    /// run always has a link.
    pub fn link_to_part(self, id: &str) -> Option<Link> {
        let (_, chapter) = self.chapter()?;
        let index = chapter.parts.iter().position(|part| part.id == id)?;
        if let Some(link) = self.link_to_other_run(index) {
            return Some(link);
        }
        let event = self.trace().parts[index].trigger_event?;
        let number = self.trace().parts[..=index]
            .iter()
            .filter(|it| it.trigger_event == Some(event))
            .count();
        let at = (number < self.parts_at(event)).then(|| format!("{event}.{number}"))?;
        Some(Link { cursor_event: Some(at), ..self.link().clone() })
    }

    /// Returns the display options (cues and highlights) that the story gives the scene at this
    /// moment.
    pub fn scene_options(self) -> SceneOptions {
        let at_rest =
            || self.scene_options_at(self.cursor(), self.part().map_or("", |part| part.id));
        self.coming_direction().unwrap_or_else(at_rest)
    }

    /// Returns the scene's display options at `event`. If several story parts share the event,
    /// `part` is the id of the one to use. The default is the first. An event without parts uses
    /// the latest earlier part.
    pub fn scene_options_at(self, event: u32, part: &str) -> SceneOptions {
        let chapter = self.chapter().filter(|_| self.follows_story());
        let Some((storyboard, (_, chapter))) = self.storyboard().zip(chapter) else {
            return SceneOptions::default();
        };
        let (direction, shown) = match self.place().further_run() {
            Some(run) => {
                let shown = run.part_at(self.trace(), event, part);
                let direction = run.scene_options(storyboard, chapter, self.trace(), shown, event);
                (direction, chapter.parts.get(shown.declared_index as usize))
            }
            None => (chapter.scene_options(storyboard, event, part), chapter.part_at(event, part)),
        };
        match shown.filter(|_| self.is_changed()) {
            Some(shown) => self.with_named_nodes(direction, shown),
            None => direction,
        }
    }

    /// Returns the position of the current part, counted from 1 across all chapters, and the total
    /// number of parts.
    pub fn place_in_story(self) -> Option<(usize, usize)> {
        let (index, _) = self.chapter().filter(|_| self.follows_story())?;
        let counts = self.storyboard()?.chapters.iter().map(|chapter| chapter.parts.len());
        Some((counts.clone().take(index).sum::<usize>() + self.written_part() + 1, counts.sum()))
    }

    /// Returns the link that follows the last part of a chapter. It leads to the next chapter or,
    /// after the last chapter, to the story's closing page. An embedded page has no closing page.
    /// The end of a detour leads back to its chapter.
    pub(crate) fn link_after_chapter(self) -> Option<Link> {
        if let Some(link) = self.detour_return_link() {
            return Some(link.clone());
        }
        if !self.ends_chapter() || self.shows_closing_page() {
            return None;
        }
        let pattern = &self.link().pattern;
        match self.next_chapter() {
            Some(next) => Some(Link { embed: self.link().embed.clone(), ..next.link(pattern) }),
            None if self.embedded() => None,
            None => Some(crate::summary_link(pattern)),
        }
    }

    /// Returns the number of the chapter's parts at this event.
    pub(crate) fn parts_at(self, event: u32) -> usize {
        let here = self.parts_on(event);
        if self.place().is_in_chapter() && self.follows_story() { here.count() } else { 0 }
    }

    /// Returns the number of parts at `event` that a link without a part's number skips: 1 if the
    /// last one continues a further run. A chapter with a teacher's notes ends with that part.
    pub(crate) fn sequels_at(self, event: u32) -> usize {
        let is_own_run =
            !self.is_changed() && !self.is_further_run() && self.reading().notes().is_empty();
        let chapter = self.written_chapter().filter(|_| is_own_run && self.parts_at(event) > 1);
        let last = self.trace().parts.iter().rfind(|part| part.trigger_event == Some(event));
        usize::from(
            chapter
                .zip(last)
                .is_some_and(|(it, part)| it.ends_multi_part_run(part.declared_index as usize)),
        )
    }

    /// Parses an `at` value such as `4.1`. Returns the event, and the number of parts at that event
    /// that come after the selected one. A changed run may have lost the part since its link was
    /// stored, and then shows the last part at that event.
    pub(crate) fn parse_part(self, text: &str) -> Option<(u32, usize)> {
        let (event, number) = split_part(text)?;
        let here = self.parts_on(event);
        let is_lost = self.is_changed() && event <= self.trace().last();
        let exists = self.place().is_in_chapter() && (here.count() >= number || is_lost);
        exists.then(|| (event, self.parts_at(event).saturating_sub(number)))
    }

    /// Returns the number of the chapter's parts up to and including the current one.
    pub(crate) fn parts_shown(self) -> usize {
        match self.part_now().filter(|_| self.place().is_in_chapter()) {
            Some(part) => part.declared_index as usize + 1,
            None => self.place().further_run().map_or(0, |run| run.first_part_index + 1),
        }
    }

    /// Returns the link to chapter 1, at the start of a chapter 2 that was not reached from there.
    pub fn first_chapter_link(self) -> Option<Link> {
        let is_at_entrance = self.place().chapter_index() == Some(MAIN)
            && self.has_just_switched_run()
            && !self.is_further_run()
            && self.left().chapters().get(&0).is_none();
        let is_guided = self.is_presented() || !self.reading().notes().is_empty();
        let first = self.storyboard()?.chapters.first().filter(|_| is_at_entrance && !is_guided)?;
        Some(first.link(&self.link().pattern))
    }
}

/// Splits `4.1` into the event (4) and the 1-based position of a part at that event (1).
pub(crate) fn split_part(text: &str) -> Option<(u32, usize)> {
    let (event, number) = text.split_once('.')?;
    Some((event.parse().ok()?, number.parse().ok().filter(|number| *number > 0)?))
}
