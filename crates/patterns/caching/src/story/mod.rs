//! The story. Each chapter is a function of its run: `facts/` finds what happened, and the
//! chapter's file has the words for it.

mod chapter_1;
mod chapter_2;
mod chapter_3;
pub(crate) mod chapters;
pub(crate) mod facts;
mod further_runs;
mod meaning;
mod no_cache;
mod outcomes;
pub(crate) mod script;

use crate::Caching;
use crate::text::failures;
use lesson::Narrator;

pub(crate) const NARRATOR: Narrator<Caching> = Narrator {
    failed_outcomes: |_, end| failures::sentences(end),
    stops: include_str!("../activities/stops.txt"),
    causes: include_str!("../text/causes.txt"),
    ..Narrator::DEFAULT
};

type Run<'r> = lesson::telling::Run<'r, crate::Caching>;
