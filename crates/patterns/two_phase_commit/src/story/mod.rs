//! The story: its script and its chapters. A chapter reads the `facts` of its run, and has words
//! for each protocol. `stepwise.rs` and `waiting.rs` hold the parts that several chapters tell.

pub(crate) mod adaptive;
mod chapter_1;
mod chapter_2;
mod chapter_3;
mod chapter_scripts;
pub(crate) mod chapters;
mod facts;
mod further_runs;
pub(crate) mod meaning;
mod outage;
mod outcomes;
mod phrases;
pub(crate) mod script;
mod stepwise;
mod waiting;

use crate::TwoPhaseCommit;
use lesson::Narrator;

pub(crate) const NARRATOR: Narrator<TwoPhaseCommit> = Narrator {
    narration: adaptive::narration,
    sending_parts: adaptive::SENDING_PARTS,
    stops: include_str!("../activities/stops.txt"),
    causes: include_str!("../text/causes.txt"),
    ..Narrator::DEFAULT
};
