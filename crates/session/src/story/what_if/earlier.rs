//! Keeps the result of the **What if** card while the chapter's closing parts play their own runs.

use crate::{Move, Session, StoryView};
use course::catalog::Catalog;
use lesson::link::Link;
use std::rc::Rc;

impl StoryView<'_> {
    /// Whether this further run follows a run of its chapter that has a card.
    pub fn has_earlier_what_if(self) -> bool {
        self.left().last_what_if_link().is_some()
    }

    /// Opens that run at its end.
    pub fn earlier_what_if_at_end(self, catalog: &Catalog) -> Option<Session> {
        let link = self.left().last_what_if_link()?;
        Some(
            Session::open_as_written(catalog, Link::clone(link))?.apply(catalog, &Move::End.into()),
        )
    }

    /// Returns the earlier run with a card for `fresh`, which is opened after this session.
    pub(crate) fn earlier_what_if_for(self, fresh: &Session) -> Option<Rc<Link>> {
        let part = fresh.place().further_run()?.written_part;
        let index = fresh.place().chapter_index()?;
        if self.place().chapter_index() != Some(index) {
            let left = self.left().chapters().get(&index)?;
            return left.earlier_what_if.clone().filter(|_| left.link.same_run(&fresh.link));
        }
        let is_later = self.place().further_run().is_none_or(|run| run.written_part < part);
        if is_later && self.has_what_if() {
            return Some(Rc::new(self.link().run_inputs().with_notes_of(self.link())));
        }
        self.left().last_what_if_link().cloned().filter(|link| !link.same_run(&fresh.link))
    }
}
