//! The way in: eight patterns as answers to four questions, and what else there is to read.

use super::read::{Item, Section, sections};
use super::write::plain;
use super::{HOME, Page, WHICH};
use crate::lesson::{Catalog, Link, Trace};
use crate::view::{Sheet, svg, tableau};
use maud::{Markup, PreEscaped, html};

/// So many rows of "Which pattern when?" stand on the home page.
const ROWS: usize = 4;
/// How large a picture is, in units of the page.
const PICTURE: (f64, f64) = (288.0, 112.0);

/// A pattern on the home page.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The question that it answers.
    pub question: &'static str,
    /// Its name in links.
    pub pattern: &'static str,
    /// What happens in its story.
    pub hook: &'static str,
    /// How many minutes the story takes.
    pub minutes: u32,
    /// Who is in its picture, by codes.
    nodes: &'static str,
    /// The events that the picture shows, the one that it rests on first.
    events: &'static str,
    /// The query of its first chapter, or `""`. The home page loads no pattern, so it cannot ask.
    first_chapter: &'static str,
}

impl Entry {
    /// Returns the link at which its story begins.
    pub fn start(&self) -> Link {
        Link::parse(&format!("{}?{}", self.pattern, self.first_chapter))
    }
}

/// How far somebody has come with a pattern.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq)]
pub enum Standing {
    /// Not yet begun.
    #[default]
    New,
    /// At this part of so many.
    Begun(u32, u32),
    /// Played to its end.
    Done,
}

/// Every pattern, in the order of the learning path.
pub fn entries() -> Vec<Entry> {
    let entry = |section: &Section<'static>, item: &Item<'static>| Entry {
        question: section.title,
        pattern: item.part(0),
        hook: item.part(1),
        minutes: item.part(2).parse().unwrap_or(0),
        nodes: item.part(3),
        events: item.part(4),
        first_chapter: item.part(5),
    };
    let all = sections(HOME);
    all.iter().flat_map(|section| section.items.iter().map(|it| entry(section, it))).collect()
}

/// What happens in the story of `pattern`, in a sentence.
pub fn hook(pattern: &str) -> &'static str {
    entries().into_iter().find(|entry| entry.pattern == pattern).map_or("", |entry| entry.hook)
}

/// The picture of a pattern, made from its run: one event at rest, and the others when it is
/// pointed at.
pub fn picture(entry: &Entry, trace: &Trace) -> Markup {
    let nodes: Vec<&str> = entry.nodes.split_whitespace().collect();
    let events = entry.events.split_whitespace().filter_map(|event| event.parse().ok());
    let frames: Vec<u32> = events.collect();
    html! {
        @for at in frames {
            (PreEscaped(svg(&tableau(trace, at, &nodes, PICTURE), Sheet::Stage, "")))
        }
    }
}

/// The home page: how far somebody has come, and the picture of every pattern.
pub fn home(
    catalog: &Catalog,
    standing: impl Fn(&str) -> Standing,
    picture: impl Fn(&str) -> String,
) -> Markup {
    home_with_bookmarks(catalog, standing, |_| None, picture)
}

