//! The top bar of a pattern's page: "Skip to the stage", the logo, the title, the tabs "Story",
//! "Experiments", "Exercises" and "Free play", and the buttons for "Present" (the F key), sharing,
//! help and the theme.

use crate::browser::window;
use crate::help::Help;
use crate::lazy::{Lazy, LazyView};
use crate::panel::Panel;
use crate::shortcuts::use_keys;
use crate::theme::ThemeButton;
use crate::widgets::icon::icon;
use patternscope::session::Action;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

/// A list that can replace the story column.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum ListKind {
    Experiments,
    Exercises,
}

/// The header's state and callbacks.
#[derive(Clone, PartialEq)]
pub struct Modes {
    /// The list being browsed, if any.
    pub browsing: Option<ListKind>,
    pub browse: Callback<Option<ListKind>>,
    pub present: Callback<()>,
    /// Opens the editor of notes and exercises.
    pub open_editor: Callback<()>,
}

/// The top of a pattern's page.
pub fn header(panel: &Panel, modes: &Modes) -> Html {
    let about = panel.session.declared.about;
    html! {
        <header class="top">
            <button class="button skip" data-test="skip" onclick={|_: MouseEvent| focus_stage()}>
                { "Skip to the stage" }</button>
            { brand() }
            <span class="slash" aria-hidden="true">{ "/" }</span>
            <h1 title={about.scenario}>{ about.title }</h1>
            <p class="on-paper mono">{ format!("#{}", panel.session.address()) }</p>
            { mode_tabs(panel, modes) }
            <span class="space"></span>
            <PresentButton present={modes.present.clone()} />
            <Lazy view={LazyView::Share(panel.clone(), modes.open_editor.clone())} />
            <Help />
            <ThemeButton />
        </header>
    }
}

/// The mode tabs.
fn mode_tabs(panel: &Panel, modes: &Modes) -> Html {
    let session = &panel.session;
    let (browsing, free) = (modes.browsing, session.story.is_some());
    let (is_free_play, is_solving) = (free && browsing.is_none(), session.exercise.is_some());
    let is_following = !is_free_play && !is_solving && browsing.is_none();
    let experiments = is_following && session.experiment().is_some();
    // `on_select` is `Ok` for an action to send, or `Err` for a list to show. It is never an error.
    let tab = |label: &'static str,
               test: &'static str,
               is_current: bool,
               on_select: Result<Action, ListKind>| {
        let (send, show) = (panel.send.clone(), modes.browse.clone());
        let onclick = move |_: MouseEvent| {
            show.emit(on_select.as_ref().err().copied());
            if let Ok(action) = &on_select {
                send.emit(action.clone());
            }
        };
        html! {
            <button data-test={test} aria-current={is_current.then_some("page")} {onclick}>{ label }
            </button>
        }
    };
    html! {
        <nav class="modes" aria-label="Ways to learn">
            { tab("Story", "mode-story", is_following && !experiments,
                Ok(if session.is_own_run() { Action::Tell } else { Action::BackToStory })) }
            { tab("Experiments", "mode-experiments",
                experiments || browsing == Some(ListKind::Experiments),
                Err(ListKind::Experiments)) }
            { tab("Exercises", "mode-exercises", browsing == Some(ListKind::Exercises)
                || browsing.is_none() && is_solving && !is_free_play, Err(ListKind::Exercises)) }
            { tab("Free play", "free-play", is_free_play, Ok(Action::Explore)) }
        </nav>
    }
}

#[derive(Properties, Clone, PartialEq)]
struct PresentProps {
    present: Callback<()>,
}

/// The button that starts presentation mode.
#[component]
fn PresentButton(PresentProps { present }: &PresentProps) -> Html {
    let handler = use_callback(present.clone(), |key: String, present| {
        let is_handled = key == "f" || key == "F";
        if is_handled {
            present.emit(());
        }
        is_handled
    });
    use_keys(handler);
    html! {
        <button class="button present" data-test="present" title="For a projector: F"
            onclick={present.reform(|_: MouseEvent| ())}>{ icon("screen") }
            <span>{ "Present" }</span></button>
    }
}

/// Moves the focus past the story to the stage. The usual skip link (`href="#stage"`) would not
/// work, because the page parses the URL fragment as the link to a run.
fn focus_stage() {
    let document = window().document();
    let stage = document.and_then(|it| it.query_selector("[data-test=stage]").ok().flatten());
    if let Some(stage) = stage.and_then(|it| it.dyn_into::<HtmlElement>().ok()) {
        let _ = stage.focus();
    }
}

/// The logo, which links to the home page. Its picture shows two lanes, a request and a reply.
pub fn brand() -> Html {
    html! {
        <a class="brand" href="#/" data-test="brand" aria-label="patternscope: all patterns">
            <svg class="logo" viewBox="0 0 32 32" width="22" height="22" aria-hidden="true">
                <path class="lanes" d="M3 8h26M3 24h26" />
                <path class="there" d="M7 8l8 16" />
                <path class="back" d="M16 24l8-16" />
            </svg>
            <span>{ "patternscope" }</span>
        </a>
    }
}
