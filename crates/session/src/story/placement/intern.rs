//! Stores each distinct text and list of a changed chapter once and for good, because the released
//! `Chapter` and `Part` hold only static data.

use crate::lesson::storyboard::{Chapter, Part};
use std::cell::RefCell;
use std::thread::LocalKey;

type Pool<T> = RefCell<Vec<&'static T>>;

thread_local! {
    static TEXTS: Pool<str> = const { RefCell::new(Vec::new()) };
    static LISTS: Pool<[&'static str]> = const { RefCell::new(Vec::new()) };
    static CHAPTERS: Pool<Chapter> = const { RefCell::new(Vec::new()) };
}

fn intern<T: PartialEq + ?Sized>(pool: &'static LocalKey<Pool<T>>, value: Box<T>) -> &'static T {
    pool.with_borrow_mut(|known| {
        known.iter().copied().find(|it| **it == *value).unwrap_or_else(|| {
            let stored = &*Box::leak(value);
            known.push(stored);
            stored
        })
    })
}

pub(crate) fn text(text: impl Into<Box<str>>) -> &'static str {
    intern(&TEXTS, text.into())
}

pub(super) fn list(texts: impl IntoIterator<Item = &'static str>) -> &'static [&'static str] {
    intern(&LISTS, texts.into_iter().collect())
}

/// Returns `chapter` with these parts.
pub(super) fn chapter(chapter: Chapter, parts: Vec<Part>) -> &'static Chapter {
    CHAPTERS.with_borrow_mut(|known| {
        let is_same = |it: &&Chapter| {
            (it.query, it.cues) == (chapter.query, chapter.cues)
                && it.parts.iter().map(identity).eq(parts.iter().map(identity))
        };
        known.iter().copied().find(is_same).unwrap_or_else(|| {
            let stored = &*Box::leak(Box::new(Chapter { parts: parts.leak(), ..chapter }));
            known.push(stored);
            stored
        })
    })
}

fn identity(part: &Part) -> impl PartialEq {
    let Part { id, event, title, text, detail, focus, cues, quiz, .. } = *part;
    let quiz = quiz.map(|it| (it.question, it.options, it.reason));
    (event, [id, title, text, detail], [focus, cues], quiz)
}
