//! The share dialog: links, embed code and exports.
//!
//! It is a native modal dialog, so the browser traps the focus, and restores it when Escape or a
//! click outside closes the dialog. Links and exports use the session as it was when the dialog
//! opened.

use crate::browser::window;
use crate::exercise::editor::is_custom_exercise;
use crate::film::Film;
use crate::panel::Panel;
use crate::save::{self, Format};
use crate::widgets::icon::icon;
use patternscope::link::Link;
use patternscope::session::{Embed, Session};
use patternscope::view::Sheet;
use patternscope::view::svg::Escaped;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, HtmlDialogElement, HtmlInputElement};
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

/// A text that can be copied.
#[derive(Copy, Clone, PartialEq)]
enum CopyKind {
    Moment,
    Start,
    Embed,
}

impl CopyKind {
    fn label(self) -> &'static str {
        match self {
            CopyKind::Moment => "link to this moment",
            CopyKind::Start => "link to the start",
            CopyKind::Embed => "embed code",
        }
    }

    fn text(self, session: &Session, part: Embed) -> String {
        let link = session.share();
        match self {
            CopyKind::Moment => address(&link.address()),
            CopyKind::Start => {
                address(&Link { at: None, select: None, with: None, ..link }.address())
            }
            CopyKind::Embed => embed(session, link, part),
        }
    }
}

/// A button's action and its test id.
type Button = (Effect, &'static str);

#[derive(Copy, Clone, PartialEq)]
enum Effect {
    Copy(CopyKind),
    Save(Format),
}

const LINKS: &[Button] = &[
    (Effect::Copy(CopyKind::Moment), "copy-moment"),
    (Effect::Copy(CopyKind::Start), "copy-start"),
];
const EMBED: &[Button] = &[(Effect::Copy(CopyKind::Embed), "copy-embed")];
const FILES: &[(&str, &[Button])] = &[
    (
        "Diagram",
        &[
            (Effect::Save(Format::Svg(Sheet::Diagram)), "save-diagram-svg"),
            (Effect::Save(Format::Png(Sheet::Diagram)), "save-diagram-png"),
        ],
    ),
    (
        "Stage",
        &[
            (Effect::Save(Format::Svg(Sheet::Stage)), "save-stage-svg"),
            (Effect::Save(Format::Png(Sheet::Stage)), "save-stage-png"),
        ],
    ),
    (
        "Run",
        &[
            (Effect::Save(Format::Json), "save-json"),
            (Effect::Save(Format::Mermaid), "save-mermaid"),
            (Effect::Save(Format::Shiviz), "save-shiviz"),
        ],
    ),
];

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
    let dialog = use_node_ref();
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
            <button class="button primary" data-test="share" aria-haspopup="dialog"
                aria-expanded={if open.is_some() { "true" } else { "false" }} {onclick}>
                { "Share" }
            </button>
            <dialog ref={dialog} class="sharing"
                aria-labelledby="share-title" data-test="shared" {onclose} onclick={close}
                {onkeydown}>
                { menu(&open, open_editor) }
            </dialog>
        </div>
    }
}

/// Blocks the page's shortcuts while the dialog is open.
///
/// After the focused button is removed, key events have a target outside the dialog. Without this
/// hook, the page would consume Escape and the dialog would stay open.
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

