//! Everything that a learner does besides reading the story.

pub(crate) mod experiments;
pub(crate) mod free_play;
pub(crate) mod trade_offs;

use crate::VersionVectors;
use crate::engine::commands;
use lesson::Controls;

pub(crate) const CONTROLS: Controls<VersionVectors> = Controls {
    why_unavailable: commands::why_unavailable,
    max_number: commands::largest_number,
    adapt_intervention: |old, same, [_, values]| {
        same.or_else(|| free_play::adapt_intervention(old, values))
    },
    ..Controls::DEFAULT
};
