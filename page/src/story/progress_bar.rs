//! The story's progress bar, and the "Part 2 of 5" counter that lists the parts reached so far.

use super::chapters;
use crate::panel::{Highlight, Panel};
use crate::shortcuts::intercept;
use patternscope::lesson::pluralize;
use patternscope::run::trace::NarratedPart;
use patternscope::session::Action;
use patternscope::session::tour::{Page, Stop};
use patternscope::view::Target;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// The story's progress bar, and the list of the parts reached so far. The bar has one segment for
/// each stop, which is an event at which story parts are shown.
pub fn progress(panel: &Panel, page: &Page) -> Html {
    let session = &panel.session;
    let stops = session.listed_stops();
    let bar = |(number, stop): (usize, &Stop)| {
        let class = match number.cmp(&page.number) {
            std::cmp::Ordering::Less => "bar done",
            std::cmp::Ordering::Equal => "bar now",
            std::cmp::Ordering::Greater => "bar",
        };
        let Highlight { enter, leave, class: highlight_class } =
            panel.highlight(Some(Target::Event(stop.at)));
        html! {
            <i class={classes!(class, highlight_class)} data-test="beat" onpointerenter={enter}
                onpointerleave={leave} onclick={panel.on(go_to_stop(panel, stop))}></i>
        }
    };
    let has_chapter = session.chapter().is_some();
    // Hidden from screen readers, because the list of parts has the same links.
    let bars =
        html! { <div class="bars" aria-hidden="true">{ for (1..).zip(&stops).map(bar) }</div> };
    html! {
        <div class="progress">
            if session.storyboard().is_some() && (session.experiment().is_none() || has_chapter) {
                { chapters::chapters(session, &bars) }
            }
            if !has_chapter {
                { bars }
            }
            if !stops.is_empty() {
                <Parts ..panel.clone() />
            }
        </div>
    }
}

/// Returns the action that goes to `stop`. In a chapter, several stops can share an event. The
/// event number is then ambiguous, so the action opens a link that names the part.
fn go_to_stop(panel: &Panel, stop: &Stop) -> Action {
    match panel.session.link_to_part(stop.parts[0].name) {
        Some(link) => Action::Open(Box::new(link)),
        None => Action::Go(stop.at),
    }
}

/// The "Part 2 of 5" counter, which expands into a list of the parts reached so far. The list
/// closes when the user picks a part or presses Escape.
#[component]
fn Parts(panel: &Panel) -> Html {
    let list = use_node_ref();
    {
        let list = list.clone();
        use_effect_with((), move |()| {
            // Intercept Escape, so that it does not also clear the selection or end a presentation.
            let handler = move |action: Action| action == Action::Escape && collapse(&list);
            let listener = intercept(Callback::from(handler));
            move || drop(listener)
        });
    }
    let session = &panel.session;
    let stops = session.listed_stops();
    let reached: Vec<&Stop> = stops.iter().take(session.page().number).collect();
    let item = |(stop, part): (&Stop, &&NarratedPart)| {
        let (list, send, action) = (list.clone(), panel.send.clone(), go_to_stop(panel, stop));
        let onclick = move |_: MouseEvent| {
            collapse(&list);
            send.emit(action.clone());
        };
        html! { <li><button class="plain" {onclick}>{ part.title }</button></li> }
    };
    let items = reached.iter().flat_map(|stop| stop.parts.iter().map(|part| (*stop, part)));
    let count = match reached.len() {
        0 => pluralize(stops.len() as u64, "part"),
        number => format!("Part {number} of {}", stops.len()),
    };
    html! {
        <details ref={list.clone()}>
            <summary data-test="beat-count">{ count }</summary>
            <ol class="parts">{ for items.map(item) }</ol>
        </details>
    }
}

/// Closes the `<details>` element `list` and moves the focus to its summary. Returns `false` if it
/// was not open.
fn collapse(list: &NodeRef) -> bool {
    let Some(list) = list.cast::<Element>().filter(|list| list.has_attribute("open")) else {
        return false;
    };
    let _ = list.remove_attribute("open");
    let opener = list.query_selector("summary").ok().flatten();
    if let Some(opener) = opener.and_then(|opener| opener.dyn_into::<HtmlElement>().ok()) {
        let _ = opener.focus();
    }
    true
}
