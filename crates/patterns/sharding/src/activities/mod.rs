//! Everything that a learner does besides reading the story.

pub(crate) mod experiments;
pub(crate) mod free_play;
pub(crate) mod trade_offs;

use crate::Sharding;
use crate::engine::commands;
use lesson::{Controls, Lesson};

pub(crate) const CONTROLS: Controls<Sharding> = Controls {
    default_node: commands::suggested_node,
    adapt_intervention: |old, _, values| {
        free_play::adapt_intervention(old, values.map(Sharding::new))
    },
    ..Controls::DEFAULT
};
