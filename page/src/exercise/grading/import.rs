//! The row above the grades in which the lecturer chooses the class list's columns for the totals
//! and the feedback, reads what an import would change, and saves that list.

use super::files::{Place, feedback};
use super::{Export, Grading, Msg};
use course::exercise::gradebook::marking::MarkedGradebook;
use course::exercise::gradebook::{Grader, TargetColumns};
use web_sys::HtmlSelectElement;
use yew::html::Scope;
use yew::prelude::*;

impl Grading {
    /// Returns the chosen columns, as long as the list has them, or else the usual ones.
    pub(super) fn targets(&self, grader: &Grader) -> TargetColumns {
        let exists = |heading: &String| grader.target_headings().any(|it| it == heading);
        let is_valid = |it: &TargetColumns| it.total.iter().chain(&it.feedback).all(exists);
        self.targets.clone().filter(is_valid).unwrap_or_else(|| grader.moodle_targets())
    }

    pub(super) fn import(
        &self,
        link: &Scope<Grading>,
        grader: &Grader,
        marked: &MarkedGradebook,
    ) -> Html {
        let targets = self.targets(grader);
        let feedback = |at| feedback(grader, marked, &self.desk.marking.marks, at, None);
        // An invalid choice of columns is reported when the list is saved.
        let warnings = grader.import_warnings(&marked.book, &targets, &feedback);
        let warning = |text: &String| {
            html! { <p class="notice warn" data-test="import-warning"><span>{ text }</span></p> }
        };
        if grader.target_headings().next().is_none() {
            return warnings.iter().map(warning).collect();
        }
        let select = |test: &'static str, field: fn(&mut TargetColumns) -> &mut Option<String>| {
            let (before, chosen) = (targets.clone(), field(&mut targets.clone()).take());
            let onchange = link.callback(move |event: Event| {
                let heading = event.target_unchecked_into::<HtmlSelectElement>().value();
                let mut after = before.clone();
                *field(&mut after) = Some(heading).filter(|it| !it.is_empty());
                Msg::Targets(after)
            });
            html! {
                <select data-test={test} {onchange}>
                    <option value="" selected={chosen.is_none()}>{ "no column" }</option>
                    for heading in grader.target_headings() {
                        <option value={heading.to_string()}
                            selected={chosen.as_deref() == Some(heading)}>{ heading }</option>
                    }
                </select>
            }
        };
        html! {
            <div class="row import">
                <b>{ "For Canvas or Moodle" }</b>
                <label>{ "Totals into " }{ select("mark-total-column", |it| &mut it.total) }</label>
                <label>{ "Feedback into " }
                    { select("mark-feedback-column", |it| &mut it.feedback) }</label>
                <button class="button" data-test="save-import"
                    onclick={link.callback(|_| Msg::Save(Export::Import))}>
                    { "Save list for import" }</button>
                <span class="hint" role="status">{ self.status_of(Place::Import) }</span>
                { for warnings.iter().map(warning) }
            </div>
        }
    }
}
