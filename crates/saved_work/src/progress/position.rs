//! A reader's position in a story, and whether reaching it counts as progress.
//!
//! A position can also be saved as one line of text, which needs none of the JSON code that the
//! page downloads later. The line has the pattern, the part, the number of parts, the kind, the
//! chapter that ends there or `-`, and the link: `quorum 6 20 inside - /quorum?at=2`.

use super::added_parts::renumbered;
use super::{Bookmark, Place, Progress};
use sim::sorted::sort_by_key;

/// The kind of part at a [`Position`].
#[derive(Copy, Clone, PartialEq, Eq)]
pub enum PositionKind {
    /// The first part of a chapter.
    ChapterStart,
    /// A later part of a chapter.
    InsideChapter,
    /// A part of a changed chapter, which may lack the parts before it.
    InChangedChapter,
    /// A part of a story without chapters.
    InChapterlessStory,
    /// The closing page, which only earlier versions have saved.
    ClosingPage,
}

impl PositionKind {
    const ALL: [PositionKind; 5] = [
        PositionKind::ChapterStart,
        PositionKind::InsideChapter,
        PositionKind::InChangedChapter,
        PositionKind::InChapterlessStory,
        PositionKind::ClosingPage,
    ];

    /// Returns the name that is stored.
    fn name(self) -> &'static str {
        match self {
            PositionKind::ChapterStart => "first",
            PositionKind::InsideChapter => "inside",
            PositionKind::InChangedChapter => "changed",
            PositionKind::InChapterlessStory => "story",
            PositionKind::ClosingPage => "end",
        }
    }
}

/// A part of a story that the reader has reached.
pub struct Position<'a> {
    pub pattern: &'a str,
    /// The part, counted from 1 through all chapters.
    pub part: u32,
    /// The total number of parts.
    pub total_parts: u32,
    pub kind: PositionKind,
    /// The index of the chapter whose last part this is.
    pub ends_chapter: Option<usize>,
    /// The link to a chapter's part. Empty outside chapters.
    pub link: String,
}

impl Position<'_> {
    /// Returns `lines` with this position appended, or `None` if they have it. The list thus stays
    /// about as long as the stories.
    pub(crate) fn appended_to(&self, lines: &str) -> Option<String> {
        let Position { pattern, part, total_parts, kind, ends_chapter, link } = self;
        let ends_chapter = ends_chapter.map_or_else(|| "-".to_string(), |index| index.to_string());
        let start = format!("{pattern} {part} {total_parts} {} {ends_chapter} ", kind.name());
        let is_listed = lines.lines().any(|line| line.starts_with(&start));
        (!is_listed).then(|| format!("{lines}{start}{link}\n"))
    }

    pub(crate) fn parse(line: &str) -> Option<Position<'_>> {
        let words: Vec<&str> = line.split(' ').collect();
        let [pattern, part, total_parts, kind, ends, link] = words[..] else { return None };
        let (part, total_parts) =
            renumbered(pattern, part.parse().ok()?, total_parts.parse().ok()?);
        Some(Position {
            pattern,
            part,
            total_parts,
            kind: PositionKind::ALL.into_iter().find(|it| it.name() == kind)?,
            ends_chapter: ends.parse().ok(),
            link: link.to_string(),
        })
    }
}

impl Progress {
    /// Records that the reader is at `position`, if that counts as progress.
    pub fn reach(&mut self, position: &Position<'_>) {
        let Position { pattern, part, total_parts: of, kind, ends_chapter, ref link } = *position;
        if matches!(kind, PositionKind::InChapterlessStory | PositionKind::ClosingPage) {
            let is_done =
                kind == PositionKind::ClosingPage || part == of && self.story(pattern).is_some();
            return self.record_part(pattern, (part, of), is_done);
        }
        let known = self.bookmark(pattern).map_or(0, |bookmark| bookmark.part);
        // Following a link into the middle of a chapter does not count as reading up to there.
        let is_next = part <= known.saturating_add(1) || kind == PositionKind::InChangedChapter;
        if is_next || kind == PositionKind::ChapterStart {
            self.advance(Bookmark { pattern: pattern.to_string(), part, of, link: link.clone() });
        }
        if let Some(index) = ends_chapter.filter(|_| is_next) {
            self.record_chapter(pattern, index);
        }
        // The last part finishes a story that was begun, even if the reader has skipped parts.
        let was_done = self.story(pattern).is_some_and(|story| story.done);
        if part == of && known > 0 && !was_done {
            // The story's entry counts only the default run's parts, so its count must not rise.
            self.record_part(pattern, (1, of), true);
        }
    }

    /// Sets the bookmark of its pattern, unless the present one is as far.
    pub(super) fn advance(&mut self, bookmark: Bookmark) {
        if self.bookmark(&bookmark.pattern).is_none_or(|known| known.part < bookmark.part) {
            self.bookmarks.retain(|known| known.pattern != bookmark.pattern);
            self.bookmarks.push(bookmark);
        }
    }

    /// Records the positions and the places that were saved as lines.
    pub(crate) fn reach_all(&mut self, lines: &str) {
        let listed: Vec<_> = lines.lines().filter_map(Position::parse).collect();
        let recency = |pattern| listed.iter().rposition(|it| it.pattern == pattern);
        // A part is listed once, even if the reader jumped to it before they read up to it.
        let mut sorted: Vec<_> = listed.iter().collect();
        sort_by_key(&mut sorted, |it| (recency(it.pattern), it.part));
        sorted.into_iter().for_each(|position| self.reach(position));
        // Until a visit is recorded, the order of the bookmarks says the same.
        if let Some(last) = listed.last().filter(|_| self.latest.is_some()) {
            self.visit(last.pattern);
        }
        lines.lines().filter_map(Place::parse).for_each(|place| self.move_to(place));
    }
}
