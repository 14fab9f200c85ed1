//! Everything that a learner does besides reading the story.

pub(crate) mod experiments;
pub(crate) mod free_play;
pub(crate) mod trade_offs;

use crate::Quorum;
use crate::checks::guarantees::COMPLETE;
use lesson::Controls;
use lesson::link::intervention::SearchSubstitute;

pub(crate) const CONTROLS: Controls<Quorum> = Controls {
    optional_command: Some(SearchSubstitute {
        verb: "add",
        replaced_verb: "write",
        guarantee: COMPLETE,
    }),
    adapt_intervention: |old, same, values| {
        free_play::adapt_intervention(old, same, values.map(Quorum::set))
    },
    ..Controls::DEFAULT
};
