//! The "Try it yourself" section at the end of a run that is not a chapter: suggested experiments,
//! "Play the story again", and the story parts that did not happen. The closing page, "What you
//! have seen", is in `closing.rs`.

use super::{about, experiments};
use crate::panel::{Memo, Panel};
use patternscope::run::trace::NarratedPart;
use patternscope::session::Action;
use yew::prelude::*;

/// The section at the end of a run: experiments to try, parts that did not occur, and "About".
pub fn end(panel: &Panel) -> Html {
    let session = &panel.session;
    let missed: Vec<&NarratedPart> =
        session.trace.beats.iter().filter(|part| part.at.is_none()).collect();
    let part = |part: &&NarratedPart| {
        html! {
            <li><b>{ part.title }</b>{ ". " }<em>{ "Not this time. " }</em>{ &part.text }</li>
        }
    };
    html! {
        <section class="end" aria-labelledby="end-title" data-test="end">
            <h2 id="end-title">{ "Try it yourself" }</h2>
            <Memo panel={panel.clone()} view={experiments::suggestions as fn(&Panel) -> Html} />
            <p><button class="inline" data-test="again" onclick={panel.on(Action::Home)}>
                { "Play the story again" }</button></p>
            if !missed.is_empty() {
                <details data-test="not-told">
                    <summary>{ format!("What did not happen this time: {}", missed.len()) }
                    </summary>
                    <ul class="missed">{ for missed.iter().map(part) }</ul>
                </details>
            }
            <Memo panel={panel.clone()} view={about::about as fn(&Panel) -> Html} />
        </section>
    }
}
