//! The story: its script, its chapters, and the facts that they read from a run.

pub(crate) mod adaptive;
mod chapter_1;
mod chapter_2;
mod chapter_3;
pub(crate) mod chapter_scripts;
pub(crate) mod chapters;
mod elections;
pub(crate) mod facts;
mod further_runs;
mod healing;
mod no_replication;
mod meaning;
mod message_faults;
mod outage;
mod outcomes;
mod replication;
pub(crate) mod script;
mod wording;

use crate::Raft;
use lesson::Narrator;

pub(crate) const NARRATOR: Narrator<Raft> = Narrator {
    narration: |_| adaptive::narration(),
    sending_parts: adaptive::SENDING_PARTS,
    stops: include_str!("../activities/stops.txt"),
    causes: include_str!("../text/causes.txt"),
    ..Narrator::DEFAULT
};

type Run<'r> = lesson::telling::Run<'r, crate::Raft>;
