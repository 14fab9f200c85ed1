//! The reader's last place in a lesson. "Continue" opens it, whatever counts as read.
//!
//! It changes with each step, so it is first saved as a line of text among the
//! [positions](super::Position), which needs no JSON: `place quorum 1 3 9 /quorum?at=10`.

use super::Progress;
use serde::{Deserialize, Serialize};

/// A moment of a lesson, with the numbers that the lesson shows there.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Place {
    /// The name of the lesson.
    pub pattern: String,
    /// The index of the chapter.
    pub chapter: usize,
    /// The latest part that was reached, counted from 1.
    pub part: usize,
    /// The number of parts.
    pub of: usize,
    /// The link to the moment, with the reader's changes.
    pub link: String,
}

impl Place {
    /// Returns `lines` with this place at their end, and without an earlier one in its lesson.
    pub(crate) fn appended_to(&self, lines: &str) -> String {
        let Place { pattern, chapter, part, of, link } = self;
        let start = format!("place {pattern} ");
        let others = lines.split_inclusive('\n').filter(|line| !line.starts_with(&start));
        format!("{}{start}{chapter} {part} {of} {link}\n", String::from_iter(others))
    }

    pub(crate) fn parse(line: &str) -> Option<Place> {
        let mut words = line.strip_prefix("place ")?.splitn(5, ' ');
        let pattern = words.next()?.to_string();
        let mut number = || words.next()?.parse().ok();
        let (chapter, part, of) = (number()?, number()?, number()?);
        Some(Place { pattern, chapter, part, of, link: words.next()?.to_string() })
    }
}

impl Progress {
    /// Returns the place at which the reader last was in the lesson `name`.
    pub fn place(&self, name: &str) -> Option<&Place> {
        self.places.iter().find(|place| place.pattern == name)
    }

    /// Returns the link at which the lesson `name` resumes. Earlier releases saved only a bookmark.
    pub fn resume_link(&self, name: &str) -> Option<&str> {
        Some(self.place(name).map(|it| &it.link).or_else(|| Some(&self.bookmark(name)?.link))?)
    }

    /// Records that the reader is at `place`.
    pub fn move_to(&mut self, place: Place) {
        self.places.retain(|known| known.pattern != place.pattern);
        self.latest = Some(place.pattern.clone());
        self.places.push(place);
    }
}
