//! The view below the worksheet's bar: a pattern's run, or a part of a text lesson. It tells the
//! bar which item it shows, and what to save for that item.

use crate::code;
use course::catalog::Catalog;
use course::worksheet::{Answer, Item, Worksheet};
use lesson::link::Link;
use patternscope::guide::text_lessons::worksheet::Position;
use session::Session;
use session::code_grading::challenge_name;
use std::rc::Rc;

#[derive(Clone, PartialEq)]
pub enum Subject {
    Run(Rc<Session>),
    TextLesson(Position),
}

impl Subject {
    /// Whether more than the cursor has changed, so that this may be another item.
    pub(super) fn differs_from(&self, before: &Subject) -> bool {
        let (Subject::Run(now), Subject::Run(before)) = (self, before) else {
            return self != before;
        };
        !Rc::ptr_eq(&now.trace, &before.trace)
            || (&now.link.exercise, &now.link.goal, &now.link.budget, &now.link.notes)
                != (
                    &before.link.exercise,
                    &before.link.goal,
                    &before.link.budget,
                    &before.link.notes,
                )
            || now.link.origin != before.link.origin
    }

    /// Returns the index of the item that it shows. If several fit, it prefers `opened`.
    pub(super) fn item(
        &self,
        sheet: &Worksheet,
        student: &str,
        opened: Option<usize>,
    ) -> Option<usize> {
        match self {
            Subject::Run(session) => {
                session.teaching().worksheet_item_index(sheet, student, opened)
            }
            Subject::TextLesson(position) => position.worksheet_item(sheet, opened),
        }
    }

    /// Returns the answer to `item` if it is solved or seen, or else any attempt.
    pub(super) fn answer(&self, catalog: &Catalog, item: &Item, student: &str) -> Option<Answer> {
        match self {
            Subject::Run(session) => session
                .teaching()
                .worksheet_answer(catalog, item, student)
                .or_else(|| attempt(session)),
            Subject::TextLesson(position) => position.completes_item().then_some(Answer::Seen),
        }
    }

    pub(super) fn address(&self) -> Link {
        match self {
            Subject::Run(session) => session.address(),
            Subject::TextLesson(position) => position.link(),
        }
    }
}

fn attempt(session: &Session) -> Option<Answer> {
    match challenge_name(&session.link) {
        Some(_) => code::attempt(&session.link),
        None => session.teaching().worksheet_attempt(),
    }
}
