//! The one-minute answer, beside the pattern's picture. Pressing a sentence plays its first run in
//! place of the picture, or below the sentence on a phone. Pressing it again stops the run.

use crate::browser::{href, matches_media};
use crate::context::AppContext;
use crate::lazy::{Lazy, LazyView};
use crate::text::{prose, raw};
use crate::widgets::icon::icon;
use crate::widgets::scroll::scroll_into_view;
use crate::widgets::size::use_size;
use lesson::link::Link;
use patternscope::guide::read::Item;
use patternscope::guide::summary;
use patternscope::guide::write::strip_citations;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub context: AppContext,
    pub pattern: &'static str,
}

#[component]
pub(super) fn Answer(Props { context, pattern }: &Props) -> Html {
    let playing = use_state(|| None::<usize>);
    let picture =
        use_memo(*pattern, |it| raw(summary::picture(&context.catalog, it).into_string()));
    // A resize may move the run between its two places.
    let root = use_node_ref();
    use_size(&root);
    use_effect_with(*playing, |_| {
        scroll_into_view(".sentences > :has(.sentence-run)", (8.0, 72.0))
    });
    let Some(question) = summary::main_question(pattern) else { return html! {} };
    let is_stacked = matches_media("(max-width: 599px)");
    let run =
        playing.and_then(|index| Some(player(context, question.items[index].shown.first()?.link)));
    let sentence = |(index, item): (usize, &Item<'static>)| {
        let text = prose(&strip_citations(item.part(0)));
        if item.shown.is_empty() {
            return html! { <li><p>{ text }</p></li> };
        }
        let (is_playing, playing) = (*playing == Some(index), playing.setter());
        html! {
            <li>
                <button aria-pressed={is_playing.to_string()}
                    data-test={format!("sentence-{}", index + 1)}
                    onclick={move |_: MouseEvent| playing.set((!is_playing).then_some(index))}>
                    { icon("forward") }<span>{ text }</span></button>
                if is_playing && is_stacked { { run.clone() } }
            </li>
        }
    };
    html! {
        <section class="card one-minute" data-test="answer" ref={root}>
            <div class="summary-picture">
                { (*picture).clone() }
                if !is_stacked { { run.clone() } }
            </div>
            <div class="answer-text">
                <p class="eyebrow">
                    <span>{ "One-minute answer" }</span>
                    <span>{ "Press a sentence to watch it" }</span>
                </p>
                <h2>{ format!("“{}”", question.title) }</h2>
                <ul class="sentences">{ for question.items.iter().enumerate().map(sentence) }</ul>
            </div>
        </section>
    }
}

fn player(context: &AppContext, link: &str) -> Html {
    let link = Link::parse(link);
    html! {
        <div class="sentence-run" data-test="sentence-run">
            <div><Lazy view={LazyView::Replay(context.clone(), link.clone())} /></div>
            <a class="quiet" href={href(&link)} data-test="open-lesson">
                { "Open the lesson" }{ icon("right") }</a>
        </div>
    }
}
