//! Keeps the reader's place in the story when a setting changes. The place is the story part, even
//! if that part now happens at another time. A question that was pending stays undecided, and no
//! new one opens.

use crate::run::trace::NarratedPart;
use crate::{Guess, Session};
use course::catalog::Catalog;

impl Session {
    /// Returns this session, which has the time of `earlier`, at the place that `earlier` had in
    /// the story.
    pub(super) fn with_place_of(mut self, catalog: &Catalog, earlier: &Session) -> Session {
        if !earlier.follows() || !self.follows() {
            return self;
        }
        if let Some(event) = self.matching_event(catalog, earlier).filter(|it| *it != self.cursor) {
            self = self.with_cursor(event);
        }
        if earlier.is_asking() {
            self.furthest_seen = self.cursor;
        } else if self.chapter.is_none() {
            while let Some(name) = self.question().map(|(part, _)| part.name) {
                self.guesses.insert(name, Guess::Skipped);
            }
        }
        self
    }

    /// Whether the story shows a question that the run has not decided yet.
    pub(super) fn is_asking(&self) -> bool {
        self.follows() && self.page().question.is_some()
    }

    /// Returns the event nearest to the cursor that is in the same part as the cursor of `earlier`.
    /// Returns `None` if this run lacks that part, or if `earlier` was at its end.
    fn matching_event(&self, catalog: &Catalog, earlier: &Session) -> Option<u32> {
        let (_, differs) = self.previous.as_ref()?;
        differs
            .filter(|first| *first <= earlier.cursor && earlier.cursor < earlier.trace.last())?;
        let (old, new) = (earlier.general_parts(catalog), self.general_parts(catalog));
        let old_start =
            old.iter().filter_map(|it| it.at).filter(|at| *at <= earlier.cursor).max()?;
        let mut current = old.iter().filter(|part| part.at == Some(old_start));
        let start = current.find_map(|part| new.iter().find(|it| it.name == part.name)?.at)?;
        if old_start == earlier.cursor {
            return Some(start);
        }
        let answers = new.iter().filter_map(|part| Some(part.predict.as_ref()?.answer?.1));
        let stops =
            new.iter().filter_map(|it| it.at).chain(answers.filter(|_| earlier.is_asking()));
        let end = stops.filter(|at| *at > start).min().map_or(u32::MAX, |next| next - 1);
        Some(self.cursor.clamp(start, end))
    }

    /// Returns the parts that narrate this run without a chapter. Unlike a chapter's, their names
    /// are the same for all settings.
    fn general_parts(&self, catalog: &Catalog) -> Vec<NarratedPart> {
        match catalog.get(&self.link.pattern).filter(|_| self.chapter.is_some()) {
            Some(lesson) => lesson.run(&self.link).beats.clone(),
            None => self.trace.beats.clone(),
        }
    }
}
