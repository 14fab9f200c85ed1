//! Renders the home page.
//!
//! It has an animated scene in which the reader can crash a node, a card for each pattern, and
//! links to the guide.

mod flipbook;
mod live;
mod footer_links;

pub use live::{LIVE, LIVE_PATTERN, live_scene};

use super::read::{Item, Section, sections};
use super::{HOME, pictures};
use crate::lesson::{Catalog, Direction};
use crate::link::Link;
use crate::run::Trace;
use crate::sim::sorted::sort_by_key;
use maud::{Markup, PreEscaped, html};

#[doc(hidden)]
pub use crate::compat::renamed::guide_home::*;

/// The headline of the home page.
pub const HEADLINE: &str = "Run distributed systems, and see what breaks them";
/// The sentence below the headline.
pub const TAGLINE: &str = super::assemble::TAGLINE;
/// The number of chapters in every story.
pub(super) const CHAPTERS: usize = 3;

/// The data for one pattern's card on the home page.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The question that the pattern answers.
    pub question: &'static str,
    /// The pattern's name in links.
    pub pattern: &'static str,
    /// A one-sentence teaser for the story.
    pub hook: &'static str,
    /// The story's length, in minutes.
    pub minutes: u32,
    /// The link query of the first chapter, or `""`. It duplicates the query in the pattern's
    /// storyboard, because the home page does not load any pattern's code.
    first_chapter: &'static str,
}

impl Entry {
    /// Returns the link at which the pattern's story begins.
    pub fn start(&self) -> Link {
        Link::parse(&format!("{}?{}", self.pattern, self.first_chapter))
    }

    /// Returns the index of the chapter that `link` belongs to, without loading the pattern. The
    /// start link belongs to the first chapter. The default run is always the second chapter. Any
    /// other link counts as the last chapter.
    pub(super) fn chapter(&self, link: &Link) -> usize {
        let sorted = |mut link: Link| {
            sort_by_key(&mut link.params, |(name, _)| name.clone());
            link
        };
        let link = sorted(link.clone());
        let known = [self.start(), Link::of(self.pattern)].map(sorted);
        known.iter().position(|chapter| chapter.same_experiment(&link)).unwrap_or(CHAPTERS - 1)
    }
}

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

/// Returns every pattern, in the order of the learning path.
pub fn entries() -> Vec<Entry> {
    let entry = |section: &Section<'static>, item: &Item<'static>| Entry {
        question: section.title,
        pattern: item.part(0),
        hook: item.part(1),
        minutes: item.part(2).parse().unwrap_or(0),
        first_chapter: item.part(3),
    };
    let all = sections(HOME);
    all.iter().flat_map(|section| section.items.iter().map(|it| entry(section, it))).collect()
}

/// Returns the one-sentence teaser for the story of `pattern`.
pub fn hook(pattern: &str) -> &'static str {
    entries().into_iter().find(|entry| entry.pattern == pattern).map_or("", |entry| entry.hook)
}

/// Returns a picture of the last event of `trace`.
///
/// The home page does not call this function. Its cards show each pattern's
/// [poster](pictures::poster) instead.
pub fn picture(_entry: &Entry, trace: &Trace) -> Markup {
    pictures::still(trace, trace.last(), &Direction::default())
}

/// Returns the home page.
///
/// Both callbacks take a pattern's name. `progress` returns the reader's progress in that pattern,
/// and `picture` returns the markup of the pattern's poster. `picture` is also called with
/// [`LIVE`], and must then return the live scene.
pub fn home(
    catalog: &Catalog,
    progress: impl Fn(&str) -> StoryProgress,
    picture: impl Fn(&str) -> String,
) -> Markup {
    home_with_bookmarks(catalog, progress, |_| None, picture)
}

/// Like [`home`], but `bookmark` returns the link at which an unfinished story resumes.
pub fn home_with_bookmarks(
    catalog: &Catalog,
    progress: impl Fn(&str) -> StoryProgress,
    bookmark: impl Fn(&str) -> Option<Link>,
    picture: impl Fn(&str) -> String,
) -> Markup {
    let card = |entry: Entry| {
        let listed = catalog.listed().iter().find(|listed| listed.about.name == entry.pattern);
        let progress = progress(entry.pattern);
        let link = match progress {
            StoryProgress::Begun(..) => bookmark(entry.pattern).unwrap_or(Link::of(entry.pattern)),
            StoryProgress::New | StoryProgress::Done => entry.start(),
        };
        Card { entry, title: listed.map_or("", |listed| listed.about.title), progress, link }
    };
    let cards: Vec<Card> = entries().into_iter().map(card).collect();
    html! {
        div.hero {
            h1 { (HEADLINE) }
            div.way-in { p { (TAGLINE) } (start_button(&cards)) }
            div.live data-picture=(LIVE) data-test="live" { (PreEscaped(picture(LIVE))) }
        }
        div.catalog data-test="catalog" {
            @for column in cards.chunk_by(|one, next| one.entry.question == next.entry.question) {
                section.answers.across[column.len() > 2] {
                    h2 { (column[0].entry.question) }
                    @for card in column { (card.markup(&picture(card.entry.pattern))) }
                }
            }
        }
        (footer_links::links(catalog))
    }
}

/// Renders the main button. It continues the first story that is in progress, or else starts the
/// first one that is new. Renders nothing if all stories are finished.
fn start_button(cards: &[Card]) -> Markup {
    let is_new = |card: &&Card| card.progress == StoryProgress::New;
    let begun = cards.iter().find(|card| matches!(card.progress, StoryProgress::Begun(..)));
    let is_first_visit = cards.iter().all(|card| is_new(&card));
    html! {
        @if let Some(card) = begun.or_else(|| cards.iter().find(is_new)) {
            @let href = format!("#{}", card.link);
            a.button.go.primary[!is_first_visit] href=(href) data-test="start" {
                @if let StoryProgress::Begun(part, of) = card.progress {
                    strong { "Continue with " (card.title) }
                    span { "Part " (part) " of " (of) }
                } @else {
                    strong {
                        @if is_first_visit { "Start with " } @else { "Go on with " }
                        (card.title)
                    }
                }
            }
        }
    }
}

/// A pattern with the reader's progress in it.
struct Card {
    entry: Entry,
    title: &'static str,
    progress: StoryProgress,
    /// The link that a click opens.
    link: Link,
}

impl Card {
    fn markup(&self, poster: &str) -> Markup {
        let Card { entry, title, progress, link } = self;
        let (finished, is_begun) = match progress {
            StoryProgress::New => (0, false),
            StoryProgress::Begun(..) => (entry.chapter(link), true),
            StoryProgress::Done => (CHAPTERS, false),
        };
        html! {
            a.entry href={ "#" (link.to_string()) } data-test={ "entry-" (entry.pattern) } {
                span.poster data-picture=(entry.pattern) { (PreEscaped(poster)) }
                strong { (title) }
                span.hook { (entry.hook) }
                span.standing {
                    span.thirds aria-hidden="true" {
                        @for chapter in 0..CHAPTERS {
                            i.read[chapter < finished].open[is_begun && chapter == finished] {}
                        }
                    }
                    @match progress {
                        StoryProgress::New => { span { "Not started" } }
                        StoryProgress::Begun(..) => {
                            span.begun { "Continue chapter " (finished + 1) }
                        }
                        StoryProgress::Done => { span.done { "Done ✓" } }
                    }
                    span { (entry.minutes) " min" }
                }
            }
        }
    }
}
