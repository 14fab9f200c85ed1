//! The "Share" button, which copies the link at once, and the layout of its dialog.
//!
//! The dialog is a native modal dialog, so the browser keeps the focus inside it. Pressing Escape
//! or clicking outside closes the dialog, and the browser then restores the focus. Links and
//! exports use the session as it was when the dialog opened.

mod embed;
pub mod files;
pub mod links;

use crate::browser::adopt_styles;
use crate::drawer::{Place, shown_place, use_drawer};
use crate::exercise::editor::is_custom_exercise;
use crate::lazy::{Lazy, LazyView};
use crate::panel::Panel;
use crate::widgets::icon::icon;
use embed::EmbedCode;
use links::{Copied, Field, Shared};
use session::SharedView;
use web_sys::{Element, HtmlDialogElement};
use yew::prelude::*;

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
    let (open, copied) = (use_state(|| None::<Shared>), use_state(|| None::<Copied>));
    let (dialog, drawer) = (use_node_ref(), use_drawer());
    use_effect_with((open.is_some(), dialog.clone()), |(is_open, dialog)| {
        if let (true, Some(dialog)) = (is_open, dialog.cast::<HtmlDialogElement>()) {
            adopt_styles(include_str!("style.css"));
            let _ = dialog.show_modal();
        }
    });
    let on_copied = use_callback(copied.setter(), |result, copied| copied.set(Some(result)));
    // Browsers allow the copy only during the click.
    let share = {
        let (open, on_copied) = (open.setter(), on_copied.clone());
        Callback::from(move |shared: Shared| {
            let address = shared.address();
            open.set(Some(shared));
            Field::Link.copy(&address, &on_copied);
        })
    };
    let onclick = {
        let session = panel.session.clone();
        share.reform(move |_: MouseEvent| {
            let place = drawer.as_ref().and_then(|drawer| shown_place(drawer, &session));
            let view = SharedView::of(&session, place.map(Place::text));
            Shared { session: session.clone(), view, is_at_moment: true }
        })
    };
    let onclose = {
        let (open, copied) = (open.setter(), copied.setter());
        move |_: Event| {
            open.set(None);
            copied.set(None);
        }
    };
    let close = use_callback(dialog.clone(), |(), dialog| {
        dialog.cast::<HtmlDialogElement>().iter().for_each(HtmlDialogElement::close);
    });
    let on_backdrop = {
        let close = close.clone();
        move |event: MouseEvent| {
            if event.target_unchecked_into::<Element>().tag_name() == "DIALOG" {
                close.emit(());
            }
        }
    };
    html! {
        <div class="share">
            <button class="button share-button" data-test="share" aria-haspopup="dialog"
                aria-expanded={open.is_some().to_string()} {onclick}>{ "Share" }</button>
            <dialog ref={dialog} class="sharing" aria-label="Share" data-test="shared" {onclose}
                onclick={on_backdrop}>
                if let Some(shared) = (*open).clone() {
                    <Menu {shared} copied={*copied} {share} {on_copied} {close} {open_editor} />
                }
            </dialog>
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct MenuProps {
    shared: Shared,
    /// The result of the latest copy, once the browser has answered.
    copied: Option<Copied>,
    /// Shows and copies another link.
    share: Callback<Shared>,
    on_copied: Callback<Copied>,
    close: Callback<()>,
    open_editor: Callback<()>,
}

#[component]
fn Menu(props @ MenuProps { shared, copied, share, close, .. }: &MenuProps) -> Html {
    let remark = use_context::<Remark>();
    let toggled = Shared { is_at_moment: !shared.is_at_moment, ..shared.clone() };
    let again = shared.clone();
    let embed = html! { <EmbedCode shared={shared.clone()} on_copied={&props.on_copied} /> };
    let url = Shared { is_at_moment: true, ..shared.clone() }.address();
    let files = html! { <Lazy view={LazyView::Files(shared.session.clone(), url)} /> };
    html! {
        <div class="inside">
            <div class="title">
                <h2 aria-live="polite" data-test="share-title">{ title(*copied) }</h2>
                <button class="button square small bare" aria-label="Close" data-test="share-close"
                    onclick={close.reform(|_: MouseEvent| ())}>{ icon("cross") }</button>
            </div>
            <p class="hint" role="status" data-test="copy-status">
                if copied.is_some_and(|it| it.is_refused) {
                    { "The browser does not let the page copy, so the text is selected for you." }
                }
            </p>
            { Field::Link.view(shared.address()) }
            <div class="moment">
                <label>
                    <input type="checkbox" data-test="at-moment" checked={shared.is_at_moment}
                        onchange={share.reform(move |_: Event| toggled.clone())} />
                    { "Open at this moment" }
                </label>
                if copied.is_some_and(|it| it.is_refused || it.field != Field::Link) {
                    <button class="quiet" data-test="copy-link"
                        onclick={share.reform(move |_: MouseEvent| again.clone())}>
                        { "Copy link" }</button>
                }
            </div>
            if let Some(Remark(text)) = remark {
                <p class="hint" data-test="share-remark">{ text }</p>
            }
            { fold("Embed in a page", "embed-fold", embed) }
            { fold("Save as a file", "save-fold", files) }
            { prepare_button(props) }
        </div>
    }
}

fn title(copied: Option<Copied>) -> Html {
    match copied {
        None => html! { "Share" },
        Some(Copied { field, is_refused: true }) => {
            html! { <>{ field.name() }{ " not copied" }</> }
        }
        Some(Copied { field, .. }) => html! { <>{ icon("check") }{ field.name() }{ " copied" }</> },
    }
}

fn fold(summary: &'static str, test: &'static str, content: Html) -> Html {
    html! {
        <details name="share">
            <summary class="share-row" data-test={test}>{ summary }{ icon("down") }</summary>
            { content }
        </details>
    }
}

fn prepare_button(MenuProps { shared, close, open_editor, .. }: &MenuProps) -> Html {
    // Notes and exercises need a finished run.
    if shared.session.live().is_some() || crate::owner::tab().is_assessed() {
        return html! {};
    }
    let is_custom = is_custom_exercise(&shared.session);
    let label = if is_custom { "Edit this exercise" } else { "Prepare this run for others" };
    // The editor cannot take the focus until the modal dialog is closed.
    let close = close.clone();
    let onclick = open_editor.reform(move |_: MouseEvent| close.emit(()));
    html! {
        <button class="share-row" data-test="prepare" {onclick}>{ label }{ icon("next") }</button>
    }
}
