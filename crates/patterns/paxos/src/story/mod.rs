//! The story. Each chapter is a function of its run: `facts/` finds what happened, and the
//! chapter's file has the words for it.

mod causes;
mod meaning;
mod chapter_1;
mod chapter_2;
mod chapter_3;
pub(crate) mod chapters;
pub(crate) mod facts;
mod further_runs;
mod highest_ballot;
mod mias_ballot;
mod obstacles;
mod one_phase;
mod outcomes;
pub(crate) mod script;

use crate::Paxos;
use crate::text::{choices, failures};
use lesson::Narrator;

pub(crate) const NARRATOR: Narrator<Paxos> = Narrator {
    deciding_events: |lesson, end| choices::deciding_accepts(&lesson.0, end),
    failed_outcomes: |lesson, end| failures::sentences(&lesson.0, end),
    stops: include_str!("../activities/stops.txt"),
    causes: include_str!("../text/causes.txt"),
    ..Narrator::DEFAULT
};

type Run<'r> = lesson::telling::Run<'r, crate::Paxos>;