/// Like [`home`]; `bookmark` returns the link at which a story that was begun goes on.
pub fn home_with_bookmarks(
    catalog: &Catalog,
    standing: impl Fn(&str) -> Standing,
    bookmark: impl Fn(&str) -> Option<Link>,
    picture: impl Fn(&str) -> String,
) -> Markup {
    let entries = entries();
    let href = |entry: &Entry| {
        let link = match standing(entry.pattern) {
            Standing::Begun(..) => bookmark(entry.pattern).unwrap_or(Link::of(entry.pattern)),
            Standing::New | Standing::Done => entry.start(),
        };
        format!("#{link}")
    };
    let mut questions: Vec<&str> = entries.iter().map(|entry| entry.question).collect();
    questions.dedup();
    let begun = entries.iter().find(|it| matches!(standing(it.pattern), Standing::Begun(..)));
    let fresh = entries.iter().find(|it| standing(it.pattern) == Standing::New);
    let is_new = entries.iter().all(|it| standing(it.pattern) == Standing::New);
    let title = |name: &str| {
        let listed = catalog.listed().iter().find(|listed| listed.about.name == name);
        listed.map_or("", |listed| listed.about.title)
    };
    let numbered = || (1..).zip(&entries);
    html! {
        div.way-in {
            div {
                h1 { "Run distributed systems, and see what breaks them" }
                p.lead { "Follow eight patterns step by step. Crash a machine, delay a message or \
                    switch off a rule, and watch what happens." }
            }
            @if let Some(entry) = begun.or(fresh) {
                a.button.primary.go href=(href(entry)) data-test="start" {
                    @match standing(entry.pattern) {
                        Standing::Begun(part, of) => {
                            strong { "Continue with " (title(entry.pattern)) }
                            span { "Part " (part) " of " (of) }
                        }
                        _ => {
                            strong { @if is_new { "Start with " } @else { "Go on with " }
                                (title(entry.pattern)) }
                            span { (entry.minutes) " minutes" }
                        }
                    }
                }
            }
        }
        div.catalog data-test="catalog" {
            @for question in questions {
                section.answers {
                    h2 { (question) }
                    @for (number, entry) in numbered().filter(|(_, it)| it.question == question) {
                        @let standing = standing(entry.pattern);
                        @let heading = (number, title(entry.pattern));
                        (card(entry, heading, &href(entry), standing, &picture))
                    }
                }
            }
        }
        div.reading { (which()) (interview()) }
        (links())
    }
}

fn card(
    entry: &Entry,
    (number, title): (u32, &str),
    href: &str,
    standing: Standing,
    picture: &impl Fn(&str) -> String,
) -> Markup {
    html! {
        a.entry href=(href) data-test={ "entry-" (entry.pattern) } {
            span.living data-picture=(entry.pattern) aria-hidden="true" {
                (PreEscaped(picture(entry.pattern)))
            }
            strong { span.soft { (number) } " " (title) }
            span.hook { (entry.hook) }
            span.standing {
                @match standing {
                    Standing::New => { span { "Not started" } }
                    Standing::Begun(part, of) => {
                        progress value=(part) max=(of) aria-hidden="true" {}
                        span.begun { "Part " (part) " of " (of) }
                    }
                    Standing::Done => { span.done { "✓ Done" } }
                }
                span { (entry.minutes) " min" }
            }
        }
    }
}

fn which() -> Markup {
    let all = sections(WHICH);
    let rows = all.iter().flat_map(|section| &section.items).take(ROWS);
    html! {
        section.card.which {
            h2 { (Page::Which.title()) }
            a.all href={ "#/" (Page::Which.name()) } data-test="which" {
                "All " (all.iter().map(|section| section.items.len()).sum::<usize>()) " problems" }
            ul {
                @for item in rows {
                    li {
                        span { (item.part(0)) }
                        a href={ "#/" (item.part(1)) } { (item.part(2)) }
                        small { (plain(item.part(5))) }
                    }
                }
            }
        }
    }
}

fn interview() -> Markup {
    let all = super::closing("quorum");
    let first = all.iter().find(|section| section.kind == "ask");
    html! {
        section.card.practise {
            h2 { "Preparing for an interview?" }
            @if let Some(first) = first { p { "“" (first.title) "”" } }
            p.soft {
                "Answer aloud, compare with a one-minute answer, then see it happen in a run."
            }
            a.button href={ "#/" (Page::Interview.name()) "?topic=quorum" } data-test="interview" {
                "Practise with questions" }
        }
    }
}

/// What else there is to read.
fn links() -> Markup {
    let others =
        Page::all().into_iter().filter(|page| !matches!(page, Page::Which | Page::Interview));
    html! {
        nav.more-pages aria-label="More to read" {
            @for page in others { a href={ "#/" (page.name()) } { (page.title()) } }
        }
    }
}
