//! The story. Each chapter is a function of its run: `facts.rs` finds what happened, and the
//! chapter's file has the words for it. `two_sales.rs` has the words that several runs share.

mod causes;
mod meaning;
mod chapter_1;
mod chapter_2;
mod chapter_3;
pub(crate) mod chapters;
mod deadlock;
mod facts;
mod further_runs;
mod outcomes;
pub(crate) mod script;
mod two_reads;
mod two_sales;

use crate::Isolation;
use crate::text::failures;
use lesson::Narrator;

pub(crate) const NARRATOR: Narrator<Isolation> = Narrator {
    failed_outcomes: |_, end| failures::sentences(end),
    stops: include_str!("../activities/stops.txt"),
    causes: include_str!("../text/causes.txt"),
    ..Narrator::DEFAULT
};

type Run<'r> = lesson::telling::Run<'r, crate::Isolation>;
