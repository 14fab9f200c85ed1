//! The share dialog's buttons: those that copy a link or the embed code and report whether that
//! worked, and the three rows of save buttons, "Diagram", "Stage" and "Run".

use super::DialogState;
use super::links::{CopyKind, select};
use crate::clipboard;
use crate::save::{self, Format};
use patternscope::view::Sheet;
use yew::prelude::*;

/// A button's action and its test id.
type Button = (Effect, &'static str);

#[derive(Copy, Clone, PartialEq)]
pub(super) enum Effect {
    Copy(CopyKind),
    Save(Format),
}

pub(super) const LINKS: &[Button] = &[
    (Effect::Copy(CopyKind::Moment), "copy-moment"),
    (Effect::Copy(CopyKind::Start), "copy-start"),
];
pub(super) const EMBED: &[Button] = &[(Effect::Copy(CopyKind::Embed), "copy-embed")];
pub(super) const FILES: &[(&str, &[Button])] = &[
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

pub(super) fn row(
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
    clipboard::copy(
        &text,
        Callback::from(move |copied| {
            let label = kind.label();
            let status = if copied {
                format!("The {label} is copied.")
            } else {
                select(kind, &shown);
                format!("The browser does not let the page copy. The {label} is selected.")
            };
            state.set(Some(DialogState { status, ..next.clone() }));
        }),
    );
}
