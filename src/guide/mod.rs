//! What is read beside the runs: the way in, the end of a story, questions of interviews, which
//! pattern when, comparisons, and the words of the field.
//!
//! ```text
//! texts/*.txt ─read─▶ sections ─┬─▶ markup ─▶ the page, and documents that need no engine
//!                               └─▶ links ──▶ tests/guide: each run shows what is said of it
//! ```
//!
//! The `page` crate displays this markup, and the native command writes it to files
//! (`--pages`), so that a search engine, a preview or a reader without WebAssembly gets the same.

pub mod closing;
pub mod home;
pub mod pages;
pub mod pictures;
pub mod read;
pub mod recap;
pub mod terms;
pub mod write;

use read::{Section, sections};

/// The text of the home page.
pub const HOME: &str = include_str!("texts/home.txt");
/// Which pattern when.
pub const WHICH: &str = include_str!("texts/which.txt");
/// What people compare.
pub const COMPARISONS: &str = include_str!("texts/comparisons.txt");
/// Their ids: who only asks for a page by its name does not need their texts.
const COMPARED: &[&str] = &[
    "two-phase-commit-and-raft",
    "saga-and-two-phase-commit",
    "quorum-and-raft",
    "vector-clock-and-version-vector",
    "lease-and-lock",
    "phi-accrual-and-timeout",
    "federation-and-warehouse",
];
/// The words of the field.
pub const GLOSSARY: &str = include_str!("texts/glossary.txt");
/// What confirms what is said of real systems.
const DOCUMENTS: &str = include_str!("texts/documents.txt");

macro_rules! closings {
    ($($name:literal),*) => { &[$(($name, include_str!(concat!("texts/", $name, ".txt")))),*] };
}

/// The end of every pattern's story, by its name, in the order of the learning path.
pub const CLOSINGS: &[(&str, &str)] = closings![
    "vector-clock",
    "version-vector",
    "failure-detector",
    "lease",
    "quorum",
    "state-machine-replication",
    "two-phase-commit",
    "federated-query"
];

/// What stands at the end of the story of `pattern`; nothing where no text has been written.
pub fn closing(pattern: &str) -> Vec<Section<'static>> {
    let text = CLOSINGS.iter().find(|(name, _)| *name == pattern);
    text.map(|(_, text)| sections(text)).unwrap_or_default()
}

/// The pattern that is learned after `pattern`; after the last one there is none.
pub fn next(pattern: &str) -> Option<&'static str> {
    let at = CLOSINGS.iter().position(|(name, _)| *name == pattern)?;
    CLOSINGS.get(at + 1).map(|(name, _)| *name)
}

/// A document: its name, and what it confirms.
pub fn document(key: &str) -> Option<(&'static str, &'static str)> {
    DOCUMENTS.lines().find_map(|line| {
        let (known, rest) = line.split_once(" | ")?;
        (known == key).then(|| rest.split_once(" | ").unwrap_or((rest, "")))
    })
}

/// A page to be read, not to be played.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Page {
    /// Which pattern when.
    Which,
    /// Questions of interviews.
    Interview,
    /// Exercises that the engine marks.
    Exercises,
    /// Marking hand-ins.
    Mark,
    /// The log of another system in the diagram of the lab.
    Log,
    /// The words of the field.
    Glossary,
    /// Two things beside each other: the id of a comparison.
    Comparison(&'static str),
}

impl Page {
    /// Every page, in the order in which they are listed.
    pub fn all() -> Vec<Page> {
        let others = [Page::Which, Page::Interview, Page::Exercises, Page::Mark];
        let others = others.into_iter().chain([Page::Log, Page::Glossary]);
        others.chain(COMPARED.iter().map(|id| Page::Comparison(id))).collect()
    }

    /// The page that is called `name` in links.
    pub fn named(name: &str) -> Option<Page> {
        Page::all().into_iter().find(|page| page.name() == name)
    }

    /// Its name in links.
    pub fn name(self) -> &'static str {
        match self {
            Page::Which => "which-pattern",
            Page::Interview => "interview",
            Page::Exercises => "exercises",
            Page::Mark => "mark-hand-ins",
            Page::Log => crate::run::imported::NAME,
            Page::Glossary => "glossary",
            Page::Comparison(id) => id,
        }
    }

    /// Its title.
    pub fn title(self) -> &'static str {
        match self {
            Page::Which => "Which pattern when?",
            Page::Interview => "Practise for an interview",
            Page::Exercises => "Exercises",
            Page::Mark => "Mark hand-ins",
            Page::Log => "Open your own log",
            Page::Glossary => "Glossary",
            Page::Comparison(id) => {
                let all = sections(COMPARISONS);
                all.iter().find(|section| section.id == id).map_or("", |section| section.title)
            }
        }
    }

    /// What it is about, in a sentence: what a search engine shows of it.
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
                "Paste the links that your students sent you. Each run is made again, and you get \
                 a table. The list never leaves your browser."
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
                let all = sections(COMPARISONS);
                let found = all.iter().find(|section| section.id == id);
                found.and_then(|section| section.items.first()).map_or("", |item| item.parts[0])
            }
        }
    }
}

#[cfg(test)]
mod chapter_tests;
#[cfg(test)]
mod tests;
