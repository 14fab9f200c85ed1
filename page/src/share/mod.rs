//! The "Share" button and the layout of its dialog, including "Prepare this run for others". The
//! page's keyboard shortcuts are blocked while the dialog is open. The buttons for copying and
//! saving are in `buttons.rs`.
//!
//! The dialog is a native modal dialog, so the browser keeps the focus inside it. Pressing Escape
//! or clicking outside closes the dialog, and the browser then restores the focus. Links and
//! exports use the session as it was when the dialog opened.

mod buttons;
mod embed;
mod links;

use crate::browser::window;
use crate::exercise::editor::is_custom_exercise;
use crate::film::Film;
use crate::panel::Panel;
use crate::save::{self};
use crate::widgets::icon::icon;
use buttons::{EMBED, FILES, LINKS, row};
use embed::embed_selector;
use links::{CopyKind, field};
use patternscope::session::{Embed, Session};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, HtmlDialogElement};
use yew::prelude::*;

/// The state of the open dialog.
#[derive(Clone, PartialEq)]
struct DialogState {
    /// The session as it was when the dialog was opened.
    session: Rc<Session>,
    /// The kind of link that is shown.
    link: CopyKind,
    /// The view that an embed shows beside the stage.
    part: Embed,
    /// The status message of the last action.
    status: String,
}

/// A sentence about the content of the links, which a page may provide as a context.
#[derive(Clone, PartialEq)]
pub struct Remark(pub &'static str);

#[derive(Properties, PartialEq)]
pub struct Props {
    pub panel: Panel,
    /// Opens the editor of notes and exercises.
    pub open_editor: Callback<()>,
}

/// The button, and the dialog that it opens.
#[component]
pub fn Share(Props { panel, open_editor }: &Props) -> Html {
    let open = use_state(|| None::<DialogState>);
    let (dialog, remark) = (use_node_ref(), use_context::<Remark>());
    use_block_shortcuts(open.is_some());
    {
        let dialog = dialog.clone();
        use_effect_with(open.is_some(), move |open| {
            if let (true, Some(dialog)) = (open, dialog.cast::<HtmlDialogElement>()) {
                let _ = dialog.show_modal();
            }
        });
    }
    let onclick = {
        let (open, session) = (open.clone(), panel.session.clone());
        move |_: MouseEvent| {
            let session = session.clone();
            let (link, part) = (CopyKind::Moment, Embed::Run);
            open.set(Some(DialogState { session, link, part, status: String::new() }));
        }
    };
    let onclose = {
        let open = open.clone();
        move |_: Event| open.set(None)
    };
    // Close on a click on the backdrop or on the close button.
    let close = {
        let dialog = dialog.clone();
        move |event: MouseEvent| {
            let element = event.target().and_then(|target| target.dyn_into::<Element>().ok());
            let closes = element.is_some_and(|element| {
                element.tag_name() == "DIALOG" || element.closest("[data-close]").is_ok_and(is_some)
            });
            if let (true, Some(dialog)) = (closes, dialog.cast::<HtmlDialogElement>()) {
                dialog.close();
            }
        }
    };
    // The editor cannot take the focus until the modal dialog is closed.
    let open_editor = {
        let dialog = dialog.clone();
        open_editor.reform(move |_: MouseEvent| {
            if let Some(dialog) = dialog.cast::<HtmlDialogElement>() {
                dialog.close();
            }
        })
    };
    // Disable the page's shortcuts in the dialog, but keep the browser's default handling.
    let onkeydown = |event: KeyboardEvent| event.stop_propagation();
    html! {
        <div class="share">
            <button class="button share-button" data-test="share" aria-haspopup="dialog"
                aria-expanded={if open.is_some() { "true" } else { "false" }} {onclick}>
                { "Share" }
            </button>
            <dialog ref={dialog} class="sharing"
                aria-labelledby="share-title" data-test="shared" {onclose} onclick={close}
                {onkeydown}>
                { menu(&open, open_editor, remark) }
            </dialog>
        </div>
    }
}

/// Blocks the page's shortcuts while the dialog is open.
///
/// The dialog stops its own key events. But if a render removes the button that has the focus, key
/// events target an element outside the dialog. Without this hook, the page would then consume
/// Escape, and the dialog would stay open.
#[hook]
fn use_block_shortcuts(is_open: bool) {
    use_effect_with(is_open, |is_open| {
        let blocker = |event: KeyboardEvent| {
            let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
            let inside = target.and_then(|target| target.closest("dialog").ok().flatten());
            if inside.is_none() {
                event.stop_propagation();
            }
        };
        let blocker = is_open.then(|| Closure::<dyn FnMut(KeyboardEvent)>::new(blocker));
        if let Some(blocker) = &blocker {
            let blocker = blocker.as_ref().unchecked_ref();
            let _ = window().add_event_listener_with_callback_and_bool("keydown", blocker, true);
        }
        move || {
            if let Some(blocker) = blocker {
                let blocker = blocker.as_ref().unchecked_ref();
                let _ =
                    window().remove_event_listener_with_callback_and_bool("keydown", blocker, true);
            }
        }
    });
}

fn is_some(element: Option<Element>) -> bool {
    element.is_some()
}

fn menu(
    state: &UseStateHandle<Option<DialogState>>,
    open_editor: Callback<MouseEvent>,
    remark: Option<Remark>,
) -> Html {
    let Some(open) = state.as_ref() else {
        return Html::default();
    };
    let prepare_label = if is_custom_exercise(&open.session) {
        "Edit this exercise"
    } else {
        "Prepare this run for others: exercise, notes"
    };
    let rows = FILES.iter().map(|(name, buttons)| row(state, open, name, buttons));
    html! {
        <div class="inside">
            <div class="title">
                <h2 id="share-title">{ "Share" }</h2>
                <button class="button square small" aria-label="Close" data-close=""
                    data-test="share-close">{ icon("cross") }</button>
            </div>
            { field("share-link", "shared-link", open.link, open) }
            { row(state, open, "", LINKS) }
            if let Some(Remark(text)) = remark {
                <p class="hint" data-test="share-remark">{ text }</p>
            }
            { field("share-embed", "embed-code", CopyKind::Embed, open) }
            { embed_selector(state, open) }
            { row(state, open, "", EMBED) }
            // Notes and exercises need a finished run.
            if open.session.live.is_none() && !crate::owner::tab().is_assessed() {
                <h3>{ "For a course" }</h3>
                <div class="row">
                    <button class="button small" data-test="prepare" onclick={open_editor}>
                        { prepare_label }</button>
                </div>
            }
            <h3>{ "Save" }</h3>
            { for rows }
            <Film session={open.session.clone()} />
            <p class="hint">
                <a href="#/your-log" data-test="own-log">{ "Open a log of your own system" }</a>
                { " in the same diagram." }
            </p>
            if let Some(caution) = save::mermaid_warning(&open.session) {
                <p class="hint" data-test="caution">{ caution }</p>
            }
            <p role="status" data-test="share-status">{ &open.status }</p>
        </div>
    }
}
