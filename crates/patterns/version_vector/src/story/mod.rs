//! The story: its script and its chapters.

pub(crate) mod adaptive;
pub(crate) mod changed_chapters;
pub(crate) mod chapters;
pub(crate) mod retellings;
pub(crate) mod script;
