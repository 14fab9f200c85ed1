//! Renders a text lesson's closing sections, and the picture on its card.

use super::{TextLesson, lines};
use crate::guide::interview::Place;
use crate::guide::read::Section;
use crate::guide::write::UrlContext;
use maud::{Html, html};

/// Renders the table, the interview questions with their answers, and the sources.
pub fn closing(lesson: &TextLesson, context: UrlContext) -> Html {
    html! {
        @for section in lesson.of_kind("table") { (table(lesson, section, context)) }
        @for section in lesson.of_kind("ask") {
            section.card data-test="asked" {
                p.eyebrow { "An interviewer may ask" }
                h2 { "“" (section.title) "”" }
                ul.said {
                    @for item in &section.items {
                        li { (item.part(0)) " " (part_link(lesson, item.part(1), context)) }
                    }
                }
            }
        }
        @if lesson.of_kind("ask").next().is_some() {
            @let place = Place { topic: lesson.name.to_string(), ..Place::default() };
            p { a href=(context.run(&place.link().to_string())) { "Practice these questions" } }
        }
        details.sources {
            summary { "Sources" }
            ul {
                @for item in lesson.of_kind("sources").flat_map(|section| &section.items) {
                    li { (item.part(0)) }
                }
            }
        }
    }
}

fn part_link(lesson: &TextLesson, reference: &str, context: UrlContext) -> Html {
    html! {
        @if let Some(part) = lesson.referred(reference) {
            a.unbroken href=(context.run(&lesson.link(part.number).to_string())) {
                "Part " (part.number)
            }
        }
    }
}

/// The first line has the headings. Each other line ends with the number of its part.
fn table(lesson: &TextLesson, section: &Section<'_>, context: UrlContext) -> Html {
    let Some((head, rows)) = section.items.split_first() else { return html! {} };
    html! {
        section.card.figures {
            h2 { (section.title) }
            table {
                thead { tr {
                    @for name in head.parts.iter().chain(&["Shown in"]) {
                        th scope="col" { (name) }
                    }
                } }
                tbody {
                    @for row in rows {
                        tr {
                            th scope="row" { b { (row.part(0)) } }
                            @for (at, name) in head.parts.iter().enumerate().skip(1) {
                                td data-column=(name) { (row.part(at)) }
                            }
                            td { (part_link(lesson, row.part(head.parts.len()), context)) }
                        }
                    }
                }
            }
            @for note in lesson.of_kind("note").flat_map(|section| &section.items) {
                p.eyebrow { (note.part(0)) }
            }
        }
    }
}

/// Renders two labeled sides, each with three replicas and its result. It needs no pattern's code.
pub(in crate::guide) fn poster(lesson: &TextLesson) -> Html {
    let words = lines(&lesson.sections[0], "picture").flat_map(|line| line.parts[1..].chunks(2));
    html! {
        svg.picture viewBox="0 0 312 137" aria-hidden="true" text-anchor="middle" font-size="14"
            font-weight="700" {
            @for (words, (x, color)) in words.zip([(81, "var(--accent)"), (231, "var(--warn)")]) {
                g transform={ "translate(" (x) ")" } fill="var(--panel)" stroke=(color) {
                    rect x="-69" y="12" width="138" height="113" rx="10" stroke="var(--edge)" {}
                    path d="M-40 62h40m10 0h20" stroke-width="2" {}
                    @for x in [-42, -4, 42] { circle cx=(x) cy="62" r="11" stroke-width="2" {} }
                    path d="M22 46l-6 11 8 9-6 12" fill="none" stroke="var(--bad)"
                        stroke-width="2" {}
                    g stroke="none" {
                        text y="35" fill="var(--ink)" { (words[0]) }
                        text y="106" fill=(color) { (words[1]) }
                    }
                }
            }
        }
    }
}
