//! The chapters of text lessons as items of a worksheet. A link to any part stands for its chapter,
//! and the closing page belongs to the last one. A chapter is seen at the stop of its last part.

use super::{TextLesson, named};
use course::catalog::Catalog;
use course::worksheet::{Item, Kind, Worksheet};
use lesson::link::Link;

/// Like [`Item::from_link`], but also takes a link to a text lesson, or one with `chapter=N`.
pub fn item_from_link(catalog: &Catalog, link: Link) -> Result<Item, String> {
    match named(&link.pattern) {
        Some(lesson) => Ok(lesson.item(lesson.chapter_in(&link)?)),
        None => Item::from_link(catalog, session::expanded_link(catalog, link)),
    }
}

/// Like [`Item::unknown_target_error`], but also knows the text lessons.
pub fn unknown_target(catalog: &Catalog, item: &Item) -> Option<String> {
    let link = item.link()?;
    match named(&link.pattern) {
        Some(lesson) if item.kind.is_graded() => Some(format!("{} has no exercises", lesson.title)),
        Some(lesson) => lesson.chapter_in(link).err(),
        None => item.unknown_target_error(catalog),
    }
}

/// Returns the title that students see. Lessons share their chapters' titles, so that of a chapter
/// starts with its lesson, unless it names the lesson already. Needs no engine.
pub fn shown_title(catalog: &Catalog, item: &Item) -> String {
    let Kind::Chapter(link) = &item.kind else { return item.title.clone() };
    let name = catalog.resolve_alias(link.clone()).pattern;
    let pattern = catalog.listed().iter().find(|entry| entry.about.name == name);
    let lesson = pattern.map(|entry| entry.about.title).or_else(|| Some(named(&name)?.title));
    match lesson {
        Some(lesson) if !item.title.contains(lesson) => format!("{lesson}: {}", item.title),
        _ => item.title.clone(),
    }
}

impl TextLesson {
    /// Returns an item for each chapter.
    pub fn items(&self) -> impl Iterator<Item = Item> {
        (0..self.chapters.len()).map(|chapter| self.item(chapter))
    }

    fn item(&self, chapter: usize) -> Item {
        let first = self.chapter(chapter).next().map_or(1, |part| part.number);
        Item::new(self.chapters[chapter], Kind::Chapter(self.link(first)))
    }

    fn chapter_in(&self, link: &Link) -> Result<usize, String> {
        self.number_in(link).map(|number| self.chapter_at(number))
    }

    fn chapter_at(&self, number: usize) -> usize {
        self.part(number).map_or(self.chapters.len() - 1, |part| part.chapter)
    }

    /// Whether the part with this number is the last of its chapter.
    pub fn ends_chapter(&self, number: usize) -> bool {
        let last = self.chapter(self.chapter_at(number)).next_back();
        last.is_some_and(|part| part.number == number)
    }
}

/// A reader's place. It only names its lesson, so that the page's router does not load the texts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Position {
    pub lesson: &'static str,
    /// The number of the part. The closing page follows the last one.
    pub number: usize,
    /// Whether the part has played to its stop.
    pub is_told: bool,
}

impl Position {
    /// Returns the index of the item for this chapter. If several fit, it prefers `opened`.
    pub fn worksheet_item(self, sheet: &Worksheet, opened: Option<usize>) -> Option<usize> {
        let lesson = named(self.lesson)?;
        let chapter = lesson.chapter_at(self.number);
        let shows = |at: &usize| match sheet.items.get(*at).map(|item| &item.kind) {
            Some(Kind::Chapter(link) | Kind::Run(link)) => {
                link.pattern == lesson.name && lesson.chapter_in(link) == Ok(chapter)
            }
            _ => false,
        };
        opened.into_iter().chain(0..sheet.items.len()).find(shows)
    }

    /// Whether the reader is at the end of a chapter.
    pub fn completes_item(self) -> bool {
        self.is_told && named(self.lesson).is_some_and(|lesson| lesson.ends_chapter(self.number))
    }

    /// Returns the link to the part.
    pub fn link(self) -> Link {
        named(self.lesson).map_or_else(Link::default, |lesson| lesson.link(self.number))
    }
}
