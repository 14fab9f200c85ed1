//! The top bar of a pattern's page: "Skip to the stage", the logo, the title, the tabs "Story",
//! "Free play", "Exercises" and "Summary", and the buttons for the search, "Present" (the F key)
//! and sharing. On a phone, the tabs are a menu below the title.

use crate::app::navigate;
use crate::browser::focus;
use crate::drawer::{self, Layout, use_drawer};
use crate::help::Help;
use crate::lazy::{Lazy, LazyView};
use crate::panel::Panel;
use crate::saved_progress::BOOKMARK;
use crate::shortcuts::use_keys;
use crate::widgets::icon::icon;
use patternscope::guide::search;
use session::{Action, Read, Session};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// A list that can replace the story column.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum ListKind {
    Experiments,
    Exercises,
}

/// The context that opens a list in the left column, or closes it.
#[derive(Clone, PartialEq)]
pub struct Browse(pub Callback<Option<ListKind>>);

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
            <SkipButton />
            { brand() }
            <span class="slash" aria-hidden="true">{ "/" }</span>
            <div class="title-and-modes">
                <h1 title={about.scenario}>{ about.title }</h1>
                if !crate::owner::tab().is_assessed() {
                    <ModeTabs panel={panel.clone()} modes={modes.clone()} />
                }
            </div>
            <p class="on-paper mono">{ format!("#{}", panel.session.address()) }</p>
            <span class="space"></span>
            { search_button() }
            <PresentButton present={modes.present.clone()} />
            <Lazy view={LazyView::Share(panel.clone(), modes.open_editor.clone())} />
            <Help />
        </header>
    }
}

/// The button that leads the keyboard past the story: to the stage, or to a tab of the drawer that
/// covers it. The usual skip link (`href="#stage"`) would not work, because the page parses the URL
/// fragment as the link to a run.
#[component]
pub fn SkipButton() -> Html {
    let covering = use_drawer().filter(|it| it.layout() == Layout::Enlarged);
    let place = covering.and_then(|it| it.tab()).map_or("the stage", drawer::label);
    let onclick = |_: MouseEvent| {
        let targets = [
            ".values-body [tabindex='0']",
            ".enlarged .drawer-body",
            ".stage[tabindex]:not(.unused), .show-runs, .show-title",
        ];
        let _ = targets.into_iter().any(focus);
    };
    html! {
        <button class="button skip" data-test="skip" {onclick}>
            { format!("Skip to {place}") }</button>
    }
}

#[derive(Properties, PartialEq)]
struct TabsProps {
    panel: Panel,
    modes: Modes,
}

