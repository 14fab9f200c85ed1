//! Finds the worksheet item that the current run belongs to, and decides whether the student has
//! completed it. An exercise must be solved. A chapter or a run must be watched up to the teacher's
//! last note. Without notes, it must be watched to the end.
//!
//! A worksheet is a list of items that a teacher hands out.

use crate::Session;
use crate::canonical_link;
use crate::link::Link;
use course::catalog::Catalog;
use course::exercise::Vocabulary;
use course::worksheet::{Answer, Item, Kind, Worksheet};

impl Session {
    /// Returns the index of the item that this run belongs to. If several fit, it prefers `opened`,
    /// the item that the student opened last.
    pub fn worksheet_item(
        &self,
        sheet: &Worksheet,
        student: &str,
        opened: Option<usize>,
    ) -> Option<usize> {
        let shows =
            |at: &usize| sheet.items.get(*at).is_some_and(|it| self.matches_item(it, student));
        opened.into_iter().chain(0..sheet.items.len()).find(shows)
    }

    fn matches_item(&self, item: &Item, student: &str) -> bool {
        match &item.kind {
            Kind::Exercise(_) => item.is_attempted_by(&self.hand_in(), student),
            Kind::Chapter(link) | Kind::Run(link) if link.pattern != self.link.pattern => false,
            Kind::Chapter(link) | Kind::Run(link) => {
                // If the item's link has notes, they identify its run even after the student has
                // changed the settings or interventions.
                let notes = link.narrating_notes();
                let has_notes = notes == self.link.narrating_notes();
                let is_identified_by_notes = has_notes && !notes.is_empty();
                let chapter = self.storyboard.and_then(|it| it.chapter_of(link));
                let is_chapter = matches!(item.kind, Kind::Chapter(_))
                    && self.is_changed
                    && chapter.is_some()
                    && chapter == self.chapter;
                let (params, commands) = (&self.declared.params, &self.declared.commands);
                let link = canonical_link(params, commands, &self.trace, link.clone());
                let is_same = has_notes && link.same_experiment(&self.link);
                self.exercise.is_none() && (is_identified_by_notes || is_chapter || is_same)
            }
            Kind::Choice { .. } | Kind::Text { .. } => false,
        }
    }

    /// Returns the student's answer to this session's [item](Session::worksheet_item). For an
    /// exercise, it is the solution. For a chapter or a run, it is `Answer::Seen`. Returns `None`
    /// until the student has solved the exercise or reached the end.
    pub fn worksheet_answer(
        &self,
        catalog: &Catalog,
        item: &Item,
        student: &str,
    ) -> Option<Answer> {
        if let Kind::Exercise(_) = item.kind {
            let is_solved = self.solves(catalog, &item.link_for(student)?);
            return is_solved.then(|| Answer::Solution(Box::new(self.hand_in())));
        }
        let has_ended = match self.notes().last() {
            Some(note) => self.cursor >= note.at,
            None => self.ends_chapter() || self.cursor == self.trace.last(),
        };
        has_ended.then_some(Answer::Seen)
    }

    /// Returns this run as an unsolved attempt at its exercise, or `None` if the student has not
    /// changed anything. Use it if there is no [answer](Session::worksheet_answer).
    #[doc(hidden)]
    pub fn worksheet_attempt(&self) -> Option<Answer> {
        if let Some(code) = course::challenge::hand_in(&self.link) {
            return Some(Answer::attempt(code));
        }
        let has_work = self.attempt()?.spent.count > 0 || !self.link.acts.is_empty();
        has_work.then(|| Answer::attempt(self.hand_in()))
    }

    /// Whether this run solves the exercise as the worksheet defines it in `task`. The session's
    /// own copy of the exercise is not trusted: it comes from the URL, where the student may have
    /// edited a locked setting.
    fn solves(&self, catalog: &Catalog, task: &Link) -> bool {
        let Some(exercise) = catalog.exercise(task) else { return false };
        let (params, commands) = (&self.declared.params, &self.declared.commands);
        let vocabulary = Vocabulary { params, commands, cast: &self.trace.cast };
        exercise.judge(&self.link, &self.trace, &vocabulary).is_solved()
    }
}
