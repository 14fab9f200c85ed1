//! The list of the guide's pages, such as "Mark hand-ins", "Build a worksheet", "Open your own log"
//! and the comparisons of two patterns. Each page has a name in links, a title, and a description
//! for search engines. Some pages also show the description as their introduction.

use super::comparisons::Comparison;
use super::text_lessons;
use session::page_names::{self, COMPARISON_IDS};

/// A page of the guide, as opposed to a run.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Page {
    /// The pattern chooser, "Which pattern when?".
    Which,
    /// Interview questions.
    Interview,
    /// The list of automatically graded exercises.
    Exercises,
    /// The tool for grading hand-ins.
    Mark,
    /// The viewer for logs of other systems.
    Log,
    /// The glossary.
    Glossary,
    /// The worksheet builder, which also opens worksheets and their hand-ins.
    Worksheet,
    /// The list of the challenges of "Write it yourself".
    Challenges,
    /// The page with this id: a comparison, or a lesson that is not a pattern.
    Comparison(&'static str),
}

impl Page {
    /// Returns every page, in display order.
    pub fn all() -> Vec<Page> {
        let others = [Page::Which, Page::Interview, Page::Exercises, Page::Mark];
        let others = others.into_iter().chain([Page::Worksheet, Page::Log, Page::Glossary]);
        let others = others.chain([Page::Challenges]);
        let ids = COMPARISON_IDS.iter().chain(text_lessons::NAMES);
        others.chain(ids.map(|id| Page::Comparison(id))).collect()
    }

    /// Returns the page called `name` in links.
    pub fn named(name: &str) -> Option<Page> {
        Page::all().into_iter().find(|page| page.name() == name)
    }

    /// Returns the page's name in links.
    pub fn name(self) -> &'static str {
        match self {
            Page::Which => page_names::WHICH_PATTERN,
            Page::Interview => page_names::INTERVIEW,
            Page::Exercises => page_names::EXERCISES,
            Page::Mark => page_names::MARK_HAND_INS,
            Page::Log => lesson::run::imported::IMPORTED_PATTERN_NAME,
            Page::Glossary => page_names::GLOSSARY,
            Page::Worksheet => course::worksheet::PAGE_NAME,
            Page::Challenges => page_names::CHALLENGES,
            Page::Comparison(id) => id,
        }
    }

    /// Returns the page's title.
    pub fn title(self) -> &'static str {
        match self {
            Page::Which => "Which pattern when?",
            Page::Interview => "Practice for an interview",
            Page::Exercises => "Exercises",
            Page::Mark => "Mark hand-ins",
            Page::Worksheet => "Build a worksheet",
            Page::Challenges => "Write it yourself",
            Page::Log => "Open your own log",
            Page::Glossary => "Glossary",
            Page::Comparison(id) => {
                if let Some(lesson) = text_lessons::named(id) {
                    return lesson.title;
                }
                Comparison::named(id).map_or("", |it| it.title())
            }
        }
    }

    /// Returns the page's summary, which search engines display.
    pub fn description(self) -> &'static str {
        match self {
            Page::Which => {
                "Start from your problem, and see which distributed design pattern solves it, what \
                 it costs, and who uses it."
            }
            Page::Interview => {
                "Questions about distributed systems as interviewers ask them, each with a \
                 one-minute answer whose every sentence you can see happen."
            }
            Page::Exercises => {
                "Break a distributed system, or keep it whole, with as few interventions as \
                 possible. The engine checks your solution, and a link hands it in."
            }
            Page::Mark => {
                "Paste the links that your students sent you. Each run is replayed, and you get \
                 one row per student for your gradebook. The list never leaves your browser."
            }
            Page::Worksheet => {
                "Put chapters, runs, exercises and your own questions into one link. Students work \
                 through it in their browser and hand in once."
            }
            Page::Challenges => {
                "Write a server in JavaScript. The lab tests it in 1,000 runs with faults and \
                 shows you what breaks."
            }
            Page::Log => {
                "See a log of your own system in the same diagram: what influenced an event, and \
                 what was concurrent. The log never leaves your browser."
            }
            Page::Glossary => {
                "The words of distributed systems, each in one sentence, with a run in which you \
                 see what it means."
            }
            Page::Comparison(id) => {
                if let Some(lesson) = text_lessons::named(id) {
                    return lesson.card("hook");
                }
                Comparison::named(id).map_or("", |it| it.verdict())
            }
        }
    }
}
