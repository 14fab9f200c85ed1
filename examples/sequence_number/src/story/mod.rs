//! The story: its script, its chapter and its outcomes.

mod chapter_1;
pub(crate) mod chapters;
mod outcomes;
pub(crate) mod script;
