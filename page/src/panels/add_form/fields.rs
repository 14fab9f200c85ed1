//! The labeled fields and the button that all kinds of the form share.

use crate::panel::Panel;
use crate::stage::choices::action;
use crate::stage::menu::duration_form::parse_duration;
use crate::text;
use crate::widgets::field::Select;
use lesson::live::AnyIntervention;
use sim::{Span, Time};
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// The intervention that the fields describe, or the reason why they describe none.
pub type Draft = Result<AnyIntervention, String>;

pub fn labeled(label: &str, control: Html) -> Html {
    html! { <label class="add-field"><span>{ label }</span>{ control }</label> }
}

/// A menu that shows the option `value`, and stores the user's choice in `chosen`.
pub fn menu(id: &str, value: &str, chosen: &UseStateHandle<String>, options: Html) -> Html {
    let chosen = chosen.setter();
    let onchange =
        move |event: Event| chosen.set(event.target_unchecked_into::<HtmlSelectElement>().value());
    html! { <Select id={id.to_string()} word={value.to_string()} {onchange}>{ options }</Select> }
}

pub fn text_field(label: &str, typed: &UseStateHandle<String>) -> Html {
    let set = typed.setter();
    let oninput =
        move |event: InputEvent| set.set(event.target_unchecked_into::<HtmlInputElement>().value());
    let value = typed.to_string();
    labeled(label, html! { <input class="text" autocomplete="off" {value} {oninput} /> })
}

pub fn duration(typed: &str) -> Result<Span, String> {
    parse_duration(typed.trim()).ok_or_else(|| "Enter a time, such as 50 ms or 2 s.".to_string())
}

/// The form around `fields`, whose button adds `draft` at `time` or else at the current moment.
pub fn form(panel: &Panel, draft: Draft, time: Option<Time>, fields: Html) -> Html {
    let session = &panel.session;
    let action = draft.and_then(|intervention| {
        let allowed = session
            .teaching()
            .budget_allows(&intervention)
            .then(|| action(session, &intervention, time));
        allowed.ok_or_else(|| "The exercise does not allow this now.".to_string())
    });
    let obstacle = action.clone().err();
    let send = panel.send.clone();
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        action.iter().for_each(|action| send.emit(action.clone()));
    };
    let label = if session.is_playing() {
        "Add it now".to_string()
    } else {
        format!("Add it at {}", text::time(session.intervention_time()))
    };
    html! {
        <form {onsubmit}>
            { fields }
            <div class="add-submit">
                <button class="button small" data-test="add-it" aria-describedby="add-kind-hint"
                    aria-disabled={obstacle.is_some().then_some("true")}>{ label }</button>
                <p class="hint" id="add-kind-hint">{ obstacle.unwrap_or_default() }</p>
            </div>
        </form>
    }
}
