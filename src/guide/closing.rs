//! Renders the text of the page that closes a story, from the pattern's `guide/closing.txt`: "An
//! interviewer may ask", "Use it when", "What people get wrong" and "Figures worth knowing". The
//! "Next pattern" link follows the order of the home page.
//!
//! The recap cards with pictures of the run are in `recap.rs`.

use super::read::{Item, Section};
use super::write::{UrlContext, question, run_links, sentences, sources, strip_citations};
use super::{CLOSINGS, closing};
use crate::lesson::Catalog;
use maud::{Markup, html};

#[doc(hidden)]
pub use crate::compat::renamed::guide_closing::*;

/// A key moment of the story, which the closing page recaps.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyMoment {
    /// A short title.
    pub title: String,
    /// A one-sentence summary.
    pub text: String,
    /// The number of the event at which this moment occurs.
    pub at: u32,
}

/// Returns the key moments of the default run of `pattern`, each with the id of its story part.
pub fn key_moments(pattern: &str) -> Vec<(KeyMoment, &'static str)> {
    let all = closing(pattern);
    let items = all.iter().filter(|section| section.kind == "seen").flat_map(|it| &it.items);
    let moment = |item: &Item<'static>| {
        let link = crate::link::Link::parse(item.shown.first()?.link);
        let at = link.at?.parse().ok()?;
        let [title, text] = [0, 1].map(|part| item.part(part).to_string());
        Some((KeyMoment { title, text, at }, item.part(2)))
    };
    items.filter_map(moment).collect()
}

/// Renders the interview questions: the first one prominently, then the rest.
pub fn interview_questions(pattern: &str, context: UrlContext) -> Markup {
    let all = closing(pattern);
    let of_kind = |kind: &'static str| all.iter().filter(move |section| section.kind == kind);
    html! {
        @if let Some(first) = of_kind("ask").next() {
            section.card.asked {
                p.eyebrow { "An interviewer may ask" }
                h2 { "“" (first.title) "”" }
                details.answer data-test="answer" {
                    summary.button { "One-minute answer" }
                    (sentences(context, first))
                    p.hint { "▷ shows a run in which this happens." }
                }
                h3 { "More questions" }
                @for section in of_kind("ask").skip(1) { (question(context, section)) }
                @for section in of_kind("senior") {
                    h3 { "Asked of seniors" }
                    (question(context, section))
                }
            }
        }
    }
}

/// Returns the title of the pattern called `name`, if there is one.
fn title(catalog: &Catalog, name: &str) -> Option<&'static str> {
    let listed = catalog.listed().iter().find(|listed| listed.about.name == name);
    listed.map(|listed| listed.about.title)
}

/// Renders the advice on when to use the pattern, and when to use another.
pub fn when_to_use(catalog: &Catalog, pattern: &str, context: UrlContext) -> Markup {
    let all = closing(pattern);
    let of_kind = |kind: &'static str| all.iter().filter(move |section| section.kind == kind);
    if of_kind("use").chain(of_kind("instead")).next().is_none() {
        return html! {};
    }
    html! {
        section.card.when {
            @for section in of_kind("use") {
                h2 { "Use it when" }
                ul.yes { @for item in &section.items { (reason(item, None)) } }
            }
            @for section in of_kind("instead") {
                h2 { "Use something else when" }
                ul.other {
                    @for item in &section.items {
                        @let name = item.part(1);
                        (reason(item, Some(html! {
                            @match title(catalog, name) {
                                Some(title) => { a href=(context.pattern(name)) { (title) } }
                                None => { (name) }
                            }
                        })))
                    }
                }
            }
        }
    }
}

/// Returns the URL of the first chapter of `pattern`.
pub(crate) fn story_url(pattern: &str, context: UrlContext) -> String {
    let entry = super::home::entries().into_iter().find(|entry| entry.pattern == pattern);
    context.run(&entry.map_or_else(|| pattern.to_string(), |entry| entry.start().to_string()))
}

/// Returns the pattern after `pattern` on the learning path, or `None` if `pattern` is the last one
/// or is unknown.
pub fn next(pattern: &str) -> Option<&'static str> {
    let at = CLOSINGS.iter().position(|(name, _)| *name == pattern)?;
    CLOSINGS.get(at + 1).map(|(name, _)| *name)
}

/// Renders the link to the next pattern.
pub fn next_pattern_link(catalog: &Catalog, pattern: &str, context: UrlContext) -> Markup {
    let next = next(pattern).and_then(|name| Some((name, title(catalog, name)?)));
    html! {
        @if let Some((name, title)) = next {
            a.card.next-pattern href=(match context {
                UrlContext::Lab => story_url(name, context),
                UrlContext::Document => context.pattern(name),
            }) data-test="next-pattern" {
                span.eyebrow { "Next pattern" }
                strong { (title) }
                span { (super::home::hook(name)) }
            }
        }
    }
}

/// Renders one reason to use this pattern, or to use the alternative `instead`. Real systems that
/// make this choice follow in small print.
fn reason(item: &Item<'_>, instead: Option<Markup>) -> Markup {
    let systems = item.part(if instead.is_some() { 2 } else { 1 });
    html! {
        li {
            (strip_citations(item.part(0)))
            @if let Some(instead) = instead { ": " (instead) }
            @if !systems.is_empty() { small { (strip_citations(systems)) } }
        }
    }
}

/// Renders the common misconceptions, the key figures and the sources.
pub fn misconceptions_and_figures(pattern: &str, context: UrlContext) -> Markup {
    let all = closing(pattern);
    let of_kind = |kind: &'static str| all.iter().filter(move |section| section.kind == kind);
    html! {
        @if of_kind("wrong").next().is_some() {
            section.card.wrong {
                h2 { "What people get wrong" }
                @for section in of_kind("wrong") {
                    h3 { "“" (section.title) "”" }
                    (sentences(context, section))
                }
            }
        }
        @for section in of_kind("figures") { (figures(context, section)) }
        (sources(&all))
    }
}

fn figures(context: UrlContext, section: &Section<'_>) -> Markup {
    html! {
        section.card.figures {
            h2 { "Figures worth knowing" }
            table {
                thead { tr { th scope="col" { "figure" } th scope="col" { "value" }
                    th scope="col" { "why" } } }
                tbody {
                    @for item in &section.items {
                        tr {
                            th scope="row" { (strip_citations(item.part(0))) }
                            td { (strip_citations(item.part(1))) }
                            td { (strip_citations(item.part(2))) (run_links(context, item)) }
                        }
                    }
                }
            }
        }
    }
}
