//! A pattern's "About" section: its idea, advantages and limits, what the model leaves out, and the
//! sources. The advantages and limits are those of its summary, and the other texts are in its
//! `about.rs`.

use crate::lazy::{Lazy, LazyView};
use crate::panel::Panel;
use patternscope::guide::read::Item;
use patternscope::guide::summary;
use patternscope::guide::write::{UrlContext, strip_citations};
use yew::prelude::*;

/// The "About" section.
pub fn about(panel: &Panel) -> Html {
    html! {
        <section class="block" aria-labelledby="about-title" data-test="about">
            <h2 id="about-title">{ "About" }</h2>
            { description(panel) }
        </section>
    }
}

/// The section without its heading.
pub fn description(panel: &Panel) -> Html {
    let about = panel.session.declared.about;
    html! {
        <>
            <p>{ about.idea }</p>
            <ProsAndConsFold pattern={about.name} />
            <details>
                <summary>{ "What is left out" }</summary>
                <p>{ about.omitted }</p>
            </details>
            <details>
                <summary>{ "Sources" }</summary>
                <ul class="sources">
                    { for about.sources.iter().map(|source| html! {
                        <li>{ source.authors }{ ": " }<cite>{ source.title }</cite>
                            { format!(", {}", source.year) }</li>
                    }) }
                </ul>
            </details>
        </>
    }
}

#[derive(Properties, PartialEq)]
struct FoldProps {
    pattern: &'static str,
}

/// The fold with the advantages and limits. It loads the guide's texts only when it is opened.
#[component]
fn ProsAndConsFold(FoldProps { pattern }: &FoldProps) -> Html {
    let was_opened = use_state_eq(|| false);
    let setter = was_opened.setter();
    html! {
        <details data-test="about-pros-and-cons" ontoggle={move |_: Event| setter.set(true)}>
            <summary>{ "Advantages and limits" }</summary>
            if *was_opened { <Lazy view={LazyView::ProsAndCons(pattern)} /> }
        </details>
    }
}

/// The contents of that fold.
pub fn pros_and_cons(pattern: &str) -> Html {
    let line = |class: &'static str, item: &Item<'_>| {
        html! {
            <li {class}>
                { strip_citations(item.part(0)) }
                if let Some(run) = item.shown.first() {
                    { " " }<a href={UrlContext::Lab.run(run.link)}>{ "See it" }</a>
                }
            </li>
        }
    };
    let list = |kind: &'static str, class: &'static str| {
        let items = summary::lines(pattern, kind);
        html! { <ul class="trades">{ for items.iter().map(|item| line(class, item)) }</ul> }
    };
    html! {
        <>
            <h3>{ "Advantages" }</h3>
            { list("advantages", "for") }
            <h3>{ "Limits" }</h3>
            { list("limits", "against") }
        </>
    }
}
