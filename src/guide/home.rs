//! Renders the home page: the headline, "Continue with" for a reader who returns, the four
//! scenarios, an animated scene in which the reader can crash a node, a card for each pattern, and
//! links to the guide. The tagline's text is in `assemble.rs`.

mod cards;
mod flipbook;
mod live;
mod footer_links;
mod resume;
mod rows;
mod scenarios;

pub use cards::{Entry, entries, hook};
pub use live::{LIVE, LIVE_PATTERN, live_scene};
pub(super) use resume::last_place;

use super::challenges::{Standings, home_card};
use super::search;
use super::text_lessons::{self, TextLesson, markup::poster};
use cards::Card;
use course::catalog::Catalog;
use maud::{Html, html};
use rows::Section;
use saved_work::progress::Progress;

/// The headline of the home page.
pub const HEADLINE: &str = "Run distributed systems, and see what breaks them";
/// The sentence below the headline.
pub const TAGLINE: &str = super::assemble::TAGLINE;
const SEARCH_LABEL: &str = "Search for a term, such as quorum or split brain";

/// Returns the home page of a reader with this `progress`.
///
/// `picture` takes a pattern's name, and returns the markup of its poster. It is also called with
/// [`LIVE`], and must then return the animated scene below the headline.
pub fn home(catalog: &Catalog, progress: &Progress, picture: impl Fn(&str) -> String) -> Html {
    let card = |entry: Entry| {
        let listed = catalog.listed().iter().find(|listed| listed.about.name == entry.pattern);
        Card::new(entry, listed.map_or("", |listed| listed.about.title), progress)
    };
    let lesson_card = |lesson: &TextLesson| Card::of_lesson(lesson, progress);
    let lessons = text_lessons::all();
    let cards = entries().into_iter().map(card).chain(lessons.iter().map(lesson_card));
    let cards: Vec<Card> = cards.collect();
    let (patterns, others) = cards.split_at(cards.len() - lessons.len());
    let questions = patterns.chunk_by(|one, next| one.entry.question == next.entry.question);
    let path = questions.map(|cards| question_section(cards, &picture)).collect();
    let mut fillers = vec![Section { width: 1, content: home_card(&Standings::of(progress)) }];
    fillers.extend(others.iter().zip(lessons).map(|(card, lesson)| lesson_section(card, lesson)));
    html! {
        div.hero {
            h1 { (HEADLINE) }
            div.way-in {
                p { (TAGLINE) } (search::button(SEARCH_LABEL))
                (continue_button(&cards, &progress.recent_lessons()))
            }
            (scenarios::scenarios(&cards))
            div.live data-picture=(LIVE) data-test="live" {
                (Html::from_already_escaped(picture(LIVE)))
            }
        }
        div.catalog data-test="catalog" {
            @for section in rows::arranged(path, fillers) { (section) }
        }
        (footer_links::links(catalog))
    }
}

/// Renders the cards of the patterns that answer one question.
fn question_section(cards: &[Card], picture: &impl Fn(&str) -> String) -> Section<Html> {
    let width = cards.len();
    let content = html! {
        section.answers data-width=(width) {
            h2 { (cards[0].entry.question) }
            @for card in cards {
                (card.markup(Html::from_already_escaped(picture(card.entry.pattern))))
            }
        }
    };
    Section { width, content }
}

fn lesson_section(card: &Card, lesson: &TextLesson) -> Section<Html> {
    let width = 2;
    let content = html! {
        section.answers.alone data-width=(width) {
            h2 { (card.entry.question) }
            (card.markup(poster(lesson)))
        }
    };
    Section { width, content }
}

/// Renders the button that continues the most `recent` lesson that was left before its end, or else
/// starts the first one that is new. Renders nothing on a first visit, or if all are finished.
fn continue_button(cards: &[Card], recent: &[&str]) -> Html {
    let is_new = |card: &&Card| card.place.is_none() && !card.is_done;
    let mut by_recency =
        recent.iter().flat_map(|name| cards.iter().find(|it| it.entry.pattern == *name));
    let left = by_recency.find_map(|card| Some((card, card.place.as_ref()?)));
    let is_first_visit = cards.iter().all(|card| is_new(&card));
    html! {
        @if let Some((card, place)) = left {
            a.button.go.primary href={ "#" (place.link) } data-test="start" {
                strong { "Continue with " (card.title) }
                span {
                    // A text lesson counts its parts through all chapters.
                    @if text_lessons::named(&place.pattern).is_some() {
                        "Part "
                    } @else {
                        "Chapter " (place.chapter + 1) ", part "
                    }
                    (place.part) " of " (place.of)
                }
            }
        } @else if let Some(card) = cards.iter().find(is_new).filter(|_| !is_first_visit) {
            a.button.go.primary href=(card.href()) data-test="start" {
                strong { "Go on with " (card.title) }
            }
        }
    }
}
