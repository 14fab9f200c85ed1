//! The story: its script and its chapters.

pub(crate) mod adaptive;
pub(crate) mod changed_chapters;
mod chapter_1;
mod chapter_2;
mod chapter_3;
pub(crate) mod chapters;
pub(crate) mod retellings;
pub(crate) mod script;
