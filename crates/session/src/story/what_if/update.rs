//! The page's variant of `Session::update`, in which an edit of a chapter keeps the chapter's
//! requests, the selection, and the card about a changed setting.

use crate::opening::target_text;
use crate::{Action, Session};
use course::catalog::Catalog;

impl Session {
    /// Like [`Session::update`], but opens the [link with a fault](Session::link_with_fault) in
    /// place of an edit. In free play, a step can also let time pass. It needs the chunk `later`.
    pub fn update_keeping_chapter(&self, catalog: &Catalog, action: Action) -> Session {
        if let Action::Step(by) = action
            && let Some(next) = self.stepped_live(catalog, by)
        {
            return next;
        }
        if self.exercise.is_some() {
            return self.update_solving(catalog, action);
        }
        let next = match self.link_with_fault(catalog, &action) {
            Some(link) => self.update(catalog, Action::Open(link.into())).with_selection_of(self),
            None => self.update(catalog, action),
        };
        if next.has_other_faults_than(self) { next.with_older_change_of(self) } else { next }
    }

    fn with_selection_of(self, earlier: &Session) -> Session {
        let text = earlier.link.select.as_ref();
        let selected = text.and_then(|text| target_text::read(&self.trace, text));
        self.with_selection(selected)
    }

    fn has_other_faults_than(&self, earlier: &Session) -> bool {
        (self.has_what_if() || earlier.has_what_if())
            && self.link.interventions != earlier.link.interventions
            && self.link.params == earlier.link.params
            && self.link.origin() == earlier.link.origin()
    }
}
