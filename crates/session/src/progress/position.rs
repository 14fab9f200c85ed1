//! A reader's position in a story, and whether reaching it counts as progress.
//!
//! A position can also be saved as one line of text, which needs none of the JSON code that the
//! page downloads later. The line has the pattern, the part, the number of parts, the kind, the
//! chapter that ends there or `-`, and the link: `quorum 6 20 inside - /quorum?at=2`.

use super::added_parts::renumbered;
use super::{Bookmark, Progress};
use crate::Session;
use crate::link::Link;
use crate::sim::sorted::sort_by_key;
use crate::story::origin::Origin;

#[derive(Copy, Clone, PartialEq, Eq)]
enum Kind {
    /// The first part of a chapter.
    First,
    /// A later part of a chapter.
    Inside,
    /// A part of a changed chapter, which may lack the parts before it.
    Changed,
    /// A part of a story without chapters.
    Story,
    /// The closing page, which only earlier versions have saved.
    End,
}

impl Kind {
    const ALL: [Kind; 5] = [Kind::First, Kind::Inside, Kind::Changed, Kind::Story, Kind::End];

    /// Returns the name that is stored.
    fn name(self) -> &'static str {
        match self {
            Kind::First => "first",
            Kind::Inside => "inside",
            Kind::Changed => "changed",
            Kind::Story => "story",
            Kind::End => "end",
        }
    }
}

pub(crate) struct Position<'a> {
    pattern: &'a str,
    part: u32,
    of: u32,
    kind: Kind,
    /// The index of the chapter whose last part this is.
    ends: Option<usize>,
    /// The link to a chapter's part. Empty outside chapters.
    link: String,
}

impl Position<'_> {
    /// Returns the position of `session`, if it shows a chapter or a pattern's default run. The
    /// summary has none, because it can be opened without reading the story.
    pub(crate) fn of(session: &Session) -> Option<Position<'static>> {
        if session.entered_at == Some(session.cursor) || session.is_closed() {
            return None;
        }
        Position::in_chapter(session).or_else(|| Position::in_default_run(session))
    }

    fn in_chapter(session: &Session) -> Option<Position<'static>> {
        let (part, of) = session.place_in_story()?;
        // A changed chapter may end before its last written part.
        let ends_story = session.ends_chapter() && session.next_chapter().is_none();
        let part = if ends_story { of } else { part };
        let kind = if session.place.has_changed_parts() {
            Kind::Changed
        } else if session.parts_shown() == 1 {
            Kind::First
        } else {
            Kind::Inside
        };
        let is_own = !session.is_further_run() && !session.place.has_changed_parts();
        let link = match bookmarked_link(session).filter(|_| !is_own) {
            Some(link) => link,
            None => Link { at: session.link.at.clone(), ..session.link.experiment() },
        };
        Some(Position {
            pattern: session.declared.about.name,
            part: part as u32,
            of: of as u32,
            kind,
            ends: session.place.chapter_index().filter(|_| session.ends_chapter()),
            link: link.to_string(),
        })
    }

    fn in_default_run(session: &Session) -> Option<Position<'static>> {
        // While a part plays, the page already shows it. Only a chapter also knows the last part
        // that was reached.
        if session.coming_stop().is_some() && session.chapter().is_none() {
            return None;
        }
        let pattern = session.declared.about.name;
        let page = session.page();
        let is_default = session.follows() && Link::of(pattern).same_experiment(&session.link);
        (is_default && page.number > 0).then(|| Position {
            pattern,
            part: page.number as u32,
            of: page.of as u32,
            kind: Kind::Story,
            ends: None,
            link: String::new(),
        })
    }

    /// Returns `lines` with this position appended, or `None` if they have it. The list thus stays
    /// about as long as the stories.
    pub(crate) fn appended_to(&self, lines: &str) -> Option<String> {
        let Position { pattern, part, of, kind, ends, link } = self;
        let ends = ends.map_or_else(|| "-".to_string(), |index| index.to_string());
        let start = format!("{pattern} {part} {of} {} {ends} ", kind.name());
        let is_listed = lines.lines().any(|line| line.starts_with(&start));
        (!is_listed).then(|| format!("{lines}{start}{link}\n"))
    }

    pub(crate) fn parse(line: &str) -> Option<Position<'_>> {
        let words: Vec<&str> = line.split(' ').collect();
        let [pattern, part, of, kind, ends, link] = words[..] else { return None };
        let (part, of) = renumbered(pattern, part.parse().ok()?, of.parse().ok()?);
        Some(Position {
            pattern,
            part,
            of,
            kind: Kind::ALL.into_iter().find(|it| it.name() == kind)?,
            ends: ends.parse().ok(),
            link: link.to_string(),
        })
    }
}

/// Returns the link to the reader's part in the unchanged chapter. The home page knows a chapter
/// only by its own run, or by a note.
fn bookmarked_link(session: &Session) -> Option<Link> {
    let lesson = session.lesson?;
    let link = session.written_part_link()?;
    if session.written_chapter()?.parts[session.written_part()].has_place() {
        return Some(link);
    }
    let note = Origin::of(lesson, &link)?.note(lesson);
    Some(link.with_origin(note))
}

impl Progress {
    pub(super) fn reach(&mut self, position: &Position<'_>) {
        let Position { pattern, part, of, kind, ends, ref link } = *position;
        if matches!(kind, Kind::Story | Kind::End) {
            let is_done = kind == Kind::End || part == of && self.story(pattern).is_some();
            return self.record_part(pattern, (part, of), is_done);
        }
        let known = self.bookmark(pattern).map_or(0, |bookmark| bookmark.part);
        // Following a link into the middle of a chapter does not count as reading up to there.
        let is_next = part <= known.saturating_add(1) || kind == Kind::Changed;
        if is_next || kind == Kind::First {
            self.advance(Bookmark { pattern: pattern.to_string(), part, of, link: link.clone() });
        }
        if let Some(index) = ends.filter(|_| is_next) {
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

    /// Records the positions that were saved as lines.
    pub(crate) fn reach_all(&mut self, lines: &str) {
        let listed: Vec<_> = lines.lines().filter_map(Position::parse).collect();
        let recency = |pattern| listed.iter().rposition(|it| it.pattern == pattern);
        // A part is listed once, even if the reader jumped to it before they read up to it.
        let mut sorted: Vec<_> = listed.iter().collect();
        sort_by_key(&mut sorted, |it| (recency(it.pattern), it.part));
        sorted.into_iter().for_each(|position| self.reach(position));
    }
}
