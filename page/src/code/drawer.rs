//! The drawer under the editor, which shows the API or one of the hints.

use super::{task_of, with_code_spans};
use crate::widgets::icon::icon;
use challenges::Challenge;
use challenges::texts::{API, ApiEntry, BASIC_API_COUNT};
use yew::prelude::*;

#[derive(Copy, Clone, PartialEq, Eq)]
pub enum Drawer {
    Closed,
    ApiBasics,
    WholeApi,
    /// The hint with this index.
    Hint(usize),
}

/// Returns the entries that every challenge needs, and the others that `starter` uses.
fn basics(starter: &'static str) -> impl Iterator<Item = &'static ApiEntry> {
    let code = starter.lines().flat_map(|line| line.split("//").next());
    let words = code.flat_map(|line| line.split(|it: char| !it.is_alphanumeric()));
    let (always, others) = API.split_at(BASIC_API_COUNT);
    let is_used = move |entry: &&ApiEntry| words.clone().any(|word| word == entry.name);
    always.iter().chain(others.iter().filter(is_used))
}

pub fn drawer(challenge: Challenge, state: &UseStateHandle<Drawer>) -> Html {
    let hints = &task_of(challenge).hints;
    let (title, (label, next), body) = match **state {
        Drawer::Closed => return html! {},
        Drawer::ApiBasics => (
            "API".to_string(),
            ("Show all", Drawer::WholeApi),
            html! { <dl>{ for basics(task_of(challenge).starter_code).map(brief) }</dl> },
        ),
        Drawer::WholeApi => (
            "API".to_string(),
            ("Show less", Drawer::ApiBasics),
            html! { <>
                <dl class="write-api">{ for API.iter().map(full) }</dl>
                <a href="licenses.txt" target="_blank">{ "Licenses of the lab's software" }</a>
            </> },
        ),
        Drawer::Hint(index) => (
            format!("Hint {} of {}", index + 1, hints.len()),
            if index + 1 < hints.len() {
                ("Next hint", Drawer::Hint(index + 1))
            } else {
                ("First hint", Drawer::Hint(0))
            },
            html! { <p>{ with_code_spans(hints[index]) }</p> },
        ),
    };
    let set = |next: Drawer| {
        let state = state.setter();
        move |_: MouseEvent| state.set(next)
    };
    let is_hint = matches!(**state, Drawer::Hint(_));
    html! {
        <div class="write-drawer" data-test="drawer">
            <div class="write-drawer-title">
                <h3>{ title.clone() }</h3>
                <button class="write-link" data-test="drawer-more" onclick={set(next)}>{ label }
                </button>
                <button class="button square small bare" aria-label="Close"
                    onclick={set(Drawer::Closed)}>{ icon("cross") }</button>
            </div>
            <div class="write-drawer-body" tabindex="0" role="group" aria-label={title}
                aria-live={is_hint.then_some("polite")}>{ body }</div>
        </div>
    }
}

fn signature(entry: &ApiEntry) -> Html {
    let parameters = entry.signature.strip_prefix(entry.name).unwrap_or_default();
    html! { <dt><b>{ entry.name }</b>{ parameters }</dt> }
}

fn brief(entry: &ApiEntry) -> Html {
    html! { <>{ signature(entry) }<dd>{ with_code_spans(entry.summary) }</dd></> }
}

fn full(entry: &ApiEntry) -> Html {
    html! {
        <>
            { signature(entry) }
            <dd>{ with_code_spans(entry.details) }<pre>{ entry.example }</pre></dd>
        </>
    }
}
