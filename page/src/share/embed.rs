//! Writes the iframe code that embeds a run, including its width and height. Shows the "Beside it"
//! buttons, which choose the view that appears next to the embedded stage. `embedded.rs` lays out
//! the embedded page.

use super::DialogState;
use super::links::address;
use patternscope::link::Link;
use patternscope::session::{Embed, Session};
use patternscope::view::svg::Escaped;
use yew::prelude::*;

/// Returns the iframe code for embedding the run. The link omits the digest, because an embed does
/// not report whether the run was reproduced exactly.
pub(super) fn embed(session: &Session, link: Link, part: Embed) -> String {
    let link = Link { run: None, embed: Some(part.word().to_string()), ..link };
    let address = address(&link.address());
    let (address, title) = (Escaped(&address), Escaped(session.declared.about.title));
    format!(
        "<iframe src=\"{address}\" width=\"600\" height=\"400\" \
         title=\"{title}, played by patternscope\"></iframe>"
    )
}

/// The selector for the view that an embed shows beside the stage.
pub(super) fn embed_selector(
    state: &UseStateHandle<Option<DialogState>>,
    open: &DialogState,
) -> Html {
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
