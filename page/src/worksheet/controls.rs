//! Text fields and helpers that the worksheet views share. One warns that the browser is not saving
//! the work. Another cleans up and shortens file names.

use crate::browser::window;
use crate::owner::tab;
use lesson::text::capitalize;
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

/// Turns an error message from the library into a sentence, with a capital letter and a period.
pub fn sentence(why: &str) -> String {
    format!("{}.", capitalize(why).trim_end_matches('.'))
}

/// Formats a count with its noun: "1 point", "2 points".
pub fn pluralize(count: usize, noun: &str) -> String {
    format!("{count} {noun}{}", if count == 1 { "" } else { "s" })
}

/// Returns the full URL of a link that starts with `/`.
pub fn url(link: &str) -> String {
    let href = window().location().href().unwrap_or_default();
    format!("{}#{link}", href.split('#').next().unwrap_or_default())
}

/// Returns a `.txt` file name made of the words in `parts`: in lower case, joined by hyphens and
/// cut to 80 characters.
pub fn file_name(parts: &str) -> String {
    let parts = parts.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
    let name: String =
        parts.collect::<Vec<_>>().join("-").to_lowercase().chars().take(80).collect();
    format!("{name}.txt")
}

/// Turns a callback that takes text into an `oninput` handler for an `<input>`.
pub fn on_input(set: &Callback<String>) -> Callback<InputEvent> {
    set.reform(|event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value())
}

/// Turns a callback that takes text into an `oninput` handler for a `<textarea>`.
pub fn on_text_area(set: &Callback<String>) -> Callback<InputEvent> {
    set.reform(|event: InputEvent| event.target_unchecked_into::<HtmlTextAreaElement>().value())
}

/// A labeled single-line text field. It has no `maxlength`, because that would silently truncate
/// pasted text.
pub fn text_field(label: &str, name: &'static str, value: &str, set: &Callback<String>) -> Html {
    html! {
        <label class="labeled">{ label }
            <input class="text" type="text" autocomplete="off" data-field={name} data-test={name}
                value={value.to_string()} oninput={on_input(set)} />
        </label>
    }
}

/// A labeled field for several lines.
pub fn text_area(
    label: &'static str,
    name: &'static str,
    value: &str,
    set: &Callback<String>,
) -> Html {
    html! {
        <label class="labeled">{ label }
            <textarea class="text" rows="2" data-field={name} data-test={name}
                value={value.to_string()} oninput={on_text_area(set)} />
        </label>
    }
}

/// A paragraph that a user wrote, with its line breaks. Renders nothing for an empty text.
pub fn user_text(text: &str) -> Html {
    html! { if !text.is_empty() { <p class="written" dir="auto">{ text }</p> } }
}

/// A warning that ends with `advice`, shown only if saving to the browser's storage has failed.
pub fn storage_warning(advice: &'static str) -> Html {
    html! {
        if tab().has_failed_write() {
            <p class="notice warn" role="alert" data-test="not-saved">
                { "This browser is not saving your work, so a reload would lose it. " }
                { advice }</p>
        }
    }
}
