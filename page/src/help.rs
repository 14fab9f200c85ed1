//! The "Keyboard" help dialog, which opens with its button or the `?` key and ends with a hint
//! about mouse gestures. The list of keys and their descriptions is in `shortcuts.rs`.

use crate::browser::window;
use crate::lazy::{Lazy, LazyView};
use crate::shortcuts::{SHORTCUTS, has_character_keys, toggle_character_keys, use_keys};
use crate::widgets::icon::icon;
use wasm_bindgen::JsCast;
use web_sys::HtmlDialogElement;
use yew::prelude::*;

const DIALOG_ID: &str = "keys";

fn dialog() -> Option<HtmlDialogElement> {
    window().document()?.get_element_by_id(DIALOG_ID)?.dyn_into().ok()
}

/// Opens the page's `Help`.
pub fn open_help() {
    if let Some(dialog) = dialog().filter(|it| !it.open()) {
        let _ = dialog.show_modal();
    }
}

/// The help dialog. The browser traps the focus, closes the dialog on Escape and restores the
/// focus, if an element had it.
#[component]
pub fn Help() -> Html {
    let handler = use_callback((), move |key: String, ()| {
        let is_handled = key == "?";
        if is_handled {
            open_help();
        }
        is_handled
    });
    use_keys(handler);
    let close = |_: MouseEvent| dialog().iter().for_each(HtmlDialogElement::close);
    html! {
        <dialog id={DIALOG_ID} class="sheet" aria-labelledby="keys-title" data-test="keys"
            onclose={|_: Event| crate::focus::ensure()}>
            <div class="title">
                <h2 id="keys-title">{ "Keyboard" }</h2>
                <button class="button square small bare" aria-label="Close" onclick={close}>
                    { icon("cross") }</button>
            </div>
            <Lazy view={LazyView::Shortcuts} />
        </dialog>
    }
}

/// The table of keyboard shortcuts, below the switch for those of one character.
pub fn shortcut_table() -> Html {
    let keys = |names: &[&'static str]| {
        let key = |name: &&'static str| html! { <kbd>{ *name }</kbd> };
        html! { <>{ for names.iter().map(key) }</> }
    };
    html! {
        <>
            <label class="row">
                <input type="checkbox" class="switch" role="switch" data-test="character-keys"
                    aria-describedby="character-keys-hint" checked={has_character_keys()}
                    onchange={|_: Event| toggle_character_keys()} />
                { "Single-key shortcuts" }
            </label>
            <p class="hint" id="character-keys-hint">{ "Letters, digits and symbols, including \
                “?”. To return here, choose Keyboard shortcuts in a pattern's Settings, under \
                “Speed, colors and keys”." }</p>
            <div class="columns">
                { for SHORTCUTS.iter().map(|(title, lines)| html! {
                    <section>
                        <h3>{ *title }</h3>
                        <dl>{ for lines.iter().map(|(names, description)| html! {
                            <div><dt>{ keys(names) }</dt><dd>{ *description }</dd></div>
                        }) }</dl>
                    </section>
                }) }
            </div>
            <p class="hint">{ "Everything else is reached with tab and enter. In the diagram: \
                drag to move it, turn the wheel to zoom, drag an arrow's head to deliver it \
                earlier or later, shift and click a second event to compare. On the stage: \
                draw a line to split the network, shift and click a second node to \
                compare." }</p>
        </>
    }
}
