//! Everything that a learner does besides reading the story.

pub(crate) mod experiments;
pub(crate) mod free_play;
pub(crate) mod trade_offs;

use crate::Raft;
use lesson::{Controls, Lesson};

pub(crate) const CONTROLS: Controls<Raft> = Controls {
    default_node: |lesson, verb| {
        lesson.servers().find(|id| verb == "add" && !lesson.initial_voters().has(*id))
    },
    adapt_intervention: |_, same, [_, now]| free_play::adapt(&Raft::new(now), same?),
    ..Controls::DEFAULT
};
