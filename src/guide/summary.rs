//! Renders a pattern's summary, which the lab shows in the tab Summary and `--pages` as a static
//! page. Its texts are in the pattern's `guide/closing.txt`, and `guide/recap.txt` names its
//! picture.
//!
//! The lab renders the one-minute answer itself, so that its sentences can play
//! (`page/src/story/summary/`). `static/summary.css` lays out both.

use super::closing::title;
use super::read::{Item, Section};
use super::recap::recaps;
use super::run_table::run_table;
use super::write::{UrlContext, cited_sources, question, run_links, sentences, strip_citations};
use super::{CLOSINGS, closing, needs};
use course::catalog::Catalog;
use lesson::About;
use lesson::link::Link;
use maud::{Html, html};

/// The index of the chapter that shows the pattern at work.
const MAIN_CHAPTER: usize = 1;

/// The icon of the Print button, as SVG path data on a 16 × 16 grid.
pub const PRINT_ICON: &str = "M4.5 6V2.5h7V6M4.5 11.5H2V6h12v5.5h-2.5M4.5 9.5h7v4h-7z";

/// Returns the link to the first summary of the learning path, and a label that invites to all.
pub fn invitation() -> (Link, String) {
    (session::summary_link(CLOSINGS[0].0), format!("Read the {} summaries", CLOSINGS.len()))
}

fn of_kind(pattern: &str, kind: &'static str) -> Vec<Section<'static>> {
    closing(pattern).into_iter().filter(|section| section.kind == kind).collect()
}

/// Returns the pattern's first interview question, with the one-minute answer.
pub fn main_question(pattern: &str) -> Option<Section<'static>> {
    of_kind(pattern, "ask").into_iter().next()
}

