//! Relates a session to a worksheet: the item that it shows, and the answer that it gives.

use super::Session;
use super::view_state::exactly;
use crate::exercise::Words;
use crate::lesson::Catalog;
use crate::link::Link;
use crate::worksheet::{Answer, Item, Kind, Worksheet};

impl Session {
    /// Returns the index of the item that this run belongs to. If several fit, it prefers `opened`,
    /// the item that the student opened last.
    pub fn worksheet_item(
        &self,
        sheet: &Worksheet,
        student: &str,
        opened: Option<usize>,
    ) -> Option<usize> {
        let shows = |at: &usize| sheet.items.get(*at).is_some_and(|it| self.shows(it, student));
        opened.into_iter().chain(0..sheet.items.len()).find(shows)
    }

    fn shows(&self, item: &Item, student: &str) -> bool {
        match &item.kind {
            Kind::Exercise(_) => item.is_attempted_by(&self.hand_in(), student),
            Kind::Chapter(link) | Kind::Run(link) if link.pattern != self.link.pattern => false,
            Kind::Chapter(link) | Kind::Run(link) => {
                // The notes identify a run even after the student has changed it.
                let has_notes = !link.notes.is_empty() && link.notes == self.link.notes;
                let (params, commands) = (&self.declared.params, &self.declared.commands);
                let link = exactly(params, commands, &self.trace, link.clone());
                let is_same = link.notes == self.link.notes && link.same_experiment(&self.link);
                self.exercise.is_none() && (has_notes || is_same)
            }
            Kind::Choice { .. } | Kind::Text { .. } => false,
        }
    }

    /// Returns the answer that this session gives to its [item](Session::worksheet_item): a solution,
    /// or that the student has reached the end. Returns `None` until then.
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

    /// Whether this run solves the worksheet's copy of the exercise. The session's own copy comes
    /// from the address, where a locked setting may have been edited.
    fn solves(&self, catalog: &Catalog, task: &Link) -> bool {
        let Some(exercise) = catalog.exercise(task) else { return false };
        let (params, commands) = (&self.declared.params, &self.declared.commands);
        let words = Words { params, commands, cast: &self.trace.cast };
        exercise.judge(&self.link, &self.trace, &words).is_solved()
    }
}
