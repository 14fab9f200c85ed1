//! The top bar of a pattern's page: "Skip to the stage", the logo, the title, the tabs "Story",
//! "Experiments", "Exercises" and "Free play", and the buttons for the search, "Present" (the F
//! key), sharing, help and the theme.

use crate::app::navigate;
use crate::browser::window;
use crate::help::Help;
use crate::lazy::{Lazy, LazyView};
use crate::panel::Panel;
use crate::shortcuts::use_keys;
use crate::theme::ThemeButton;
use crate::widgets::icon::icon;
use patternscope::guide::search;
use patternscope::session::{Action, Session};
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
            { search_button() }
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
    let (browsing, free) = (modes.browsing, session.live.is_some());
    let (is_free_play, is_solving) = (free && browsing.is_none(), session.exercise.is_some());
    let is_following = !is_free_play && !is_solving && browsing.is_none();
    let experiments = is_following && session.experiment().is_some();
    let tab = |label: &'static str, test: &'static str, is_current: bool, mode: Mode| {
        let (panel, show) = (panel.clone(), modes.browse.clone());
        let onclick = move |_: MouseEvent| {
            show.emit(if let Mode::List(list) = mode { Some(list) } else { None });
            match mode {
                Mode::Story if !free && panel.session.experiment().is_some() => {
                    navigate(&panel.session.story_link());
                }
                Mode::Story => panel.send.emit(Action::BackToStory),
                Mode::FreePlay if !free => open_free_play(&panel.session),
                Mode::FreePlay | Mode::List(_) => {}
            }
        };
        html! {
            <button data-test={test} aria-current={is_current.then_some("page")} {onclick}>{ label }
            </button>
        }
    };
    html! {
        <nav class="modes" aria-label="Ways to learn">
            { tab("Story", "mode-story", is_following && !experiments, Mode::Story) }
            { tab("Experiments", "mode-experiments",
                experiments || browsing == Some(ListKind::Experiments),
                Mode::List(ListKind::Experiments)) }
            { tab("Exercises", "mode-exercises", browsing == Some(ListKind::Exercises)
                || browsing.is_none() && is_solving && !is_free_play,
                Mode::List(ListKind::Exercises)) }
            { tab("Free play", "free-play", is_free_play, Mode::FreePlay) }
        </nav>
    }
}

/// The destination of a tab.
#[derive(Copy, Clone)]
enum Mode {
    Story,
    List(ListKind),
    FreePlay,
}

/// Opens free play, where the learner left it, through the address, which loads its code.
fn open_free_play(session: &Session) {
    if let Some(link) = session.free_play_link() {
        navigate(&link);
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
    const STAGE: &str = "[data-test=stage], .show-title";
    let document = window().document();
    let stage = document.and_then(|it| it.query_selector(STAGE).ok().flatten());
    if let Some(stage) = stage.and_then(|it| it.dyn_into::<HtmlElement>().ok()) {
        let _ = stage.focus();
    }
}

/// The button that opens the search. `static/search-button.js` handles its clicks.
pub fn search_button() -> Html {
    html! {
        <button class="button search-button" aria-haspopup="dialog" aria-label="Search"
            aria-keyshortcuts="Control+K Meta+K">
            <svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d={search::ICON} /></svg>
            <span>{ "Search" }</span><kbd aria-hidden="true"></kbd>
        </button>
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
