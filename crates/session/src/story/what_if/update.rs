//! Edits a chapter's run so that it keeps the chapter's requests and the selection.

use crate::opening::target_text;
use crate::{Action, Session};
use course::catalog::Catalog;

impl Session {
    /// Opens the [link with a fault](Session::link_with_fault) in place of an edit. In free play, a
    /// move can also let time pass.
    pub(crate) fn edit_run(&self, catalog: &Catalog, action: Action) -> Session {
        if let Action::MoveBy(by) = action
            && let Some(next) = self.stepped_live(catalog, by)
        {
            return next;
        }
        if self.exercise.is_some() {
            return self.update_solving(catalog, action);
        }
        match self.link_with_fault(catalog, &action) {
            Some(link) => self.apply(catalog, Action::Open(link.into())).with_selection_of(self),
            None => self.apply(catalog, action),
        }
    }

    fn with_selection_of(self, earlier: &Session) -> Session {
        let text = earlier.link.select.as_ref();
        let selected = text.and_then(|text| target_text::read(&self.trace, text));
        self.with_selection(selected)
    }

    pub(crate) fn has_other_faults_than(&self, earlier: &Session) -> bool {
        (self.has_what_if() || earlier.has_what_if())
            && self.link.interventions != earlier.link.interventions
            && self.link.params == earlier.link.params
            && self.link.origin() == earlier.link.origin()
    }
}
