//! Renders the guide's reference pages: "Which pattern when?", the glossary, and the static lists
//! of interview questions and exercises. Their titles and descriptions are in `page_list.rs`.
//!
//! The glossary's terms are in `texts/glossary.txt`, in display order.

use super::comparisons::Comparison;
use super::home::entries;
use super::read::sections;
use super::write::{UrlContext, question, see_links, sources, strip_citations};
use super::{Page, WHICH, challenges, closing, designs, needs, reasons, text_lessons};
use course::catalog::Catalog;
use course::exercise::parse_all;
use maud::{Html, html};

/// Renders the content of `page`.
pub fn page(page: Page, catalog: &Catalog, context: UrlContext) -> Html {
    html! {
        article.guide data-page=(page.name()) {
            h1 { (page.title()) }
            @match page {
                Page::Which => { (pattern_chooser(context)) }
                Page::Interview => { (interview(catalog, context)) }
                Page::Exercises => { (exercises(catalog, context)) }
                Page::Mark | Page::Worksheet | Page::Log => {
                    p.lead { (page.description()) }
                    p { a.button.primary href=(context.run(page.name())) { (page.title()) } }
                }
                Page::Glossary => { (glossary(context)) }
                Page::Challenges => { (challenges::list(context)) }
                Page::Comparison(id) if text_lessons::NAMES.contains(&id) => {
                    p.lead { (page.description()) }
                    p { a.button.primary href=(context.run(id)) { "Play the lesson" } }
                }
                Page::Comparison(id) => {
                    @if let Some(it) = Comparison::named(id) { (it.markup(context)) }
                }
            }
        }
    }
}

fn pattern_chooser(context: UrlContext) -> Html {
    let all = sections(WHICH);
    html! {
        p.lead { "Start from your problem. ▷ opens a run in which the pattern solves it." }
        ul.problems {
            @for problem in reasons::problems() {
                @let item = &problem.item;
                li.card id=(problem.id) {
                    h2 { (item.part(0)) }
                    p { a.pattern href=(context.pattern(item.part(1))) { (item.part(2)) }
                        (see_links(context, problem.runs())) }
                    p { (strip_citations(item.part(3))) "." }
                    p.soft { "The price: " (strip_citations(item.part(4))) "." }
                    p { small { (strip_citations(item.part(5))) } }
                    (needs::links(context, |chart| chart.linked_from.contains(&&*problem.id)))
                }
            }
        }
        (sources(&all))
    }
}

/// Renders every interview question, with its answer collapsed.
fn interview(catalog: &Catalog, context: UrlContext) -> Html {
    html! {
        p.lead { "Say your answer aloud, then compare. ▷ shows a run in which a sentence happens." }
        section.card.questions {
            h2 { (designs::TITLE) }
            @for section in designs::questions() { (question(context, &section)) }
        }
        @for entry in entries().iter().filter(|entry| !closing(entry.pattern).is_empty()) {
            @let found = catalog.listed().iter().find(|it| it.about.name == entry.pattern);
            section.card.questions {
                h2 { a href=(context.pattern(entry.pattern)) {
                    (found.map_or("", |listed| listed.about.title)) } }
                @for section in closing(entry.pattern) {
                    @if matches!(section.kind, "ask" | "senior") { (question(context, &section)) }
                }
            }
        }
        @for lesson in text_lessons::all() {
            section.card.questions {
                h2 { a href=(context.page(lesson.name)) { (lesson.title) } }
                @for section in lesson.questions() { (question(context, &section)) }
            }
        }
    }
}

/// Renders every exercise with its task.
fn exercises(catalog: &Catalog, context: UrlContext) -> Html {
    html! {
        p.lead { (Page::Exercises.description()) }
        p {
            a href=(context.page(Page::Challenges.name())) { (Page::Challenges.title()) }
            ": program a server in JavaScript, and the lab tests it with faults."
        }
        @for entry in entries() {
            @let found = catalog.listed().iter().find(|it| it.about.name == entry.pattern);
            @if let Some(listed) = found.filter(|listed| !listed.exercises_txt.is_empty()) {
                section.card.questions {
                    h2 { a href=(context.pattern(entry.pattern)) { (listed.about.title) } }
                    @for one in parse_all(entry.pattern, listed.exercises_txt) {
                        @let link = format!("{}?exercise={}", entry.pattern, one.id);
                        h3 { a href=(context.run(&link)) { (one.title) } }
                        p { (one.task) }
                    }
                }
            }
        }
    }
}

/// Returns the URL fragment of a term in the glossary.
pub fn anchor(term: &str) -> String {
    let slug_char = |c: char| if c.is_alphanumeric() { c.to_ascii_lowercase() } else { '-' };
    let text: String = term.chars().map(slug_char).collect();
    text.trim_matches('-').to_string()
}

fn glossary(context: UrlContext) -> Html {
    html! {
        dl.terms {
            @for term in reasons::terms() {
                div id=(term.id) {
                    dt { (term.title) }
                    dd {
                        (term.text) (see_links(context, term.runs()))
                        @if let Some(diagram) = term.diagram() {
                            " " a href=(context.run(diagram)) { "See the clocks of a diagram" }
                        }
                    }
                }
            }
        }
    }
}
