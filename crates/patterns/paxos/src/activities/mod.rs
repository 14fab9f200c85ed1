//! Everything that a learner does besides reading the story.

pub(crate) mod experiments;
pub(crate) mod free_play;
pub(crate) mod trade_offs;

use crate::Paxos;
use crate::engine::ballot::Paint;
use crate::engine::cast::TOM;
use lesson::Controls;

pub(crate) const CONTROLS: Controls<Paxos> = Controls {
    default_word: |node| (node == TOM).then_some(Paint::Purple.name()),
    // Cars are independent, so **Break it** spends all its requests on the first.
    bulk_commands: &["order"],
    ..Controls::DEFAULT
};
