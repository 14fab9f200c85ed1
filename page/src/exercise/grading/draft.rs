//! Offers the worksheet builder's draft for grading. An empty form uses it unasked, and any other
//! only after a confirmation. Until then, the marking has no copy of the draft's answer keys.

use super::{Grading, Input, Msg};
use crate::owner::tab;
use course::worksheet::Worksheet;
use saved_work::ownership::Work;
use yew::html::Scope;
use yew::prelude::*;

/// Returns the builder's draft, if it is current and can be handed out and graded.
pub(super) fn load() -> Option<Worksheet> {
    let sheet = tab().builder_draft();
    let has_tasks = sheet.items.iter().any(|item| item.kind.is_graded());
    let is_current = !tab().is_outdated(&Work::Builder);
    (is_current && has_tasks && sheet.problems().is_empty()).then_some(sheet)
}

impl Grading {
    /// Puts the draft into the form, unless that has other tasks.
    pub(super) fn default_to_draft(&mut self) {
        if let Some(file) =
            self.draft.as_ref().filter(|_| self.lacks_tasks()).map(Worksheet::to_file)
        {
            self.change(|inputs| inputs.worksheet_or_links = file);
        }
    }

    /// The notice that names the draft, unless the form has it.
    pub(super) fn draft_offer(&self, link: &Scope<Grading>) -> Html {
        let Some(draft) = &self.draft else { return Html::default() };
        let file = draft.to_file();
        let assigned = Worksheet::from_draft(&self.desk.marking.inputs.worksheet_or_links).ok();
        let title = &draft.title;
        let text = match assigned {
            Some(sheet) if sheet == *draft => return Html::default(),
            Some(sheet) if sheet.title == *title => {
                format!("The worksheet builder has another version of “{title}”.")
            }
            _ if self.lacks_tasks() => format!(
                "You built “{title}” in this browser. Grading uses it, unless you enter something \
                 else."
            ),
            _ => format!("You built “{title}” in this browser, but the form has other work."),
        };
        let onclick = link.callback(move |_| Msg::Input(Input::Offered(file.clone())));
        html! {
            <p class="notice ask" data-test="mark-draft">
                <span>{ text }</span>
                <button class="button small" {onclick}>{ "Use that worksheet" }</button>
            </p>
        }
    }
}
