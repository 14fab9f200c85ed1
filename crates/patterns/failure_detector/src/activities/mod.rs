//! Everything that a learner does besides reading the story.

pub(crate) mod experiments;
pub(crate) mod free_play;
pub(crate) mod trade_offs;

use crate::FailureDetector;
use crate::engine::commands;
use crate::story::counterparts;
use lesson::Controls;

pub(crate) const CONTROLS: Controls<FailureDetector> = Controls {
    why_unavailable: commands::why_unavailable,
    adapt_intervention: counterparts::adapt,
    fault_duration: counterparts::duration,
    ..Controls::DEFAULT
};
