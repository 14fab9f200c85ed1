//! The story: its scripts, its chapters, and the facts that the chapters read from a run.

pub(crate) mod adaptive;
mod chapter_1;
mod chapter_2;
mod chapter_3;
mod chapter_scripts;
pub(crate) mod chapters;
pub(crate) mod counterparts;
mod facts;
mod false_alarms;
mod further_runs;
mod meaning;
mod message_faults;
mod outcomes;
mod phrases;
pub(crate) mod script;
mod swim;
pub(crate) mod swim_script;
