//! The story. Each chapter is a function of its run: `facts.rs` finds what happened, and the
//! chapter's file has the words for it.

mod causes;
mod deliveries;
mod warehouse;
mod meaning;
mod chapter_1;
mod chapter_2;
mod chapter_3;
pub(crate) mod chapters;
mod facts;
mod further_runs;
pub(crate) mod outcomes;
mod poison;
pub(crate) mod script;
mod wording;

use crate::MessageQueue;
use crate::text::failures;
use lesson::Narrator;

pub(crate) const NARRATOR: Narrator<MessageQueue> = Narrator {
    failed_outcomes: |_, end| failures::sentences(end),
    stops: include_str!("../activities/stops.txt"),
    causes: include_str!("../text/causes.txt"),
    ..Narrator::DEFAULT
};

type Run<'r> = lesson::telling::Run<'r, crate::MessageQueue>;
