//! Everything that a learner does besides reading the story.

pub(crate) mod experiments;
pub(crate) mod free_play;
pub(crate) mod trade_offs;
