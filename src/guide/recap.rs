//! Renders the recap cards on the slide that closes a presented story. Each card sums up one
//! chapter, with one picture and one takeaway. The slide's layout is in `page/src/story/summary/`.
//!
//! A pattern's `guide/recap.txt` has a line for each chapter. The line gives the id of the story
//! part to show in the picture, a title and a text. A chapter without a line uses the title and
//! text of its last part.

use super::assemble::RECAPS;
use super::pictures;
use super::read::{Item, sections};
use super::write::UrlContext;
use course::catalog::Catalog;
use lesson::link::Link;
use lesson::storyboard::Chapter;
use maud::{Html, html};
use session::Session;

/// Returns the lines of the `recap.txt` of `pattern`, one for each chapter. The fields of a line
/// are the id of the story part to show, a title and a text.
pub(super) fn lines(pattern: &str) -> Vec<Item<'static>> {
    let text = RECAPS.iter().find(|(name, _)| *name == pattern).map_or("", |(_, text)| text);
    sections(text).pop().map(|section| section.items).unwrap_or_default()
}

/// The summary of a chapter.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recap {
    /// The link to the story part that the card shows.
    pub link: Link,
    /// The chapter's title.
    chapter: &'static str,
    title: &'static str,
    text: String,
}

impl Recap {
    /// Renders the scene of its part.
    pub(super) fn picture(&self, catalog: &Catalog) -> Html {
        let session = Session::open(catalog, self.link.clone());
        session
            .map(|it| pictures::still(&it.trace, it.cursor(), &it.story().scene_options()))
            .unwrap_or_default()
    }
}

/// Returns the summary of each chapter of `pattern`, or nothing if it has no storyboard.
pub fn recaps(catalog: &Catalog, pattern: &str) -> Vec<Recap> {
    let storyboard = catalog.get(pattern).and_then(|lesson| lesson.storyboard());
    let chapters = storyboard.map_or(&[][..], |storyboard| storyboard.chapters);
    let lines = lines(pattern);
    let recaps =
        chapters.iter().enumerate().map(|(index, it)| recap(pattern, it, lines.get(index)));
    recaps.flatten().collect()
}

fn recap(pattern: &str, chapter: &Chapter, line: Option<&Item<'static>>) -> Option<Recap> {
    let parts = chapter.parts;
    let chosen = line.and_then(|line| parts.iter().position(|part| part.id == line.part(0)));
    let index = chosen.or(parts.len().checked_sub(1))?;
    let part = &parts[index];
    let (title, text) = match line {
        Some(line) => (line.part(1), line.part(2).to_string()),
        None => (part.title, part.text_segments().map(|(piece, _)| piece).collect()),
    };
    Some(Recap { link: part_link(pattern, chapter, index), chapter: chapter.title, title, text })
}

/// Returns the link to the picture of the part of `chapter` with this index.
pub(super) fn part_link(pattern: &str, chapter: &Chapter, index: usize) -> Link {
    let further = chapter.parts[index].further_run(pattern);
    further.map_or_else(|| chapter.part_link(pattern, index), |(link, _)| link)
}

/// Renders a card for each chapter of `pattern`. A card shows the scene of one story part, and
/// links to that part.
pub fn cards(catalog: &Catalog, pattern: &str) -> Html {
    html! {
        @for (number, recap) in (1..).zip(recaps(catalog, pattern)) {
            a.card.seen href=(UrlContext::Lab.run(&recap.link.to_string())) data-test="seen" {
                (recap.picture(catalog))
                span.lesson {
                    span.eyebrow { "Chapter " (number) ": " (recap.chapter) }
                    strong { (recap.title) }
                    span { (recap.text) }
                }
            }
        }
    }
}
