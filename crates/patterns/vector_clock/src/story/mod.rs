//! The story: its script and its chapters. Each chapter finds `facts` in its run, and words them.

pub(crate) mod adaptive;
mod chapter_1;
mod chapter_2;
mod chapter_3;
mod chapter_scripts;
pub(crate) mod chapters;
mod endings;
mod facts;
mod meaning;
mod outcomes;
mod phrases;
pub(crate) mod script;
