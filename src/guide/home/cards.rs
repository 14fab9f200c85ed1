//! Renders each pattern's card on the home page, with a teaser, the story's length in minutes, and
//! the reader's progress: "Not started", "Continue chapter" or "Done".
//!
//! Cards are grouped under the question that their patterns answer. The question, the teaser and
//! the length come from each pattern's `guide/home.txt`.

use super::StoryProgress;
use crate::guide::HOME;
use crate::guide::assemble::CHAPTER_COUNTS;
use crate::guide::read::sections;
use crate::guide::text_lessons::TextLesson;
use lesson::link::Link;
use maud::{Html, html};
use sim::sorted::sort_by_key;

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

    /// Returns the index of the chapter that `link` belongs to, without loading the pattern. The
    /// start link belongs to the first chapter. The default run is always the second chapter. Any
    /// other link counts as the last chapter.
    pub(in crate::guide) fn chapter(&self, link: &Link) -> usize {
        let named = link.origin().and_then(|note| note.split('.').nth(1)?.parse::<usize>().ok());
        if let Some(number) = named {
            return number.clamp(1, self.chapters) - 1;
        }
        let sorted = |mut link: Link| {
            sort_by_key(&mut link.params, |(name, _)| name.clone());
            link
        };
        let link = sorted(link.clone());
        let known = [self.start(), Link::of(self.pattern)].map(sorted);
        let mut known = known.iter().take(self.chapters);
        known.position(|chapter| chapter.same_run(&link)).unwrap_or(self.chapters - 1)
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
    pub(super) progress: StoryProgress,
    /// The link that a click opens.
    pub(super) link: Link,
    /// The index of the chapter that the link belongs to, and the number of chapters.
    pub(super) chapter: (usize, usize),
}

impl Card {
    pub(super) fn of_lesson(lesson: &TextLesson, progress: StoryProgress) -> Card {
        let (question, hook) = (lesson.card("question"), lesson.card("hook"));
        let minutes = lesson.card("minutes").parse().unwrap_or(0);
        let (pattern, chapters) = (lesson.name, lesson.chapters.len());
        let entry = Entry { question, pattern, hook, minutes, first_chapter: "", chapters };
        let reached = match progress {
            StoryProgress::Begun(number, _) => lesson.part(number as usize),
            StoryProgress::New | StoryProgress::Done => None,
        };
        let part = reached.unwrap_or(&lesson.parts[0]);
        let chapter = (part.chapter, chapters);
        Card { entry, title: lesson.title, progress, link: lesson.link(part.number), chapter }
    }

    pub(super) fn markup(&self, poster: Html) -> Html {
        let Card { entry, title, progress, link, chapter: (current, chapters) } = self;
        let (finished, is_begun) = match progress {
            StoryProgress::New => (0, false),
            StoryProgress::Begun(..) => (*current, true),
            StoryProgress::Done => (*chapters, false),
        };
        html! {
            a.entry href={ "#" (link.to_string()) } data-test={ "entry-" (entry.pattern) } {
                span.poster data-picture=(entry.pattern) { (poster) }
                strong { (title) }
                span.hook { (entry.hook) }
                span.standing {
                    span.thirds aria-hidden="true" {
                        @for chapter in 0..*chapters {
                            i.read[chapter < finished].open[is_begun && chapter == finished] {}
                        }
                    }
                    @match progress {
                        StoryProgress::New => { span { "Not started" } }
                        StoryProgress::Begun(..) => {
                            span.begun { "Continue chapter " (finished + 1) }
                        }
                        StoryProgress::Done => { span.done { "Done ✓" } }
                    }
                    span { (entry.minutes) " min" }
                }
            }
        }
    }
}
