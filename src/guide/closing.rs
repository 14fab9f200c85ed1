//! The end of a story: what it teaches beyond itself. The pictures of what was seen are made from
//! the run, by the `page` crate or, for the static page, by the native command.

use super::read::{Item, Section};
use super::write::{Place, plain, question, seen, sentences, sources};
use super::{closing, next};
use crate::lesson::Catalog;
use maud::{Markup, html};

/// What was seen: a title, a sentence, the part of the story, and the event that shows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Seen {
    /// In a few words.
    pub title: String,
    /// In a sentence.
    pub text: String,
    /// The event that shows it.
    pub at: u32,
}

/// The parts of the story that the end of `pattern` looks back at, with words for its usual run.
pub fn seen_parts(pattern: &str) -> Vec<(Seen, &'static str)> {
    let all = closing(pattern);
    let items = all.iter().filter(|section| section.kind == "seen").flat_map(|it| &it.items);
    let part = |item: &Item<'static>| {
        let link = crate::link::Link::parse(item.shown.first()?.link);
        let at = link.at?.parse().ok()?;
        let [title, text] = [0, 1].map(|part| item.part(part).to_string());
        Some((Seen { title, text, at }, item.part(2)))
    };
    items.filter_map(part).collect()
}

/// What an interviewer asks: the first question, then the others.
pub fn asked(pattern: &str, place: Place) -> Markup {
    let all = closing(pattern);
    let of = |kind: &'static str| all.iter().filter(move |section| section.kind == kind);
    html! {
        @if let Some(first) = of("ask").next() {
            section.card.asked {
                p.eyebrow { "An interviewer may ask" }
                h2 { "“" (first.title) "”" }
                details.answer data-test="answer" {
                    summary.button { "One-minute answer" }
                    (sentences(place, first))
                    p.hint { "▷ shows a run in which this happens." }
                }
                h3 { "More questions" }
                @for section in of("ask").skip(1) { (question(place, section)) }
                @for section in of("senior") {
                    h3 { "Asked of seniors" }
                    (question(place, section))
                }
            }
        }
    }
}

/// The title of a pattern, if there is one of this name.
fn title(catalog: &Catalog, name: &str) -> Option<&'static str> {
    let listed = catalog.listed().iter().find(|listed| listed.about.name == name);
    listed.map(|listed| listed.about.title)
}

/// When to use the pattern, and when another one.
pub fn when(catalog: &Catalog, pattern: &str, place: Place) -> Markup {
    let all = closing(pattern);
    let of = |kind: &'static str| all.iter().filter(move |section| section.kind == kind);
    html! {
        section.card.when {
            @for section in of("use") {
                h2 { "Use it when" }
                ul.yes { @for item in &section.items { (reason(item, None)) } }
            }
            @for section in of("instead") {
                h2 { "Use something else when" }
                ul.other {
                    @for item in &section.items {
                        @let name = item.part(1);
                        (reason(item, Some(html! {
                            @match title(catalog, name) {
                                Some(title) => { a href=(place.pattern(name)) { (title) } }
                                None => { (name) }
                            }
                        })))
                    }
                }
            }
        }
    }
}

/// Returns the address of the first chapter of `pattern`.
pub(crate) fn story(pattern: &str, place: Place) -> String {
    let entry = super::home::entries().into_iter().find(|entry| entry.pattern == pattern);
    place.run(&entry.map_or_else(|| pattern.to_string(), |entry| entry.start().to_string()))
}

/// The way to the next pattern.
pub fn onward(catalog: &Catalog, pattern: &str, place: Place) -> Markup {
    let next = next(pattern).and_then(|name| Some((name, title(catalog, name)?)));
    html! {
        @if let Some((name, title)) = next {
            a.card.next-pattern href=(match place {
                Place::Lab => story(name, place),
                Place::Document => place.pattern(name),
            }) data-test="next-pattern" {
                span.eyebrow { "Next pattern" }
                strong { (title) }
                span { (super::home::hook(name)) }
            }
        }
    }
}

/// A reason to use a pattern or another one, and who does.
fn reason(item: &Item<'_>, instead: Option<Markup>) -> Markup {
    let systems = item.part(if instead.is_some() { 2 } else { 1 });
    html! {
        li {
            (plain(item.part(0)))
            @if let Some(instead) = instead { ": " (instead) }
            @if !systems.is_empty() { small { (plain(systems)) } }
        }
    }
}

/// What people get wrong, and figures worth knowing.
pub fn more(pattern: &str, place: Place) -> Markup {
    let all = closing(pattern);
    let of = |kind: &'static str| all.iter().filter(move |section| section.kind == kind);
    html! {
        @if of("wrong").next().is_some() {
            section.card.wrong {
                h2 { "What people get wrong" }
                @for section in of("wrong") {
                    h3 { "“" (section.title) "”" }
                    (sentences(place, section))
                }
            }
        }
        @for section in of("figures") { (figures(place, section)) }
        (sources(&all))
    }
}

fn figures(place: Place, section: &Section<'_>) -> Markup {
    html! {
        section.card.figures {
            h2 { "Figures worth knowing" }
            table {
                thead { tr { th scope="col" { "figure" } th scope="col" { "value" }
                    th scope="col" { "why" } } }
                tbody {
                    @for item in &section.items {
                        tr {
                            th scope="row" { (plain(item.part(0))) }
                            td { (plain(item.part(1))) }
                            td { (plain(item.part(2))) (seen(place, item)) }
                        }
                    }
                }
            }
        }
    }
}
