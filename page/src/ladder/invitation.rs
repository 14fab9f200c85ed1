//! The band on a pattern's summary that opens the lesson's challenge.

use super::{href, load_styles, open_button};
use crate::owner::tab;
use crate::text::raw;
use challenges::texts::CARDS;
use patternscope::guide::Page;
use patternscope::guide::challenges::{Standing, Standings, of_lesson, snippet_of};
use patternscope::guide::write::UrlContext;
use yew::prelude::*;

/// Offers the first challenge of `pattern` that has not passed, and links to its others. Renders
/// nothing for a lesson without a challenge.
pub fn invitation(pattern: &str) -> Html {
    let standings = Standings::of(&tab().progress_with_unsaved_code());
    let open = of_lesson(pattern).find(|card| standings.get(card) != Standing::Passed);
    let Some(card) = open.or_else(|| of_lesson(pattern).next()) else { return html! {} };
    load_styles();
    let verb = match standings.get(card) {
        Standing::New => "Start",
        Standing::Begun => "Continue",
        Standing::Passed => "Open",
    };
    let others = of_lesson(pattern).filter(|other| other.name != card.name);
    html! {
        <section class="invitation" data-test="invitation">
            { snippet_of(card).map(|code| raw(code.into_string())) }
            <div>
                <p class="eyebrow">{ Page::Challenges.title() }</p>
                <h2>{ card.invitation_question }</h2>
                <p>{ card.summary }{ " The lab tests your code in 1,000 runs with faults." }</p>
            </div>
            <nav aria-label="Challenges">
                { open_button(card, format!("{verb} “{}”", card.title)) }
                { for others.map(|it| html! { <a href={href(it)}>{ it.title }</a> }) }
                <a href={UrlContext::Lab.page(Page::Challenges.name())}>
                    { format!("All {} challenges", CARDS.len()) }
                </a>
            </nav>
        </section>
    }
}
