//! Everything that a learner does besides reading the story.

pub(crate) mod experiments;
mod feed;
pub(crate) mod free_play;
pub(crate) mod trade_offs;

use crate::Isolation;
use lesson::Controls;

pub(crate) const CONTROLS: Controls<Isolation> =
    Controls { bulk_commands: &["reset"], ..Controls::DEFAULT };