/// Returns the lines of all sections of one kind, such as `advantages` or `limits`.
pub fn lines(pattern: &str, kind: &'static str) -> Vec<Item<'static>> {
    of_kind(pattern, kind).into_iter().flat_map(|section| section.items).collect()
}

/// Renders the pattern's takeaway and its definition, or else its title.
pub fn heading(catalog: &Catalog, pattern: &str) -> Html {
    let definition = of_kind(pattern, "definition").pop();
    let takeaway = definition.as_ref().map(|section| section.title);
    html! {
        div.takeaway {
            h2 { (takeaway.or_else(|| title(catalog, pattern)).unwrap_or_default()) }
            @for item in definition.iter().flat_map(|section| &section.items) {
                p { (strip_citations(item.part(0))) }
            }
        }
    }
}

/// Renders the Print button of a static page. `static/print-button.js` shows it.
pub fn print_button() -> Html {
    html! {
        button.button.print-button hidden aria-label="Print" data-test="print" {
            svg.icon viewBox="0 0 16 16" aria-hidden="true" { path d=(PRINT_ICON) {} }
            span { "Print" }
        }
    }
}

/// Renders the scene that shows the takeaway.
pub fn picture(catalog: &Catalog, pattern: &str) -> Html {
    let all = recaps(catalog, pattern);
    all.get(MAIN_CHAPTER).map(|recap| recap.picture(catalog)).unwrap_or_default()
}

/// Renders the one-minute answer of a static page, whose sentences link to their runs.
pub fn linked_answer(catalog: &Catalog, pattern: &str) -> Html {
    html! {
        @if let Some(section) = main_question(pattern) {
            section.card.one-minute data-test="answer" {
                div.summary-picture { (picture(catalog, pattern)) }
                div.answer-text {
                    p.eyebrow { span { "One-minute answer" } span { "▷ opens a run" } }
                    h2 { "“" (section.title) "”" }
                    (sentences(UrlContext::Document, &section))
                }
            }
        }
    }
}

/// Renders the three cards around the answer: when to use the pattern, its advantages and limits,
/// and the misconceptions.
pub fn essentials(catalog: &Catalog, pattern: &str, context: UrlContext) -> Html {
    html! {
        (advice(catalog, pattern, context))
        (pros_and_cons(pattern, context))
        (misconceptions(pattern, context))
    }
}

/// Renders what follows the essentials: the table of runs, the other questions and the figures.
pub fn details(pattern: &str, context: UrlContext) -> Html {
    html! {
        (run_table(pattern, context))
        @if main_question(pattern).is_some() {
            section.card.more-questions {
                h2 { "More questions" }
                (other_questions(pattern, context))
            }
        }
        (figures(pattern, context))
    }
}

/// Renders the fold with the pattern's papers, and the documents that its summary cites.
pub fn sources(about: &About) -> Html {
    html! {
        details.sources data-test="sources" {
            summary { "Sources" }
            ul {
                @for it in about.sources {
                    li { (it.authors) ": " cite { (it.title) } ", " (it.year) }
                }
                @for name in cited_sources(&closing(about.name)) { li { (name) } }
            }
        }
    }
}

/// Renders every interview question but the first, with its answer collapsed.
pub(crate) fn other_questions(pattern: &str, context: UrlContext) -> Html {
    html! {
        @for section in of_kind(pattern, "ask").iter().skip(1) { (question(context, section)) }
        @for (index, section) in of_kind(pattern, "senior").iter().enumerate() {
            @if index == 0 { h3 { "Asked of seniors" } }
            (question(context, section))
        }
    }
}

/// Renders the advice on when to use the pattern, how to set it, and when to use another.
fn advice(catalog: &Catalog, pattern: &str, context: UrlContext) -> Html {
    let url = |name: &str| match context {
        UrlContext::Lab => context.run(&session::summary_link(name).to_string()),
        UrlContext::Document => context.pattern(name),
    };
    let (uses, others) = (of_kind(pattern, "use"), of_kind(pattern, "instead"));
    let alternative = |name: &str| {
        html! {
            @match title(catalog, name) {
                Some(title) => { a href=(url(name)) { (title) } }
                None => { (name) }
            }
        }
    };
    html! {
        @if !uses.is_empty() || !others.is_empty() {
            section.card.when {
                @for section in &uses {
                    h2 { "Use it when" }
                    ul.yes { @for item in &section.items { (reason(item, None)) } }
                }
                (needs::links(context, |chart| chart.run.pattern == pattern))
                @for section in &others {
                    h2 { "Use something else when" }
                    ul.other {
                        @for item in &section.items {
                            (reason(item, Some(alternative(item.part(1)))))
                        }
                    }
                }
            }
        }
    }
}

/// Renders one reason to use this pattern, or to use the alternative `instead`. Real systems that
/// make this choice follow in small print.
fn reason(item: &Item<'_>, instead: Option<Html>) -> Html {
    let systems = item.part(if instead.is_some() { 2 } else { 1 });
    html! {
        li {
            (strip_citations(item.part(0)))
            @if let Some(instead) = instead { ": " (instead) }
            @if !systems.is_empty() { small { (strip_citations(systems)) } }
        }
    }
}

/// Renders the advantages and the limits. A line that a run shows has a link to it.
fn pros_and_cons(pattern: &str, context: UrlContext) -> Html {
    let list = |items: &[Item<'_>]| {
        html! {
            ul {
                @for item in items {
                    li { (strip_citations(item.part(0))) (run_links(context, item)) }
                }
            }
        }
    };
    let advantages = lines(pattern, "advantages");
    let limits = lines(pattern, "limits");
    html! {
        @if !advantages.is_empty() || !limits.is_empty() {
            section.card.pros-and-cons data-test="pros-and-cons" {
                div.pros { h2 { "Advantages" } (list(&advantages)) }
                div.cons { h2 { "Limits" } (list(&limits)) }
            }
        }
    }
}

pub(crate) fn misconceptions(pattern: &str, context: UrlContext) -> Html {
    let all = of_kind(pattern, "wrong");
    html! {
        @if !all.is_empty() {
            section.card.wrong {
                h2 { "What people get wrong" }
                @for section in &all {
                    h3 { "“" (section.title) "”" }
                    (sentences(context, section))
                }
            }
        }
    }
}

pub(crate) fn figures(pattern: &str, context: UrlContext) -> Html {
    html! {
        @for section in of_kind(pattern, "figures") {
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
}
