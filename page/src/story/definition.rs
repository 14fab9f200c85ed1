//! Shows the definition of a glossary term, with a link to an example. It loads on demand, so that
//! a first visit does not download the glossary.

use patternscope::guide::pages::anchor;
use patternscope::guide::reasons::explained_run;
use patternscope::guide::terms::{Term, defined};
use patternscope::guide::write::UrlContext;
use yew::prelude::*;

/// The definition of the term with this name.
pub fn definition(name: &str) -> Html {
    let Some(term) = defined(name) else { return html! {} };
    html! {
        <p class="meaning" role="status" data-test="meaning">
            <b>{ term.name }</b>{ ": " }{ term.meaning }
            if !term.link.is_empty() {
                { " " }<a href={example(term)}>{ "See it happen" }</a>
            }
        </p>
    }
}

/// Returns the URL of the run that demonstrates `term`.
fn example(term: &Term) -> String {
    UrlContext::Lab.run(&explained_run(&anchor(term.name), term.link))
}
