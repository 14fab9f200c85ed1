//! Renders the links at the bottom of the home page: the main pages of the guide, the comparisons,
//! and the section "For teachers".

use super::entries;
use crate::guide::header::FOR_TEACHERS;
use crate::guide::read::sections;
use crate::guide::write::UrlContext;
use crate::guide::{Page, WHICH, comparisons, interview, summary};
use course::catalog::Catalog;
use course::exercise::parse_all;
use lesson::link::Link;
use maud::{Html, html};
use session::SharedView;
use session::page_names::TEACHERS;

/// A link with an icon and a description.
struct Feature {
    link: String,
    title: &'static str,
    text: String,
    /// SVG path data, centered on the origin.
    icon: &'static str,
    test_id: &'static str,
}

fn features(catalog: &Catalog) -> [Feature; 4] {
    let problems: usize = sections(WHICH).iter().map(|section| section.items.len()).sum();
    let questions = interview::questions("").len();
    let patterns = catalog.listed().iter();
    let exercises: usize =
        patterns.map(|it| parse_all(it.about.name, it.exercises_txt).len()).sum();
    [
        Feature {
            link: Link::of(Page::Which.name()).to_string(),
            title: Page::Which.title(),
            text: format!("Start from one of {problems} common problems and find its pattern."),
            icon: "M0-9v18M0-7h6l3 2.5-3 2.5H0M0 0h-6l-3 2.5 3 2.5H0",
            test_id: "which",
        },
        Feature {
            link: Link::of(Page::Interview.name()).to_string(),
            title: "Interview",
            text: format!("Follow a seven-day plan, and watch {questions} answers run."),
            icon: "M-9-7H9V4H0l-5 4V4h-4zM-5-3H5M-5 0H1",
            test_id: "interview",
        },
        Feature {
            link: Link::of(Page::Exercises.name()).to_string(),
            title: Page::Exercises.title(),
            text: format!("Break a system or keep it whole, in {exercises} checked exercises."),
            icon: "M-6 9V-8H8L4-3.5 8 1H-6",
            test_id: "all-exercises",
        },
        Feature {
            link: Link::of(Page::Glossary.name()).to_string(),
            title: Page::Glossary.title(),
            text: "Look up a term, and open a run that shows what it means.".to_string(),
            icon: "M0-5V8M0-5q-4-3-9-2V6q5-1 9 2 4-3 9-2V-7q-5-1-9 2",
            test_id: "glossary",
        },
    ]
}

fn teachers_features() -> [Feature; 4] {
    let presented = SharedView { tab: Some(SharedView::PRESENT.into()), ..SharedView::default() };
    [
        Feature {
            link: presented.address(&entries()[0].start()),
            title: "Present a story",
            text: "Go on with a clicker. Every story has the button Present.".to_string(),
            icon: "M-9-8H9V4H-9zM-4 9l4-5 4 5M-5 0l3-4 3 3 4-4",
            test_id: "to-present",
        },
        Feature {
            link: Link::of(Page::Worksheet.name()).to_string(),
            title: Page::Worksheet.title(),
            text: "Put chapters, exercises and your own questions into one link.".to_string(),
            icon: "M-7-9H7V9H-7zM-3-4H3M-3 0H3M-3 4H1",
            test_id: "to-worksheet",
        },
        Feature {
            link: Link::of(Page::Mark.name()).to_string(),
            title: Page::Mark.title(),
            text: "Paste your students’ links, and get one graded row for each.".to_string(),
            icon: "M-9-4l2 2 4-5M-9 5l2 2 4-5M1-4H9M1 5H9",
            test_id: "to-marking",
        },
        Feature {
            link: Link::of(Page::Log.name()).to_string(),
            title: Page::Log.title(),
            text: "See a log of a real system in the same diagram as the lessons.".to_string(),
            icon: "M-9-6H9M-9 6H9M-6-6l5 12M2 6L7-6",
            test_id: "own-log",
        },
    ]
}

/// Renders the links to all pages of the guide but the challenges, which have a card.
pub(super) fn links(catalog: &Catalog) -> Html {
    let [which, interview, exercises, glossary] = features(catalog).map(|it| it.markup());
    let (summaries, invitation) = summary::invitation();
    html! {
        nav.ways aria-label="More to do" {
            (which)
            div {
                (interview)
                a.also href={ "#" (summaries.to_string()) } data-test="summaries" { (invitation) }
            }
            (exercises)
            (glossary)
        }
        section.compare data-test="comparisons" {
            h2 id="comparisons" { "Compare two designs" }
            p { "Read when to choose which, and watch both run side by side." }
            nav.comparisons aria-labelledby="comparisons" {
                (comparisons::links(UrlContext::Lab, None))
            }
        }
        section.teachers id=(TEACHERS) data-test="for-teachers" {
            h2 { (FOR_TEACHERS) }
            p {
                "In any lesson, Share adds your own notes or an exercise to the run, embeds it in \
                 your page, or saves it for your slides."
            }
            div.ways { @for it in teachers_features() { (it.markup()) } }
        }
    }
}

impl Feature {
    fn markup(&self) -> Html {
        html! {
            a href={ "#" (self.link) } data-test=(self.test_id) {
                svg viewBox="-20 -20 40 40" aria-hidden="true" { path d=(self.icon) {} }
                strong { (self.title) }
                span { (self.text) }
            }
        }
    }
}
