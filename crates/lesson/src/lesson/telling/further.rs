//! Declares a further run, and lists its parts among those of its chapter.
//!
//! # Adding a part to a released chapter
//!
//! Stored links count the parts of a chapter's own run, so it gains parts only at its end or in
//! further runs. Links name a part of a further run by its id, as in `note=chapter.2.same-query`.
//!
//! 1. Write the part before the last one of an existing further run, or declare a run with
//!    `Further::unplaced`. A part may ask a question that the next part of the same run answers.
//! 2. Give a new run a subtitle that says what differs, with `Further::opening_with`. If it begins
//!    like the run before it, skip to the difference with `Further::starting_after`.
//! 3. List the part in `crates/saved_work/src/progress/added_parts.rs`, which renumbers bookmarks.
//! 4. Regenerate the golden files, which give **Continue** the new count.

use super::{OTHER_RUN_EVENT, ScriptOverride, Telling, WritePartsFn, intern_label};
use crate::lesson::Lesson;

/// One or more parts that are shown in a run of their own, such as the remedy for their chapter's
/// problem.
pub struct Further<L: Lesson> {
    pub(super) id: &'static str,
    pub(super) entry: Entry,
    pub(super) tell: WritePartsFn<L>,
    pub(super) scripts: &'static [ScriptOverride<L>],
    pub(super) opening: Option<&'static str>,
    pub(super) start: Option<u32>,
}

/// The way from a chapter into a further run.
pub(super) struct Entry {
    event: u32,
    button: &'static str,
    pub query: &'static str,
    /// The id of the chapter's own part that follows it, if any does.
    next: Option<&'static str>,
}

impl<L: Lesson> Further<L> {
    /// Creates a further run, whose function ends with a part with this `id`. `event` is that
    /// part's place in the chapter's own run, which bookmarks store. Earlier parts have no place
    /// there, so adding one moves no stored link.
    pub const fn new(
        id: &'static str,
        event: u32,
        button: &'static str,
        query: &'static str,
        tell: WritePartsFn<L>,
    ) -> Self {
        Further {
            id,
            entry: Entry { event, button, query, next: None },
            tell,
            scripts: &[],
            opening: None,
            start: None,
        }
    }

    /// Creates a further run without a place in the chapter's own run. It can be added to a
    /// chapter without moving a stored link.
    pub const fn unplaced(
        id: &'static str,
        button: &'static str,
        query: &'static str,
        tell: WritePartsFn<L>,
    ) -> Self {
        Further::new(id, OTHER_RUN_EVENT, button, query, tell)
    }

    /// Lists an [unplaced](Self::unplaced) run before this part of the unchanged chapter.
    pub const fn before(mut self, part: &'static str) -> Self {
        self.entry.next = Some(part);
        self
    }

    /// Sets the [scripts for other settings](super::Plot::scripts_for_settings).
    pub const fn with_script_overrides(self, scripts: &'static [ScriptOverride<L>]) -> Self {
        Further { scripts, ..self }
    }

    /// Sets the subtitle with which the run begins to play. It states what differs from the run
    /// before it, and does not give away the result.
    pub const fn opening_with(self, statement: &'static str) -> Self {
        Further { opening: Some(statement), ..self }
    }

    /// Lets the unchanged run begin to play after this event, and so skip what the reader has seen
    /// already. The [opening statement](Self::opening_with) has to say what that was.
    pub const fn starting_after(self, event: u32) -> Self {
        Further { start: Some(event), ..self }
    }
}

impl Entry {
    /// Adds the parts of the further run `told` to the chapter with this number, each with the
    /// button that opens it.
    pub fn append(&self, chapter: &mut Telling, number: usize, told: Telling) {
        let first = told.parts.first().expect("a further run tells its own link").id;
        let last = told.parts.len() - 1;
        for (index, mut part) in told.parts.into_iter().enumerate() {
            let mut query = format!("{}&at={}", self.query, part.event);
            // Without a note, the link would show the part that has a place.
            if index < last && self.event != OTHER_RUN_EVENT {
                query += &format!("&note=chapter.{number}.{first}");
            }
            part.run_buttons.insert(0, (self.button, intern_label(query)));
            part.event = if index < last { OTHER_RUN_EVENT } else { self.event };
            let next = chapter.parts.iter().position(|it| Some(it.id) == self.next);
            chapter.parts.insert(next.unwrap_or(chapter.parts.len()), part);
        }
    }
}
