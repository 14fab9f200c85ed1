//! Interns the texts that a story's parts hold as `&'static str`.

use std::cell::RefCell;
use std::thread::LocalKey;

type Pool<T> = RefCell<Vec<&'static T>>;

thread_local! {
    static TEXTS: Pool<str> = const { RefCell::new(Vec::new()) };
    static LISTS: Pool<[&'static str]> = const { RefCell::new(Vec::new()) };
}

/// The pool is sorted, because a chapter with many faults has thousands of ids.
fn intern<T: Ord + ?Sized>(pool: &'static LocalKey<Pool<T>>, value: Box<T>) -> &'static T {
    pool.with_borrow_mut(|known| match known.binary_search_by(|it| (**it).cmp(&*value)) {
        Ok(at) => known[at],
        Err(at) => {
            let stored = &*Box::leak(value);
            known.insert(at, stored);
            stored
        }
    })
}

/// Returns `text` for a title, a question, an option or a focus. Each distinct text is stored once
/// and never freed, so it may contain names and small counts, but no amounts or durations.
#[inline(never)]
pub fn intern_label(text: impl Into<Box<str>>) -> &'static str {
    intern(&TEXTS, text.into())
}

/// Returns a list of [labels](intern_label).
pub fn intern_all(texts: impl IntoIterator<Item = impl AsRef<str>>) -> &'static [&'static str] {
    intern(&LISTS, texts.into_iter().map(|text| intern_label(text.as_ref())).collect())
}
