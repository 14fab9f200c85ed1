//! The text field of a setting. If a typed value is not used as it is, a note floats below the
//! field for a few seconds.

use super::field::Editor;
use gloo_timers::callback::Timeout;
use yew::prelude::*;

/// How long the note stays, in ms.
const NOTE_MS: u32 = 8_000;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub editor: Editor,
    /// The element with the id `{id}-hint` is the field's accessible description.
    pub id: String,
    pub class: &'static str,
}

/// The field, and its note.
#[component]
pub fn TypedSetting(Props { editor, id, class }: &Props) -> Html {
    // The number of entries whose note has not expired.
    let entries = use_state(|| 0);
    use_effect_with(*entries, {
        let entries = entries.setter();
        move |count| {
            let timer = (*count > 0).then(|| Timeout::new(NOTE_MS, move || entries.set(0)));
            move || drop(timer)
        }
    });
    let onchange = {
        let (editor, entries) = (editor.clone(), entries.clone());
        move |event: Event| {
            editor.enter(&event.target_unchecked_into());
            entries.set(*entries + 1);
        }
    };
    let input = use_node_ref();
    // A `value` property would undo the typing at each render, such as when the note expires.
    use_effect_with(
        (
            editor.param.text(editor.value()),
            editor.panel.session.solving.refusal_reason().map(String::from),
        ),
        {
            let input = input.clone();
            move |(text, _)| {
                if let Some(input) = input.cast::<web_sys::HtmlInputElement>() {
                    input.set_value(text);
                }
            }
        },
    );
    let session = &editor.panel.session;
    let is_noted = *entries > 0 && session.changes.rejected_value_setting() == editor.param.name;
    html! {
        <>
            <input ref={input} type="text" class={*class} id={id.clone()} autocomplete="off"
                aria-describedby={format!("{id}-hint")} {onchange} />
            <span class="setting-note" aria-live="polite">
                if let Some(note) = session.changes.rejected_value_reason().filter(|_| is_noted) {
                    <span data-test="setting-note">{ note }</span>
                }
            </span>
        </>
    }
}
