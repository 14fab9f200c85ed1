//! Renders the links at the bottom of the home page. "Which pattern when?", "Interview",
//! "Exercises" and "For teachers" have an icon and a description. The guide's other pages follow as
//! plain links.

use crate::exercise::declared;
use crate::guide::read::sections;
use crate::guide::{CLOSINGS, Page, WHICH, designs};
use crate::lesson::Catalog;
use maud::{Markup, html};

/// A featured page of the guide, with an icon and a description.
struct Feature {
    page: Page,
    title: &'static str,
    text: String,
    /// SVG path data, centered on the origin.
    icon: &'static str,
    test_id: &'static str,
}

fn features(catalog: &Catalog) -> [Feature; 3] {
    let problems: usize = sections(WHICH).iter().map(|section| section.items.len()).sum();
    let closings = CLOSINGS.iter().flat_map(|(_, text)| sections(text));
    let questions = closings.filter(|section| section.kind == "ask").count();
    let questions = questions + designs::questions().len();
    let patterns = catalog.listed().iter();
    let exercises: usize = patterns.map(|it| declared(it.about.name, it.exercises).len()).sum();
    [
        Feature {
            page: Page::Which,
            title: Page::Which.title(),
            text: format!("Start from one of {problems} common problems and find its pattern."),
            icon: "M0-9v18M0-7h6l3 2.5-3 2.5H0M0 0h-6l-3 2.5 3 2.5H0",
            test_id: "which",
        },
        Feature {
            page: Page::Interview,
            title: "Interview",
            text: format!("Answer {questions} questions aloud, then watch each answer run."),
            icon: "M-9-7H9V4H0l-5 4V4h-4zM-5-3H5M-5 0H1",
            test_id: "interview",
        },
        Feature {
            page: Page::Exercises,
            title: Page::Exercises.title(),
            text: format!("Break a system or keep it whole, in {exercises} checked exercises."),
            icon: "M-6 9V-8H8L4-3.5 8 1H-6",
            test_id: "all-exercises",
        },
    ]
}

/// Renders the links to all pages of the guide: first the featured pages, then the rest.
pub(super) fn links(catalog: &Catalog) -> Markup {
    let features = features(catalog);
    let is_featured = |page: &Page| {
        matches!(*page, Page::WORKSHEET | Page::Mark | Page::CHALLENGES)
            || features.iter().any(|it| it.page == *page)
    };
    let others = Page::all().into_iter().filter(|page| !is_featured(page));
    html! {
        nav.ways aria-label="More to do" {
            @for feature in &features {
                a href={ "#/" (feature.page.name()) } data-test=(feature.test_id) {
                    svg viewBox="-20 -20 40 40" aria-hidden="true" { path d=(feature.icon) {} }
                    strong { (feature.title) }
                    span { (feature.text) }
                }
            }
            (for_teachers())
        }
        nav.more-pages aria-label="More to read" {
            @for page in others { a href={ "#/" (page.name()) } { (page.title()) } }
        }
    }
}

/// Renders the feature for teachers, which leads to two pages.
fn for_teachers() -> Markup {
    html! {
        div data-test="for-teachers" {
            svg viewBox="-20 -20 40 40" aria-hidden="true" {
                path d="M-9-8H9V4H-9zM-4 9l4-5 4 5M-5 0l3-4 3 3 4-4" {}
            }
            strong { "For teachers" }
            span {
                a href={ "#/" (Page::WORKSHEET.name()) } { (Page::WORKSHEET.title()) }
                " for your class, then "
                a href={ "#/" (Page::Mark.name()) } { "mark the hand-ins" } "."
            }
        }
    }
}
