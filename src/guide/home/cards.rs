//! Renders each pattern's card on the home page, with a teaser, the story's length in minutes, and
//! the reader's progress: "Not started", "Continue chapter" or "Done".
//!
//! Cards are grouped under the question that their patterns answer. The question, the teaser and
//! the length come from each pattern's `guide/home.txt`.

use super::resume::last_place;
use crate::guide::HOME;
use crate::guide::assemble::CHAPTER_COUNTS;
use crate::guide::read::sections;
use crate::guide::text_lessons::TextLesson;
use lesson::link::Link;
use maud::{Html, html};
use saved_work::progress::{Place, Progress};

/// The data for one pattern's card on the home page.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The question that the pattern answers.
    pub question: &'static str,
    /// The pattern's name in links.
    pub pattern: &'static str,
    /// A one-sentence teaser for the story.
    pub hook: &'static str,
    /// The story's length, in minutes.
    pub minutes: u32,
    /// The link query of the first chapter, or `""`. It duplicates the query in the pattern's
    /// storyboard, because the home page does not load any pattern's code.
    first_chapter: &'static str,
    /// The number of chapters.
    pub(in crate::guide) chapters: usize,
}

impl Entry {
    /// Returns the link at which the pattern's story begins.
    pub fn start(&self) -> Link {
        Link::parse(&format!("{}?{}", self.pattern, self.first_chapter))
    }
}

/// Returns every pattern, in the order of the learning path.
pub fn entries() -> Vec<Entry> {
    let mut all = Vec::new();
    for section in sections(HOME) {
        for item in &section.items {
            all.push(Entry {
                question: section.title,
                pattern: item.part(0),
                hook: item.part(1),
                minutes: item.part(2).parse().unwrap_or(0),
                first_chapter: item.part(3),
                chapters: CHAPTER_COUNTS[all.len()].into(),
            });
        }
    }
    all
}

/// Returns the one-sentence teaser for the story of `pattern`.
pub fn hook(pattern: &str) -> &'static str {
    entries().into_iter().find(|entry| entry.pattern == pattern).map_or("", |entry| entry.hook)
}

/// A pattern with the reader's progress in it.
pub(super) struct Card {
    pub(super) entry: Entry,
    pub(super) title: &'static str,
    /// Whether the reader has ever finished the lesson.
    pub(super) is_done: bool,
    /// The place at which they have left it, unless that is its end.
    pub(super) place: Option<Place>,
}

impl Card {
    pub(super) fn new(entry: Entry, title: &'static str, progress: &Progress) -> Card {
        let is_done = progress.has_finished(entry.pattern);
        let is_end = |it: &Place| it.chapter + 1 >= entry.chapters && it.part >= it.of;
        // A finished lesson resumes only if the reader has been back.
        let has_returned = progress.place(entry.pattern).is_some_and(|place| !is_end(place));
        let place = last_place(progress, entry.pattern).filter(|_| !is_done || has_returned);
        Card { entry, title, is_done, place }
    }

    pub(super) fn of_lesson(lesson: &TextLesson, progress: &Progress) -> Card {
        let (question, hook) = (lesson.card("question"), lesson.card("hook"));
        let minutes = lesson.card("minutes").parse().unwrap_or(0);
        let (pattern, chapters) = (lesson.name, lesson.chapters.len());
        let entry = Entry { question, pattern, hook, minutes, first_chapter: "", chapters };
        Card::new(entry, lesson.title, progress)
    }

    /// Returns the place that a click opens. A finished lesson starts over instead.
    pub(super) fn open_place(&self) -> Option<&Place> {
        self.place.as_ref().filter(|_| !self.is_done)
    }

    pub(super) fn href(&self) -> String {
        let link = self.open_place().map(|place| place.link.clone());
        format!("#{}", link.unwrap_or_else(|| self.entry.start().to_string()))
    }

    pub(super) fn markup(&self, poster: Html) -> Html {
        let Card { entry, title, is_done, .. } = self;
        let open = self.open_place().map(|place| place.chapter);
        let finished = if *is_done { entry.chapters } else { open.unwrap_or(0) };
        html! {
            a.entry href=(self.href()) data-test={ "entry-" (entry.pattern) } {
                span.poster data-picture=(entry.pattern) { (poster) }
                strong { (title) }
                span.hook { (entry.hook) }
                span.standing {
                    span.thirds aria-hidden="true" {
                        @for chapter in 0..entry.chapters {
                            i.read[chapter < finished].open[open == Some(chapter)] {}
                        }
                    }
                    @match open {
                        Some(chapter) => { span.begun { "Continue chapter " (chapter + 1) } }
                        None if *is_done => { span.done { "Done ✓" } }
                        None => { span { "Not started" } }
                    }
                    span { (entry.minutes) " min" }
                }
            }
        }
    }
}
