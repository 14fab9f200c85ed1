//! The story: its script and its chapters.

pub(crate) mod adaptive;
mod chapter_1;
mod chapter_2;
mod chapter_3;
mod chapter_scripts;
pub(crate) mod chapters;
mod choices;
mod facts;
mod further_runs;
mod meaning;
mod outcomes;
mod phrases;
pub(crate) mod script;

type Run<'r> = lesson::telling::Run<'r, crate::Quorum>;
