//! Controls that the sections of the exercise editor share: drop-down lists, error messages, remove
//! buttons and "Suggest from my run". If a click makes a button disappear, the button moves the
//! keyboard focus to another element.

use crate::browser::focus;
use crate::widgets::icon::icon;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// Returns the text of the input or text area that fired `event`.
pub(super) fn value(event: &Event) -> String {
    let text = event.target().and_then(|it| js_sys::Reflect::get(&it, &"value".into()).ok());
    text.and_then(|text| text.as_string()).unwrap_or_default()
}

/// Whether the checkbox that fired `event` is checked.
pub(super) fn checked(event: &Event) -> bool {
    event.target_unchecked_into::<HtmlInputElement>().checked()
}

/// A button that removes its own row. Because the button disappears too, it moves the focus to the
/// element that matches the CSS selector `next`.
pub(super) fn remove_button(label: String, next: &'static str, remove: Callback<()>) -> Html {
    let onclick = remove.reform(move |_: MouseEvent| _ = focus(next));
    html! {
        <button class="button square small bare" aria-label={label.clone()} title={label}
            data-test="remove" {onclick}>{ icon("cross") }</button>
    }
}

/// The error below a field, if it has one.
pub(super) fn problem(text: Option<String>) -> Html {
    html! { if let Some(text) = text { <p class="problem" data-test="problem">{ text }</p> } }
}

/// The hint below the suggested goals or budget. Its `text` says where the suggestions came from.
///
/// Once the author has edited the list, `reset` is given, and a button replaces the hint. The
/// button restores the suggestions. `next` is the CSS selector of the element that then gets the
/// focus.
pub(super) fn suggestion(
    text: &'static str,
    reset: Option<Callback<()>>,
    next: &'static str,
) -> Html {
    match reset {
        None => html! { <p class="hint">{ text }</p> },
        Some(reset) => html! {
            <p class="hint">
                <button class="inline" data-test="suggest"
                    onclick={reset.reform(move |_: MouseEvent| _ = focus(next))}>
                    { "Suggest from my run" }</button>
            </p>
        },
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct SelectProps {
    pub label: String,
    pub test_id: &'static str,
    /// The value and the text of each option.
    pub options: Vec<(&'static str, String)>,
    pub chosen: String,
    pub choose: Callback<String>,
}

/// A `<select>` that always shows `chosen`, even if that is not one of its options.
#[component]
pub(super) fn Select(
    SelectProps { label, test_id: test, options, chosen, choose }: &SelectProps,
) -> Html {
    let list = use_node_ref();
    {
        // Set the value after every render, because browsers ignore the `selected` attribute of an
        // option once the user has changed the selection.
        let (list, chosen) = (list.clone(), chosen.clone());
        use_effect(move || {
            if let Some(list) = list.cast::<HtmlSelectElement>() {
                list.set_value(&chosen);
            }
        });
    }
    let option = |value: &str, text: &str| {
        html! { <option value={value.to_string()}>{ text }</option> }
    };
    html! {
        <select ref={list} aria-label={label.clone()} data-test={*test}
            onchange={choose.reform(|event: Event| value(&event))}>
            { for options.iter().map(|(value, text)| option(value, text)) }
            if options.iter().all(|(value, _)| value != chosen) { { option(chosen, chosen) } }
        </select>
    }
}
