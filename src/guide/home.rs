//! Renders the home page: the headline, "Continue with" for a reader who returns, the three
//! scenarios, an animated scene in which the reader can crash a node, a card for each pattern, and
//! links to the guide. The tagline's text is in `assemble.rs`.

mod cards;
mod flipbook;
mod live;
mod footer_links;
mod numbering;
mod rows;
mod scenarios;

pub use cards::{Entry, entries, hook};
pub use live::{LIVE, LIVE_PATTERN, live_scene};

use super::challenges::{Standings, home_card};
use super::text_lessons::{self, TextLesson, markup::poster};
use super::{pictures, search};
use cards::Card;
use course::catalog::Catalog;
use lesson::SceneOptions;
use lesson::link::Link;
use lesson::run::Trace;
use maud::{Html, html};
use numbering::part_number;
use rows::Section;

/// The headline of the home page.
pub const HEADLINE: &str = "Run distributed systems, and see what breaks them";
/// The sentence below the headline.
pub const TAGLINE: &str = super::assemble::TAGLINE;
const SEARCH_LABEL: &str = "Search for a term, such as quorum or split brain";

/// The reader's progress in a pattern's story.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq)]
pub enum StoryProgress {
    /// Not started.
    #[default]
    New,
    /// In progress: the current part and the number of parts.
    Begun(u32, u32),
    /// Finished.
    Done,
}

/// Returns a picture of the last event of `trace`.
///
/// The home page does not call this function. Its cards show each pattern's
/// [poster](pictures::poster) instead.
pub fn picture(_entry: &Entry, trace: &Trace) -> Html {
    pictures::still(trace, trace.last(), &SceneOptions::default())
}

/// Returns the home page.
///
/// Both callbacks take a pattern's name. `progress` returns the reader's progress in that pattern,
/// and `picture` returns the markup of the pattern's poster. `picture` is also called with
/// [`LIVE`], and must then return the animated scene below the headline.
pub fn home(
    catalog: &Catalog,
    progress: impl Fn(&str) -> StoryProgress,
    picture: impl Fn(&str) -> String,
) -> Html {
    home_with_bookmarks(catalog, progress, |_| None, picture)
}

/// Like [`home`], but `bookmark` returns the link at which an unfinished story resumes.
pub fn home_with_bookmarks(
    catalog: &Catalog,
    progress: impl Fn(&str) -> StoryProgress,
    bookmark: impl Fn(&str) -> Option<Link>,
    picture: impl Fn(&str) -> String,
) -> Html {
    home_with_challenges(catalog, progress, bookmark, picture, &Standings::default(), &[])
}

/// Like [`home_with_bookmarks`], with the reader's progress in the challenges. `recent` names the
/// lessons that they have had open, the latest first.
pub fn home_with_challenges(
    catalog: &Catalog,
    progress: impl Fn(&str) -> StoryProgress,
    bookmark: impl Fn(&str) -> Option<Link>,
    picture: impl Fn(&str) -> String,
    standings: &Standings,
    recent: &[&str],
) -> Html {
    let card = |entry: Entry| {
        let listed = catalog.listed().iter().find(|listed| listed.about.name == entry.pattern);
        let progress = progress(entry.pattern);
        let link = match progress {
            StoryProgress::Begun(..) => bookmark(entry.pattern).unwrap_or(Link::of(entry.pattern)),
            StoryProgress::New | StoryProgress::Done => entry.start(),
        };
        let title = listed.map_or("", |listed| listed.about.title);
        Card { entry, title, progress, chapter: (entry.chapter(&link), entry.chapters), link }
    };
    let lesson_card = |lesson: &TextLesson| Card::of_lesson(lesson, progress(lesson.name));
    let lessons = text_lessons::all();
    let cards = entries().into_iter().map(card).chain(lessons.iter().map(lesson_card));
    let cards: Vec<Card> = cards.collect();
    let (patterns, others) = cards.split_at(cards.len() - lessons.len());
    let questions = patterns.chunk_by(|one, next| one.entry.question == next.entry.question);
    let path = questions.map(|cards| question_section(cards, &picture)).collect();
    let mut fillers = vec![Section { width: 1, content: home_card(standings) }];
    fillers.extend(others.iter().zip(lessons).map(|(card, lesson)| lesson_section(card, lesson)));
    html! {
        div.hero {
            h1 { (HEADLINE) }
            div.way-in {
                p { (TAGLINE) } (search::button(SEARCH_LABEL)) (continue_button(&cards, recent))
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

/// Renders the button that continues the most `recent` story in progress, or else starts the first
/// one that is new. Renders nothing on a first visit, or if all stories are finished.
fn continue_button(cards: &[Card], recent: &[&str]) -> Html {
    let is_new = |card: &&Card| card.progress == StoryProgress::New;
    let by_recency =
        recent.iter().flat_map(|name| cards.iter().find(|it| it.entry.pattern == *name));
    let begun =
        by_recency.chain(cards).find(|card| matches!(card.progress, StoryProgress::Begun(..)));
    let is_first_visit = cards.iter().all(|card| is_new(&card));
    let next = begun.or_else(|| cards.iter().find(is_new)).filter(|_| !is_first_visit);
    html! {
        @if let Some(card) = next {
            a.button.go.primary href={ "#" (card.link.to_string()) } data-test="start" {
                @if let StoryProgress::Begun(part, total) = card.progress {
                    strong { "Continue with " (card.title) }
                    span { (part_number(card.entry.pattern, part, total)) }
                } @else {
                    strong { "Go on with " (card.title) }
                }
            }
        }
    }
}
