//! The ladder: the list of all challenges, with the learner's progress. None of them is locked.

use crate::browser::{adopt_styles, is_present, window};
use crate::code::engine::NOT_BUILT;
use crate::code::pending;
use crate::computer::AskComputer;
use crate::owner::tab;
use crate::text::raw;
use challenges::texts::{CARDS, Card};
use patternscope::guide::Page;
use patternscope::guide::challenges::{Standing, Standings, groups, link};
use patternscope::guide::home::entries;
use patternscope::guide::write::UrlContext;
use yew::prelude::*;

const NO_EDITOR: &str = "This copy of the lab was built without its code editor, so you write in a \
    plain text field. Install Node.js with npm, and start or build the lab again.";

fn href(card: &Card) -> String {
    UrlContext::Lab.run(&link(card))
}

/// The button that opens a challenge.
fn open_button(card: &Card, label: String) -> Html {
    html! {
        <a class="button primary open-challenge" href={href(card)} data-test="open-challenge">
            { label }
            <svg class="icon" viewBox="0 0 16 16" aria-hidden="true">
                <path d="M2.5 8h10M9 4.2L12.8 8 9 11.8" />
            </svg>
        </a>
    }
}

/// The page.
#[component]
pub fn Ladder() -> Html {
    // The home page links here from its last card.
    use_effect_with((), |()| window().scroll_to_with_x_and_y(0.0, 0.0));
    adopt_styles(include_str!("style.css"));
    let update = use_force_update();
    // Passes are saved with the code, so they may be hidden.
    let has_hidden = *use_state(|| {
        tab().migrate_progress();
        !tab().hidden_work().is_empty()
    });
    let standings = Standings::of(&tab().progress_with_unsaved_code());
    let next = standings.next();
    let button = next.map(|card| {
        let verb = if standings.get(card) == Standing::Begun { "Continue" } else { "Start" };
        open_button(card, format!("{verb}: {}", card.title))
    });
    let group = |(heading, cards): (&'static str, &'static [Card])| {
        let rungs = cards.iter().map(|card| rung(card, standings.get(card), next));
        html! { <section><h2>{ heading }</h2><ul>{ for rungs }</ul></section> }
    };
    html! {
        <main class="ladder" data-test="ladder">
            <div class="ladder-top">
                <h1>{ Page::Challenges.title() }</h1>
                <p>{ Page::Challenges.description() }</p>
                <div class="ladder-count" data-test="passed">
                    <b>{ standings.summary() }</b>{ raw(standings.pips().into_string()) }
                </div>
                { for button }
            </div>
            if has_hidden { <AskComputer onchange={move |()| update.force_update()} /> }
            if let Some(notice) = pending::notice() {
                { notice }
            } else {
                { notice_if_missing("code-engine", NOT_BUILT) }
                { notice_if_missing("code-editor", NO_EDITOR) }
            }
            { for groups().map(group) }
        </main>
    }
}

/// Shows `advice` if the build lacks `file`. `xtask/src/code_files.rs` adds a tag for each file.
fn notice_if_missing(file: &str, advice: &'static str) -> Html {
    html! {
        if !is_present(&format!("meta[name={file}]")) {
            <p class="notice warn" data-test={format!("no-{file}")}>{ advice }</p>
        }
    }
}

/// The card of one challenge. `next` is the challenge that the page suggests.
fn rung(card: &Card, standing: Standing, next: Option<&Card>) -> Html {
    let number = CARDS.iter().take_while(|other| other.name != card.name).count() + 1;
    let (class, word) = match standing {
        Standing::New => (None, "Not started"),
        Standing::Begun => (Some("begun"), "In progress"),
        Standing::Passed => (Some("done"), "Passed"),
    };
    let (pattern, lesson) = card.lesson;
    let story = entries().into_iter().find(|entry| entry.pattern == pattern);
    html! {
        <li class={classes!("rung", class, (next == Some(card)).then_some("rung-next"))}
            data-test={format!("challenge-{}", card.name)}>
            <span class="rung-number">{ number }</span>
            <h3><a href={href(card)}>{ card.title }</a></h3>
            <span class="rung-size">{ format!("about {} lines", card.lines) }</span>
            <p>{ card.summary }</p>
            <div class="rung-foot">
                <span class="rung-standing">
                    if standing == Standing::Passed {
                        <svg class="icon" viewBox="0 0 16 16" aria-hidden="true">
                            <path d="M3 8.5l3.2 3.2L13 4.8" />
                        </svg>
                    }
                    { word }
                </span>
                if let Some(story) = story {
                    <span class="rung-lesson">
                        { "Lesson: " }<a href={format!("#{}", story.start())}>{ lesson }</a>
                    </span>
                }
            </div>
        </li>
    }
}
