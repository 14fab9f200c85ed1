//! The top bar of a challenge, with the menu of all challenges.

use super::icons::{DOWN, outline};
use super::screen::View;
use super::{address_of, is_too_long, number_of};
use crate::header::{brand, search_button};
use crate::help::{Help, open_help};
use crate::lazy::{Lazy, LazyView};
use crate::owner::tab;
use crate::share::Remark;
use crate::theme::ThemeButton;
use crate::widgets::icon::icon;
use challenges::{Challenge, with_code};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// The address of the list of challenges.
pub const LADDER: &str = "#/challenges";

pub fn top(view: &View) -> Html {
    let challenge = view.challenge;
    let entry = |other: &Challenge| {
        html! {
            <a href={address_of(*other)} aria-current={(*other == challenge).then_some("page")}>
                { format!("{}. {}", number_of(*other), other.title()) }</a>
        }
    };
    let position = format!("{} of {}", number_of(challenge), Challenge::ALL.len());
    html! {
        <header class="top">
            { brand() }
            <span class="slash" aria-hidden="true">{ "/" }</span>
            if !tab().is_assessed() {
                <a class="write-crumb" href={LADDER}>{ "Write it yourself" }</a>
                <span class="slash" aria-hidden="true">{ "/" }</span>
            }
            <h1>{ challenge.title() }</h1>
            if !tab().is_assessed() {
                { menu("rung", html! { <>{ position }{ outline(DOWN) }</> }, html! { <>
                    { for Challenge::ALL.iter().map(entry) }
                    <a href={LADDER}>{ "All challenges" }</a>
                </> }) }
            }
            <span class="space"></span>
            { search_button() }
            <ShareCode view={view.clone()} />
            <button class="button square bare keys" aria-label="Keyboard" title="Keyboard: ?"
                data-test="help" onclick={|_: MouseEvent| open_help()}>{ icon("keyboard") }</button>
            <Help />
            <ThemeButton />
        </header>
    }
}

#[derive(Properties, PartialEq)]
struct ShareProps {
    view: View,
}

/// The button **Share**. Its links have the run's requests and faults, and the editor's code.
#[component]
fn ShareCode(ShareProps { view }: &ShareProps) -> Html {
    let (mut panel, text) = (view.panel.clone(), &view.draft.text);
    let is_replaced = view.is_edited() && !is_too_long(text);
    let params = panel.session.link.params.clone();
    let coded = use_memo((is_replaced.then(|| text.clone()), params), |(text, _)| {
        text.as_ref().map(|text| with_code(panel.session.link.clone(), text).params)
    });
    let remark = match &*coded {
        Some(params) => {
            Rc::make_mut(&mut panel.session).link.params.clone_from(params);
            "The link includes the code in the editor, with your edits. Saved files show the run \
             from before those edits."
        }
        None if view.is_edited() => {
            "The code in the editor is too long for a link, so the link has the code that last ran."
        }
        None => "The link includes the code in the editor.",
    };
    html! {
        <ContextProvider<Remark> context={Remark(remark)}>
            <Lazy view={LazyView::Share(panel, no_editor())} />
        </ContextProvider<Remark>>
    }
}

/// Returns the callback for the editor of exercises, which a live run does not offer.
fn no_editor() -> Callback<()> {
    thread_local! {
        static NOTHING: Callback<()> = Callback::noop();
    }
    NOTHING.with(Callback::clone)
}

/// A drop-down menu, which closes on a choice, on Escape and when the focus leaves it.
pub fn menu(test: &'static str, summary: Html, items: Html) -> Html {
    let onkeydown = |event: KeyboardEvent| {
        if event.key() == "Escape" {
            dismiss(&event);
        }
    };
    let onfocusout = |event: FocusEvent| {
        let next = event.related_target().map(|it| it.unchecked_into::<Element>());
        let is_outside = |menu: &Element| next.is_some_and(|next| !menu.contains(Some(&next)));
        let _ = menu_of(&event).filter(is_outside).map(|menu| menu.remove_attribute("open"));
    };
    html! {
        <details class="write-menu" {onkeydown} {onfocusout}>
            <summary data-test={test}>{ summary }</summary>
            <div onclick={|event: MouseEvent| dismiss(&event)}>{ items }</div>
        </details>
    }
}

fn menu_of(event: &Event) -> Option<Element> {
    event.target_dyn_into::<Element>()?.closest("details").ok()?
}

/// Closes the menu in which `event` occurred, and moves the focus to its button.
fn dismiss(event: &Event) {
    let Some(menu) = menu_of(event) else { return };
    let _ = menu.remove_attribute("open");
    let summary = menu.first_element_child();
    let _ = summary.map(|it| it.unchecked_into::<HtmlElement>().focus());
}
