//! Shows the definition of a glossary term, with a link to an example. It loads on demand, so that
//! a first visit does not download the glossary.

use crate::browser::hash;
use patternscope::guide::pages::anchor;
use patternscope::guide::reasons::explanation;
use patternscope::guide::terms::{Term, defined};
use patternscope::guide::write::UrlContext;
use yew::prelude::*;

/// The definition of the term with this name.
pub fn definition(name: &str) -> Html {
    let Some(term) = defined(name) else { return html! {} };
    html! {
        <p class="meaning" data-test="meaning">
            <b>{ term.name }</b>{ ": " }{ term.meaning }
            if let Some(href) = example(term).filter(|href| *href != hash()) {
                { " " }<a {href}>{ "See it happen" }</a>
            }
        </p>
    }
}

/// Returns the URL of the run, the lesson's part or the diagram that demonstrates `term`.
fn example(term: &Term) -> Option<String> {
    Some(UrlContext::Lab.run(&explanation(&anchor(term.name))?.example()?))
}
