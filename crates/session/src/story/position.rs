//! The reader's position in the story, as saved progress records it.

use super::origin::Origin;
use crate::StoryView;
use lesson::link::Link;
use saved_work::progress::{Place, Position, PositionKind};

impl StoryView<'_> {
    /// Returns the reader's position, if this run is a chapter or a pattern's default run. The
    /// summary has none, because it can be opened without reading the story.
    pub(crate) fn position(self) -> Option<Position<'static>> {
        if self.playhead().is_where_retold() || self.shows_closing_page() {
            return None;
        }
        self.position_in_chapter().or_else(|| self.position_in_default_run())
    }

    /// Returns the place that "Continue" would open: this very moment of a chapter.
    pub fn last_place(self) -> Option<Place> {
        let is_read = self.follows_story() && !self.embedded() && !self.shows_closing_page();
        let (chapter, telling) = self.chapter().filter(|_| is_read)?;
        let run = self.link().run_inputs().with_notes_of(self.link());
        (!self.playhead().is_where_retold()).then(|| Place {
            pattern: self.declared().about.name.to_string(),
            chapter,
            part: self.parts_shown().max(1),
            of: telling.parts.len(),
            link: Link { cursor_event: self.link().cursor_event.clone(), ..run }.to_string(),
        })
    }

    fn position_in_chapter(self) -> Option<Position<'static>> {
        let (part, of) = self.place_in_story()?;
        // A changed chapter may end before its last written part.
        let ends_story = self.ends_chapter() && self.next_chapter().is_none();
        let part = if ends_story { of } else { part };
        let kind = if self.place().has_changed_parts() {
            PositionKind::InChangedChapter
        } else if self.parts_shown() == 1 {
            PositionKind::ChapterStart
        } else {
            PositionKind::InsideChapter
        };
        let is_own = !self.is_further_run() && !self.place().has_changed_parts();
        let link = match self.bookmarked_link().filter(|_| !is_own) {
            Some(link) => link,
            None => {
                Link { cursor_event: self.link().cursor_event.clone(), ..self.link().run_inputs() }
            }
        };
        Some(Position {
            pattern: self.declared().about.name,
            part: part as u32,
            total_parts: of as u32,
            kind,
            ends_chapter: self.place().chapter_index().filter(|_| self.ends_chapter()),
            link: link.to_string(),
        })
    }

    fn position_in_default_run(self) -> Option<Position<'static>> {
        // While a part plays, the page already shows it. Only a chapter also knows the last part
        // that was reached.
        if self.coming_stop().is_some() && self.chapter().is_none() {
            return None;
        }
        let pattern = self.declared().about.name;
        let page = self.panel_content();
        let is_default = self.follows_story() && Link::of(pattern).same_run(self.link());
        (is_default && page.stop_number > 0).then(|| Position {
            pattern,
            part: page.stop_number as u32,
            total_parts: page.total_stops as u32,
            kind: PositionKind::InChapterlessStory,
            ends_chapter: None,
            link: String::new(),
        })
    }

    /// Returns the link to the reader's part in the unchanged chapter. The home page knows a
    /// chapter only by its own run, or by a note.
    fn bookmarked_link(self) -> Option<Link> {
        let lesson = self.lesson()?;
        let link = self.written_part_link()?;
        if self.written_chapter()?.parts[self.written_part()].is_in_chapter_run() {
            return Some(link);
        }
        let note = Origin::of(lesson, &link)?.to_note_value(lesson);
        Some(link.with_origin(note))
    }
}
