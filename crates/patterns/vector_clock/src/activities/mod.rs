//! Everything that a learner does besides reading the story.

pub(crate) mod experiments;
pub(crate) mod free_play;
pub(crate) mod trade_offs;

use crate::VectorClocks;
use lesson::Controls;

pub(crate) const CONTROLS: Controls<VectorClocks> =
    Controls { adapt_intervention: free_play::adapt_intervention, ..Controls::DEFAULT };
