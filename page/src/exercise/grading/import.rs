//! The row above the grades in which the lecturer chooses the class list's columns for the totals
//! and the feedback, decides about missing work and earlier grades, and saves that list.

use super::files::{Place, feedback};
use super::{Export, Grading, Msg};
use crate::text::capitalize;
use grading::marking::MarkedGradebook;
use grading::{Gradebook, Grader, ImportReport, Policy, TargetColumns};
use web_sys::HtmlSelectElement;
use yew::html::Scope;
use yew::prelude::*;

impl Grading {
    /// Returns the chosen columns. The usual column takes the place of one that the list lacks.
    pub(super) fn targets(&self, grader: &Grader) -> TargetColumns {
        let usual = grader.moodle_targets();
        let Some(mut chosen) = self.desk.marking.inputs.targets.clone() else { return usual };
        let is_missing = |heading: &String| grader.target_headings().all(|it| it != heading);
        if chosen.total.as_ref().is_some_and(is_missing) {
            chosen.total = usual.total;
        }
        if chosen.feedback.as_ref().is_some_and(is_missing) {
            chosen.feedback = usual.feedback;
        }
        chosen
    }

    /// Describes the import, once a column is chosen. The error is a message for the user.
    pub(super) fn import_report(
        &self,
        grader: &Grader,
        marked: &MarkedGradebook,
    ) -> Option<Result<ImportReport, String>> {
        let targets = Some(self.targets(grader)).filter(|it| *it != TargetColumns::default())?;
        let feedback = |at| feedback(grader, marked, &self.desk.marking.marks, at, None);
        Some(grader.import_report(&marked.book, &targets, &feedback))
    }

    pub(super) fn import(
        &self,
        link: &Scope<Grading>,
        grader: &Grader,
        marked: &MarkedGradebook,
        report: Option<&Result<ImportReport, String>>,
    ) -> Html {
        let targets = self.targets(grader);
        let has_columns = grader.target_headings().next().is_some();
        let is_ready = report.is_some_and(Result::is_ok);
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
        let lacks_work = marked.book.students.iter().any(|it| !it.has_work());
        html! {
            <div class="row import">
                if has_columns {
                    <b>{ "For Canvas or Moodle" }</b>
                    <label>{ "Totals into " }
                        { select("mark-total-column", |it| &mut it.total) }</label>
                    <label>{ "Feedback into " }
                        { select("mark-feedback-column", |it| &mut it.feedback) }</label>
                    <button class={classes!("button", is_ready.then_some("primary"))}
                        data-test="save-import"
                        onclick={link.callback(|_| Msg::Save(Export::Import))}>
                        { "Save list for import" }</button>
                    <span class="hint" role="status">{ self.status_of(Place::Import) }</span>
                }
                <span class="row requests">
                    if has_columns || lacks_work {
                        { self.request(link, "Give 0 for missing work", "mark-zero-missing",
                            |it| &mut it.zeroes_missing) }
                    }
                    if has_columns {
                        { self.request(link, "Replace grades", "mark-replace",
                            |it| &mut it.replaces_grades) }
                    }
                </span>
                { notes(report, &marked.book) }
            </div>
        }
    }

    /// A checkbox for one `field` of the policy.
    fn request(
        &self,
        link: &Scope<Grading>,
        label: &'static str,
        test: &'static str,
        field: fn(&mut Policy) -> &mut bool,
    ) -> Html {
        let mut toggled = self.policy;
        let checked = *field(&mut toggled);
        *field(&mut toggled) = !checked;
        html! {
            <label><input type="checkbox" data-test={test} {checked}
                onchange={link.callback(move |_| Msg::Policy(toggled))} />{ label }</label>
        }
    }
}

/// The description of the import, or the reason why there is none. Until a column is chosen, it
/// names the students without work.
fn notes(report: Option<&Result<ImportReport, String>>, book: &Gradebook) -> Html {
    let warning = |text: &String| {
        html! { <p class="notice warn" data-test="import-warning"><span>{ text }</span></p> }
    };
    match report {
        None => book.missing_work_warnings().iter().map(warning).collect(),
        Some(Ok(ImportReport { summary, warnings, .. })) => html! {
            <>
                <p class="summary" role="status" data-test="import-summary">{ summary }</p>
                { for warnings.iter().map(warning) }
            </>
        },
        Some(Err(why)) => html! {
            <p class="notice bad" role="alert" data-test="import-error">
                <span>{ format!("{}.", capitalize(why)) }</span></p>
        },
    }
}
