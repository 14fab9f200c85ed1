//! The "Your interventions" section of the exercise editor, where the author marks each
//! intervention as "Given" or "Solution". The author can mark the interventions one by one or all
//! at once.
//!
//! An intervention marked "Given" is already in the run when students start. An intervention marked
//! "Solution" is left out of the students' link.

use super::controls::remove_button;
use super::drafts::Form;
use crate::text::{capitalize, time};
use lesson::run::trace::{InterventionSource, PlannedIntervention};
use session::draft::Role;
use session::{Action, Edit};
use yew::prelude::*;

const ROLES: [(Role, &str, &str); 2] =
    [(Role::Given, "Given", "given"), (Role::Solution, "Solution", "solution")];

pub(super) fn roles(form: &Form) -> Html {
    let session = &form.panel.session;
    let roles = form.draft.roles(&session.link);
    let own = session.trace.interventions.iter().filter_map(|planned| match planned.source {
        InterventionSource::Link(index) => {
            Some(item(form, index, planned, *roles.get(index as usize)?))
        }
        InterventionSource::Script(_) | InterventionSource::Given(_) => None,
    });
    let mut interventions = session.trace.interventions.iter();
    let is_scripted = interventions
        .any(|planned| matches!(planned.source, InterventionSource::Script(_)) && !planned.skipped);
    let all = |role: Role, label: &'static str, test: &'static str| {
        let onclick =
            form.on(move |draft, session, _: MouseEvent| draft.set_all_roles(&session.link, role));
        html! { <button class="inline" data-test={test} {onclick}>{ label }</button> }
    };
    html! {
        <>
            <h3 id="make-roles" tabindex="-1">{ "Your interventions" }</h3>
            if roles.is_empty() {
                <p class="hint">{ "You have not intervened yet. Click a node or a message in the \
                    run to set up the exercise and to solve it." }</p>
            } else {
                <p class="hint">{ "Students start with the given ones. Your solution stays out of \
                    the link." }</p>
                <ul class="own-acts" data-test="roles">{ for own }</ul>
            }
            if roles.len() > 1 {
                <div class="row spaced">
                    { all(Role::Given, "Make all given", "make-keep") }
                    { all(Role::Solution, "Make all the solution", "make-all-solution") }
                </div>
            }
            if is_scripted {
                <p class="hint">{ "The story's own requests and faults are also given. " }
                    <button class="inline" data-test="make-skip-script"
                        onclick={form.panel.on(Edit::SkipScript)}>{ "Remove them" }</button></p>
            }
        </>
    }
}

fn item(form: &Form, index: u32, planned: &PlannedIntervention, current_role: Role) -> Html {
    let text = capitalize(&planned.text);
    let button = |(role, label, test): (Role, &'static str, &'static str)| {
        let onclick = form.on(move |draft, session, _: MouseEvent| {
            draft.set_role(&session.link, index as usize, role);
        });
        html! {
            <button class="chip" aria-pressed={(role == current_role).to_string()}
                data-test={format!("role-{test}-{index}")} {onclick}>{ label }</button>
        }
    };
    let remove = form.panel.send.reform(move |()| Action::Edit(Edit::Remove(index)));
    html! {
        <li>
            <span class="grow">
                <span class="soft">{ planned.time.map(time) }</span>{ " " }{ text.clone() }
            </span>
            <span class="segments" role="group" aria-label={text.clone()}>
                { for ROLES.map(button) }</span>
            { remove_button(format!("Remove: {text}"), "#make-roles", remove) }
        </li>
    }
}
