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
mod outage;
mod outcomes;
mod phrases;
pub(crate) mod script;
mod split_run;

use crate::VectorClocks;
use lesson::Narrator;

pub(crate) const NARRATOR: Narrator<VectorClocks> = Narrator {
    narration: |_| adaptive::narration(),
    sending_parts: adaptive::SENDING_PARTS,
    stops: include_str!("../activities/stops.txt"),
    causes: include_str!("../text/causes.txt"),
    ..Narrator::DEFAULT
};
