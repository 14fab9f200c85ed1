//! The story. Each chapter is a function of its run: `facts/` finds what happened, and the
//! chapter's file has the words for it. `adaptive/` tells the runs that are no chapter.

pub(crate) mod adaptive;
mod chapter_1;
mod chapter_2;
mod chapter_3;
mod chapter_scripts;
pub(crate) mod chapters;
mod facts;
mod further_runs;
mod meaning;
mod outcomes;
mod pages;
mod phrases;
pub(crate) mod script;

use crate::LeaderFollower;
use lesson::Narrator;

pub(crate) const NARRATOR: Narrator<LeaderFollower> = Narrator {
    narration: |_| adaptive::narration(),
    stops: include_str!("../activities/stops.txt"),
    causes: include_str!("../text/causes.txt"),
    ..Narrator::DEFAULT
};

type Run<'r> = lesson::telling::Run<'r, crate::LeaderFollower>;
