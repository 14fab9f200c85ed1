//! The story. Each chapter is a function of its run: `facts.rs` finds what happened, and the
//! chapter's file has the words for it. `adaptive/` tells the experiments.

pub(crate) mod adaptive;
mod chapter_1;
mod chapter_2;
mod chapter_3;
mod chapter_scripts;
pub(crate) mod chapters;
mod facts;
mod further_runs;
mod meaning;
mod outage;
mod outcomes;
mod phrases;
pub(crate) mod script;

use crate::VersionVectors;
use lesson::Narrator;

pub(crate) const NARRATOR: Narrator<VersionVectors> = Narrator {
    narration: |_| adaptive::narration(),
    sending_parts: adaptive::SENDING_PARTS,
    stops: include_str!("../activities/stops.txt"),
    causes: include_str!("../text/causes.txt"),
    ..Narrator::DEFAULT
};

type Run<'r> = lesson::telling::Run<'r, crate::VersionVectors>;
