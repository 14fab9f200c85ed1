//! A paragraph in which terms can be tapped: one sentence, and where it is seen happening.

use patternscope::guide::terms::{Piece, Term, pieces};
use patternscope::guide::write::Place;
use yew::prelude::*;

/// The properties of a paragraph.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub text: String,
}

/// The paragraph, and below it what the term means that was tapped last.
#[component]
pub fn Worded(Props { text }: &Props) -> Html {
    let open = use_state(|| None::<&'static Term>);
    {
        let open = open.setter();
        use_effect_with(text.clone(), move |_| open.set(None));
    }
    let piece = |piece: Piece| match piece {
        Piece::Words(words) => html! { { words } },
        Piece::Term(words, term) => {
            let is_open = open.is_some_and(|open| open.name == term.name);
            let setter = open.setter();
            let onclick = move |_: MouseEvent| setter.set((!is_open).then_some(term));
            html! {
                <button class="term" data-test="term" aria-expanded={is_open.to_string()} {onclick}>
                    { words }</button>
            }
        }
    };
    html! {
        <>
            <p data-test="beat-text">{ for pieces(text).into_iter().map(piece) }</p>
            if let Some(term) = *open {
                <p class="meaning" role="status" data-test="meaning">
                    <b>{ term.name }</b>{ ": " }{ term.meaning }
                    if !term.link.is_empty() {
                        { " " }<a href={Place::Lab.run(term.link)}>{ "See it happen" }</a>
                    }
                </p>
            }
        </>
    }
}
