//! The "Students may change" section of the exercise editor, where the author unlocks settings and
//! chooses their starting values.

use super::controls::{problem, value};
use super::drafts::Form;
use lesson::Param;
use yew::prelude::*;

pub(super) fn settings(form: &Form) -> Html {
    let (draft, declared) = (&form.draft, &form.panel.session.declared);
    let is_unlocked = |param: &&Param| draft.starting_value(param.name).is_some();
    let offered =
        declared.params.iter().filter(|it| it.applies(&declared.values) || is_unlocked(it));
    html! {
        <>
            <h3>{ "Students may change" }</h3>
            <details>
                <summary data-test="make-settings">{ "Choose settings" }</summary>
                <div class="row choices">{ for offered.map(|param| chip(form, param)) }</div>
            </details>
            <ul class="cards">
                { for declared.params.iter().filter(is_unlocked).map(|param| row(form, param)) }
            </ul>
        </>
    }
}

fn current_value(form: &Form, param: &Param) -> String {
    param.text(form.panel.session.declared.values.get(param.name))
}

fn chip(form: &Form, param: &Param) -> Html {
    let (name, current) = (param.name, current_value(form, param));
    let onclick = form.on(move |draft, _, _: MouseEvent| match draft.starting_value(name) {
        Some(_) => draft.lock(name),
        None => draft.unlock(name, current.clone()),
    });
    html! {
        <button key={name} class="chip"
            aria-pressed={form.draft.starting_value(name).is_some().to_string()}
            data-test={format!("may-set-{name}")} {onclick}>{ param.label }</button>
    }
}

fn row(form: &Form, param: &Param) -> Html {
    let (name, current) = (param.name, current_value(form, param));
    let start = form.draft.starting_value(name).unwrap_or_default().to_string();
    let oninput = form.on(move |draft, _, event: InputEvent| draft.unlock(name, value(&event)));
    let why = form.draft.setting_problem(&form.panel.session, param);
    let is_changed = why.is_none() && start.trim() != current;
    html! {
        <li key={name}>
            <label class="tick"><span class="grow">{ format!("{} starts at", param.label) }</span>
                <input class="text start" data-test={format!("start-{name}")} autocomplete="off"
                    aria-invalid={why.is_some().to_string()} value={start} {oninput} /></label>
            if is_changed { <p class="hint">{ format!("Your solution sets it to {current}.") }</p> }
            { problem(why) }
        </li>
    }
}
