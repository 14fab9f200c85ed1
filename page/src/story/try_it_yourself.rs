//! The "Try it yourself" section at the end of a run that is not a chapter: suggested experiments,
//! and "Play the story again". The story's closing page is in `summary/`.

use super::{about, experiments};
use crate::header::{Browse, ListKind};
use crate::panel::{Memo, Panel};
use crate::widgets::icon::icon;
use session::{Move, Session};
use yew::prelude::*;

/// The ways on from a chapter's text: a hint that a phone has no other room for, and in the
/// story's last part the list of experiments.
pub fn ways_on(session: &Session) -> Html {
    let chapters = session.storyboard().map_or(0, |storyboard| storyboard.chapters.len());
    let chapter = session.chapter().filter(|_| session.story().question().is_none());
    html! {
        if let Some((index, _)) = chapter {
            if index + 1 == chapters && session.story().ends_chapter() {
                <AllExperiments />
            }
            if session.story().panel_content().stop_number == 1 && !session.story().has_what_if() {
                <p class="tap-hint">{ "Tap or click a node to act on it." }</p>
            }
        }
    }
}

/// The button that opens the list of experiments.
#[component]
fn AllExperiments() -> Html {
    let Some(Browse(browse)) = use_context::<Browse>() else { return html! {} };
    html! {
        <button class="quiet to-experiments" data-test="to-experiments"
            onclick={browse.reform(|_: MouseEvent| Some(ListKind::Experiments))}>
            { "More cases in the experiments" }{ icon("next") }</button>
    }
}

/// The section at the end of a run: experiments to try, and "About".
pub fn end(panel: &Panel) -> Html {
    html! {
        <section class="end" aria-labelledby="end-title" data-test="end">
            <h2 id="end-title">{ "Try it yourself" }</h2>
            <Memo panel={panel.clone()} view={experiments::suggestions as fn(&Panel) -> Html} />
            <p><button class="inline again" data-test="again" onclick={panel.on(Move::Home)}>
                { "Play the story again" }</button></p>
            <Memo panel={panel.clone()} view={about::about as fn(&Panel) -> Html} />
        </section>
    }
}
