//! The "Try it yourself" section at the end of a run that is not a chapter: suggested experiments,
//! and "Play the story again". The closing page, "What you have seen", is in `closing.rs`.

use super::{about, experiments};
use crate::panel::{Memo, Panel};
use patternscope::session::Action;
use yew::prelude::*;

/// The section at the end of a run: experiments to try, and "About".
pub fn end(panel: &Panel) -> Html {
    html! {
        <section class="end" aria-labelledby="end-title" data-test="end">
            <h2 id="end-title">{ "Try it yourself" }</h2>
            <Memo panel={panel.clone()} view={experiments::suggestions as fn(&Panel) -> Html} />
            <p><button class="inline" data-test="again" onclick={panel.on(Action::Home)}>
                { "Play the story again" }</button></p>
            <Memo panel={panel.clone()} view={about::about as fn(&Panel) -> Html} />
        </section>
    }
}
