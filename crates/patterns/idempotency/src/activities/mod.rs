//! Everything that a learner does besides reading the story.

pub(crate) mod experiments;
pub(crate) mod free_play;
pub(crate) mod trade_offs;

use crate::Idempotency;
use lesson::Controls;

pub(crate) const CONTROLS: Controls<Idempotency> =
    Controls { bulk_commands: &["rush"], ..Controls::DEFAULT };