/// The mode tabs, and the button that opens them as a menu on a phone.
#[component]
fn ModeTabs(TabsProps { panel, modes }: &TabsProps) -> Html {
    let (is_open, opener) = (use_state_eq(|| false), use_node_ref());
    let session = &panel.session;
    let current = match modes.browsing {
        Some(ListKind::Exercises) => Mode::Exercises,
        Some(ListKind::Experiments) => Mode::FreePlay,
        None if session.story().shows_closing_page() => Mode::Summary,
        None if session.live().is_some() => Mode::FreePlay,
        None if session.exercise().is_some() => Mode::Exercises,
        None if session.story().original_experiment().is_some() => Mode::FreePlay,
        None => Mode::Story,
    };
    let close = {
        let (is_open, opener) = (is_open.clone(), opener.clone());
        Callback::from(move |()| {
            if let Some(opener) = opener.cast::<HtmlElement>().filter(|_| *is_open) {
                let _ = opener.focus();
            }
            is_open.set(false);
        })
    };
    let tab = |mode: Mode| {
        let (panel, show, close) = (panel.clone(), modes.browse.clone(), close.clone());
        let onclick = move |_: MouseEvent| {
            let free = panel.session.live().is_some();
            close.emit(());
            show.emit((mode == Mode::Exercises).then_some(ListKind::Exercises));
            match mode {
                Mode::Story if panel.session.story().shows_closing_page() => {
                    leave_summary(&panel.session)
                }
                Mode::Story if !free && panel.session.story().original_experiment().is_some() => {
                    navigate(&panel.session.story().story_link());
                }
                Mode::Story => panel.send.emit(Action::Read(Read::BackToStory)),
                Mode::FreePlay if !free => open_free_play(&panel.session),
                Mode::FreePlay | Mode::Exercises => {}
                Mode::Summary => navigate(&session::summary_link(&panel.session.link.pattern)),
            }
        };
        let (label, test) = mode.label_and_id();
        html! {
            <button data-test={test} aria-current={(mode == current).then_some("page")} {onclick}>
                { label }</button>
        }
    };
    let tabs = [Mode::Story, Mode::FreePlay, Mode::Exercises, Mode::Summary].map(tab);
    let onkeydown = move |event: KeyboardEvent| {
        if event.key() == "Escape" {
            close.emit(());
        }
    };
    let onfocusout = {
        let is_open = is_open.setter();
        move |event: FocusEvent| {
            let next = event.related_target().and_then(|it| it.dyn_into::<Element>().ok());
            if next.is_some_and(|it| !it.matches(".modes *").unwrap_or_default()) {
                is_open.set(false);
            }
        }
    };
    let (toggle, was_open, label) = (is_open.setter(), *is_open, current.label_and_id().0);
    html! {
        <nav class="modes" aria-label="Ways to learn" {onfocusout} {onkeydown}>
            <button ref={opener} class="mode-menu" data-test="mode-menu"
                aria-label={format!("{label}: change mode")} aria-expanded={was_open.to_string()}
                onclick={move |_: MouseEvent| toggle.set(!was_open)}>
                { label }{ icon("down") }</button>
            <div class="mode-list">{ for tabs }</div>
        </nav>
    }
}

/// The destination of a tab.
#[derive(Copy, Clone, PartialEq)]
enum Mode {
    Story,
    FreePlay,
    Exercises,
    Summary,
}

impl Mode {
    /// Returns the tab's label and its test id.
    fn label_and_id(self) -> (&'static str, &'static str) {
        match self {
            Mode::Story => ("Story", "mode-story"),
            Mode::FreePlay => ("Free play", "free-play"),
            Mode::Exercises => ("Exercises", "mode-exercises"),
            Mode::Summary => ("Summary", "mode-summary"),
        }
    }
}

/// Opens the story where the reader left it, now or on an earlier visit, or else at its start.
fn leave_summary(session: &Session) {
    let pattern = &session.link.pattern;
    let saved = || BOOKMARK.get().and_then(|bookmark| bookmark(pattern));
    let start = || Some(session.storyboard()?.chapters.first()?.link(pattern));
    let link = session.story().link_before_summary().or_else(saved).or_else(start);
    navigate(&link.unwrap_or_else(|| session.story().story_link()));
}

/// Opens free play, where the learner left it, through the address, which loads its code.
fn open_free_play(session: &Session) {
    if let Some(link) = session.settings().free_play_link() {
        navigate(&link);
    }
}

#[derive(Properties, Clone, PartialEq)]
pub struct PresentProps {
    pub present: Callback<()>,
}

/// The button that starts presentation mode.
#[component]
pub fn PresentButton(PresentProps { present }: &PresentProps) -> Html {
    let handler = use_callback(present.clone(), |key: String, present| {
        let is_handled = key == "f" || key == "F";
        if is_handled {
            present.emit(());
        }
        is_handled
    });
    use_keys(handler);
    html! {
        <button class="button bare present" data-test="present" title="For a projector: F"
            onclick={present.reform(|_: MouseEvent| ())}>{ icon("screen") }
            <span>{ "Present" }</span></button>
    }
}

/// The button that opens the search. `static/search-button.js` handles its clicks, and has no
/// shortcut without it. An assessed worksheet has none, because the search finds explanations.
pub fn search_button() -> Html {
    if crate::owner::tab().is_assessed() {
        return html! {};
    }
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
