//! The guide, which is the lab's reading material: the home page, the page that closes each story,
//! interview questions, a pattern chooser, comparisons and the glossary.
//!
//! The guide's text files, `texts/*.txt`, are parsed into sections by `read`. The sections are
//! rendered as markup, both for the lab and for static pages that need no engine. A statement in
//! these files can link to runs that demonstrate it, and `tests/guide` checks each statement
//! against its runs.
//!
//! The texts about one pattern are in the `guide` folder of that pattern.
//!
//! The `page` crate displays this markup, and the command line writes it to static files
//! (`--pages`). Search engines, link previews and browsers without WebAssembly therefore get the
//! same content as the lab.

mod assemble;
pub mod challenges;
mod citations;
pub mod closing;
mod comparisons;
pub mod designs;
pub mod event_clocks;
pub mod header;
pub mod home;
pub mod interview;
pub mod needs;
pub mod offered_links;
mod page_list;
pub mod pages;
pub mod pictures;
pub mod plan;
pub mod read;
pub mod reasons;
pub mod recap;
pub mod run_table;
pub mod search;
pub mod settings;
mod spellings;
pub mod summary;
pub mod terms;
pub mod text_lessons;
pub(crate) mod urls;
pub mod whiteboard;
pub mod write;

pub use citations::document;
pub use closing::next;
pub use page_list::Page;

use read::{Section, sections};

/// The text of the home page.
pub const HOME: &str = assemble::HOME;
/// The text of the page "Which pattern when?".
pub const WHICH: &str = assemble::WHICH;
/// The text of the comparison pages.
pub const COMPARISONS: &str = include_str!("texts/comparisons.txt");
/// The text of the glossary.
pub const GLOSSARY: &str = include_str!("texts/glossary.txt");

/// The text of each pattern's closing page, by pattern name, in the order of the learning path.
pub const CLOSINGS: &[(&str, &str)] = assemble::CLOSINGS;

/// Returns the sections of the closing page of `pattern`, or none if it has no text.
pub fn closing(pattern: &str) -> Vec<Section<'static>> {
    let text = CLOSINGS.iter().find(|(name, _)| *name == pattern);
    text.map(|(_, text)| sections(text)).unwrap_or_default()
}

#[cfg(test)]
mod chapter_tests;
#[cfg(test)]
mod tests;
