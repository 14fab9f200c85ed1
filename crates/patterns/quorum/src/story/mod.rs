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
mod outage;
mod outcomes;
mod phrases;
pub(crate) mod script;

use crate::Quorum;
use lesson::Narrator;

pub(crate) const NARRATOR: Narrator<Quorum> = Narrator {
    narration: |_| adaptive::narration(),
    sending_parts: adaptive::wording::SENDING_PARTS,
    stops: include_str!("../activities/stops.txt"),
    causes: include_str!("../text/causes.txt"),
    ..Narrator::DEFAULT
};

type Run<'r> = lesson::telling::Run<'r, crate::Quorum>;
