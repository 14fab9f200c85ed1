//! The story. Each chapter is a function of its run: `facts/` finds what happened, and the
//! chapter's file has the words for it. `market.rs` and `first_query.rs` have the shared parts.

pub(crate) mod adaptive;
mod chapter_1;
mod chapter_2;
mod chapter_3;
pub(crate) mod chapters;
mod durations;
mod facts;
mod first_query;
mod live_price;
mod market;
mod meaning;
mod outage;
mod outcomes;
pub(crate) mod script;

use crate::Federation;
use lesson::Narrator;

pub(crate) const NARRATOR: Narrator<Federation> = Narrator {
    narration: |_| adaptive::narration(),
    sending_parts: adaptive::SENDING_PARTS,
    stops: include_str!("../activities/stops.txt"),
    causes: include_str!("../text/causes.txt"),
    ..Narrator::DEFAULT
};

type Run<'r> = lesson::telling::Run<'r, crate::Federation>;
