//! The story: its script and its chapter.

mod chapter_1;
pub(crate) mod chapters;
pub(crate) mod script;