fn menu(state: &UseStateHandle<Option<DialogState>>, open_editor: Callback<MouseEvent>) -> Html {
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
            { field("share-embed", "embed-code", CopyKind::Embed, open) }
            { embed_selector(state, open) }
            { row(state, open, "", EMBED) }
            <h3>{ "For a course" }</h3>
            <div class="row">
                <button class="button small" data-test="prepare" onclick={open_editor}>
                    { prepare_label }</button>
            </div>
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

/// A read-only field that selects its text on focus, for copying by hand.
fn field(id: &'static str, test: &'static str, kind: CopyKind, open: &DialogState) -> Html {
    let label = match kind {
        CopyKind::Embed => "Embed code, for another page",
        CopyKind::Moment => "Link to this moment",
        CopyKind::Start => "Link to the start",
    };
    html! {
        <>
            <label for={id}>{ label }</label>
            <input {id} class="text mono" readonly=true onfocus={select_all}
                autofocus={kind != CopyKind::Embed} value={kind.text(&open.session, open.part)}
                data-test={test} />
        </>
    }
}

/// The selector for the view that an embed shows beside the stage.
fn embed_selector(state: &UseStateHandle<Option<DialogState>>, open: &DialogState) -> Html {
    let trace = &open.session.trace;
    let offered = [
        (Embed::Run, "Diagram", true),
        (Embed::Story, "Story", true),
        (Embed::Code, "Algorithm", !trace.algorithm.rows.is_empty()),
        (Embed::Chart, "Chart", !trace.charts.is_empty()),
    ];
    let part = |(part, word, _): (Embed, &'static str, bool)| {
        let (set, next) = (state.setter(), DialogState { part, ..open.clone() });
        html! {
            <button class="chip" aria-pressed={(open.part == part).to_string()}
                data-test={format!("embed-{}", part.word())}
                onclick={move |_: MouseEvent| set.set(Some(next.clone()))}>{ word }</button>
        }
    };
    html! {
        <div class="row" role="group" aria-label="Beside the stage">
            <span class="name">{ "Beside it" }</span>
            { for offered.into_iter().filter(|(.., is_available)| *is_available).map(part) }
        </div>
    }
}

fn row(
    state: &UseStateHandle<Option<DialogState>>,
    open: &DialogState,
    name: &'static str,
    buttons: &'static [Button],
) -> Html {
    let button = |(effect, test): &Button| {
        let (text, label) = match effect {
            Effect::Copy(kind) => (format!("Copy {}", kind.label()), None),
            Effect::Save(file) => (file.name().to_string(), Some(file.label())),
        };
        let (effect, state, open) = (*effect, state.clone(), open.clone());
        let onclick = move |_: MouseEvent| run_effect(effect, &state, &open);
        html! {
            <button class="button small" data-test={*test} aria-label={label} {onclick}>
                { text }
            </button>
        }
    };
    html! {
        <div class="row">
            if !name.is_empty() {
                <span class="name">{ name }</span>
            }
            { for buttons.iter().map(button) }
        </div>
    }
}

fn run_effect(effect: Effect, state: &UseStateHandle<Option<DialogState>>, open: &DialogState) {
    let (state, mut next) = (state.setter(), open.clone());
    let kind = match effect {
        Effect::Copy(kind) => kind,
        Effect::Save(file) => {
            let notify = move |status| state.set(Some(DialogState { status, ..next.clone() }));
            return save::save(&open.session, file, Callback::from(notify));
        }
    };
    if kind != CopyKind::Embed {
        next.link = kind;
    }
    let text = kind.text(&open.session, open.part);
    let shown = text.clone();
    save::copy(
        &text,
        Callback::from(move |copied| {
            let label = kind.label();
            let status = match copied {
                true => format!("The {label} is copied."),
                false => {
                    select(kind, &shown);
                    format!("The browser does not let the page copy. The {label} is selected.")
                }
            };
            state.set(Some(DialogState { status, ..next.clone() }));
        }),
    );
}

/// Selects `text` in its field after the browser refused to copy it, so that the user can copy it
/// by hand. Sets the field's value directly, because the next render has not happened yet.
fn select(kind: CopyKind, text: &str) {
    let id = if kind == CopyKind::Embed { "share-embed" } else { "share-link" };
    let element = window().document().and_then(|document| document.get_element_by_id(id));
    if let Some(field) = element.and_then(|field| field.dyn_into::<HtmlInputElement>().ok()) {
        field.set_value(text);
        let _ = field.focus();
        field.select();
    }
}

fn select_all(event: FocusEvent) {
    let field = event.target().and_then(|target| target.dyn_into::<HtmlInputElement>().ok());
    if let Some(field) = field {
        field.select();
    }
}

/// Returns the page's URL with `link` as its fragment.
fn address(link: &str) -> String {
    let href = window().location().href().unwrap_or_default();
    let page = href.split('#').next().unwrap_or_default();
    format!("{page}#{link}")
}

/// Returns the iframe code for embedding the run. The link omits the run's digest (`run`). The
/// digest only serves to report whether a shared run was reproduced exactly, and an embed shows no
/// such report.
fn embed(session: &Session, link: Link, part: Embed) -> String {
    let link = Link { run: None, embed: Some(part.word().to_string()), ..link };
    let address = address(&link.address());
    let (address, title) = (Escaped(&address), Escaped(session.declared.about.title));
    format!(
        "<iframe src=\"{address}\" width=\"600\" height=\"400\" \
         title=\"{title}, played by patternscope\"></iframe>"
    )
}
