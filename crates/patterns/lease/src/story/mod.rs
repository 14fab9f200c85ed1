//! The story. Each chapter is a function of its run: `facts/` finds what happened, and the
//! chapter's file has the words for it. `adaptive/` tells the runs that belong to no chapter.

pub(crate) mod adaptive;
mod chapter_1;
mod chapter_2;
mod chapter_3;
mod chapter_scripts;
pub(crate) mod chapters;
mod facts;
mod meaning;
mod message_faults;
mod outage;
mod outcomes;
pub(crate) mod script;
mod takeover;
mod wording;

use crate::Lease;
use lesson::Narrator;

pub(crate) const NARRATOR: Narrator<Lease> = Narrator {
    narration: |_| adaptive::narration(),
    sending_parts: adaptive::wording::SENDING_PARTS,
    stops: include_str!("../activities/stops.txt"),
    causes: include_str!("../text/causes.txt"),
    ..Narrator::DEFAULT
};

type Run<'r> = lesson::telling::Run<'r, crate::Lease>;
