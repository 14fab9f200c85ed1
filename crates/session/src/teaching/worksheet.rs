//! Finds the worksheet item that the current run belongs to, and decides whether the student has
//! completed it. An exercise must be solved. A chapter or a run must be watched up to the teacher's
//! last note. Without notes, a chapter needs its last part, a run its end, and free play an action.
//! A chapter includes its further runs and the student's changes.
//!
//! A worksheet is a list of items that a teacher hands out.

use crate::opening::short_link;
use crate::story::origin::Origin;
use crate::{TeachingView, canonical_link};
use course::catalog::Catalog;
use course::worksheet::{Answer, Item, Kind, Worksheet};
use lesson::link::Link;
use lesson::live::is_live;

impl TeachingView<'_> {
    /// Returns the index of the item that this run belongs to. If several fit, it prefers `opened`,
    /// the item that the student opened last.
    pub fn worksheet_item_index(
        self,
        sheet: &Worksheet,
        student: &str,
        opened: Option<usize>,
    ) -> Option<usize> {
        let opened = opened.filter(|at| *at < sheet.items.len());
        let candidates = || opened.into_iter().chain(0..sheet.items.len());
        let continued = opened.filter(|at| self.continues_item(&sheet.items[*at]));
        if continued.is_some() && self.story().is_further_run() {
            return continued;
        }
        let matching = candidates().find(|at| self.matches_item(&sheet.items[*at], student));
        matching.or(continued).or_else(|| candidates().find(|at| self.extends(&sheet.items[*at])))
    }

    fn matches_item(self, item: &Item, student: &str) -> bool {
        if let Kind::Exercise(_) = item.kind {
            return item.is_attempted_by(&self.hand_in_link(), student);
        }
        let Some(link) = self.comparable_link(item) else { return false };
        // If the item's link has notes, they identify its run even after the student has changed
        // the settings or interventions.
        let has_notes = !link.notes.is_empty();
        let is_chapter = matches!(item.kind, Kind::Chapter(_)) && self.is_in_chapter_of(&link);
        has_notes || is_chapter || link.same_run(self.link())
    }

    /// Whether this run is in the same chapter as that of `item`, or both are free play.
    fn continues_item(self, item: &Item) -> bool {
        let Some(link) = self.comparable_link(item) else { return false };
        self.is_in_chapter_of(&link) || (is_live(&link) && self.live().is_some())
    }

    /// Whether this is the free play of `item` with further actions.
    fn extends(self, item: &Item) -> bool {
        self.comparable_link(item).is_some_and(|link| {
            is_live(&link)
                && link.params == self.link().params
                && self.link().interventions.starts_with(&link.interventions)
        })
    }

    /// Returns the canonical link of a chapter or a run that has this run's pattern and notes.
    fn comparable_link(self, item: &Item) -> Option<Link> {
        let (Kind::Chapter(link) | Kind::Run(link)) = &item.kind else { return None };
        let is_comparable = self.exercise().is_none()
            && link.pattern == self.link().pattern
            && link.notes == self.link().notes;
        let (params, commands) = (&self.declared().params, &self.declared().commands);
        let lesson = self.lesson().filter(|_| is_comparable)?;
        let full = short_link::expanded(lesson, link).unwrap_or_else(|| link.clone());
        Some(canonical_link(params, commands, self.trace(), full))
    }

    fn is_in_chapter_of(self, link: &Link) -> bool {
        let Some((lesson, own)) = self.lesson().zip(self.place().chapter_index()) else {
            return false;
        };
        matches!(Origin::of(lesson, link), Some(Origin::Chapter(index, _)) if index == own)
    }

    /// Returns the student's answer to this session's
    /// [item](crate::TeachingView::worksheet_item_index). For an exercise, it is the solution. For
    /// a chapter or a run, it is `Answer::Seen`. Returns `None` until the student has solved the
    /// exercise or reached the end.
    pub fn worksheet_answer(self, catalog: &Catalog, item: &Item, student: &str) -> Option<Answer> {
        if let Kind::Exercise(_) = item.kind {
            let is_solved = self.solves(catalog, &item.link_for(student)?);
            return is_solved.then(|| Answer::Solution(Box::new(self.hand_in_link())));
        }
        self.has_seen(item).then_some(Answer::Seen)
    }

    fn has_seen(self, item: &Item) -> bool {
        if let Some(note) = self.reading().notes().last() {
            return self.cursor() >= note.event;
        }
        let is_at_end = self.cursor() == self.trace().last();
        match &item.kind {
            // The closing page has the default chapter's run, whichever chapter led there.
            Kind::Chapter(_) if self.place().is_in_chapter() && self.follows_story() => {
                self.story().ends_chapter() && !self.story().shows_closing_page()
            }
            Kind::Run(link) if self.live().is_some() => {
                is_at_end
                    || self
                        .link()
                        .interventions
                        .iter()
                        .any(|intervention| !link.interventions.contains(intervention))
            }
            _ => self.story().is_at_story_end() || self.story().ends_chapter(),
        }
    }

    /// Returns this run as an unsolved attempt at its exercise, or `None` if the student has not
    /// changed anything. Use it if there is no [answer](crate::TeachingView::worksheet_answer).
    pub fn worksheet_attempt(self) -> Option<Answer> {
        if let Some(code) = course::challenge::hand_in(self.link()) {
            return Some(Answer::attempt(code));
        }
        let has_work =
            self.attempt()?.budget_used.count > 0 || !self.link().interventions.is_empty();
        has_work.then(|| Answer::attempt(self.hand_in_link()))
    }

    /// Whether this run solves the exercise as the worksheet defines it in `task`. The session's
    /// own copy of the exercise is not trusted: it comes from the URL, where the student may have
    /// edited a locked setting.
    fn solves(self, catalog: &Catalog, task: &Link) -> bool {
        let Some(exercise) = catalog.exercise(task) else { return false };
        let vocabulary = self.vocabulary();
        exercise.judge(self.link(), self.trace(), &vocabulary).is_solved()
    }
}
