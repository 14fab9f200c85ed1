//! The story. Each chapter is a function of its run: `facts/` finds what happened, and the
//! chapter's file has the words for it. `adaptive/` tells the runs outside the chapters.

pub(crate) mod adaptive;
mod causes;
mod chapter_1;
mod chapter_2;
mod chapter_3;
mod chapter_scripts;
pub(crate) mod chapters;
mod facts;
mod further_runs;
mod handoff;
mod meaning;
mod obstacles;
mod outcomes;
mod phrases;
pub(crate) mod script;

use crate::Sharding;
use lesson::Narrator;

pub(crate) const NARRATOR: Narrator<Sharding> = Narrator {
    narration: |_| adaptive::narration(),
    sending_parts: adaptive::wording::SENDING_PARTS,
    stops: include_str!("../activities/stops.txt"),
    causes: include_str!("../text/causes.txt"),
    ..Narrator::DEFAULT
};

type Run<'r> = lesson::telling::Run<'r, crate::Sharding>;
